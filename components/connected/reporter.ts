import * as pulumi from "@pulumi/pulumi";
import type { Reporter } from "../builder/guards/guards";
import type { ArgumentProblem } from "../shared/arguments";
import { runError } from "../shared/run-error";
import { kindOf } from "../shared/stored-state";
import type { Declarations, Declared } from "./declarations";

/** E.g. `Service "web"`. */
export const titleOf = ({ resource, resourceName }: Declared): string =>
  `${kindOf(pulumi.resourceType(resource))} "${resourceName}"`;

/** Every output fails with this error, and Pulumi would put a prefix before its message for each of them. */
export function unprefixedError(headline: string, lines: readonly string[]): pulumi.RunError {
  const message = [headline, ...lines].join("\n  ");
  return Object.defineProperty(runError(message), "message", { get: () => message, set: () => {} });
}

/** Names the class and the argument of a problem that the builder has found. */
export function lineOf({ path, reason }: ArgumentProblem, declared: Declarations): string {
  const [member, argument] = locate(path, declared);
  return [titleOf(member), ...(argument === "" ? [] : [argument]), reason].join(": ");
}

export function programReporter(declared: Declarations): Reporter {
  const linesOf = (problems: readonly ArgumentProblem[]): string[] => problems.map((each) => lineOf(each, declared));
  return {
    callsKey: "uses",
    refusal: (problems) => unprefixedError("This update isn't safe, so it stops:", linesOf(problems)),
    warn: (problems, headline) => {
      const lines = linesOf(problems);
      void pulumi.log.warn(headline === undefined ? lines.join("\n") : [headline, ...lines].join("\n  "));
    },
  };
}

/** The member that a path of the model leads to, and the rest of the path. */
function locate(path: string, declared: Declarations): [Declared, string] {
  if (path === "edge.environment" && declared.edge !== undefined) return [declared.edge, "namePrefix"];
  // What is missing from these lists has no component.
  if (path === "services" || path === "teams") return [declared.mesh, ""];
  const [, part = "", index = "0", rest = ""] = /^(\w+)(?:\[(\d+)\])?\.?(.*)$/.exec(path) ?? [];
  const { services, databases, cache, events, gateway, routes, teams } = declared;
  const members = new Map<string, readonly (Declared | undefined)[]>([
    ["workloads", services],
    ["services", services],
    ["teams", teams],
    ["routes", [routes]],
    ["databases", databases],
    ["cache", [cache]],
    ["events", [events]],
    ["gateway", [gateway]],
  ]);
  const member = members.get(part)?.[Number(index)];
  return member === undefined ? [declared.mesh, path] : [member, rest];
}
