import fc from "fast-check";
import { planned } from "./planned";

const day = 24;
const years = (count: number) => count * 365 * day;

interface Spec {
  secretName: string;
  isCA?: boolean;
  duration: string;
  renewBeforePercentage: number;
  privateKey: { rotationPolicy: string };
  issuerRef: { name: string };
}

/** What a Secret holds for a time; in hours, counted from the day on which the first certificate was issued. */
interface Issued {
  from: number;
  expires: number;
  /** The number of the key's first renewal. */
  key: number;
}

/** All that cert-manager writes into a Secret one after the other, by its own rule for when it renews. */
function renewals(spec: Spec, from: number, until: number): Issued[] {
  const hours = Number.parseInt(spec.duration, 10);
  const issued: Issued[] = [];
  for (let at = from; at <= until; at += hours * (1 - spec.renewBeforePercentage / 100)) {
    const key = spec.privateKey.rotationPolicy === "Never" ? 0 : issued.length;
    issued.push({ from: at, expires: at + hours, key });
  }
  return issued;
}

const heldAt = (issued: Issued[], time: number): Issued => {
  const held = issued.filter(({ from }) => from <= time).at(-1);
  if (held === undefined) throw new Error(`nothing is issued at ${time}`);
  return held;
};

/** Each authority of a stack with the certificates that it issues. */
async function authorities(stack: string): Promise<{ authority: Spec; issued: Spec[] }[]> {
  const { resources } = await planned(stack);
  const specs = <Wanted>(kind: string) =>
    resources
      .filter(({ props }) => props.kind === kind)
      .map(({ props }) => props as { metadata: { name: string }; spec: Wanted });
  const certificates = specs<Spec>("Certificate").map(({ spec }) => spec);
  const issuers = [...specs<{ ca?: Spec }>("Issuer"), ...specs<{ ca?: Spec }>("ClusterIssuer")];
  return certificates
    .filter(({ isCA }) => isCA)
    .map((authority) => {
      const issuer = issuers.find(({ spec }) => spec.ca?.secretName === authority.secretName)?.metadata.name;
      return { authority, issued: certificates.filter(({ issuerRef }) => issuerRef.name === issuer) };
    });
}

test("for 15 years every client trusts what servers show, without a restart in a year", async () => {
  const all = await authorities("saas-dev");
  expect(all.length).toBeGreaterThan(1);
  const end = years(17);
  for (const { authority, issued } of all) {
    expect(issued).not.toEqual([]);
    const authorityAt = (time: number) => heldAt(renewals(authority, 0, end), time);
    const certificate = fc.record({ spec: fc.constantFrom(...issued), from: fc.integer({ min: 0, max: years(14) }) });
    const starts = fc.integer({ min: 0, max: years(15) });
    const runs = fc.integer({ min: 0, max: years(1) });
    fc.assert(
      fc.property(certificate, certificate, starts, runs, (server, client, start, hours) => {
        const started = Math.max(start, client.from);
        const now = Math.max(started + hours, server.from);
        fc.pre(now - started <= years(1));
        // `ca.crt` is written beside a certificate, and read when a client starts.
        const trusted = authorityAt(heldAt(renewals(client.spec, client.from, end), started).from);
        const shown = heldAt(renewals(server.spec, server.from, end), now);
        expect(authorityAt(shown.from).key).toBe(trusted.key);
        expect(trusted.expires).toBeGreaterThan(now);
        expect(shown.expires).toBeGreaterThan(now);
      }),
    );
  }
});

test("a cache, which reads its certificate when it starts, may run for 14 months", async () => {
  const { resources } = await planned("saas-dev");
  const caches = resources.filter(({ props }) => props.kind === "Dragonfly");
  expect(caches.length).toBeGreaterThan(0);
  for (const { props } of caches) {
    const { tlsSecretRef } = props.spec as { tlsSecretRef: { name: string } };
    const certificate = resources.find(
      (one) => one.props.kind === "Certificate" && (one.props.spec as Spec).secretName === tlsSecretRef.name,
    );
    const { duration, renewBeforePercentage } = certificate?.props.spec as Spec;
    expect((Number.parseInt(duration, 10) * renewBeforePercentage) / 100).toBeGreaterThan(years(14 / 12));
  }
});
