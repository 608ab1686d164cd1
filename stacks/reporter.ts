import { basename } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import type { Reporter } from "../components/builder/guards/guards";
import { type ArgumentProblem, listPlaces, placed, type Places } from "../components/shared/arguments";
import { lineOf, listOf } from "../stack-file/errors";
import { stackFileError } from "./configuration/configuration-error";
import type { PlatformConfig } from "./configuration/platform-config";
import { withClients } from "./configuration/team-clients";
import { databaseParts } from "./database/parts";
import { placedOnce } from "./tenancy/tier-pools";

/** Names the key of each problem that the builder finds, with its file and line. */
export function stackReporter(config: PlatformConfig, region: string): Reporter {
  const { stack } = config;
  const inFile = (problems: readonly ArgumentProblem[]): ArgumentProblem[] =>
    placedOnce(config.services, placed(placesOf(config, region), problems));
  return {
    callsKey: "dependencies",
    refusal: (problems) => stackFileError(stack, inFile(problems)),
    warn: (problems, headline) => {
      const list = listOf(basename(stack.layers[0].file), "warning", inFile(problems).map(lineOf));
      void pulumi.log.warn(headline === undefined ? list : `${headline}\n${list}`);
    },
  };
}

function placesOf(config: PlatformConfig, region: string): Places {
  const { database } = config;
  const parts = database === undefined ? [] : databaseParts(database, withClients(config));
  const ofDatabases = parts.flatMap(({ keyspaceIndexes }, index) => {
    const at = `databases[${index}]`;
    const keyspaces = keyspaceIndexes.map((position) => `database.keyspaces[${position}]`);
    return Object.entries({
      [at]: "database",
      [`${at}.vitess.backups.folder`]: `database.vitess.backups.buckets.${region}.folder`,
      ...listPlaces(`${at}.keyspaces`, keyspaces),
    });
  });
  return { ...Object.fromEntries(ofDatabases), workloads: "services", "edge.environment": "environment" };
}
