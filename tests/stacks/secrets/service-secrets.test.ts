import { readStackFile } from "../../../plan/stack-file";
import { projectRoot } from "../../../plan/shared/paths";
import { planned } from "../planned";

const text = (secrets: unknown) => ({ "omega:serviceSecrets": JSON.stringify(secrets) });

test("values that the stack has become Secrets, each in the namespace of the service that asks for it", async () => {
  const { resources } = await planned("prod-us-east", text({ flags: { token: "hidden" }, psp: { key: "hidden" } }));
  const secrets = resources.filter(({ type, name }) => type.endsWith(":Secret") && /flags|psp/.test(name));
  expect(secrets.map(({ props }) => props.metadata)).toEqual([
    { name: "flags", namespace: "shop" },
    { name: "psp", namespace: "shop-payment" },
  ]);
  expect(secrets.map(({ secretProperties }) => secretProperties)).toEqual([["stringData"], ["stringData"]]);
});

const secretsOf = async (change: Record<string, unknown>) =>
  (await planned("prod-us-east", change, false)).resources.filter(
    ({ type, name }) => type.endsWith(":Secret") && name.includes("psp"),
  );

test("a service's own Secret is found in states that know it by its former name", async () => {
  const secrets = await secretsOf(text({ flags: { token: "hidden" }, psp: { key: "hidden" } }));
  const urn = (name: string) =>
    `urn:pulumi:prod-us-east::omega::omega:index:ClusterSecret$kubernetes:core/v1:Secret::${name}-secret`;
  expect(secrets.map(({ engineUrn, formerUrns }) => [engineUrn, formerUrns])).toEqual([
    [urn("payment.psp"), expect.arrayContaining([urn("payment-psp")])],
  ]);
});

test("a service's own Secret and a shared one are two, whatever dashes their names have", async () => {
  const services = readStackFile(projectRoot, "prod").config["omega:services"] as {
    name: string;
    secrets?: object[];
  }[];
  const paying = { variable: "PSP_KEY", secretName: "payment-psp", key: "key" };
  const asking = services.map((service) =>
    service.name === "cart" ? { ...service, secrets: [...(service.secrets ?? []), paying] } : service,
  );
  const values = { flags: { token: "hidden" }, psp: { key: "hidden" }, "payment-psp": { key: "hidden" } };
  const secrets = await secretsOf({ ...text(values), "omega:services": asking });
  expect(secrets.map(({ props }) => props.metadata)).toEqual([
    { name: "payment-psp", namespace: "shop" },
    { name: "psp", namespace: "shop-payment" },
  ]);
  // The engine refuses an update in which two resources have one URN, or had.
  const urns = secrets.flatMap(({ engineUrn, formerUrns }) => [...new Set([engineUrn, ...formerUrns])]);
  expect(new Set(urns).size).toBe(urns.length);
});

test.each([
  ["no JSON", "hidden", ["serviceSecrets: must be JSON with texts by Secret and key"]],
  [
    "a key too many, one too few, and a Secret of nobody",
    JSON.stringify({ psp: { other: "hidden" }, spare: { key: "hidden" } }),
    [
      "serviceSecrets.psp.other: isn't used: no service names it in secrets or files. Remove it",
      "serviceSecrets.psp.key: is missing",
      "serviceSecrets.spare.key: isn't used: no service names it in secrets or files. Remove it",
    ],
  ],
])("is refused without its values being told: %s", async (_, value, reasons) => {
  const refused: unknown = await planned("prod-us-east", { "omega:serviceSecrets": value }).catch((error) => error);
  for (const reason of reasons) expect(String(refused)).toContain(reason);
  expect(String(refused)).not.toContain("hidden");
});
