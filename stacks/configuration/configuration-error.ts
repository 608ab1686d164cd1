import * as pulumi from "@pulumi/pulumi";
import { runError } from "../../components/shared/run-error";
import { lineOf, listOf, type Problem } from "../../stack-file/errors";
import { refusal, type Stack } from "../../stack-file/stack";

export type ConfigurationError = Problem;

/** @param subject what has the errors */
export const errorList = (subject: string, errors: readonly ConfigurationError[]): pulumi.RunError =>
  runError(listOf(subject, "error", errors.map(lineOf)));

/** With the file and the line of each. */
export const stackFileError = (stack: Stack, errors: readonly ConfigurationError[]): pulumi.RunError =>
  runError(refusal(stack, errors.map(stack.located)).message);
