import { CacheProfile } from "../../../../components/cache/tiers";
import { mockedEdge } from "./mocked-edge";

afterEach(() => jest.restoreAllMocks());

const services = [{ routes: [{ path: "/", isPublic: true }], cache: { profile: CacheProfile.Shared } }];

describe.each<[string, ResponseInit]>([
  ["replaces a session", { headers: { "set-cookie": "session=ada" } }],
  ["redirects", { status: 302, headers: { location: "/confirmed" } }],
  ["varies", { headers: { vary: "Cookie" } }],
])("a link on a cached route that %s", (_, init) => {
  test.each([
    [undefined, 1],
    [true, 2],
  ])("with keepsSessions %s takes %d requests", async (keepsSessions, requests) => {
    const region = jest.fn(() => new Response("", init));
    const ask = mockedEdge({ services, region, behaviour: { keepsSessions } });
    await ask("www.site.test/link", { headers: { cookie: "session=old" } });
    expect(region).toHaveBeenCalledTimes(requests);
  });
});

test.each([
  [302, "https://id.test/authorize", 2],
  [302, "https://app.site.test/authorize?redirect_uri=https%3A%2F%2Fwww.site.test%2Fcallback", 2],
  [303, "/login?next=%2Flink", 2],
  [401, "", 2],
  [302, "/welcome?tab=1", 1],
  [302, "https://app.site.test/", 1],
])("a %i to %j that sets a new cookie takes %i requests", async (status, location, requests) => {
  const region = jest.fn(() => new Response("", { status, headers: { location, "set-cookie": "state_7=1" } }));
  const ask = mockedEdge({ services, region, behaviour: { keepsSessions: true, findsSignIns: true } });
  await ask("www.site.test/link", { headers: { cookie: "session=ada" } });
  expect(region).toHaveBeenCalledTimes(requests);
});

test("with the defaults of 0.6.0, a link that signs in and leads to another site is used once", async () => {
  const headers = { location: "https://other.test/", "set-cookie": "session=ada" };
  const region = jest.fn(() => new Response("", { status: 302, headers }));
  const ask = mockedEdge({ services, region, behaviour: { keepsSessions: true } });
  await ask("www.site.test/link", { headers: { cookie: "theme=dark" } });
  expect(region).toHaveBeenCalledTimes(1);
});
