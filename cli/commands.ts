import { packageRoot, projectRoot } from "../plan/shared/paths";

export interface Option {
  type: "string" | "boolean";
  short?: string;
  /** What its value is, e.g. `<file>`. */
  value?: string;
  summary: string;
}

export type Options = Readonly<Record<string, Option>>;

export interface Command {
  summary: string;
  options: Options;
  /** Further arguments, as the usage has them. */
  further?: string;
  /** Of a command that only groups others. */
  commands?: Readonly<Record<string, Command>>;
  /** Whether no list has it. */
  isHidden?: boolean;
}

const text = (value: string, summary: string): Option => ({ type: "string", value, summary });

const help: Options = { help: { type: "boolean", short: "h", summary: "Show this" } };

const stack: Options = {
  stack: { ...text("<name>", "Stack, whose file is Pulumi.<name>.yaml. Default: the only one"), short: "s" },
};

const regions: Options = {
  regions: text("<names>", "Of a stack that regions share: all, none, or names with commas. Default: all"),
};

const kubeconfig: Options = { kubeconfig: text("<file>", "Use this cluster instead of a rehearsed one") };

const engine: Options = {
  ...stack,
  ...regions,
  ...kubeconfig,
  nodes: text("<kind>", "simulated, or real: pods run in containers here. Default: real for small stacks, as root"),
  charts: text("<how>", "In your own cluster: recorded, or installed by Helm. Default: recorded"),
};

const region: Options = { ...stack, region: text("<name>", "Which region") };

const rehearse: Record<string, Command> = {
  up: { summary: "Create or update a stack here", options: engine },
  preview: { summary: "Show what up would change", options: engine },
  refresh: { summary: "Compare what exists with the stack's state", options: engine },
  down: { summary: "Delete a stack here", options: engine },
  kubectl: {
    summary: "Run kubectl on the stack's cluster",
    options: { ...stack, ...kubeconfig },
    further: "-- <arguments>",
  },
  operate: { summary: "Stand in for operators here", options: {}, further: "<addresses>", isHidden: true },
  evacuate: { summary: "Take a region out of traffic", options: region },
  readmit: { summary: "Put it back into traffic", options: region },
  env: { summary: "Print variables with which pulumi uses the rehearsal", options: stack },
  setup: { summary: "Install the tools", options: {} },
  stop: { summary: "End the clusters. Their data stays", options: {} },
  reset: { summary: "Delete all stacks and clusters of the rehearsal", options: {} },
  // Its services are in the repository, and not in the package.
  ...(packageRoot === projectRoot
    ? { shop: { summary: "Run the sample's services", options: stack, further: "[down]", isHidden: true } }
    : {}),
};

/** All commands, and the options of each. */
export const program: Command = {
  summary: "A platform on Kubernetes, described in one YAML file",
  options: { ...help, version: { type: "boolean", short: "v", summary: "Show the version" } },
  commands: {
    plan: {
      summary: "List what a stack would create, and what the policies say",
      options: {
        ...stack,
        manifests: text("<folder>", "Also write the Kubernetes objects there, as files for Argo CD and kubectl"),
      },
    },
    assess: {
      summary: "Estimate a stack's costs, limits and failures",
      options: {
        ...stack,
        ...regions,
        state: text("<file>", "An exported state of any Pulumi program, instead of a stack"),
        load: text("<file>", "The expected load. Default: omega:load in the stack file"),
        prices: text("<file>", "Your own prices"),
        compare: text("<stack or file>", "What to compare with"),
        out: text("<folder>", "Where to write the reports. Default: dist/assess"),
      },
    },
    improve: {
      summary: "Suggest settings from a stack's metrics, as a patch",
      options: {
        ...stack,
        prometheus: text("<address>", "Default: http://127.0.0.1:9090"),
        days: text("<number>", "How far to look back. Default: 14"),
        out: text("<folder>", "Where to write the patch and the report. Default: dist/improve"),
      },
    },
    doctor: { summary: "List the tools that a rehearsal needs, and where they come from", options: {} },
    rehearse: {
      summary: "Run a stack on this machine, with simulated clouds",
      options: help,
      commands: rehearse,
    },
  },
};

/** With what every command has. */
export const optionsOf = (command: Command): Options => ({ ...command.options, ...help });
