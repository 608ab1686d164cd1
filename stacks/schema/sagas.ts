import { z } from "zod";
import { Finality } from "../../components";
import { eventTypeForm } from "../../components/events/event-types";
import { deadlineBounds, defaultDeadlineSeconds } from "../../components/events/saga-definition";
import { argumentsOf, dnsLabel, whole } from "./common";

const eventType = z.string().regex(eventTypeForm, 'must be an event type such as "order.created"');

const sagaEvent = {
  type: eventType.describe("Event that is published, e.g. inventory.reserve"),
  fields: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe("Properties that it copies from the event that it answers: new name and name there"),
  values: z.record(z.string(), z.string()).exactOptional().describe("Properties with a fixed value"),
};

const stepSchema = argumentsOf("SagaStep", {
  name: dnsLabel,
  on: eventType.exactOptional(),
  command: z.strictObject(sagaEvent).exactOptional(),
  service: dnsLabel,
  emits: eventType,
  fails: z.array(eventType).exactOptional(),
  compensation: argumentsOf("SagaCompensation", { ...sagaEvent, on: z.array(eventType) }).exactOptional(),
  finality: z.enum(Finality).exactOptional(),
  finalityReason: z.string().exactOptional(),
});

export const sagasSchema = z
  .array(
    argumentsOf("SagaDefinition", {
      name: dnsLabel,
      service: dnsLabel,
      key: z.string().regex(/^[A-Za-z]\w*$/, 'must be a property such as "orderId"'),
      deadlineSeconds: whole(deadlineBounds).default(defaultDeadlineSeconds),
      steps: z.array(stepSchema).min(2),
    }),
  )
  .default([])
  .describe("Business transactions over several services: chains of steps, each with the event that undoes it");
