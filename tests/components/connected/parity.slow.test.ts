import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { PlannedResource } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { kindOf } from "../../../cli/shared/urn";
import { differencesOf } from "../../../scripts/upgrades/plan-differences";
import { plannedSections } from "../../stacks/planned";
import type { Inputs } from "../service/made";
import { exampleResources } from "./planned";

/** What the two plans may differ in, by the row of the manual that gives the reason. */
const onPurpose: Record<string, RegExp> = {
  "other namespaces":
    /^(AuthorizationPolicy istio-system\/default-deny|PeerAuthentication istio-system\/default) gone$/,
  operators: /^(Namespace|Release) keda gone$/,
  "the stores' CA":
    /^(ClusterIssuer |Certificate cert-manager\/)(books-)?stores(-self-signed|-authority)? (gone|new)$|^Certificate \S+ spec\.issuerRef\.name$/,
  "the cache's alerts": /^(PodMonitor|PrometheusRule) books-cache\/cache(-counters)? new$/,
  "labels of namespaces": /^Namespace \S+ metadata\.labels\.omega-platform\/(environment|region)$/,
};

/** The name that an object has in its cluster or account. Where it is in the stack doesn't count. */
function ownName({ name, props }: PlannedResource): string {
  const { metadata, ...fields } = props as Inputs;
  if (metadata !== undefined) return [metadata.namespace, metadata.name ?? name].filter(Boolean).join("/");
  const keys = ["name", "title", "queueName", "bucketName", "keyName", "pattern", "settingId", "phase"];
  return keys.map((key) => fields[key]).find((value) => typeof value === "string") ?? name;
}

/** Random values and providers are no objects. A plan makes up the ids that a cloud would choose, from a resource's name in the stack. */
function objectsIn(resources: PlannedResource[]) {
  const objects = resources.filter(({ isComponent, type }) => !isComponent && !/^(random|pulumi):/.test(type));
  const named = objects.map((object) => {
    const name = ownName(object);
    const { queueId: _madeUp, ...props } = object.props as Inputs;
    // The order of its keys follows that of the settings.
    if (name.endsWith(".contract")) props.data = JSON.parse(props.data["contract.json"]);
    return { ...object, name, props, urn: `${kindOf(object.type)} ${name}`, formerUrns: [], provider: "" };
  });
  expect(new Set(named.map(({ urn }) => urn)).size).toBe(named.length);
  return { resources: named, outputs: {} };
}

test("the example with six components and its stack file plan the same objects, except for the manual's list", async () => {
  const sections = parse(readFileSync(join(__dirname, "equivalent.yaml"), "utf8"));
  const ofFile = objectsIn((await plannedSections("dev", sections)).resources);
  const ofProgram = objectsIn(await exampleResources("dev"));
  expect(ofProgram.resources.length).toBeGreaterThan(200);
  const differences = differencesOf(ofFile, ofProgram, new Set()).map(({ kind, name, what, detail }) => ({
    line: `${kind} ${name} ${what}`,
    detail,
  }));
  expect(differences.filter(({ line }) => Object.values(onPurpose).every((pattern) => !pattern.test(line)))).toEqual(
    [],
  );

  const manual = readFileSync(join(projectRoot, "docs/guides/reuse.md"), "utf8");
  for (const [row, pattern] of Object.entries(onPurpose)) {
    expect(differences.some(({ line }) => pattern.test(line))).toBe(true);
    expect(manual).toMatch(new RegExp(`^\\| ${row} +\\|`, "m"));
  }
}, 120_000);
