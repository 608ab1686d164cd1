import * as pulumi from "@pulumi/pulumi";
import type { Reporter } from "../builder/guards/guards";
import type { ArgumentProblem } from "../shared/arguments";
import { kindOf } from "../shared/stored-state";
import type { Declarations, Declared } from "./declarations";

/** E.g. `Service "web"`. */
export const titleOf = ({ resource, resourceName }: Declared): string =>
  `${kindOf(pulumi.resourceType(resource))} "${resourceName}"`;

/** Every output fails with this error, and Pulumi would put a prefix before its message for each of them. */
export function unprefixedError(headline: string, lines: readonly string[]): pulumi.RunError {
  const message = [headline, ...lines].join("\n  ");
  return Object.defineProperty(new pulumi.RunError(message), "message", { get: () => message, set: () => {} });
}

/** Names the class and the argument of each problem that the builder finds. */
export function programReporter(declared: Declarations): Reporter {
  const lineOf = ({ path, reason }: ArgumentProblem): string => {
    const [member, argument] = locate(path, declared);
    return [titleOf(member), ...(argument === "" ? [] : [argument]), reason].join(": ");
  };
  return {
    callsKey: "uses",
    refusal: (problems) => unprefixedError("This update isn't safe. Nothing has changed yet.", problems.map(lineOf)),
    warn: (problems, headline) => {
      const lines = problems.map(lineOf);
      void pulumi.log.warn(headline === undefined ? lines.join("\n") : [headline, ...lines].join("\n  "));
    },
  };
}

/** The member that a path of the model leads to, and the rest of the path. */
function locate(path: string, declared: Declarations): [Declared, string] {
  if (path === "edge.environment" && declared.edge !== undefined) return [declared.edge, "namePrefix"];
  const [, part = "", index = "0", rest = ""] = /^(\w+)(?:\[(\d+)\])?\.?(.*)$/.exec(path) ?? [];
  const { services, databases, cache, events, gateway } = declared;
  const members = new Map<string, readonly (Declared | undefined)[]>([
    ["workloads", services],
    ["databases", databases],
    ["cache", [cache]],
    ["events", [events]],
    ["gateway", [gateway]],
  ]);
  const member = members.get(part)?.[Number(index)];
  return member === undefined ? [declared.mesh, path] : [member, rest];
}
