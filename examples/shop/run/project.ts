import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, relative } from "node:path";
import { parse, stringify } from "yaml";
import { stackIn } from "../../../cli/plan/stack-file";
import { buildPage } from "./page-build";
import { newSigningKey, TokenIssuer } from "./tokens";
import { writePrivateFile } from "../../../cli/shared/files";
import { ownRegistry } from "../../../cli/rehearsal/cluster/nodes/registries";
import { packageRoot, projectRoot } from "../../../cli/shared/paths";
import { entryPointOf } from "../../../cli/plan/entry-point";
import { isRecord } from "../../../cli/shared/records";
import { recordOf, filtered, type Settings } from "../../../stack-file/values";
import { refusal } from "../../../stack-file/stack";

/** Where the services are, and what they need of the stack. */
export const shopFolder = join(packageRoot, "examples/shop");

/** The stack that `make shop` makes, in a project of its own. */
export const shopStack = "shop";

/** Key of who signs the customers' tokens, in that project's folder. */
export const signingKeyFile = "sign-in.key";

/** It is in that folder once the stack is there, and is written again after each release. */
export const updatedFile = "updated";

interface Service {
  name: string;
  version: string;
}

/** Whether the service's code is here. */
export const hasCode = (service: string): boolean => existsSync(join(shopFolder, service, "index.ts"));

/** With two pods, a service goes on while one is killed. On few processors only one has two: more would wait for each other. */
const replicasOf = ({ name }: Service) => (availableParallelism() < 4 && name !== "catalog" ? 1 : { min: 2, max: 3 });
const small = { resources: { cpu: "100m" }, consumerLag: null, build: null };

/**
 * Writes a project for the shop: the program is this project's, and the stack has images that are made here, and the keys
 * of tokens that are signed here.
 *
 * @param stack whose file it begins with
 */
export function writeProject(folder: string, stack: string = shopStack): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const project = parse(readFileSync(join(projectRoot, "Pulumi.yaml"), "utf8")) as object;
  const main = relative(folder, entryPointOf(projectRoot).file);
  writePrivateFile(join(folder, "Pulumi.yaml"), stringify({ ...project, main }));

  const keyFile = join(folder, signingKeyFile);
  if (!existsSync(keyFile)) writePrivateFile(keyFile, newSigningKey());
  const { jwks } = new TokenIssuer("", readFileSync(keyFile, "utf8"));
  const config = merge(configurationOfStack(stack), configurationOf(join(shopFolder, "small.yaml"))) as Settings;
  // The Worker calls from a node. A merge would add to the list.
  config["omega:gateway"] = { ...recordOf(config["omega:gateway"]), sources: ["10.0.0.0/8"] };
  const services = (config["omega:services"] as Service[]).map((service) =>
    hasCode(service.name)
      ? merge(service, { ...small, replicas: replicasOf(service), image: imageOf(service) })
      : service,
  );
  const ofTokens = { "omega:gateway": { authentication: { jwksUri: null, jwks } } };
  const page = join(folder, "page");
  buildPage(join(shopFolder, "page"), page);
  const uploaded = { folder: page, immutablePaths: ["/assets/"], accessKeyId: "simulated" };
  const ofFiles = { "omega:edge": { files: uploaded }, "omega:edgeFilesKey": "simulated" };
  const complete = merge({ ...config, "omega:services": services }, { ...ofTokens, ...ofFiles });
  writePrivateFile(
    join(folder, `Pulumi.${shopStack}.yaml`),
    stringify({ config: complete }, { aliasDuplicateObjects: false }),
  );
}

/**
 * Gives catalog its next version, and builds the page again.
 *
 * @returns that version
 */
export function writeRelease(folder: string): string {
  buildPage(join(shopFolder, "page"), join(folder, "page"));
  const file = join(folder, `Pulumi.${shopStack}.yaml`);
  const written = parse(readFileSync(file, "utf8")) as { config: { "omega:services": Service[] } };
  const catalog = written.config["omega:services"].find(({ name }) => name === "catalog");
  if (catalog === undefined) throw new Error("The shop has no service catalog.");
  catalog.version = catalog.version.replace(/\d+$/, (patch) => String(Number(patch) + 1));
  writePrivateFile(file, stringify(written));
  return catalog.version;
}

const imageOf = ({ name, version }: Service): string => `${ownRegistry}/shop/${name}:${version}`;

/** As one file would have it: with what the stack inherits and patches. */
function configurationOfStack(name: string): Settings {
  const stack = stackIn(projectRoot, name);
  if (stack.errors.length > 0) throw refusal(stack, stack.errors);
  const ofPulumi = filtered(recordOf(configurationOf(stack.layers[0].file)), (key) => !key.startsWith("omega:"));
  const sections = Object.entries(stack.sections)
    .filter(([key]) => key !== "inherits")
    .map(([key, value]) => [`omega:${key}`, value] as const);
  return { ...ofPulumi, ...Object.fromEntries(sections) };
}

const configurationOf = (file: string): unknown =>
  (parse(readFileSync(file, "utf8"), { merge: true }) as { config: unknown }).config;

/** Items of two lists belong together where they have the same name. What is null is left out. */
export function merge(base: unknown, added: unknown): unknown {
  if (Array.isArray(base) && Array.isArray(added)) {
    const named = (name: unknown) => added.find((item) => isRecord(item) && item.name === name) as unknown;
    const nameOf = (item: unknown) => (isRecord(item) ? item.name : undefined);
    const names: unknown[] = base.map(nameOf).filter((name) => name !== undefined);
    return [
      ...base.map((item: unknown) => {
        const other = nameOf(item) === undefined ? undefined : named(nameOf(item));
        return other === undefined ? item : merge(item, other);
      }),
      ...added.filter((item) => !names.includes(nameOf(item))),
    ];
  }
  if (!isRecord(base) || !isRecord(added)) return added;
  const merged = Object.entries(added).map(([key, value]) => [key, key in base ? merge(base[key], value) : value]);
  const all = Object.entries({ ...base, ...Object.fromEntries(merged) });
  return Object.fromEntries(all.filter(([, value]) => value !== null));
}
