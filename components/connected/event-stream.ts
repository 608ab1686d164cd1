import * as pulumi from "@pulumi/pulumi";
import type { DataNamespace } from "../data/data-namespace";
import { type EventBus, type EventBusArgs, EventBusEngine, eventBusProblems } from "../events/event-bus";
import { eventPlan, eventProblems } from "../events/event-plan";
import type { EventTopic } from "../events/event-topic";
import { operatorName } from "../events/operator-rights";
import type { TopicDeclaration } from "../events/topics";
import { type ArgumentProblem, listPlaces, placed } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import { type EventsWiring, wireEvents } from "../wiring/events";
import type { EventUse, Use } from "./uses";
import type { MemberArgs } from "./mesh";
import { type DeclaredService, futureIssuer, inMesh, nameProblems, relationsOf } from "./relations";

export interface EventStreamArgs
  extends MemberArgs, Pick<EventBusArgs, "brokers" | "kafkaVersion" | "quotas" | "recovery"> {
  /** Topics, each with the event types that it carries. */
  topics: TopicDeclaration[];
  /** Namespace that is created for it. Changing it replaces the data. Default: `<the mesh's namespace>-<the component's name>`. */
  namespace?: string;
  /** Image of the job that sends dead letters again. Default: there is only its account. */
  redriveImage?: pulumi.Input<string>;
}

/**
 * Kafka. A service that has `with({ publishes, consumes })` in `uses` gets an account with rights to just those topics, the path through
 * both network policies, the CA, and the variables `KAFKA_*` and `OMEGA_EVENTS`.
 *
 * Creates a namespace with Strimzi's brokers, the topics, and each consumer's topics for retries and dead letters.
 *
 * @example
 * import { EventStream, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books");
 * const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [events.with({ publishes: ["order.*"] })] });
 * new Service("mail", { mesh, image: "registry.example.com/mail:1.0.0", uses: [events.with({ consumes: ["order.created"] })] });
 */
export class EventStream extends pulumi.ComponentResource {
  /** Its namespace. */
  readonly namespace: pulumi.Output<DataNamespace>;
  /** The brokers. */
  readonly bus: pulumi.Output<EventBus>;
  /** The topics by name. */
  readonly topics: pulumi.Output<Record<string, EventTopic>>;

  constructor(name: string, args: WithLiterals<EventStreamArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: EventStreamArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:EventStream", name, {}, inMesh(args.mesh, options));
    const relations = relationsOf(args.mesh);
    const { namespace: clientsNamespace, protectData } = relations;
    const { mesh: _mesh, namespace = `${clientsNamespace}-${name}`, topics, redriveImage, ...settings } = args;
    const bus = { ...settings, engine: EventBusEngine.Strimzi, namespace, clientsNamespace, protectData };
    const { parts, output } = relations.join(this, {
      title: `EventStream "${name}"`,
      claims: [`the namespace ${namespace}`, `the name ${operatorName}`, "the mesh's only Kafka"],
      problems: () => [
        ...nameProblems({ name, namespace }),
        ...eventBusProblems({ ...bus, clients: [], issuer: futureIssuer }),
        ...useProblems(topics, relations.usersOf(this)),
      ],
      create: ({ namespace: home, operators, isMonitored, authority }) => {
        const users = relations.usersOf(this);
        const contracts = users.map(({ contract }) => contract);
        const wiring: EventsWiring = {
          args: { ...bus, issuer: authority().reference },
          prefix: `${name}-`,
          plan: eventPlan(topics, contracts),
          services: users.map((user) => ({ ...user, consumerLag: user.events?.consumerLag })),
          redriveImage,
          dependsOn: [home, authority(), ...operators.strimzi, ...operators.certManager, ...operators.keda],
          alerts: isMonitored ? { dependsOn: operators.prometheus, mirroredRegions: [] } : undefined,
        };
        return wireEvents(name, wiring, { parent: this });
      },
    });
    relations.operators.add("strimzi").add("certManager");
    relations.stores.set(this, {
      accessOf: ({ name: service, events }) => {
        const lag = events?.consumerLag && parts().lagOf(service);
        return {
          connection: parts().connectionOf(service),
          dependsOn: parts().requiredBy(service),
          lag: lag && { ...lag, ...events?.consumerLag },
        };
      },
    });
    this.namespace = output((created) => created.namespace);
    this.bus = output((created) => created.bus);
    this.topics = output((created) => Object.fromEntries(created.topics.map((topic) => [topic.name, topic.resource])));
    this.registerOutputs({});
  }

  /** What a service publishes and consumes, for its `uses`. */
  with(settings: EventUse): Use {
    return { kind: "events", targets: [this], settings };
  }
}

function useProblems(topics: readonly TopicDeclaration[], users: readonly DeclaredService[]): ArgumentProblem[] {
  const names = users.map(({ name }) => name);
  const contracts = users.map(({ contract }) => contract);
  const problems = placed(listPlaces("services", names), eventProblems(topics, contracts));
  for (const { name, contract, events } of users.filter((user) => user.contract.consumes.length === 0)) {
    if (contract.publishes.length === 0)
      problems.push({ path: name, reason: "names no events: give it with({ publishes, consumes })" });
    if (events?.consumerLag !== undefined)
      problems.push({ path: `${name}.consumerLag`, reason: "needs events that the service consumes" });
  }
  return problems;
}
