/** https://compose-spec.github.io/compose-spec/12-interpolation.html */
import type { Item } from "./item";
import { limits } from "./limits";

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

export function interpolate(text: string, variables: Variables, at: Item, depth = 0): string {
  if (depth > limits.nesting) {
    at.error(`has more than ${limits.nesting} variables inside each other`);
    return "";
  }
  let result = "";
  let rest = text;
  for (let found = referenceStart.exec(rest); found !== null; found = referenceStart.exec(rest)) {
    const [start] = found;
    const afterStart = found.index + start.length;
    const end = start === "${" ? afterClosingBrace(rest, afterStart) : afterStart;
    const value = start === "$$" ? "$" : valueOf(rest.slice(found.index, end), variables, at, depth);
    result += rest.slice(0, found.index) + value;
    rest = rest.slice(end);
    if (result.length > limits.valueLength) break;
  }
  return withinLimit(result + rest, at);
}

/** The value, or an empty one and an error if it is too long. */
export function withinLimit(value: string, at: Item): string {
  if (value.length <= limits.valueLength) return value;
  at.error(`has more than ${limits.valueLength / 1024} KiB: put it into the image, or into a file of secrets`);
  return "";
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

function valueOf(reference: string, variables: Variables, at: Item, depth: number): string {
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
  const value = takesOperand ? interpolate(operand, variables, at, depth + 1) : (given ?? "");
  if (operator !== "+") {
    variables.inserted.push([name, value]);
    at.inserted.push([name, value]);
  }
  return value;
}
