import { testProvider } from "../provider-scenarios";
import { realProvider } from "../../harness/real-provider";

jest.setTimeout(600_000);

// The version that can be built is older than 4.29, whose refusal of existing objects the stand-in has.
describe("Pulumi's real Kubernetes provider does what is expected of our stand-in", () =>
  testProvider(realProvider, true));
