import { ServiceMesh, type ServiceMeshArgs } from "../../../components/mesh/service-mesh";
import { publishedDefinitions } from "../../../scripts/definitions/published";
import { planProgram } from "../../../cli/plan/plan";

async function releases(args: ServiceMeshArgs) {
  const program = async () => void new ServiceMesh("mesh", args);
  const { resources } = await planProgram(program, "test", { config: {}, secrets: [] });
  const made = resources.filter(({ type }) => type.endsWith("v3:Release"));
  return Object.fromEntries(made.map(({ props }) => [String(props.chart), props]));
}

test("the CNI plug-in is updated on many nodes at once, and pods that it missed are made anew", async () => {
  const { cni } = await releases({});
  expect(cni).toMatchObject({
    timeout: 600,
    values: {
      updateStrategy: { rollingUpdate: { maxUnavailable: "25%" } },
      repair: { repairPods: false, deletePods: true },
    },
  });
});

test.each([
  [{}, 2],
  [{ highlyAvailable: false }, 1],
])("with %j the control plane has %i replicas at least", async (args, autoscaleMin) => {
  const { istiod } = await releases(args);
  expect(istiod?.values).toMatchObject({ pilot: { autoscaleMin } });
});

test("the rehearsal has the kinds of the version that is installed", async () => {
  const { istiod } = await releases({});
  expect(istiod?.version).toBe(publishedDefinitions.istio.version);
});

test("an issuer's new key is known within a minute", async () => {
  const { istiod } = await releases({});
  expect(istiod?.values).toMatchObject({ pilot: { env: { PILOT_JWT_PUB_KEY_REFRESH_INTERVAL: "1m" } } });
});

test("where others are in the mesh nothing is denied in its root namespace", async () => {
  const policies = async (args: ServiceMeshArgs) => {
    const program = async () => void new ServiceMesh("mesh", args);
    const { resources } = await planProgram(program, "test", { config: {}, secrets: [] });
    return resources.filter(({ type }) => type.startsWith("kubernetes:security.istio.io")).map(({ name }) => name);
  };
  expect((await policies({})).sort()).toEqual(["mesh-default-deny", "mesh-mutual-tls"]);
  expect(await policies({ closed: false })).toEqual([]);
});
