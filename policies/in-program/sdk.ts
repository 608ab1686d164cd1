import { createRequire } from "node:module";
import { resolve } from "node:path";
import type * as pulumi from "@pulumi/pulumi";

/** Pulumi's SDK, with two functions that its types leave out. */
export type Sdk = typeof pulumi & {
  runtime: { waitForRPCs(): Promise<void>; awaitStackRegistrations(): Promise<void> };
};

/** The program's own copy. The pack may have another one, through which no resource is registered. */
export const programSdk = (): Sdk => createRequire(resolve("package.json"))("@pulumi/pulumi") as Sdk;
