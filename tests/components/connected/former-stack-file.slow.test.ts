import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot } from "../../../cli/shared/paths";
import { type Update, updateOf } from "../builder/next-update";
import { declareProgram } from "./former-stack-file";
import { objectDifferences } from "./objects";

const image = "registry.example.com/web:1.0.0";
const template = (name: string) => readFileSync(join(projectRoot, "templates/service", name), "utf8");
const defaultsVersion = parse(template("Pulumi.yaml")).config["omega:defaultsVersion"].value;
const choices = { namespace: "dev", image, defaultsVersion };
let ofFile: Update;

beforeAll(async () => {
  const withImage = template("Pulumi.dev.yaml").replace("build: ./app", `image: ${image}`);
  const { config } = parse(withImage.replaceAll("omega:", ""));
  ofFile = await updateOf({ ...config, defaultsVersion });
});

test("a program with fromStackFile takes over every resource of the template, with the same inputs", async () => {
  const { resources, warnings } = await updateOf(() => declareProgram(choices), ofFile);
  const kept = new Set(resources.flatMap(({ urn, formerUrns }) => [urn, ...formerUrns]));
  expect(ofFile.resources.map(({ urn }) => urn).filter((urn) => !kept.has(urn))).toEqual([]);
  const differences = objectDifferences(ofFile.resources, resources);
  expect(differences.filter(({ line }) => !/^Namespace \S+ metadata\.labels\.omega-platform\//.test(line))).toEqual([]);
  expect(warnings).toBe("");
});

test("a keyspace that is renamed on the way is refused", async () => {
  const update = updateOf(() => declareProgram({ ...choices, keyspace: "notes" }), ofFile);
  await expect(update).rejects.toThrow(/Database "database": keyspaces.*"app"/);
});
