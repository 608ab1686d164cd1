import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { ServiceDatabase } from "../../../runtime/service/database";
import { scopeOf } from "./fixture";
import { withScope } from "../../../runtime/service/scope";

/** Asks who connects for the password, as PostgreSQL does, and refuses it. */
function passwordsOf(server: Server): string[] {
  const passwords: string[] = [];
  server.on("connection", (socket: Socket) => {
    socket.once("data", () => {
      socket.write(Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 3]));
      socket.once("data", (answer) => {
        passwords.push(answer.subarray(5, -1).toString());
        socket.destroy();
      });
    });
  });
  return passwords;
}

test("without a password each connection signs in to Aurora with a token of its own", async () => {
  const aws = { AWS_REGION: "eu-west-1", AWS_ACCESS_KEY_ID: "key", AWS_SECRET_ACCESS_KEY: "secret" };
  const before = { ...process.env };
  Object.assign(process.env, aws);
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const passwords = passwordsOf(server);
  const { port } = server.address() as AddressInfo;
  const place = { DATABASE_READER_HOST: "127.0.0.1", DATABASE_READER_PORT: port, DATABASE_READER_NAME: "shop" };
  const database = new ServiceDatabase(
    {
      ...{ ...place, DATABASE_WRITER_HOST: "127.0.0.1", DATABASE_WRITER_PORT: port, DATABASE_NAME: "shop" },
      ...{ DATABASE_DIALECT: "postgresql", DATABASE_USERNAME: "catalog", DATABASE_TLS: false },
      ...{ DATABASE_POOL_SIZE: 2, DATABASE_POOL_BY_BULKHEAD: {} },
    },
    () => [],
  );
  const connect = () => withScope(scopeOf(), () => database.read("SELECT 1", []));
  await expect(connect()).rejects.toThrow();
  await expect(connect()).rejects.toThrow();
  await database.stop();
  server.close();
  process.env = before;
  expect(passwords).toHaveLength(2);
  for (const password of passwords) {
    expect(password).toContain(`127.0.0.1:${port}/?Action=connect&DBUser=catalog&`);
    expect(password).toContain("%2Feu-west-1%2Frds-db%2Faws4_request");
  }
});
