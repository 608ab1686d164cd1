/** Finds what two stacks of a project both take, although only one can have it. */

import { defaultsOf } from "../../components/shared/dated-defaults";
import { type Layer, mergeChain } from "../../stack-file/inheritance";
import { otherStacks, type Stack } from "../../stack-file/stack";
import { itemsOf, only, recordOf, type Settings } from "../../stack-file/values";
import { ClusterSource, Scope } from "../schema";
import { sectionNamespaces } from "../schema/common";
import type { ConfigurationError } from "./configuration-error";
import { withSmallDefaults } from "./small-stack";

interface Claim {
  path: string;
  name: unknown;
  /** Where the name must be unique. */
  within: string;
  /** The effect of sharing it, and the fix. */
  advice: string;
}

/** With `strictNames` a shared name is an error. A stack keeps what its heirs inherit, so only they are told. */
export function sharedNames(own: Stack): { errors: ConfigurationError[]; warnings: string[] } {
  const claims = claimsOf({ stack: own.name, sections: own.sections });
  // Reading all files takes time. If this stack has only defaults, the one that names them is told.
  const hasOnlyDefaults = own.sections.namespace === undefined && claims.every(({ path }) => path === "namespace");
  const others = hasOnlyDefaults || claims.length === 0 ? [] : withoutHeirs(own);
  const taken = [...ancestorsOf(own), ...others].flatMap((other) =>
    claimsOf(other).map((claim) => ({ ...claim, stack: other.stack })),
  );
  const problems = claims.flatMap(({ path, name, within, advice }) => {
    const rival = taken.find((each) => each.name === name && each.within === within);
    return rival ? [{ path, reason: `${String(name)} is also that of the stack ${rival.stack}, so ${advice}` }] : [];
  });
  const { strictNames = defaultsOf(own.sections.defaultsVersion).strictNames } = own.sections;
  if (strictNames !== true) {
    return { errors: [], warnings: problems.map(({ path, reason }) => `${path}: ${reason}`) };
  }
  const wayOut = "If both are meant to have it, set omega:strictNames to false";
  return { errors: problems.map(({ path, reason }) => ({ path, reason: `${reason}. ${wayOut}` })), warnings: [] };
}

function ancestorsOf({ layers, sections }: Stack): Layer[] {
  return layers.slice(1).map(({ stack }, index) => {
    const chain = layers.slice(index + 1).map((each) => each.sections);
    return { stack, sections: { ...only(sections, ["namespacePrefix"]), ...mergeChain(chain) } };
  });
}

/** The project's other stacks, without those that inherit from this one. */
export function withoutHeirs(own: Stack): Layer[] {
  return otherStacks(own)
    .filter(({ layers }) => !layers.some(({ stack }) => stack === own.name))
    .map(({ name, sections }) => ({ stack: name, sections }));
}

function claimsOf({ stack, sections: written }: Layer): Claim[] {
  const { scope = Scope.Services, platform, preview } = written;
  // These get their names from another stack.
  if (scope === Scope.Region || platform !== undefined || preview === true) return [];
  const sections = withSmallDefaults(written, stack);
  // Other scopes have a cluster of their own.
  const namespaces = scope === Scope.Services ? namespacesOf(sections) : [];
  return [...namespaces, ...hostsOf(sections), ...cloudNamesOf(sections)].filter(isReal);
}

/** Nobody can have a name below `.example`, so samples may share one. */
const isReal = ({ name }: Claim): boolean => typeof name === "string" && !name.endsWith(".example");

/** Leaves out the namespaces that only follow the stack's own. */
function namespacesOf(sections: Settings): Claim[] {
  const { context, stack } = recordOf(sections.cluster);
  const within = `cluster ${JSON.stringify([context, stack])}`;
  const advice = "the two can't run in one cluster. Set another one here, or another cluster.context";
  const ofSections = Object.entries(sectionNamespaces).flatMap(([key, end]) => {
    const name = recordOf(sections[key]).namespace;
    const follows = name === `${String(sections.namespace)}-${end}`;
    return follows ? [] : [{ path: `${key}.namespace`, name, within, advice }];
  });
  return [{ path: "namespace", name: sections.namespace, within, advice }, ...ofSections];
}

function hostsOf(sections: Settings): Claim[] {
  return ["ingress", "gateway"].flatMap((key) => {
    const { hosts, previews } = recordOf(sections[key]);
    const advice = `visitors may reach the wrong one. Give this stack its own omega:${key}`;
    return [
      ...itemsOf(hosts).map((name, index) => ({ path: `${key}.hosts[${index}]`, name, within: "hosts", advice })),
      { path: `${key}.previews.domain`, name: recordOf(previews).domain, within: "domains", advice },
    ];
  });
}

function cloudNamesOf({ environment, cluster, edge }: Settings): Claim[] {
  const isInCloud = recordOf(cluster).source === ClusterSource.Eks || edge !== undefined;
  if (!isInCloud) return [];
  return [
    {
      path: "environment",
      name: environment,
      within: "environments",
      advice: "their resources get the same names in one cloud account. Set another one here",
    },
    {
      path: "edge.zone.name",
      name: recordOf(recordOf(edge).zone).name,
      within: "zones",
      advice: "each overwrites the other's settings and rules. Give this stack its own zone",
    },
  ];
}
