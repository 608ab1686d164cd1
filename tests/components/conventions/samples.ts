import * as pulumi from "@pulumi/pulumi";
import * as omega from "../../../components";
import * as connected from "../../../components/connected";
import { awsSamples } from "./aws";
import { edgeSamples } from "./edge";
import { serviceSamples } from "./services";
import { storeSamples } from "./stores";

const samples = [...serviceSamples, ...awsSamples, ...edgeSamples, ...storeSamples];

const isComponent = (value: unknown) =>
  typeof value === "function" && value.prototype instanceof pulumi.ComponentResource;
const sampleOf = (component: unknown) =>
  samples.find((each) => each.component === component || Object.getPrototypeOf(each.component) === component);

/** Each public component by its name, with its sample if it has one. arguments.slow.test.ts runs the samples. */
export const components = Object.entries(omega)
  // The children of connected components depend on the whole program: tests/components/connected has them.
  .filter(([name, value]) => isComponent(value) && !(name in connected))
  .map(([name, component]) => ({ name, sample: sampleOf(component) }));
