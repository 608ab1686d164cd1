/** Generates requests: first what one means, then how it is spelt. */

import type { Question } from "../bed";
import { previewName, previews, www } from "../stacks";
import { generateCredentials, nobody } from "./credentials";
import type { Dice } from "./dice";
import { chosenRoute, type Table, type Visit } from "./model";
import { allowedOrigin, domainOfGlobex } from "./stack-files";
import { api, paths } from "./tables";

type Spelling = (text: string) => string;

/** A host in the browser, and what it stands for. */
type Site = { name: string } & Pick<Visit, "host" | "isAtPreview" | "tenantOfHost">;

const site = (name: string, meaning: Partial<Site> = {}): Site => ({ name, host: name, ...meaning });
const regionSites = [www, www, www, api, api, "other.books.example"].map((name) => site(name));
const tenantSites = [
  site("acme.books.example", { tenantOfHost: "acme" }),
  site(domainOfGlobex, { tenantOfHost: "globex" }),
  site("hooli.books.example", { tenantOfHost: "hooli" }),
];
const previewSites = [
  site(`${previewName}.${previews.domain}`, { host: www, isAtPreview: true }),
  site(`api--${previewName}.${previews.domain}`, { host: api, isAtPreview: true }),
];

const same: Spelling = (text) => text;
const capitals: Spelling = (text) => text.toUpperCase();

const hostSpellings: Record<Visit["hostSpelling"], Spelling[]> = {
  usual: [same, same, same, capitals, (host) => `${host}:443`],
  unusual: [(host) => `${host}.`, (host) => `${host}:`],
  malformed: [
    (host) => `${host}:1.${previews.domain}`,
    (host) => `${host}:a.books.example`,
    (host) => `${host}:443:443`,
    (host) => `${host},other.books.example`,
  ],
};

/** Each gives another path, which Express takes for the same. */
const otherCases: Spelling[] = [
  capitals,
  (path) => path.toLowerCase(),
  (path) => path.replace(/[a-z]/, capitals),
  (path) => path.replace(/[^/]+$/, capitals),
];

const equivalentPaths: Spelling[] = [
  (path) => path.replace(/\/(?=.)/, "//"),
  (path) => `/x/..${path}`,
  (path) => `/.${path}`,
  (path) => `/x/%2e%2E${path}`,
  (path) => path.replace(/[a-z]/i, (letter) => `%${letter.charCodeAt(0).toString(16)}`),
];

const ambiguousPaths: Spelling[] = [
  (path) => `${path};a=b`,
  (path) => `${path}%2Fusers`,
  (path) => `/x/..%2F${path.slice(1)}`,
  (path) => `/x/%252E%252E${path}`,
  (path) => `${path}%00`,
  (path) => `/x%5C..${path}`,
];

export const forgedValue = "said-by-visitor";
const forgedNames = [
  ...["user", "tenant", "Tier", "edge-tenant", "edge-tier", "issuer", "route", "access", "credentials"].map(
    (name) => `x-omega-${name}`,
  ),
  "x_omega_user",
  "x_omega_tenant",
  "X.Omega.User",
  "x-omega.tenant",
  "x~omega+tier",
  "x.forwarded.user",
  "omega-edge-tenant",
  "x-forwarded-host",
  "x-original-url",
  "x-http-method-override",
];
const forgedHeaders = Object.fromEntries(forgedNames.map((name) => [name, forgedValue]));

const preflightOf = (origin: string, method: string) => ({ origin, "access-control-request-method": method });
const preflights = {
  usual: [preflightOf(allowedOrigin, "POST")],
  odd: [preflightOf("", "POST"), preflightOf(allowedOrigin, ""), preflightOf("https://other.example", "POST")],
};

const webSocketHeaders = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
};

export interface Request {
  visit: Visit;
  target: string;
  question: Question;
}

export function generateRequest(table: Table, dice: Dice): Request {
  // The others show that the gateway doesn't rely on the Worker.
  const passesEdge = table.hasEdge && dice.chance(0.8);
  const ownSites = passesEdge ? [...regionSites, ...tenantSites] : regionSites;
  const { name, ...meaning } = dice.pick(table.hasPreview && dice.chance(0.6) ? previewSites : ownSites);
  const preflight = dice.chance(0.12) ? dice.pick(["usual", "odd"] as const) : undefined;
  const visit: Visit = {
    ...meaning,
    path: generatePath(table, dice),
    version: !preflight && dice.chance(0.3) ? "2" : undefined,
    credentials: preflight ? nobody : generateCredentials(dice),
    passesEdge,
    preflight,
    hostSpelling: dice.chance(0.07) ? dice.pick(["unusual", "malformed", "malformed"] as const) : "usual",
    hasAmbiguousPath: dice.chance(0.05),
  };
  return { visit, target: spellPath(visit, dice), question: spellQuestion(table, visit, name, dice) };
}

/** Some paths are those of handlers, which a rewrite keeps apart from their routes' paths. */
function generatePath({ routes, grants }: Table, dice: Dice): string {
  const declaredPaths = [...routes, ...grants].map(({ path }) => path);
  const handlerPaths = routes.flatMap(({ rewritesTo }) => rewritesTo ?? []);
  const start = dice.pick(dice.chance(0.7) ? [...declaredPaths, ...handlerPaths] : paths);
  const end = dice.pick(["", "", "/", "/1", "/users", "x"]);
  const path = `${start}${end}`.replace("//", "/");
  return dice.chance(0.25) ? dice.pick(otherCases)(path) : path;
}

function spellPath({ path, hasAmbiguousPath }: Visit, dice: Dice): string {
  if (hasAmbiguousPath) return dice.pick(ambiguousPaths)(path);
  const spelt = dice.chance(0.2) ? dice.pick(equivalentPaths)(path) : path;
  return dice.chance(0.15) ? `${spelt}?next=/admin` : spelt;
}

function spellQuestion(table: Table, visit: Visit, servername: string, dice: Dice): Question {
  const { preflight, version, credentials } = visit;
  const method = preflight ? "OPTIONS" : dice.pick(["GET", "GET", "GET", "GET", "HEAD", "POST", "DELETE", "OPTIONS"]);
  const opensSocket = method === "GET" && chosenRoute(table, visit)?.isStream === true && dice.chance(0.5);
  // Such a request shows the edge's certificate, so the gateway believes the edge's headers in it.
  const direct = table.hasEdge && !visit.passesEdge;
  const headers = {
    ...(!direct && dice.chance(0.3) && forgedHeaders),
    ...(version && { "x-api-version": version }),
    ...(credentials.headers.length > 0 && { authorization: credentials.headers }),
    ...(preflight && dice.pick(preflights[preflight])),
    ...(opensSocket && webSocketHeaders),
  };
  const host = dice.pick(hostSpellings[visit.hostSpelling])(servername);
  return { host, servername, method, headers, direct };
}
