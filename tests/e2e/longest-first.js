const { default: Sequencer } = require("@jest/test-sequencer");

/** By the minutes that they took, so that no worker is left with a long one at the end. */
const longest = [
  ...["recovery", "up", "changes", "saas", "stacks", "rate-limit", "dead-letters", "data-safety"],
  ...[
    "kubernetes-provider",
    "manifests",
    "packages-commands",
    "examples",
    "production",
    "contract",
    "registry",
    "broker",
    "outbox",
    "providers",
    "nodes",
  ],
];

/** Jest's own order needs the times of an earlier run, which a new machine lacks. */
module.exports = class extends Sequencer {
  sort(tests) {
    const place = ({ path }) => {
      const index = longest.findIndex((name) => path.endsWith(`/${name}.test.ts`));
      return index < 0 ? longest.length : index;
    };
    return [...super.sort(tests)].sort((one, other) => place(one) - place(other));
  }
};
