import { merge } from "../../../../examples/shop/run/project";

test("lists of named items are joined by name, and other values replaced", () => {
  const base = { services: [{ name: "cart", port: 1 }, { name: "order" }], regions: ["us"], scope: "single" };
  const added = { services: [{ name: "loyalty" }, { name: "cart", database: {} }], regions: ["eu"], scope: "region" };
  expect(merge(base, added)).toEqual({
    services: [{ name: "cart", port: 1, database: {} }, { name: "order" }, { name: "loyalty" }],
    regions: ["us", "eu"],
    scope: "region",
  });
});
