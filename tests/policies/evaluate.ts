import { evaluate as evaluateAll, policies } from "../../policies/rules";

/** Advisory policies that all shared stacks pass. A new policy needn't be here. */
const proven = [
  "bounded-scaling",
  "falling-calls",
  "guarded-instances",
  "host-access",
  "limited-memory",
  "scraped-services",
  "selected-pods",
  "store-addresses",
];

const isSettled = ({ metadata }: (typeof policies)[number]): boolean =>
  metadata.level !== "advisory" || proven.includes(metadata.name);

/** The policies that shared stacks are checked with. New ones are left out, so that adding one breaks no test of another. */
export const settled = policies.filter(isSettled);

const off = Object.fromEntries(
  policies.filter((policy) => !isSettled(policy)).map(({ metadata }) => [metadata.name, "disabled" as const]),
);

/** The pack's `evaluate` with these policies, and with those that the configuration names. */
export const evaluate: typeof evaluateAll = (resources, config, today) =>
  evaluateAll(resources, { ...off, pack: { enforceVersion: "latest" }, ...config }, today);
