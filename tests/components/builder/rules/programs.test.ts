/** Rules whose rows the table's sketches can't describe. */

import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Edge, Job, Mesh, Service } from "../../../../components";
import { checkOf } from "../next-update";

const image = "registry.example.com/app:1.0.0";

test("a job after the update gets a warning if its image is another Output than its service's", async () => {
  const { warnings } = await checkOf(() => {
    const mesh = new Mesh("shop");
    const built = pulumi.output(image);
    new Service("web", { mesh, image: built });
    new Job("same", { mesh, image: built, runs: "after-update" });
    new Job("copy", { mesh, image: pulumi.interpolate`${built}`, runs: "after-update" });
  });
  expect(warnings).toContain('Job "copy": image: is an Output that no service has');
  expect(warnings).not.toContain('"same"');
});

test.each([
  [{}, /^$/],
  [{ clientAuthority: "-----BEGIN CERTIFICATE-----" }, /Edge "edge": client: is missing/],
  [{ sources: ["10.0.0.0/8"] }, /ApiGateway "gateway": sources: lacks \d+ of the edge's networks/],
])("a gateway with %j gets a warning only if it would refuse its edge", async (settings, expected) => {
  const { warnings } = await checkOf(() => {
    const args = { hosts: ["api.shop.example"], routes: [], certificateSecretName: "tls", ...settings };
    const gateway = new ApiGateway("gateway", { mesh: new Mesh("shop"), ...args });
    const zone = { id: "0".repeat(32), name: "shop.example" };
    new Edge("edge", { gateway, zone, accountId: "1".repeat(32), location: { latitude: 50, longitude: 8 } });
  });
  expect(warnings).toMatch(expected);
});
