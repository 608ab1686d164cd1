import * as pulumi from "@pulumi/pulumi";
import { Mesh, Service } from "../../../../components";
import { hostsIn } from "../../../../components/builder/rules/call-warnings";
import { frontEnds, sketchCheck, checkOf } from "../next-update";

const image = "registry.example.com/app:1.0.0";

describe.each(frontEnds)("in a %s", (frontEnd) => {
  const [web, calls] = frontEnd === "program" ? ['Service "web": ', "uses"] : ["services[2].", "dependencies"];
  const warningsOf = async (settings: object) => {
    const services = [{ name: "api" }, { name: "cart", calls: ["api"] }, { name: "web", calls: ["api"], ...settings }];
    const { warnings } = await sketchCheck(frontEnd, { namespace: "shop", services });
    return warnings
      .split("\n")
      .filter((line) => line.includes(web) && !/nobody can call it|sample's values/.test(line));
  };

  test("an address of a service that isn't declared gets a warning, and a like host elsewhere none", async () => {
    const others = { OTHERS: "api:8080,cart.shop.svc.cluster.local:80", CART_HOST: "cart" };
    const configuration = { OWN: "http://api:8080", ...others, NAME: "cart", PUBLIC: "https://cart.example.com" };
    expect(await warningsOf({ configuration })).toEqual(
      ["OTHERS", "CART_HOST"].map((variable) =>
        expect.stringContaining(
          `${web}configuration.${variable}: calls to "cart" are refused, because it isn't in ${calls}`,
        ),
      ),
    );
  });

  test("a name of the cluster in externalHosts gets a warning", async () => {
    const externalHosts = [{ host: "api.example.com" }, { host: "users.other.svc.cluster.local" }];
    expect(await warningsOf({ externalHosts })).toEqual([
      expect.stringContaining(
        `${web}externalHosts[1].host: "users.other.svc.cluster.local" is a name inside the cluster`,
      ),
    ]);
  });
});

test("a service's url in an Output gets the warning too", async () => {
  const { warnings } = await checkOf(() => {
    const mesh = new Mesh("shop");
    const api = new Service("api", { mesh, image });
    new Service("web", { mesh, image, configuration: { API_URL: pulumi.interpolate`${api.url}/v1` } });
  });
  expect(warnings).toContain(
    `Service "web": configuration.API_URL: calls to "api" are refused, because it isn't in uses`,
  );
});

test("hosts are found in addresses and lists of them, and in no other text", () => {
  expect(hostsIn("postgresql://a:b@db.example.com:5432/x")).toEqual(["db.example.com"]);
  expect(hostsIn("cart:7070, http://api/items")).toEqual(["cart", "api"]);
  expect(hostsIn("cart is a word, and 12:30 a time: x")).toEqual([]);
});
