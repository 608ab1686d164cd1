import { start } from "../../programs/start";
import { runProgram } from "./all";

void start(runProgram);
