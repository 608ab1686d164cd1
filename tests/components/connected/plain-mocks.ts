// Runs programs under the mocks of a user's first unit test, and prints the inputs of their Secrets. It is a process of its own,
// because jest doesn't notice an unhandled rejection.

import * as pulumi from "@pulumi/pulumi";
import { components } from "../conventions/samples";
import { bookshop, engines } from "./bookshop";

const [subject, answers] = process.argv.slice(2);
const secrets: object[] = [];

const mocks: pulumi.runtime.Mocks = {
  newResource: ({ type, name, inputs }) => {
    if (type === "kubernetes:core/v1:Secret") secrets.push(inputs);
    return { id: name, state: answers === "nothing" ? {} : inputs };
  },
  call: ({ inputs }) => inputs,
};

const classes = engines.map((engine) => () => bookshop(engine));
const parts = components
  .flatMap(({ sample }) => sample ?? [])
  .flatMap(({ component, variants }) =>
    variants.map((args) => () => new component("one", args((value) => value) as never)),
  );

async function main(): Promise<void> {
  for (const program of subject === "parts" ? parts : classes) {
    await pulumi.runtime.setMocks(mocks, "project", "stack", answers === "inputs in a preview");
    await pulumi.runtime.runInPulumiStack(async () => void program());
    await pulumi.runtime.disconnect();
  }
  console.log(JSON.stringify(secrets));
}

void main();
