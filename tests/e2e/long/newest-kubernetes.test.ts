import { allDefinitions } from "../../../cli/rehearsal/cluster/definitions";
import { catalog, provideTools } from "../../harness/tools";
import { TestRehearsal } from "../support";
import { type Manifest, manifestsOf } from "../validators/manifests";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
const apply = (items: Manifest[]) => kubectl("apply --server-side -f -", { apiVersion: "v1", kind: "List", items });

beforeAll(async () => {
  const tools = await provideTools([
    "newest-kube-apiserver",
    "newest-kube-controller-manager",
    "newest-kube-scheduler",
  ]);
  await rehearsal.startClusters(["newest"], allDefinitions(), {
    kubeApiserver: tools["newest-kube-apiserver"],
    kubeControllerManager: tools["newest-kube-controller-manager"],
    kubeScheduler: tools["newest-kube-scheduler"],
  });
});

afterAll(() => rehearsal.remove());

test("the newest Kubernetes accepts what dev asks of it, and schedules its pods", async () => {
  const { gitVersion } = JSON.parse(kubectl("get --raw /version")) as { gitVersion: string };
  expect(gitVersion).toBe(`v${catalog["newest-kube-apiserver"].version}`);
  const manifests = await manifestsOf("dev");
  const isNamespace = ({ kind }: Manifest) => kind === "Namespace";
  apply(manifests.filter(isNamespace));
  apply(manifests.filter((manifest) => !isNamespace(manifest)));
  kubectl("wait deployment --all -n shop --for=condition=Available --timeout=120s");
});
