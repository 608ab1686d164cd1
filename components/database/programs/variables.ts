import { Refusal } from "./errors";
import type { System } from "./system";

export function variable({ env }: System, name: string): string {
  const value = env[name];
  if (value === undefined) throw new Refusal(`the variable ${name} isn't set`);
  return value;
}

export function numberVariable(system: System, name: string): number {
  const value = variable(system, name);
  if (!/^\d+(\.\d+)?$/.test(value)) throw new Refusal(`the variable ${name} must be a number, but is "${value}"`);
  return Number(value);
}

/** Spaces or commas separate the items. */
export const listVariable = (system: System, name: string): string[] => variable(system, name).match(/[^ ,]+/g) ?? [];

/** The choice that the variable names. */
export function chosenBy<Choice>(system: System, name: string, choices: Record<string, Choice>): Choice {
  const choice = choices[variable(system, name)];
  if (choice === undefined) throw new Refusal(`the variable ${name} must be one of ${Object.keys(choices).join(", ")}`);
  return choice;
}
