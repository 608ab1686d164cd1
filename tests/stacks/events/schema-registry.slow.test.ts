import { planned } from "../planned";

test("Secrets of one name in two namespaces are two", async () => {
  const database = {
    host: "registry",
    username: "registry",
    password: { secretName: "cloudflare-dns", key: "password" },
  };
  const { resources } = await planned("prod-us-east", {
    "omega:schemaRegistry": JSON.stringify({ database }),
    "omega:schemaRegistryPassword": "hidden",
    "omega:acmeCloudflareToken": "hidden",
  });
  const secrets = resources.filter(({ type }) => type === "omega:index:ClusterSecret");
  expect(new Set(secrets.map(({ urn }) => urn)).size).toBe(2);
});
