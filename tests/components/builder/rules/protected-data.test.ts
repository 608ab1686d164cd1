import { EventStream, Mesh, Service } from "../../../../components";
import { checkOf, updateOf } from "../next-update";

const image = "registry.example.com/app:1.0.0";

test("a rename that deletes data is refused only while data is protected", async () => {
  const program = (consumer: string, protectData: boolean) => () => {
    const mesh = new Mesh("shop", { protectData, operators: { install: false } });
    const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
    new Service(consumer, { mesh, image, uses: [events.with({ publishes: ["order.*"], consumes: ["order.paid"] })] });
  };
  const first = await updateOf(program("mail", true));
  await expect(updateOf(program("post", true), first)).rejects.toThrow("orders.mail.dead-letter");
  expect((await checkOf(program("post", false), first)).warnings).toContain("orders.mail.dead-letter");
});
