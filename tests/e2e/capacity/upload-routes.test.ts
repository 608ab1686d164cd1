import type { RequestListener } from "node:http";
import { useBed } from "../access/bed";
import { plan, previewName, previews, previewStack, service, stack, teamStack, token, www } from "../access/stacks";
import { SlowClients } from "./slow-clients";

// Slow clients of routes that the README's program doesn't have. Each service has one replica, which reads each body to its end.

const bed = useBed();
const readBody: RequestListener = (request, response) => request.resume().on("end", () => response.end());
const deployOptions = { sidecars: true, applications: { web: readBody, order: readBody } };
const web = service("web", [{ path: "/", isPublic: true }]);
const order = service("order", [{ path: "/orders", isPublic: true }]);
/** The default concurrency limit and its queue. */
const uploadLimit = 80 + 80;

const large = { headers: { "content-length": "1000000" }, bodyStart: "x" };
const chunked = { headers: { "transfer-encoding": "chunked" }, bodyStart: "1\r\nx\r\n" };

async function countRejections(): Promise<number> {
  const counters = await bed.proxy.stats("^http\\..*_8443.*\\.downstream_rq_4xx$");
  return Object.values(counters).reduce((total, each) => total + each, 0);
}

/** Begins 250 large and 250 chunked uploads, and returns the status of a signed-in user's GET while the admitted ones are open. */
async function getStatusDuringUploads(host: string, path: string): Promise<number> {
  const clients = new SlowClients({ ...bed.entrance, servername: host, ca: bed.authority });
  const rejectedBefore = await countRejections();
  try {
    for (const framing of [large, chunked]) await clients.open(250, { ...framing, protocol: "http1", path });
    await bed.proxy.until(async () => (await countRejections()) - rejectedBefore >= 500 - uploadLimit, 30);
    const response = await bed.ask(path, { host, token: token() });
    return response.status;
  } finally {
    clients.close();
  }
}

describe("a region with a team that has the defaults of 0.6.0, and a preview", () => {
  beforeAll(async () => {
    const teams = [{ name: "a", routes: [{ path: "/orders", isPublic: true }] }];
    const dev = stack({ gateway: { previews }, services: [web], teams });
    await bed.deploy(await plan({ dev, "dev-a": teamStack([order], "0.6.0"), preview: previewStack }), deployOptions);
  });

  test("responds to a signed-in GET with 200 during 500 unfinished POSTs to the team's route", async () => {
    expect(await getStatusDuringUploads(www, "/orders")).toBe(200);
  });

  test("responds to a signed-in GET with 200 during 500 unfinished POSTs to the preview's route", async () => {
    expect(await getStatusDuringUploads(`${previewName}.${previews.domain}`, "/")).toBe(200);
  });

  test("responds to an anonymous upload with 200 while the sidecar lacks its EnvoyFilter for uploads", async () => {
    bed.mesh.kubectl("delete envoyfilter web.uploads --namespace shop");
    await bed.settle();
    const response = await bed.ask("/", { method: "POST", body: "x".repeat(2_000_000) });
    expect(response).toMatchObject({ status: 200, seen: { headers: { "x-omega-upload": "true" } } });
  });
});

describe("a region behind the edge", () => {
  beforeAll(async () => {
    await bed.deploy(await plan({ dev: stack({ services: [web], edge: {} }) }), deployOptions);
  });

  test("responds to a signed-in GET with 200 during 500 unfinished POSTs", async () => {
    expect(await getStatusDuringUploads(www, "/")).toBe(200);
  });
});
