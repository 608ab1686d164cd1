/** https://compose-spec.github.io/compose-spec/12-interpolation.html */
import type { Item } from "./item";

export interface Variables {
  get: (name: string, at: Item) => string | undefined;
  /** Gets what each reference has become, so that secrets can be found by their variables' names. */
  inserted: [name: string, value: string][];
}

/** Matches `$$`, `${` and `$NAME`. */
const referenceStart = /\$(?:\$|\{|[_a-z]\w*)/i;
const bareReference = /^\$(?<name>\w+)$/;
/** Matches `${NAME}`, and forms such as `${NAME:-default}`. */
const bracedReference = /^\$\{(?<name>[_a-z]\w*)(?:(?<colon>:?)(?<operator>[-+?])(?<operand>.*))?\}$/is;

export function interpolate(text: string, variables: Variables, at: Item): string {
  const found = referenceStart.exec(text);
  if (found === null) return text;
  const [start] = found;
  const afterStart = found.index + start.length;
  const end = start === "${" ? afterClosingBrace(text, afterStart) : afterStart;
  const value = start === "$$" ? "$" : valueOf(text.slice(found.index, end), variables, at);
  return text.slice(0, found.index) + value + interpolate(text.slice(end), variables, at);
}

function afterClosingBrace(text: string, from: number): number {
  let depth = 1;
  for (let index = from; index < text.length; index += 1) {
    if (text[index] === "{") depth += 1;
    if (text[index] === "}") depth -= 1;
    if (depth === 0) return index + 1;
  }
  return text.length;
}

function valueOf(reference: string, variables: Variables, at: Item): string {
  const match = bareReference.exec(reference) ?? bracedReference.exec(reference);
  const { name, colon, operator, operand = "" } = match?.groups ?? {};
  if (name === undefined) {
    at.error("has a ${ that is no variable: write $$ for a dollar sign");
    return "";
  }
  const given = variables.get(name, at);
  // With a colon, an empty variable counts as unset.
  const isSet = given !== undefined && (colon !== ":" || given !== "");
  if (!isSet && operator === "?") at.error(`needs the variable ${name}: set it in .env`);
  if (!isSet && operator === undefined) at.guessed("has a variable that isn't set. It is empty, as in Compose");
  const takesOperand = isSet ? operator === "+" : operator === "-";
  const value = takesOperand ? interpolate(operand, variables, at) : (given ?? "");
  if (operator !== "+") {
    variables.inserted.push([name, value]);
    at.inserted.push([name, value]);
  }
  return value;
}
