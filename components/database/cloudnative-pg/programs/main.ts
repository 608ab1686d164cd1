import { start } from "../../programs/start";
import { takeStep } from "./steps";

void start(takeStep);
