import { EdgeZone } from "../../../components/edge/edge-zone";
import { CloudflarePlan } from "../../../components/edge/plan";
import { made, ofType, zone } from "../../components/edge/fixture";
import { matches, type SampleRequest } from "./wirefilter";

jest.setTimeout(120_000);

interface Rule {
  ref: string;
  expression: string;
  action: string;
}

const origin = "origin-us-east.shop.example";
const phases = new Map<unknown, Rule[]>();

beforeAll(async () => {
  const resources = await made(
    () =>
      void new EdgeZone("edge", {
        zone,
        plan: CloudflarePlan.Enterprise,
        originHosts: [origin],
        assetsHost: "assets.shop.example",
        machineHosts: ["flags.shop.example"],
        workersDomain: "shop.workers.dev",
        machinePaths: ["/webhooks/psp/", '/say/"hi"\\'],
        allowedWorkerZones: ["partner.example"],
        rules: {
          http_request_firewall_custom: [
            {
              ref: "own",
              action: "block",
              expression: 'http.request.uri.path eq "/a" or http.request.uri.path eq "/b"',
            },
          ],
        },
        owasp: { exemptPaths: ["/documents", "/snippets"] },
      }),
  );
  for (const { props } of ofType(resources, "Ruleset")) phases.set(props.phase, props.rules as Rule[]);
});

/** The rules of a phase that act on a request. None does after one that blocks. */
async function acting(phase: string, request: SampleRequest): Promise<string[]> {
  const rules = phases.get(phase) ?? [];
  const results = await matches(
    rules.map(({ expression }) => expression),
    request,
  );
  const matched = rules.filter((_, index) => results[index]);
  const last = matched.findIndex(({ action }) => action === "block");
  return (last < 0 ? matched : matched.slice(0, last + 1)).map(({ ref }) => ref);
}

const ours = { host: origin, worker: "shop.example" };
const replayed = { host: origin, worker: "shop.workers.dev" };
const spellings = ["authorization", "Authorization", "AUTHORIZATION"];
type Sample = [request: SampleRequest, rules: string[]];

const samples: Record<string, Sample[]> = {
  http_request_firewall_custom: [
    [{}, []],
    [{ path: "/a" }, ["own"]],
    [{ ...ours, path: "/a" }, ["machines"]],
    ...spellings.map((name): Sample => [{ headers: [name] }, ["machines"]]),
    [{ headers: ["Proxy-Authorization"] }, []],
    [{ path: "/webhooks/psp" }, ["machines"]],
    [{ path: "/webhooks/psp/paid", method: "POST" }, ["machines"]],
    [{ path: '/say/"hi"\\' }, ["machines"]],
    [{ path: "/webhooks/psp-admin" }, []],
    [{ host: "flags.shop.example" }, ["machines"]],
    [{ worker: "stranger.example" }, ["strange-workers"]],
    [{ worker: "stranger.example", headers: ["Authorization"] }, ["machines"]],
    [{ worker: "stranger.example", path: "/webhooks/psp" }, ["machines"]],
    [{ worker: "partner.example" }, []],
    [ours, ["machines"]],
    [replayed, ["machines"]],
    [{ host: origin, headers: ["Authorization"] }, ["origins-by-worker"]],
    [{ host: origin, worker: "stranger.example", headers: ["Authorization"] }, ["origins-by-worker"]],
    [{ host: origin, worker: "stranger.example", path: "/webhooks/psp" }, ["origins-by-worker"]],
    [{ host: origin, worker: "partner.example" }, ["origins-by-worker"]],
    [{ method: "TRACE", headers: ["Authorization"] }, ["methods"]],
    [{ port: 8443, path: "/webhooks/psp" }, ["ports"]],
  ],
  http_request_firewall_managed: [
    [{}, ["cloudflare", "owasp"]],
    [{ headers: ["Authorization"], path: "/webhooks/psp" }, ["cloudflare", "owasp"]],
    [{ worker: "partner.example" }, ["cloudflare", "owasp"]],
    [{ path: "/documents" }, ["cloudflare"]],
    [{ path: "/snippets/7" }, ["cloudflare"]],
    [{ path: "/documents-admin" }, ["cloudflare", "owasp"]],
    [ours, []],
    [{ ...ours, path: "/snippets/7" }, []],
  ],
  http_ratelimit: [
    [{}, ["one-address"]],
    [{ worker: "stranger.example", headers: ["Authorization"] }, ["one-address"]],
    [{ host: "flags.shop.example" }, []],
    [ours, []],
  ],
  http_request_cache_settings: [
    [{ headers: ["x-omega-edge-key"] }, []],
    [ours, ["origins"]],
    [{ ...ours, headers: ["X-Omega-Edge-Key"] }, ["origins", "shared-answers"]],
    ...spellings.map((name): Sample => [{ ...ours, headers: ["x-omega-edge-key", name] }, ["origins"]]),
    [{ host: "assets.shop.example" }, ["assets"]],
    ...spellings.map((name): Sample => [{ host: "assets.shop.example", headers: [name] }, []]),
  ],
  http_request_late_transform: [
    [{}, ["spoken-for"]],
    [{ worker: "partner.example" }, ["spoken-for"]],
    [ours, []],
    [replayed, []],
  ],
  http_response_headers_transform: [
    [{ host: "assets.shop.example" }, ["assets"]],
    [{ host: "assets.shop.example", status: 404 }, []],
    [{}, []],
  ],
};

describe.each(Object.entries(samples))("%s", (phase, all) => {
  test.each(all)("%j meets the rules %j", async (request, rules) =>
    expect(await acting(phase, request)).toEqual(rules),
  );
});

test("every rule acts on some sample", () => {
  for (const [phase, rules] of phases) {
    const met = new Set(samples[String(phase)]?.flatMap(([, refs]) => refs));
    expect(met).toEqual(new Set(rules.map(({ ref }) => ref)));
  }
});

test("the engine tells the cases of header names apart, and refuses what it can't parse", async () => {
  const exact = 'any(http.request.headers.names[*] eq "authorization")';
  expect(await matches([exact], { headers: ["authorization"] })).toEqual([true]);
  expect(await matches([exact], { headers: ["Authorization"] })).toEqual([false]);
  await expect(matches(['http.hots eq "a"'], {})).rejects.toThrow("unknown");
});
