import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { commandFile } from "../../../cli/shared/paths";

test("a plan names all mistakes between components once, without a stack trace", () => {
  const options = { cwd: join(__dirname, "mistakes"), encoding: "utf8" } as const;
  const { status, stderr } = spawnSync(process.execPath, [commandFile, "plan", "--stack", "dev"], options);
  expect(status).toBe(1);
  expect(stderr).toMatchInlineSnapshot(`
"Service "late" comes too late: its mesh connected its components at the program's next await. Await values before new Mesh(…), or give the mesh connect: "manual", and create no component inside apply.
The components can't be connected:
  Database "database": web.keyspace: is missing, and there are several: choose one by with({ keyspace })
  Service "web": uses[2]: is a second entry for cache, after uses[1]: put all settings into one
  Service "web": uses[3]: belongs to another Mesh: give both the same one
  Edge "edge": gateway.hosts[0]: www.shop.example must be in the zone books.example
  Service "web": uses[4]: "worker" has no port, so it can't be called: give it one, or remove the dependency
  ApiGateway "gateway": routes[0].isPublic: is false: callers need a token, so set it to true, or \`authentication\` of the gateway
  ApiGateway "gateway": routes[0].service: "worker" has no port: give it one, or remove the route
  ApiGateway "gateway": acme: is missing, and Cloudflare refuses a private CA's certificate (error 526): set it, or certificateSecretName
  Service "worker": uses[0].consumes[0]: "ordre.created" is carried by no topic
  TieredCache "cache": tiers.originSeconds: is 7200, must be at most regionalSeconds, which is 3600: a service would keep what the region has dropped
  TieredCache "cache": namespace: must be a namespace of its own: shop belongs to the services
"
`);
}, 120_000);
