import type * as pulumi from "@pulumi/pulumi";
import { Saga } from "../../components";
import { sagasVariable } from "../../components/events/saga-definition";
import { sagaProblems, type SagaNeighbours } from "../../components/events/saga-problems";
import { placed } from "../../components/shared/arguments";
import type { TopicDeclaration } from "../../components";
import type { StackSettings } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import { eventDeclarations } from "../entities";
import { platformSchemas } from "./schemas";
import type { PlatformSections } from "../schema";

type Sections = Pick<PlatformSections, "entities" | "events" | "services">;

function declarationsOf(sections: Sections): SagaNeighbours & { topics: TopicDeclaration[] } {
  const { topics, contracts } = eventDeclarations(sections);
  return { topics, services: contracts, schemas: platformSchemas(sections) };
}

/** Rules of sagas, also together with topics, contracts and schemas. */
export function sagaErrors(sections: PlatformSections): ConfigurationError[] {
  const { sagas, events } = sections;
  if (sagas.length > 0 && events === undefined) {
    return [{ path: "sagas", reason: "need the section events, which is missing" }];
  }
  return placed("sagas", sagaProblems(sagas, declarationsOf(sections)));
}

/** Environment of a service with the sagas that it coordinates. */
export function sagaEnvironment(config: StackSettings, service: string): Record<string, string> {
  const sagas = config.sagas.filter((saga) => saga.service === service);
  return sagas.length === 0 ? {} : { OMEGA_SAGAS: sagasVariable(sagas, platformSchemas(config)) };
}

/** @returns their diagrams, by name */
export function buildSagas(
  config: StackSettings,
  namespace: pulumi.Input<string>,
  options: pulumi.ComponentResourceOptions,
): Record<string, string> {
  const declarations = declarationsOf(config);
  const { observability } = config;
  const { runbooksUrl } = observability ?? {};
  return Object.fromEntries(
    config.sagas.map((saga) => {
      const args = {
        namespace,
        saga,
        neighbours: declarations,
        isWatched: observability !== undefined,
        runbooksUrl,
      };
      return [saga.name, new Saga(`saga-${saga.name}`, args, options).diagram];
    }),
  );
}
