import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readStackFile } from "../../../../cli/plan/stack-file";
import { imagesOf } from "../../../../cli/rehearsal/cluster/nodes/choice";
import { builtImage } from "../../../../cli/rehearsal/cluster/nodes/own-images";
import { shopStack, writeProject } from "../../../../examples/shop/run/project";
import { evaluate } from "../../../policies/evaluate";
import { plannedFile } from "../../../stacks/planned";

test.each(["dev", "shop"])(
  "the small form of %s passes the policies, switches unread events off, and all of its images are made here",
  async (stack) => {
    const folder = mkdtempSync(join(tmpdir(), "omega-shop-"));
    try {
      writeProject(folder, stack);
      const { resources } = await plannedFile(shopStack, readStackFile(folder, shopStack), false);
      expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
      const order = resources.find(({ name }) => name === "order-deployment");
      expect(JSON.stringify(order?.props)).toContain(String.raw`\"unpublishedEvents\":[\"order.updated\"]`);
      const images = imagesOf(resources).filter((name) => builtImage(name) === undefined);
      const services = ["account", "cart", "catalog", "inventory", "order", "payment", "shipping"];
      expect(images.sort()).toEqual(
        services.map((name) => expect.stringMatching(`^omega.local/shop/${name}:`) as string),
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
);
