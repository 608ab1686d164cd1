import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { holdOffSeconds } from "../../../components/edge/worker/edge-cache";
import type { Edge } from "../../../examples/shop/run/edge";
import { succeeded } from "../support";
import { eventually } from "../week/project";
import { DeployedExample } from "./six-components/deployed";

// Real: Pulumi, pods, NetworkPolicies, Istio, Kafka, Vitess and workerd. Emulated: Cloudflare's API and the stores' operators, and
// Redis stands in for Dragonfly.

jest.setTimeout(2_400_000);

const example = new DeployedExample();
const id = randomUUID();
let edge: Edge;

beforeAll(async () => {
  await example.prepare();
  await succeeded(example.rehearse("up", "--nodes", "real"));
  edge = await example.startEdge();
});
afterAll(() => example.remove());

async function visit(method: string, path: string) {
  const { status, headers, body } = await edge.answer(method, path, {});
  const text = Buffer.from(body).toString();
  if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text}`);
  return { headers, body: JSON.parse(text) };
}

test("one request passes edge, gateway and mesh, writes to one shard, and its event is handled", async () => {
  await eventually("a first answer", async () => (await edge.answer("GET", "/books/none", {})).status === 200);
  const { body } = await visit("POST", `/books/${id}`);
  expect(body.stock.caller).toContain("URI=spiffe://cluster.local/ns/books/sa/web");

  const control = (...argv: string[]) =>
    example.kubectl(
      "books-database",
      "exec",
      "database-vtctld-0",
      "--",
      "vtctldclient",
      "--server=localhost:15999",
      ...argv,
    );
  const primaries = (await control("GetTablets")).match(/^\S+(?= books \S+ primary )/gm) ?? [];
  const rows = await Promise.all(
    primaries.map((tablet) => control("ExecuteFetchAsDBA", tablet, "SELECT id FROM books")),
  );
  expect(rows).toHaveLength(2);
  expect(rows.filter((ofShard) => ofShard.includes(id))).toHaveLength(1);

  const logs = ["logs", "--selector=app.kubernetes.io/name=stock", "--container=stock", "--tail=-1"];
  await eventually("the event", async () => (await example.kubectl("books", ...logs)).includes(`handled ${id}`));
});

test("repeats are answered by browser, edge, memory and region, and the database is read once", async () => {
  // Right after the write to this URL, a copy would last only seconds.
  await sleep(1_000 * holdOffSeconds);
  const first = await visit("GET", `/books/${id}`);
  expect(first.body).toMatchObject({ source: "database", book: { id } });
  expect(first.headers["cache-control"]).toBe("public, max-age=60, must-revalidate");
  // The service gives each answer an id of its own.
  expect((await visit("GET", `/books/${id}`)).body.request).toBe(first.body.request);

  // Another query is another entry at the edge, but the same one in the service.
  const sources = new Set<string>();
  await eventually("answers from two tiers", async () => {
    const { body } = await visit("GET", `/books/${id}?again=${randomUUID()}`);
    return sources.add(body.source).size >= 2;
  });
  expect(sources).toEqual(new Set(["memory", "region"]));
});

test("an undeclared call is refused", async () => {
  const call = async (from: string, to: string): Promise<string> => {
    const program = ["/usr/local/bin/node", "call.js", `http://${to}.books.svc.cluster.local:8080/health/live`];
    return (
      await example.kubectl("books", "exec", `deployment/${from}`, `--container=${from}`, "--", ...program)
    ).trim();
  };
  expect(await call("web", "stock")).toBe("200");
  expect(await call("stock", "web")).toMatch(/^(502|no connection)$/);
});
