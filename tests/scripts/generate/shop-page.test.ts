import { readFileSync } from "node:fs";
import { currentShopPage, sagaSection, shopPagePath } from "../../../scripts/generate/shop-page";
import { orderSaga } from "../../components/events/order-saga";

test("examples/shop/README.md is what the stack files say (else run npm run shop)", () => {
  expect(readFileSync(shopPagePath, "utf8")).toBe(currentShopPage());
});

test("a saga's section has a row for each step, and its diagram", () => {
  const section = sagaSection(orderSaga);
  expect(section).toContain("## The saga `order`\n\nThe service `order` coordinates it.");
  expect(section.split("\n").filter((line) => line.startsWith("| ") && !line.startsWith("| ---"))).toEqual([
    "| step | follows | command | done by | emits | or fails with | compensation |",
    "| create-order |  |  | order | order.created |  | order.cancelled |",
    "| reserve-inventory | order.created | inventory.reserve | inventory | inventory.reserved |  | inventory.release |",
    "| take-payment | inventory.reserved |  | payment | payment.completed | payment.failed | none: a payment that fails takes nothing, and one that is made ends the saga |",
  ]);
  expect(section).toContain("```mermaid\nflowchart TB\n");
});
