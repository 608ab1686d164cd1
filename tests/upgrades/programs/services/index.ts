import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Mesh, Service } from "omega-platform";

// Services without stores, behind a gateway with tokens and a certificate by ACME.

const mesh = new Mesh("books", {
  labels: { team: "books" },
  imageRegistry: { server: "registry.example.com", username: "books", password: pulumi.secret("made-up") },
});
const archive = new Service("archive", { mesh, image: "registry.example.com/archive:1.0.0", replicas: 2 });
const stock = new Service("stock", {
  mesh,
  image: pulumi.output("registry.example.com/stock:1.0.0"),
  protocol: "grpc",
  port: 9000,
  targetPort: 9001,
  breaker: { consecutiveFailures: 3 },
});
const web = new Service("web", {
  mesh,
  image: "registry.example.com/web:1.0.0",
  uses: [stock.with({ idempotent: true, timeoutMilliseconds: 1500, fallbacks: [archive] })],
  configuration: { STOCK_URL: stock.url },
  secretConfiguration: { TOKEN: pulumi.secret("made-up") },
  externalHosts: [{ host: "api.payments.example" }, { host: "mail.example.com", protocol: "tcp", port: 587 }],
  immutableConfiguration: true,
  replicas: { max: 10 },
});
new Service("files", {
  mesh,
  image: "registry.example.com/files:1.0.0",
  port: 0,
  replicas: 1,
  volumes: [{ path: "/data", gibibytes: 5 }],
});
const gateway = new ApiGateway("gateway", {
  mesh,
  hosts: ["www.books.example"],
  acme: { email: "admin@books.example" },
  authentication: {
    issuer: "https://id.books.example",
    audiences: ["books"],
    jwksUri: "https://id.books.example/keys",
  },
  routes: [
    { path: "/", service: web, isPublic: true },
    { path: "/archive", service: archive, timeoutMilliseconds: 20_000 },
  ],
});

export const address = gateway.address;
