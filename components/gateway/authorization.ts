/** Scopes and claims that a route requires. The names are those of a JWT principal in Envoy Gateway's SecurityPolicy. */

import type { ArgumentProblem } from "../shared/arguments";
import { isRecord } from "../shared/records";

export interface RouteAuthorization {
  /** The token must have all of these in its claim scope or scp. @default none */
  scopes?: string[];
  /** The token must match all of these. @default none */
  claims?: RequiredClaim[];
}

export interface RequiredClaim {
  /** Name of the claim, which may be a URL. Write nested claims with dots, e.g. realm_access.roles. */
  name: string;
  /** The claim must be or contain one of these. Write whole numbers, true and false as texts. */
  values: string[];
  /** Whether the claim must be a single value or a list. @default either */
  valueType?: ClaimValueType;
}

export enum ClaimValueType {
  String = "String",
  StringArray = "StringArray",
}

const escapedByte = (byte: number): string => `%${byte.toString(16).padStart(2, "0")}`;

/** As in `lua/claims.lua`. The result has no character that means something in a pattern. */
const escaped = (text: string): string =>
  text.replace(/[^\w:/-]/gu, (character) => [...Buffer.from(character)].map(escapedByte).join(""));

/** Matches one of the words in which `lua/claims.lua` lists a token's claims. */
interface Condition {
  /** The word for its first value. */
  word: string;
  pattern: string;
}

function scopeCondition(scope: string): Condition {
  const word = `@scope=${escaped(scope)}`;
  return { word, pattern: word };
}

const listMarks: Record<ClaimValueType, string> = { String: "", StringArray: "!" };

function claimCondition({ name, values, valueType }: RequiredClaim): Condition {
  const choices = values.map(escaped).sort();
  const listMark = valueType === undefined ? "!?" : listMarks[valueType];
  return {
    word: `${escaped(name)}=${String(choices[0])}`,
    pattern: `${escaped(name)}=(${choices.join("|")})${listMark}`,
  };
}

/** For the header of the access lookup. Its words are sorted, so one pattern can ask for several of them. */
export function authorizationPattern({ scopes = [], claims = [] }: RouteAuthorization): string {
  const conditions = [...scopes.map(scopeCondition), ...claims.map(claimCondition)];
  conditions.sort((one, other) => (one.word < other.word ? -1 : 1));
  const patterns = new Set(conditions.map(({ pattern }) => ` ${pattern}( .*)?`));
  return `.*${[...patterns].join("")}`;
}

export const isSameAuthorization = (one: RouteAuthorization = {}, other: RouteAuthorization = {}): boolean =>
  isAuthorization(one) && isAuthorization(other) && authorizationPattern(one) === authorizationPattern(other);

/** The Gateway API's limit for a header's pattern. */
export const longestPattern = 4096;

export const authorizationExample = '{ scopes: ["read"], claims: [{ name: "roles", values: ["admin"] }] }';

/** What people write on a route when they mean `authorization`. */
export const misplacedKeys = ["role", "roles", "scope", "scopes", "claims"];

const isTexts = (value: unknown): boolean => Array.isArray(value) && value.every((each) => typeof each === "string");

function isClaim(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const { name, values, valueType, ...others } = value;
  const isType = valueType === undefined || Object.keys(listMarks).some((type) => type === valueType);
  return typeof name === "string" && isTexts(values) && isType && Object.keys(others).length === 0;
}

/** A plan runs a program without checking its types, and a key that is ignored would let callers in. */
function isAuthorization(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const { scopes = [], claims = [], ...others } = value;
  return isTexts(scopes) && Array.isArray(claims) && claims.every(isClaim) && Object.keys(others).length === 0;
}

/** @param at path of the authorization */
export function authorizationProblems(at: string, authorization: RouteAuthorization): ArgumentProblem[] {
  if (!isAuthorization(authorization)) {
    return [{ path: at, reason: `must have this form, with plain texts and no other keys: ${authorizationExample}` }];
  }
  const { scopes = [], claims = [] } = authorization;
  const problems: ArgumentProblem[] = [];
  const refuse = (isWrong: boolean, key: string, reason: string): void => {
    if (isWrong) problems.push({ path: at + key, reason });
  };
  refuse(scopes.length + claims.length === 0, "", "requires nothing: give it scopes or claims, or remove it");
  scopes.forEach((scope, index) => {
    refuse(
      !/^\S+$/.test(scope),
      `.scopes[${index}]`,
      `"${scope}" must be one scope, without spaces: list each by itself`,
    );
  });
  claims.forEach(({ name, values }, index) => {
    const key = `.claims[${index}]`;
    const isRepeated = claims.filter((other) => other.name === name).length > 1;
    refuse(name === "", `${key}.name`, "must name a claim, such as roles");
    refuse(values.length === 0, `${key}.values`, "must have at least one value");
    refuse(
      isRepeated && values.length > 1,
      `${key}.values`,
      `must be a single value, because "${name}" is required more than once`,
    );
  });
  const { length } = authorizationPattern(authorization);
  refuse(
    length > longestPattern,
    "",
    `takes ${length} characters in its HTTPRoute, where ${longestPattern} fit: require fewer values`,
  );
  return problems;
}

/** A team or a preview may be newer than its gateway, which would then let every valid token in. */
export const olderGatewayReason = (stack: string): string =>
  `needs a newer gateway: upgrade omega-platform for the stack ${stack}, and update that first`;
