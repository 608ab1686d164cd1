import { ApiGateway, Mesh, Service, TieredCache } from "omega-platform";

// The README's program, with tokens, further kinds of routes, and a gRPC service that takes few calls at once.

const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
const cache = new TieredCache("cache", { mesh });
const web = new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [cache] });
const neighbour = new Service("neighbour", {
  mesh,
  image: "registry.example.com/neighbour:1.0.0",
  protocol: "grpc",
  containerConcurrency: 2,
});
new ApiGateway("gateway", {
  mesh,
  hosts: ["www.books.example"],
  acme: { email: "admin@books.example" },
  authentication: { issuer: "https://id.books.example", audiences: ["books"], jwks: "JWKS_OF_THE_TEST" },
  routes: [
    { path: "/", service: web, isPublic: true },
    { path: "/account", service: web },
    { path: "/live", service: web, isPublic: true, kind: "stream" },
    { path: "/buffered", service: web, isPublic: true, maxBodyBytes: 1_000_000 },
    { path: "/neighbour", service: neighbour, isPublic: true },
  ],
});
