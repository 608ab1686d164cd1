export type { Token, TokenProvider } from "./aws-token";
export { type BrokerError, isBrokerError } from "./broker-errors";
export { EventConsumer, type EventConsumerOptions } from "./consumer";
export type { ConnectionOf, EventDatabase, SqlConnection, SqlPool } from "./database";
export type { EventHandler } from "./delivery";
export type { EventEnvelope, NewEvent } from "./envelope";
export { EventInbox, type EventInboxOptions } from "./inbox";
export type { Log, LogLine } from "./kafka";
export { OutageError } from "./outage";
export { EventOutbox, type EventOutboxOptions } from "./outbox";
export { EventPublisher, type EventPublisherOptions } from "./publisher";
export { failureHeaders } from "./retry";
export { type OpenSagas, type Saga, sagaHandlers, sagaMetrics, type SagaOptions, sagaSettings } from "./saga";
export { SagaTable } from "./saga-table";
export { type EventSchemas, InvalidEventError, readEventSchemas } from "./schemas";
export {
  type EventRoutes,
  type EventSettings,
  eventSettings,
  type KafkaConnection,
  type Subscription,
} from "./settings";
