import * as pulumi from "@pulumi/pulumi";
import { withQuickMocks } from "../../../cli/plan/quick-mocks";
import { mockResource, tableOf } from "../../../cli/plan/tables/mocks";
import { callFunction } from "../../../cli/plan/tables/resource";
import type { Inputs } from "../service/made";

export interface Registered {
  /** Its type after those of its parents, and its name. */
  urn: string;
  type: string;
  /** As the engine gets them: secrets are wrapped, and what is unknown is a marker. */
  inputs: Inputs;
  protect: boolean;
  retainOnDelete: boolean;
  aliases: string[];
}

export const unknown = <Value>() => pulumi.output<unknown>(pulumi.unknown) as pulumi.Output<Value>;
export const isUnknown = (value: unknown) => value === pulumi.runtime.unknownValue;

/** Without the wrappers of secrets. */
export function revealed(value: unknown): unknown {
  if (pulumi.runtime.isRpcSecret(value)) return revealed(pulumi.runtime.unwrapRpcSecret(value));
  if (Array.isArray(value)) return value.map(revealed);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, revealed(each)]));
}

/** What a program registers under mocks, sorted by URN. */
export function registered(program: () => unknown, isPreview = false): Promise<Registered[]> {
  return withQuickMocks(async () => {
    const all: Registered[] = [];
    // MSK lists as many brokers as its cluster was created with.
    const created: { type: string; id: string; properties: Inputs }[] = [];
    const existing = (type: string) => created.filter((each) => each.type === type);
    await pulumi.runtime.setMocks(
      {
        newResource: ({ type, name, inputs }) => {
          const { id, outputs } = mockResource(type, name, revealed(inputs) as Inputs);
          created.push({ type, id, properties: outputs });
          return { id, state: outputs };
        },
        call: ({ token, inputs }) => callFunction(tableOf(token)!, token, inputs, { region: "us-east-1" }, existing),
      },
      "project",
      "stack",
      isPreview,
    );
    const monitor = pulumi.runtime.getMonitor() as Inputs;
    const register = monitor.registerResource.bind(monitor);
    const types = new Map<string, string>();
    monitor.registerResource = (request: Inputs, answer: (error: unknown, response?: Inputs) => void) =>
      register(request, (error: unknown, response?: Inputs) => {
        const [type, name] = [request.getType(), request.getName()];
        const chain = type === "pulumi:pulumi:Stack" ? "" : `${types.get(request.getParent()) ?? ""}$${type}`;
        // The mocks' URNs have only the nearest parent's type.
        types.set(response?.getUrn(), chain);
        if (chain !== "") {
          all.push({
            urn: `${chain.slice(1)}::${name}`,
            type,
            inputs: request.getObject().toJavaScript(),
            protect: request.getProtect(),
            retainOnDelete: request.getRetainondelete(),
            aliases: request.getAliasesList().map((alias: Inputs) => alias.getSpec()?.getName() ?? alias.getUrn()),
          });
        }
        answer(error, response);
      });
    // Thrown in the stack, an error would also be an unhandled rejection.
    const errors: unknown[] = [];
    await pulumi.runtime.runInPulumiStack(async () => {
      try {
        program();
      } catch (error) {
        errors.push(error);
      }
    });
    await pulumi.runtime.disconnect();
    if (errors.length > 0) throw errors[0];
    return all.sort((left, right) => (left.urn < right.urn ? -1 : 1));
  });
}
