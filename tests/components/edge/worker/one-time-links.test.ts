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
