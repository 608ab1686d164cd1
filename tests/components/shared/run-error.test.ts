import { inspect } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { runError, withoutSdkFrames } from "../../../components/shared/run-error";

test("a mistake is a RunError, which Pulumi's runner formats without a stack frame", () => {
  const error = runError("web: port: is 0\n  web: image: is missing");
  expect(pulumi.RunError.isInstance(error)).toBe(true);
  expect(inspect(error, { colors: true })).toContain("web: port: is 0\n  web: image: is missing");
  expect(inspect(error, { colors: true })).not.toMatch(/^\W+at /m);
});

test("a frame of Pulumi's SDK, as its source maps name it, is removed, and the program's frame stays", () => {
  const ofProgram = "Error: invalid\n    at program (/app/index.ts:3:1)";
  const ofSdk = "\n    at Stack.initializeAndRegisterOutputs (/app/node_modules/@pulumi/resource.ts:1598:22)";
  const error = Object.assign(new Error("invalid"), { stack: ofProgram + ofSdk });
  expect(withoutSdkFrames(error).stack).toBe(ofProgram);
});
