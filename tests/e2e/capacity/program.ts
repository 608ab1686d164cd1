import { ApiGateway, Mesh, Service, TieredCache } from "omega-platform";

// The README's program, with a route for slow calls and a second service.

const mesh = new Mesh("books", { defaultsVersion: "0.6.0" });
const cache = new TieredCache("cache", { mesh });
const web = new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [cache] });
const neighbour = new Service("neighbour", { mesh, image: "registry.example.com/neighbour:1.0.0" });
new ApiGateway("gateway", {
  mesh,
  hosts: ["www.books.example"],
  acme: { email: "admin@books.example" },
  routes: [
    { path: "/", service: web, isPublic: true },
    { path: "/slow", service: web, isPublic: true, timeoutMilliseconds: 30_000 },
    { path: "/neighbour", service: neighbour, isPublic: true },
  ],
});
