/**
 * Access during an update, after each single object. istiod, Envoy, workerd and Express are real, and each release's own code plans its
 * objects. The test applies them in place of Pulumi's engine.
 */

import type { PlannedResource } from "../../../cli/plan/plan";
import { storedOf } from "../../../scripts/upgrades/released-plans";
import { updateOf } from "../../components/builder/next-update";
import { withOrder } from "../../stacks/edge/site";
import { project } from "../../stacks/project";
import { type Question, useBed } from "./bed";
import { appliedAmong } from "./planned-objects";
import { planWithRelease, type ReleasedPlan } from "./released";
import {
  asWritten,
  forgedToken,
  objectsOf,
  previewName,
  previews,
  previewStack,
  type Sections,
  service,
  stack,
  teamStack,
  tenant,
  token,
  www,
} from "./stacks";
import { type Change, type Order, orders, stepsOf, titleOf } from "./update-steps";

const commits = { "0.6.0": "3cc27a64", "0.7.0": "3214982a" };
const bed = useBed();
const eachOrder = test.each(Object.entries(orders));

interface Probe extends Question {
  path: string;
  /** Who may answer: services, `nobody` for a refusal, or `gateway` for a preflight. */
  by: string[];
  /** The value that the service gets. */
  tenant?: string;
}

const signedIn = { token: token({ tenant: "acme", tier: "enterprise" }), tenant: "acme" };

const open = (path: string, ...by: string[]): Probe[] => [
  { path, by },
  { path, by, ...signedIn },
  { path, by, headers: { authorization: "Basic YTpi" } },
];

const closed = (path: string, ...by: string[]): Probe[] => [
  { path, by, ...signedIn },
  { path, by: ["nobody"] },
  { path, by: ["nobody"], token: forgedToken() },
];

const withoutService: Record<number, string> = { 200: "gateway", 204: "gateway", 401: "nobody", 403: "nobody" };

async function failuresOf(probes: Probe[], moment: string): Promise<string[]> {
  const failures: string[] = [];
  for (const probe of probes) {
    const { status, seen } = await bed.ask(probe.path, probe);
    const answerer = seen?.service ?? withoutService[status] ?? "a failure";
    const told = seen?.headers["x-omega-tenant"];
    if (probe.by.includes(answerer) && (seen === undefined || told === probe.tenant)) continue;
    const request = `${probe.method ?? "GET"} ${probe.host ?? www}${probe.path} ${probe.token ? "with" : "without"} a token`;
    failures.push(`${moment}: ${request} got ${status} from ${answerer}, as tenant ${told}`);
  }
  return failures;
}

/** Deploys the stacks as they were, and updates one after the other. */
async function failuresDuring(changes: Change[], order: Order, probes: Probe[]): Promise<string[]> {
  const resources = changes.flatMap(({ before }) => before);
  const later = changes.flatMap(({ after }) => after);
  const running = appliedAmong(objectsOf([...resources, ...later]), true);
  const steps = changes.flatMap((change) => stepsOf(change, running, order));
  expect(steps).not.toEqual([]);
  await bed.deploy({ resources, objects: objectsOf(resources) }, { sidecars: true });
  const failures = await failuresOf(probes, "at first");
  for (const { action, object } of steps) {
    bed[action]([object]);
    await bed.settle();
    failures.push(...(await failuresOf(probes, `after ${action} ${titleOf(object)}`)));
  }
  return failures;
}

async function regionUpdate(sections: Sections, last: ReleasedPlan): Promise<Change & { outputs: Sections }> {
  const state = storedOf(last);
  const { resources, awaitedBy, outputs } = await updateOf(asWritten(sections), { state, outputs: {} }, false);
  return { before: last.resources, after: resources, awaitedBy, outputs };
}

const origin = "https://site.example";
const web = service("web", [
  { path: "/", isPublic: true },
  { path: "/admin", cors: { origins: [origin] } },
  { path: "/admin/login", isPublic: true },
]);
const ofWeb: Probe[] = [
  ...open("/books", "web"),
  ...closed("/admin/users", "web"),
  ...open("/admin/login", "web"),
  { path: "/admin", by: ["gateway"], method: "OPTIONS", headers: { origin, "access-control-request-method": "GET" } },
];
const lookalike: Probe = { path: "/Admin/users", by: ["nobody"] };

describe.each([
  ["0.6.0", "0.5.0"],
  ["0.6.0", "0.6.0"],
  ["0.7.0", "0.7.0"],
] as const)("from %s with a team, a preview and the defaults of %s", (release, defaultsVersion) => {
  const routes = [{ path: "/stock", isPublic: true }, { path: "/stock/orders" }];
  const teams = [
    { name: "a", routes: [...routes, { path: "/admin/unrouted", isPublic: true }, { path: "/unrouted" }] },
  ];
  const stacks = {
    dev: stack({ defaultsVersion, gateway: { previews }, services: [web], teams, tenants: [tenant("acme")] }),
    "dev-a": teamStack([service("stock", routes)], defaultsVersion),
    preview: previewStack,
  };
  const atPreview = (probe: Probe): Probe => ({ ...probe, host: `${previewName}.${previews.domain}` });
  const probes = [
    ...ofWeb,
    ...ofWeb.map(atPreview),
    ...open("/stock/1", "stock"),
    ...closed("/stock/orders/1", "stock"),
    ...closed("/admin/unrouted", "web"),
    { path: "/unrouted", by: ["web"], ...signedIn },
  ];
  const corrected = [lookalike, atPreview(lookalike), { ...lookalike, path: "/stock/Orders" }];
  let released: Record<keyof typeof stacks, ReleasedPlan>;

  beforeAll(() => {
    released = planWithRelease(commits[release], stacks);
  });

  async function guestUpdate(name: string, before: PlannedResource[], dev: Sections): Promise<Change> {
    const planned = await withOrder(() => project(asWritten(stacks)).plan(name, { dev }, false));
    return { before, after: planned.plan.resources, awaitedBy: (each) => planned.before(each) ?? [] };
  }

  const guestUpdates = async (regionOutputs: Sections): Promise<Change[]> => [
    await guestUpdate("dev-a", released["dev-a"].resources, regionOutputs),
    await guestUpdate(previewName, released.preview.resources, regionOutputs),
  ];

  eachOrder("access holds if the region is updated first, %s", async (_, order) => {
    const region = await regionUpdate(stacks.dev, released.dev);
    const guests = await guestUpdates(region.outputs);
    expect(await failuresDuring([region, ...guests], order, probes)).toEqual([]);
    expect(await failuresOf(corrected, "at the end")).toEqual([]);
  });

  eachOrder("access holds if the region is updated last, %s", async (_, order) => {
    const guests = await guestUpdates(released.dev.outputs);
    const region = await regionUpdate(stacks.dev, released.dev);
    expect(await failuresDuring([...guests, region], order, probes)).toEqual([]);
    expect(await failuresOf(corrected, "at the end")).toEqual([]);
  });
});

describe.each(["0.6.0", "0.7.0"] as const)("from %s with an edge", (release) => {
  const atTenant = { host: "acme.books.example", tenant: "acme" };
  const probes = [
    ...ofWeb,
    { path: "/books", by: ["web"], ...atTenant },
    ...closed("/admin/users", "web").map((probe) => ({ ...probe, ...atTenant })),
  ];
  let region: Change;

  beforeAll(async () => {
    const dev = stack({
      defaultsVersion: release,
      edge: {},
      gateway: { clientAuthority: bed.authority },
      services: [web],
      tenants: [tenant("acme")],
      tenancy: { domain: "books.example" },
    });
    region = await regionUpdate(dev, planWithRelease(commits[release], { dev }).dev);
  });

  eachOrder("access holds behind the old Worker, %s", async (_, order) => {
    expect(await failuresDuring([region], order, probes)).toEqual([]);
    expect(await failuresOf([lookalike], "at the end")).toEqual([]);
  });

  test("access holds with the new Worker before the old gateway", async () => {
    await bed.deploy({ objects: objectsOf(region.before), resources: region.after });
    expect(await failuresOf(probes, "with the new Worker")).toEqual([]);
  });
});

describe("an edit of routes", () => {
  const home = { path: "/", isPublic: true };
  const help = { path: "/account/help", isPublic: true };
  const untouched = [...open("/books", "web"), ...closed("/account/1", "web"), ...closed("/reports", "office")];

  function site(ofWebAlone: object[], ofOffice: object[]): Sections {
    const services = [
      service("web", [home, { path: "/account" }, ...ofWebAlone]),
      service("office", [{ path: "/reports" }, ...ofOffice]),
    ];
    return asWritten(stack({ services }));
  }

  async function edit(from: Sections, to: Sections): Promise<Change> {
    const last = await updateOf(from);
    const { resources, awaitedBy } = await updateOf(to, last);
    return { before: last.resources, after: resources, awaitedBy };
  }

  eachOrder("never opens a protected route that it removes below a public one, %s", async (_, order) => {
    const change = await edit(site([], [{ path: "/admin" }]), site([], []));
    const probes = [...untouched, { path: "/admin", by: ["nobody", "web"] }];
    expect(await failuresDuring([change], order, probes)).toEqual([]);
    expect(await failuresOf(open("/admin", "web"), "at the end")).toEqual([]);
  });

  eachOrder("never opens a protected route that it adds below a public one, %s", async (_, order) => {
    const change = await edit(site([], []), site([], [{ path: "/admin" }]));
    const probes = [...untouched, { path: "/admin", by: ["nobody", "web"] }];
    expect(await failuresDuring([change], order, probes)).toEqual([]);
    expect(await failuresOf(closed("/admin", "office"), "at the end")).toEqual([]);
  });

  eachOrder("never closes a public path that it moves to another service, %s", async (_, order) => {
    const change = await edit(site([help], []), site([], [help]));
    const probes = [...untouched, ...open(help.path, "web", "office")];
    expect(await failuresDuring([change], order, probes)).toEqual([]);
    expect(await failuresOf(open(help.path, "office"), "at the end")).toEqual([]);
  });
});
