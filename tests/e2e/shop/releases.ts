import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import type { RunningShop } from "./running-shop";

const getterOf = (shop: RunningShop) => async (path: string) => {
  const response = await fetch(shop.address + path);
  const header = (name: string) => response.headers.get(name) ?? "";
  return { body: await response.text(), control: header("cache-control"), timing: header("server-timing") };
};

export function testStaticFiles(shop: RunningShop): void {
  const get = getterOf(shop);
  test("the page comes from the bucket: index.html is revalidated, and what it names is immutable", async () => {
    const page = await get("/");
    expect([page.control, page.timing]).toEqual(["no-cache", expect.stringContaining("assets")]);
    const named = page.body.match(/\/assets\/[^"]+/g) ?? [];
    expect(named).toHaveLength(2);
    for (const path of named) expect((await get(path)).control).toBe("public, max-age=31536000, immutable");
  });
}

/** It waits for an update of the whole shop. */
export function testPurge(shop: RunningShop): void {
  const get = getterOf(shop);
  test("after a release of catalog the edge answers with the new version", async () => {
    const isKeptForLong = async () => Number(/max-age=(\d+)/.exec((await get("/catalog")).control)?.[1]) > 600;
    await waitFor("a copy that outlives this test", isKeptForLong, 90);
    const before = await get("/catalog");
    expect([before.body, before.timing]).toEqual(['{"version":"1.0.0"}', expect.stringMatching(/memory|centre/)]);
    await shop.release();
    await waitFor("the new version", async () => (await get("/catalog")).body === '{"version":"1.0.1"}', 60);
  });
}
