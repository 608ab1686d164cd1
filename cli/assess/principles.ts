import type { Line } from "./cost";
import { type Design, ofKind, type Resource } from "./design";
import type { Loss } from "./failures";
import type { Load } from "./load";
import type { Traffic } from "./traffic";
import { compareTexts, groupBy, sum } from "./values";

export interface Principle {
  name: string;
  question: string;
  /** A sentence with measured facts. */
  evidence: string;
  /** How to improve it. Undefined if nothing was found. */
  improvement: string | undefined;
}

interface Measured {
  design: Design;
  load: Load;
  /** Share of the load that the design gets. */
  share: number;
  traffic: Traffic;
  lines: readonly Line[];
  losses: readonly Loss[];
}

export const principlesOf = (measured: Measured): Principle[] => [
  leverage(measured),
  abstraction(measured),
  agentic(measured),
  recursive(measured),
  zeroMarginal(measured),
  antifragile(measured),
  composable(measured),
];

const names = (items: readonly string[], most = 4): string =>
  items.length <= most ? items.join(", ") : `${items.slice(0, most).join(", ")} and ${items.length - most} more`;

/** "3 services", "1 service" */
const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? "" : "s"}`;

function leverage({ design: { resources, components, configurationLines } }: Measured): Principle {
  const alone = mostFrequent(resources.filter(({ group, name }) => group === name));
  const from =
    configurationLines === undefined
      ? `${count(components.length, "component")} and ${count(resources.filter(({ group, name }) => group === name).length, "single resource")}`
      : `${count(configurationLines, "line")} of configuration: ${(resources.length / configurationLines).toFixed(1)} a line`;
  return {
    name: "Ω1 Leverage",
    question: "Does this multiply our capability?",
    evidence: `${count(resources.length, "resource")} come from ${from}`,
    improvement:
      alone === undefined || alone.times < 3
        ? undefined
        : `make a component of what is declared ${alone.times} times: ${alone.kind}`,
  };
}

function mostFrequent(resources: readonly Resource[]): { kind: string; times: number } | undefined {
  return [...groupBy(resources, ({ kind }) => kind)]
    .map(([kind, all]) => ({ kind, times: all.length }))
    .sort((one, other) => other.times - one.times || compareTexts(one.kind, other.kind))[0];
}

function abstraction({ design: { components } }: Measured): Principle {
  const uses = [...groupBy(components, (type) => type.split(":").at(-1) ?? type)];
  const again = uses.filter(([, all]) => all.length > 1);
  return {
    name: "Ω2 Abstraction",
    question: "Are we solving a class of problems?",
    evidence: `${again.length} of ${count(uses.length, "type")} of components are used more than once`,
    improvement:
      uses.length === 0
        ? "write the parts that repeat as components with arguments"
        : again.length === uses.length
          ? undefined
          : `${names(uses.filter(([, all]) => all.length === 1).map(([type]) => type))} are used once: see whether each solves more than this case`,
  };
}

const scalesItself =
  /:(HorizontalPodAutoscaler|ScaledObject)$|^aws:(autoscaling\/group|lambda\/function|appautoscaling\/target|ec2\/natGateway|(lb|alb)\/loadBalancer|apigateway\/restApi|apigatewayv2\/api)$/;

/** Somebody else runs it, so its availability is unknown. */
const isOutside = ({ kind }: Resource): boolean => kind === "kubernetes:ServiceEntry";

function agentic({ traffic: { parts } }: Measured): Principle {
  const services = parts.filter(({ kind, resource }) => kind === "service" && !isOutside(resource));
  const helpless = services.filter(
    ({ weakness, attached, resource }) =>
      weakness !== undefined || ![resource, ...attached].some(({ kind }) => scalesItself.test(kind)),
  );
  return {
    name: "Ω3 Agentic",
    question: "Can this operate autonomously?",
    evidence: `${services.length - helpless.length} of ${count(services.length, "service")} heal and scale by themselves`,
    improvement:
      helpless.length === 0
        ? undefined
        : `at least two replicas and an autoscaler for ${names(helpless.map(({ name }) => name))}`,
  };
}

function recursive({ design, losses }: Measured): Principle {
  const parts = losses.filter(({ kind }) => kind === "service" || kind === "store");
  const unseen = parts.filter(({ alerts }) => alerts.length === 0);
  const experiments = parts.filter(({ isExperiment }) => isExperiment);
  const scalers = ofKind(
    design,
    "kubernetes:HorizontalPodAutoscaler",
    "kubernetes:ScaledObject",
    "aws:appautoscaling/target",
  );
  return {
    name: "Ω4 Recursive",
    question: "Will this improve itself over time?",
    evidence: `alerts cover ${parts.length - unseen.length} of ${parts.length} services and stores; there are ${count(scalers.length, "autoscaler")} and ${count(experiments.length, "scheduled experiment")}`,
    improvement:
      unseen.length > 0
        ? `alerts for the loss of ${names(unseen.map(({ id }) => id))}`
        : experiments.length === 0
          ? "experiments on a schedule"
          : undefined,
  };
}

function zeroMarginal({ load, share, lines }: Measured): Principle {
  const total = (column: number) => sum(lines.map(({ monthly }) => monthly[column] ?? 0));
  const requests = (load.requestsPerSecond * share * 730 * 3600) / 1000;
  const [now, most] = [total(0) / requests, total(3) / (1000 * requests)];
  const growing = [...groupBy(lines, ({ service }) => service)]
    .map(([service, own]) => ({ service, cost: sum(own.map(({ monthly, fixed }) => (monthly[3] ?? 0) - fixed)) }))
    .sort((one, other) => other.cost - one.cost)[0];
  return {
    name: "Ω5 Zero-Marginal",
    question: "Does cost scale sub-linearly?",
    evidence:
      requests === 0
        ? "no requests are stated"
        : `1,000 requests cost ${now.toFixed(4)} USD at 1× and ${most.toFixed(4)} USD at 1,000×`,
    improvement:
      growing === undefined || growing.cost <= 0
        ? undefined
        : `${growing.service} grows most: ${Math.round((100 * growing.cost) / Math.max(total(3), 1e-9))} % of the bill at 1,000×`,
  };
}

function antifragile({ losses, traffic }: Measured): Principle {
  const outside = traffic.parts.filter(({ resource }) => isOutside(resource)).map(({ id }) => id);
  const parts = losses.filter(({ id, kind }) => (kind === "service" || kind === "store") && !outside.includes(id));
  const single = parts.filter(({ singlePoint }) => singlePoint !== undefined);
  const proved = losses.filter(({ proof }) => proof !== undefined);
  // Nobody can switch off a provider for a test.
  const worst = losses.find(({ proof, share, isOnlyOne }) => proof === undefined && share > 0 && !isOnlyOne);
  return {
    name: "Ω6 Antifragile",
    question: "Does it grow stronger under stress?",
    evidence: `${parts.length - single.length} of ${parts.length} services and stores survive the loss of a replica; ${proved.length} of ${count(losses.length, "recovery").replace("recoverys", "recoveries")} are proved by a test`,
    improvement:
      single[0] !== undefined
        ? `a second replica of ${names(single.map(({ id }) => id))}`
        : worst === undefined
          ? undefined
          : `a test that loses ${worst.id}, and its date in decision.proofs`,
  };
}

function composable({ traffic }: Measured): Principle {
  const { parts, needs } = traffic;
  const calls = sum(parts.map((part) => needs(part).length));
  const needed = parts
    // An event bus connects services, so sharing one is no problem.
    .filter(({ resource }) => !/kafka|msk|queue|sqs|kinesis|broker/i.test(resource.kind))
    .map((part) => ({ part, by: parts.filter((each) => needs(each).includes(part)).length }))
    .sort((one, other) => other.by - one.by || compareTexts(one.part.id, other.part.id));
  const free = needed.filter(({ part, by }) => part.kind === "service" && by === 0).length;
  const [most] = needed;
  return {
    name: "Ω7 Composable",
    question: "Can it combine with other components?",
    evidence: `${parts.length} services and stores have ${count(calls, "connection")}; no other service calls ${free} of them`,
    improvement:
      most === undefined || most.by < 3
        ? undefined
        : `${most.by} others need ${most.part.id}: events or a cache between them would let each change independently`,
  };
}
