import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { stores } from "../resources/data-stores";
import { kindOf } from "../resources/kubernetes";
import { isPlatformRelease } from "../resources/platform-charts";
import { workloadKindOf } from "../workload-kinds";
import {
  type Cell,
  insideImage,
  insideMachine,
  oneOfSeveral,
  type PromiseName,
  unknownValue,
  type WorkloadRow,
} from "../workload-kinds/kind";
import { isNodes, isRemoteComponent, opaqueSince } from "../workload-kinds/opaque";

interface CheckedConfig {
  unknownValues: boolean;
  platform: boolean;
  machines: boolean;
}

/** The platform sets their replicas and limits, and `redundant-stores` checks them. */
const platformStores: string[] = [stores.kafka, stores.vitessCluster];

export const checkedWorkloads = definePolicy<CheckedConfig>({
  name: "checked-workloads",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  level: "advisory",
  since: "0.5.0",
  description: "The pack can tell for every workload whether it has replicas, a health check and a bulkhead.",
  protects: "a workload that breaks the rules and passes, because the pack couldn't see it",
  fix: "check it yourself, and give it an exemption from checked-workloads",
  url: "https://www.pulumi.com/docs/insights/policy/",
  settings: {
    unknownValues: {
      type: "boolean",
      default: false,
      description:
        "Whether to report values that a preview doesn't know or a file keeps secret. An update checks those.",
    },
    platform: {
      type: "boolean",
      default: false,
      description: "Whether to report the charts and stores that Omega Platform itself installs.",
    },
    machines: {
      type: "boolean",
      default: false,
      description: "Whether to report clusters, node pools, and what only a machine or an image itself knows.",
    },
  },
  row: (row, workload, { unknownValues, platform, machines }) => {
    if (!platform && isOfPlatform(workload)) return [];
    if (!machines && isNodes(workload)) return [];
    const isReported = ({ status, note = "" }: Cell): boolean => {
      // Whoever disables a policy has decided to do without its check.
      if (status !== "not checked" || note === "disabled") return false;
      if (isLeftToUpdate(note)) return unknownValues;
      return machines || !notesOfMachines.includes(note);
    };
    const fix = isRemoteComponent(workload) ? engineFix : fixFor(row, workload);
    const group = {
      path: "workload",
      sumUp: (findings: readonly Finding[]) => ({ reason: sumUp(findings, row), fix }),
    };
    return promiseNames
      .filter((promise) => isReported(row[promise]))
      .map((promise) => ({
        resource: workload,
        path: promise,
        reason: `isn't checked (${causeOf(row[promise])})`,
        // A cause may quote another program, and a baseline must outlast its words.
        formerReason: "isn't checked",
        fix,
        group,
        since: workloadKindOf(workload)?.since ?? opaqueSince(workload),
      }));
  },
});

const promiseNames: PromiseName[] = ["replicas", "health", "bulkhead"];

/** No change of a program could settle these. */
const notesOfMachines = [insideMachine, insideImage, oneOfSeveral].map(({ note }) => note);

/** A Helm release's cell names the value. */
const isLeftToUpdate = (note: string): boolean =>
  note === unknownValue.note || /( is a secret| is known only during the update, which checks the chart)$/.test(note);

function isOfPlatform(workload: Resource): boolean {
  const isOwnStore = platformStores.includes(kindOf(workload)) && workload.urn.includes("omega:index:");
  return isOwnStore || isPlatformRelease(workload);
}

const causeOf = ({ note }: Cell): string => note ?? "the pack doesn't see what it runs";

function sumUp(findings: readonly Finding[], row: WorkloadRow): string {
  const open = promiseNames.filter((promise) => findings.some(({ path }) => path === promise));
  const causes = new Set(open.map((promise) => causeOf(row[promise])));
  return `isn't checked for ${open.join(", ")} (${[...causes].join("; ")})`;
}

/** A plan, a unit test and the check in the program never get the children of such a component. */
const engineFix =
  "run Pulumi with --policy-pack, which checks what it creates once its inputs are known. Any other check needs an exemption from checked-workloads";

function fixFor({ kind, replicas }: WorkloadRow, { howToOpen }: Resource): string | undefined {
  const isRenderingOff = kind === "helm.sh:Release" && replicas.note === undefined;
  const step = isRenderingOff ? "set pack.helm.render to true" : howToOpen;
  return step && `${step}; or check it yourself, and give it an exemption from checked-workloads`;
}
