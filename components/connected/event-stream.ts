import * as pulumi from "@pulumi/pulumi";
import type { RegionEvents } from "../builder/events";
import type { EventsModel } from "../builder/model";
import type { Region } from "../builder/region";
import type { DataNamespace } from "../data/data-namespace";
import { type EventBus, type EventBusArgs, EventBusEngine } from "../events/event-bus";
import type { EventContract } from "../events/event-plan";
import type { EventTopic } from "../events/event-topic";
import type { TopicDeclaration } from "../events/topics";
import type { ArgumentProblem } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import type { DeclaredService } from "./declarations";
import { MeshComponent } from "./member";
import type { StoreArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { present } from "./present";
import { inMesh, nameProblems, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { EventUse, Use } from "./uses";
import { type ReplicatedRegion, withReplication } from "../builder/replication";
import { assertPlain } from "./plain";

export interface EventStreamArgs
  extends StoreArgs, Pick<EventBusArgs, "brokers" | "kafkaVersion" | "quotas" | "recovery"> {
  /**
   * strimzi: whether the KafkaUsers are in the brokers' namespace. It can't be switched off again. See docs/components/events.md.
   * @default true for a new stream from the mesh's `defaultsVersion` 0.6.0, otherwise false
   */
  usersWithBrokers?: boolean;
  /** Topics, each with the event types that it carries. */
  topics: StreamTopic[];
  /** strimzi: brokers in the cluster. msk: Amazon MSK, in a mesh with `aws`. Changing it replaces the data. @default strimzi */
  engine?: EventBusEngine;
  /** Regions that replicate each other's topics, with the mesh's own `region`. @default none */
  regions?: ReplicatedRegion[];
  /**
   * Most connections from each replica of a service to each broker. Its sidecar refuses more, but allows what the library needs. From 1 to 3000.
   * @default 100, or fewer for a service with over 25 replicas
   */
  connectionsPerBroker?: number;
  /** Image of the job that sends dead letters again. @default there is only its account */
  redriveImage?: pulumi.Input<string>;
}

export interface StreamTopic extends TopicDeclaration {
  /** Whether the other `regions` replicate it. @default true */
  isCopied?: boolean;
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
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [events.with({ publishes: ["order.*"] })] });
 * new Service("mail", { mesh, image: "registry.example.com/mail:1.0.0", uses: [events.with({ consumes: ["order.created"] })] });
 */
export class EventStream extends MeshComponent {
  /** Address for clients: `host:port`, or several with commas between them. */
  readonly bootstrapServers: pulumi.Output<string>;
  /** Its namespace. */
  readonly namespace: pulumi.Output<DataNamespace>;
  /** The brokers. */
  readonly bus: pulumi.Output<EventBus>;
  /** The topics by name. */
  readonly topics: pulumi.Output<Record<string, EventTopic>>;

  constructor(name: string, args: WithLiterals<EventStreamArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: EventStreamArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `EventStream "${resourceName}"`;
    assertPlain(title, given, [
      "nameOverride",
      "namespace",
      "engine",
      "topics",
      "regions.region",
      "connectionsPerBroker",
    ]);
    assertRequired(title, given, { topics: [{ name: "orders", events: ["order.*"] }] });
    super("omega:index:EventStream", resourceName, {}, inMesh(given.mesh, options));
    const {
      nameOverride: name = resourceName,
      connectionsPerBroker,
      ...args
    } = ownArguments(title, given, argumentNames.EventStream);
    const relations = relationsOf(args.mesh);
    const clientsNamespace = relations.mesh.namespace;
    const { mesh: _mesh, namespace = `${clientsNamespace}-${name}`, topics, redriveImage, regions = [], ...own } = args;
    const { engine = EventBusEngine.Strimzi } = own;
    const settings = { ...own, engine, namespace };
    const localTopics = topics.filter(({ isCopied = true }) => !isCopied).map((topic) => topic.name);
    const output = relations.join(this, {
      title,
      args,
      role: "the mesh's only Kafka",
      problems: () => [...nameProblems({ name, namespace }), ...emptyUses(relations.usersOf(this))],
    });
    const model = (): EventsModel => {
      const contracts = relations.usersOf(this).map(contractOf);
      const events = { name, settings, topics, contracts, redriveImage, connectionsPerBroker };
      return withReplication(events, relations.mesh.region, { regions, localTopics });
    };
    relations.events = { resource: this, resourceName, name, namespace, model };
    const built = ({ stores }: Region): RegionEvents => present(stores.events);
    this.namespace = output((region) => built(region).namespace);
    this.bus = output((region) => built(region).bus);
    this.topics = output((region) =>
      Object.fromEntries(built(region).topics.map((topic) => [topic.name, topic.resource])),
    );
    this.bootstrapServers = this.bus.apply(({ bootstrapServers }) => pulumi.output(bootstrapServers));
    this.registerOutputs({ bootstrapServers: this.bootstrapServers, mesh: relations.mesh.resourceName });
  }

  /** What a service publishes and consumes, for its `uses`. */
  with(settings: EventUse): Use {
    return { kind: "events", targets: [this], settings };
  }
}

const contractOf = ({ workload, events }: DeclaredService): EventContract => ({
  ...workload.contract,
  consumer: events?.consumer,
});

const emptyUses = (users: readonly DeclaredService[]): ArgumentProblem[] =>
  users
    .filter(({ workload: { contract } }) => contract.publishes.length + contract.consumes.length === 0)
    .map(({ workload }) => ({ path: workload.name, reason: "names no events: give it with({ publishes, consumes })" }));
