import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import type { EdgeSettings } from "../../../components";
import type { Plan } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { moduleFileErrors } from "../../../stacks/edge/modules";
import { evaluate } from "../../policies/evaluate";
import { plannedFile, plannedFullStack } from "../planned";
import { planTown, serviceAt, shared } from "./site";
import { fullStack } from "../full-stack";

const { config } = fullStack();
const file = "tests/e2e/edge/modules/caller.ts";

test("all mistakes of modules come at once, each with its path and fix", async () => {
  const modules = [
    { path: "/one", file: 1, isPublic: true },
    { path: "/two", file: "edge/gone.ts", isPublic: true },
    { path: "/two", file, isPublic: true },
    { path: "/products", file, isPublic: true },
    { path: "/assets/x", file, isPublic: true },
    { path: "/reports/*", file, isPublic: true },
    { path: "/private", file, timeoutMilliseconds: 1 },
    { path: "prices", file, isPublic: true },
  ];
  const { authentication: _, ...gateway } = config["omega:gateway"] as Record<string, unknown>;
  const database = { dialect: "postgresql", host: "db.example.com", database: "shop", username: "edge" };
  const edge = {
    ...(config["omega:edge"] as object),
    modules,
    database: { ...database, regionHosts: { mars: "a.example" } },
  };
  const refusal = await plannedFullStack({ "omega:edge": edge, "omega:gateway": gateway }).then(() => "", String);
  const lines = refusal.split("\n").map((line) => line.trim());
  expect(lines.filter((line) => /^edge\.(modules|routes|database\.)/.test(line)).sort()).toEqual([
    'edge.database.regionHosts.mars: "mars" must be one of us-east',
    expect.stringMatching(/^edge\.modules\[0\]\.file: /),
    `edge.modules[1].file: there is no file edge/gone.ts: create it, or write its path from ${projectRoot}`,
    'edge.modules[2].path: "/two" is also the path of modules[1]: choose another one',
    expect.stringMatching(/^edge\.modules\[3\]\.path: "\/products" is also a route of catalog: remove/),
    expect.stringMatching(/^edge\.modules\[4\]\.path: "\/assets\/x" is in assetsPath/),
    expect.stringMatching(/^edge\.modules\[5\]\.path: .* without a pattern/),
    expect.stringMatching(/^edge\.modules\[6\]\.isPublic: must be true/),
    expect.stringMatching(/^edge\.modules\[6\]\.timeoutMilliseconds: /),
    'edge.modules[7].path: must start with "/"',
  ]);
});

function routesAt(path: string, { resources }: Plan) {
  const { modules } = resources.find(({ type }) => type.endsWith(":WorkerVersion"))?.props ?? {};
  const [, written] = modules as { contentBase64: string }[];
  const text = Buffer.from(written?.contentBase64 ?? "", "base64").toString();
  const { routes } = JSON.parse(text.replace(/^export default |;\n$/g, "")) as EdgeSettings;
  return routes.filter((route) => route.path === path);
}

test.each([
  ["/", true],
  ["/reports", false],
])("with a module at %s, the edge must know a team's path: %s", async (path, isKnown) => {
  const town = await planTown({ modules: [{ path, file, isPublic: true }] }, [serviceAt("/login", "1")], {});
  const ofTeam = { path: "/team", team: "assortment", cached: false, readsNearest: false, queuesWrites: false };
  expect(routesAt("/team", town)).toEqual(isKnown ? [ofTeam] : []);
});

test("a team's uncached path isn't cached because a route above it is", async () => {
  const town = await planTown({}, [{ ...serviceAt("/", "1", shared), name: "web", image: "example.com/web:1" }], {});
  expect(routesAt("/", town)).toMatchObject([{ cached: true }]);
  expect(routesAt("/team", town)).toMatchObject([{ team: "assortment", cached: false }]);
});

test("a region, which only inherits the section, needs no module's file", () => {
  const edge = { modules: [{ path: "/a", file: "gone.ts" }] };
  expect(moduleFileErrors({ scope: "region", edge }, projectRoot)).toEqual([]);
  expect(moduleFileErrors({ scope: "global", edge }, projectRoot)).toHaveLength(1);
});

test("the manual's stack file and module can be planned, and pass the policies", async () => {
  const page = readFileSync(join(projectRoot, "docs/components/edge.md"), "utf8").split("## Your own code")[1] ?? "";
  const block = (language: string) => page.split(`\`\`\`${language}\n`)[1]?.split("```")[0] ?? "";
  const folder = mkdtempSync(join(tmpdir(), "omega-modules-"));
  try {
    symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));
    writeFileSync(join(folder, "prices.ts"), block("ts"));
    const shown = parse(block("yaml").replace("edge/prices.ts", join(folder, "prices.ts"))) as { config: object };
    const secret = "omega:edgeDatabasePassword";
    const { resources } = await plannedFile("dev", { config: { ...shown.config, [secret]: "x" }, secrets: [secret] });
    expect(resources.find(({ type }) => type.endsWith(":WorkerVersion"))?.props.modules).toHaveLength(3);
    expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
