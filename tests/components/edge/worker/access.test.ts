import { Access } from "../../../../components/edge/worker/access";
import type { PathAccess } from "../../../../components/edge/worker/bindings";

const routes: PathAccess[] = [
  { path: "/", isPublic: true },
  { path: "/admin" },
  { path: "/admin/help", isPublic: true },
  { path: "/admin", hosts: ["demo.test"], isPublic: true },
  { path: "/files/myOwn" },
  { path: "/beta", version: "2" },
];
const access = new Access({ authentication: { issuer: "", audiences: [], tenantClaim: "", routes } });

function isProtected(path: string, host = "shop.test", headers: Record<string, string> = {}): boolean {
  const request = new Request(`https://${host}`, { headers });
  return access.guardsOf(request, { method: "GET", host, path, query: "" }).length > 0;
}

test.each([
  "/admin",
  "/ADMIN/users",
  "/admin/Help",
  "/files/myown",
  "/files%2FmyOwn",
  "/files/%2fmyOwn",
  "/files;a=1/myOwn%3Bb",
])("%s is protected", (path) => expect(isProtected(path)).toBe(true));

test.each(["/", "/Administrator", "/admin/help/A", "/files/a%2FmyOwn", "/%FF", "/beta"])("%s is public", (path) =>
  expect(isProtected(path)).toBe(false),
);

test("a host's or a version's own route counts", () => {
  expect(isProtected("/admin", "demo.test")).toBe(false);
  expect(isProtected("/beta", "shop.test", { "x-api-version": "2" })).toBe(true);
});
