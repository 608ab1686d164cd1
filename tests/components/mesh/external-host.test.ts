import fc from "fast-check";
import { AgenticService, Bulkhead, type ExternalDependency, ExternalProtocol } from "../../../components";
import { externalConnection, externalHostName, externalHostProblems } from "../../../components/mesh/external-host";
import { contractProblems } from "../../../components/service/contract";
import { planProgram } from "../../../cli/plan/plan";

test.each<[Parameters<typeof externalHostProblems>[0], string[]]>([
  [{ host: "api.example.com" }, []],
  [{ host: "api.example.com", port: 8443 }, ["port"]],
  [{ host: "*.example.com" }, ["host"]],
  [{ host: "*.example.com", protocol: ExternalProtocol.Tls }, ["host"]],
  [{ host: "smtp.example.com", protocol: ExternalProtocol.Tcp }, ["port"]],
  [{ host: "smtp.example.com", protocol: ExternalProtocol.Tcp, port: 70_000 }, ["port"]],
])("%j has problems at %j", (external, paths) => {
  expect(externalHostProblems(external).map(({ path }) => path)).toEqual(paths);
});

test("no two ways to call hosts have one name, and each name is one that Kubernetes takes", () => {
  const way = fc.record({
    host: fc.constantFrom("api.example.com", "example.com"),
    protocol: fc.constantFrom(ExternalProtocol.Tls, ExternalProtocol.Http),
    port: fc.constantFrom(443, 8443),
  });
  fc.assert(
    fc.property(way, way, (one, other) => {
      const distinct = ({ host, protocol, port }: typeof one) =>
        protocol === ExternalProtocol.Http ? host : `${host}:${port}`;
      expect(externalHostName(one) === externalHostName(other)).toBe(distinct(one) === distinct(other));
      expect(externalHostName(one)).toMatch(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/);
    }),
  );
});

const call = { bulkhead: Bulkhead.Standard };
const contract = {
  ...{ name: "payment", version: "1.0.0", capabilities: ["pay"], owns: [], publishes: [], consumes: [] },
  dependencies: [],
};

test("a service calls one host in one way", () => {
  const externalHosts: ExternalDependency[] = [
    { ...call, host: "api.example.com" },
    { ...call, host: "api.example.com", protocol: ExternalProtocol.Tls },
    { ...call, host: "smtp.example.com", protocol: ExternalProtocol.Tcp, port: 25 },
    { ...call, host: "smtp.example.com", protocol: ExternalProtocol.Tcp, port: 587 },
  ];
  expect(contractProblems({ ...contract, externalHosts }).map(({ path }) => path)).toEqual([
    "contract.externalHosts[1].protocol",
  ]);
});

test("a service may leave by the port of a host that it connects to, and by no other", async () => {
  const mail = { ...call, host: "smtp.example.com", protocol: ExternalProtocol.Tcp, port: 587 };
  const program = () => {
    new AgenticService("payment", {
      namespace: "shop",
      image: "payment:1",
      contract: { ...contract, externalHosts: [mail] },
    });
  };
  const { resources } = await planProgram(() => Promise.resolve(program()), "test", { config: {}, secrets: [] });
  const specOf = (kind: string) => resources.find(({ type }) => type.endsWith(`:${kind}`))?.props.spec;
  const { egress } = specOf("NetworkPolicy") as { egress: { ports: { port: number }[] }[] };
  const ports = egress.flatMap((rule) => rule.ports.map(({ port }) => port));
  expect(ports).toContain(587);
  expect(ports).not.toContain(443);
  expect(specOf("Sidecar")).toMatchObject({ egress: [{ hosts: expect.arrayContaining(["./smtp.example.com"]) }] });
  expect(externalConnection({ host: "api.example.com" })).toBeUndefined();
});
