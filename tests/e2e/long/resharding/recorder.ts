// Vitess' programs, which also write their calls to the file in RECORDING.
import { writeFileSync } from "node:fs";
import { start } from "../../../../components/database/programs/start";
import { runProgram } from "../../../../components/database/vitess/programs/all";
import { record, type Recording } from "../../../components/database/programs/recording";

const { RECORDING = "", HOME = "" } = process.env;

function save(recording: Recording): void {
  const variables = Object.entries(recording.env).filter(([name]) => !/^(AWS_.*|PATH|PWD|RECORDING)$/.test(name));
  const text = JSON.stringify({ ...recording, env: Object.fromEntries(variables) }, undefined, 2);
  writeFileSync(RECORDING, `${text.replaceAll(HOME, "/tmp")}\n`);
}

void start((system) => record(runProgram, system, save));
