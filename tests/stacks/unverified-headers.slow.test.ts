import { project } from "./project";

jest.setTimeout(120_000);

const web = { name: "web", image: "web:1" };
const behindIngress = {
  ingress: { className: "traefik", namespace: "proxies", hosts: ["shop.example.com"] },
  services: [{ ...web, routes: [{ path: "/", isPublic: true }] }],
};
const exposed = {
  services: [web],
  patches: [{ kind: "Service", name: "web", patch: { spec: { type: "LoadBalancer" } } }],
};
const tenants = [{ id: "acme", tier: "pro", dataRegion: "default" }];

test.each([
  ["ingress", behindIngress],
  ["patches[0].patch", exposed],
])("%s gets a warning about visitors' headers only in a stack that uses them", async (path, sections) => {
  const stacks = project({ plain: sections, saas: { ...sections, tenants } });
  expect((await stacks.plan("saas")).warnings).toContain(`${path}: lets visitors set x-omega-user`);
  expect((await stacks.plan("plain")).warnings).not.toContain("x-omega");
});
