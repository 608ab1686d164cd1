import { compile, type JSONPathQuery, type JSONValue } from "json-p3";
import { messageOf } from "../../../shared/errors";

/** What one JSONPath expression of `pulumi.com/waitFor` expects: a path by RFC 9535, and optionally its value. */
interface Expectation {
  query: JSONPathQuery;
  value: string | undefined;
}

/** `{.status.phase}=Running`, `{.status.conditions[?(@.type=="Ready")].status}=True`, `{.status.ingress[0].ip}`. */
export function parseExpectation(text: string): Expectation {
  // The real provider splits at each single equals sign, and so refuses `!=` and `>=`.
  const [inBraces = "", value, ...further] = text.split(/(?<!=)=(?!=)/);
  const path = /^\{\s*\$?(.*?)\s*\}$/s.exec(inBraces)?.[1];
  if (path === undefined || value === "" || further.length > 0) {
    throw new Error(`waitFor: expected jsonpath={.path} or jsonpath={.path}=value, got "jsonpath=${text}"`);
  }
  // The real provider's parser skips spaces only before the first operator of a chain.
  if (/&&.*\s&&/.test(path)) throw new Error(`waitFor: can't read ${inBraces}: remove the spaces around &&`);
  try {
    return { query: compile(`$${path}`), value };
  } catch (error) {
    throw new Error(`waitFor: can't read ${inBraces}: ${messageOf(error)}`);
  }
}

export function isMet({ query, value }: Expectation, object: unknown): boolean {
  const [first] = query.query(object as JSONValue).values();
  return first !== undefined && (value === undefined || String(first) === value);
}
