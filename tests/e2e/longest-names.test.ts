import { allDefinitions } from "../../cli/rehearsal/cluster/definitions";
import { LocalClusters } from "../harness/clusters";
import { objectsIn } from "../stacks/names/limits";
import { longestPlans, templateNames } from "../stacks/names/longest";

jest.setTimeout(300_000);

const clusters = new LocalClusters();
beforeAll(() => clusters.startClusters(["one"], allDefinitions()));
afterAll(() => clusters.remove());

/** Returns how many objects the server has accepted. */
const apply = (items: object[], flags = ""): number =>
  clusters
    .kubectl(`apply --server-side --force-conflicts --validate=strict -o name -f -${flags}`, {
      ...{ apiVersion: "v1", kind: "List", items },
    })
    .split("\n").length;

test.each(templateNames)("the API server accepts all objects of the stack %s with its longest names", async (name) => {
  for (const plan of [...(await longestPlans(name, 2)), ...(await longestPlans(name, -2))]) {
    // Only an update knows an owner's uid.
    const objects = objectsIn(plan).map((each) => ({
      ...each,
      metadata: { ...each.metadata, ownerReferences: undefined },
    }));
    const namespaces = new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []));
    apply([...namespaces].map((each) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name: each } })));
    expect(apply(objects, " --dry-run=server")).toBe(objects.length);
  }
});
