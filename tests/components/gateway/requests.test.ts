import fc from "fast-check";
import { hostRoutingPatches } from "../../../components/gateway/edge-patches";
import { tenantHeader, tierHeader } from "../../../components/gateway/headers";
import { rateLimitPatches } from "../../../components/gateway/rate-limit-filters";
import { tierLimits } from "../../../components/gateway/rate-limits";
import { refusalPatch, requestPatches } from "../../../components/gateway/requests";
import { bulkheadHeader, chaosHeader } from "../../../components/mesh/routing";

interface HeaderMutation {
  remove?: string;
  remove_on_match?: { key_matcher: { prefix?: string; safe_regex?: { regex: string } } };
  append?: { header: { key: string; value: string }; append_action: string };
}
const values = requestPatches(false, true).map(({ patch }) => patch.value);
const { match, direct_response: answer } = values.find((value) => "direct_response" in value) ?? {};
const { typed_config } = values.find(({ name }) => name === "envoy.filters.http.header_mutation") ?? {};
const mutations: Record<string, HeaderMutation[]> = typed_config.mutations;

/** As Envoy does it: the whole path must match. */
const isRefused = (path: string) => new RegExp(`^(?:${match.safe_regex.regex})$`).test(path);

const plain = fc.constantFrom(
  "a",
  "Z",
  "0",
  "2",
  "f",
  "5",
  "c",
  "-",
  "_",
  "~",
  ".",
  "/",
  "%C3%A9",
  "%20",
  "%2B",
  "%25",
);
const pathOf = (piece: fc.Arbitrary<string>) =>
  fc.array(piece, { maxLength: 12 }).map((pieces) => `/${pieces.join("")}`);
const anyCase = (text: string) =>
  fc
    .array(fc.boolean(), { minLength: text.length, maxLength: text.length })
    .map((isUpper) => [...text].map((letter, index) => (isUpper[index] ? letter.toUpperCase() : letter)).join(""));

test("a path that is let through has the same segments for who decodes it twice", () => {
  fc.assert(
    fc.property(pathOf(plain), (path) => {
      fc.pre(!isRefused(path));
      const once = decodeURIComponent(path);
      const structure = (text: string) => text.replace(/[^./\\]/g, "");
      const twice = once.replace(/%[0-7][0-9a-f]/gi, decodeURIComponent);
      expect(structure(twice)).toBe(structure(once));
    }),
  );
});

test("a path with a parameter or a control character is refused, however it is written and wherever it is", () => {
  const control = fc.integer({ min: 0, max: 31 }).map((code) => `%${code.toString(16).padStart(2, "0")}`);
  const ambiguous = fc.oneof(control, fc.constantFrom(";", "%3b", "%7f", "%252e", "%252f", "%255c")).chain(anyCase);
  fc.assert(
    fc.property(pathOf(plain), ambiguous, pathOf(plain), (before, piece, after) => {
      expect(isRefused(`${before}${piece}${after}`)).toBe(true);
      expect(answer.status).toBe(400);
    }),
  );
});

test("names in any language, and what most paths are made of, are let through", () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: "grapheme" }), { maxLength: 5 }), (segments) => {
      const path = `/${segments.map(encodeURIComponent).join("/")}`;
      fc.pre(!/%[01][0-9a-f]|%3b|%7f|%25/i.test(path));
      expect(isRefused(path)).toBe(false);
    }),
  );
});

describe("requestPatches", () => {
  const isRemoved = (trailer: string) =>
    (mutations.request_trailers_mutations ?? []).some(({ remove_on_match }) => {
      const { prefix = "?", safe_regex } = remove_on_match?.key_matcher ?? {};
      return safe_regex ? new RegExp(`^${safe_regex.regex}$`).test(trailer) : trailer.toLowerCase().startsWith(prefix);
    });

  test("removes a trailer with the platform's prefix or another sign than a dash, in any case, and keeps others", () => {
    const reserved = fc.constantFrom(tenantHeader, tierHeader, chaosHeader, bulkheadHeader, "x.omega.user");
    const other = fc.constantFrom("authorization", "content-type", "x-api-version", "x-request-id", "traceparent");
    fc.assert(
      fc.property(reserved.chain(anyCase), other.chain(anyCase), (reservedName, allowedName) => {
        expect([isRemoved(reservedName), isRemoved(allowedName)]).toEqual([true, false]);
      }),
    );
  });
});

/** What browsers get of a service's response with these headers. */
function sent(given: Record<string, string>): Map<string, string> {
  const headers = new Map(Object.entries(given));
  for (const { remove, append } of mutations.response_mutations ?? []) {
    if (remove !== undefined) headers.delete(remove);
    if (append === undefined) continue;
    const { key, value } = append.header;
    if (append.append_action !== "ADD_IF_ABSENT" || !headers.has(key)) headers.set(key, value);
  }
  return headers;
}

test("a page gets no policy that its service didn't write: it loads its own styles, and its forms name their origin", () => {
  const page = sent({ "content-type": "text/html", server: "nginx", "x-powered-by": "PHP" });
  expect(Object.fromEntries(page)).toEqual({
    "content-type": "text/html",
    "strict-transport-security": "max-age=31536000",
    "x-content-type-options": "nosniff",
    "x-frame-options": "SAMEORIGIN",
  });
});

test("what a service says of its pages itself stays as it is", () => {
  const names = ["strict-transport-security", "x-frame-options", "content-security-policy", "referrer-policy"];
  fc.assert(
    fc.property(fc.dictionary(fc.constantFrom(...names), fc.string({ minLength: 1 })), (given) => {
      expect(Object.fromEntries(sent(given))).toMatchObject(given);
    }),
  );
});

test("a refusal of the gateway loads nothing, also one that has a mapper of its own", () => {
  const tooMany = rateLimitPatches({ limits: tierLimits(), backstopRequestsPerSecond: 1, host: "", cluster: "" });
  const mappers = [...tooMany, refusalPatch()].flatMap(
    ({ patch }) => patch.value.typed_config?.local_reply_config?.mappers ?? [],
  );
  expect(mappers).toHaveLength(2);
  for (const { headers_to_add } of mappers) {
    const headers = headers_to_add.map(({ header }: { header: { key: string; value: string } }) => header);
    expect(headers).toContainEqual({
      key: "content-security-policy",
      value: "default-src 'none'; frame-ancestors 'none'",
    });
  }
  // A redirect's policy would hold for the form that is sent on: its origin would be null.
  expect(mappers[1].filter.status_code_filter.comparison).toMatchObject({ op: "GE", value: { default_value: 400 } });
});

test.each([
  ["www.example.com", 1],
  ["origin.example.com", 0],
])("with a route at %s, %d filters route by the visitor's host", (host, count) => {
  expect(hostRoutingPatches("origin.example.com", ["www.example.com"], [{ path: "/", hosts: [host] }])).toHaveLength(
    count,
  );
});
