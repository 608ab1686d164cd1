import * as omega from "omega-platform";

const mailer = { name: "mailer", publishes: [], consumes: ["order.created"] };
const order = { name: "order", publishes: ["order.*"], consumes: [] };
const plan = omega.eventPlan([{ name: "orders", events: ["order.*"] }], [mailer, order]);
const apps = new omega.MeshNamespace("apps", { name: "apps" }).namespaceName;
new omega.PriorityClasses("priorities");
const authority = new omega.InternalAuthority("stores");
authority.trustIn("apps", apps);
const bus = new omega.EventBus("events", {
  engine: omega.EventBusEngine.Strimzi,
  namespace: new omega.DataNamespace("kafka", { name: "kafka" }).namespaceName,
  clientsNamespace: apps,
  clients: plan.clients.map(({ service }) => service),
  issuer: authority.reference,
});
for (const { subscriptions, ...topic } of plan.topics) new omega.EventTopic(topic.name, { bus, topic, subscriptions });
for (const client of plan.clients) new omega.EventClient(client.service, { bus, client });
const stores = plan.clients.filter(({ service }) => service === "mailer").map((client) => bus.connectionOf(client));
new omega.AgenticService("mailer", { namespace: apps, image: "ghcr.io/acme/mailer:1.0.0", contract: mailer, stores });
