import { plannedSections } from "../planned";

const image = "registry.example.com/app:1";
const cart = { name: "cart", image, secrets: [{ variable: "FLAGS_TOKEN", secretName: "flags", key: "token" }] };
const payment = {
  ...{ name: "payment", image, isolation: "dedicated" },
  secrets: [{ variable: "PSP_KEY", secretName: "psp", key: "key" }],
};
const shop = (change: object, isPreview = true) =>
  plannedSections("shop", { services: [cart, payment], ...change }, isPreview);

const text = (secrets: unknown) => ({ serviceSecrets: JSON.stringify(secrets) });

test("values that the stack has become Secrets, each in the namespace of the service that asks for it", async () => {
  const { resources } = await shop(text({ flags: { token: "hidden" }, psp: { key: "hidden" } }));
  const secrets = resources.filter(({ type, name }) => type.endsWith(":Secret") && /flags|psp/.test(name));
  expect(secrets.map(({ props }) => props.metadata)).toEqual([
    { name: "flags", namespace: "shop" },
    { name: "psp", namespace: "shop-payment" },
  ]);
  expect(secrets.map(({ secretProperties }) => secretProperties)).toEqual([["stringData"], ["stringData"]]);
});

const secretsOf = async (change: Record<string, unknown>) =>
  (await shop(change, false)).resources.filter(({ type, name }) => type.endsWith(":Secret") && name.includes("psp"));

test("a service's own Secret is found in states that know it by its former name", async () => {
  const secrets = await secretsOf(text({ flags: { token: "hidden" }, psp: { key: "hidden" } }));
  const urn = (name: string) =>
    `urn:pulumi:shop::omega::omega:index:ClusterSecret$kubernetes:core/v1:Secret::${name}-secret`;
  expect(secrets.map(({ engineUrn, formerUrns }) => [engineUrn, formerUrns])).toEqual([
    [urn("payment.psp"), expect.arrayContaining([urn("payment-psp")])],
  ]);
});

test("a service's own Secret and a shared one are two, whatever dashes their names have", async () => {
  const paying = { variable: "PSP_KEY", secretName: "payment-psp", key: "key" };
  const services = [{ ...cart, secrets: [...cart.secrets, paying] }, payment];
  const values = { flags: { token: "hidden" }, psp: { key: "hidden" }, "payment-psp": { key: "hidden" } };
  const secrets = await secretsOf({ ...text(values), services });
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
  const refused: unknown = await shop({ serviceSecrets: value }).catch((error) => error);
  for (const reason of reasons) expect(String(refused)).toContain(reason);
  expect(String(refused)).not.toContain("hidden");
});
