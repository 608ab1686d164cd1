/** Makes Envoy's Lua filters from the scripts in `lua/`. */

import type * as pulumi from "@pulumi/pulumi";
import { sourceText } from "../shared/script-files";

type LuaValue = string | boolean | undefined | LuaValue[] | { [key: string]: LuaValue };

const escapedByte = (byte: number): string => `\\${String(byte).padStart(3, "0")}`;
const escapedCharacter = (character: string): string => [...Buffer.from(character)].map(escapedByte).join("");

/** A value in Lua's syntax. A text stays a text, whatever characters it has. */
export function luaLiteral(value: LuaValue): string {
  if (value === undefined) return "nil";
  if (typeof value === "boolean") return String(value);
  if (typeof value === "string") return `"${value.replace(/[^ -~]|["\\]/gu, escapedCharacter)}"`;
  if (Array.isArray(value)) return `{${value.map(luaLiteral).join(",")}}`;
  const entries = Object.entries(value).filter(([, each]) => each !== undefined);
  return `{${entries.map(([key, each]) => `[${luaLiteral(key)}]=${luaLiteral(each)}`).join(",")}}`;
}

/**
 * @param name of the filter, and of its script
 * @param settings the script's variable `settings`
 * @param libraries further scripts, whose functions it calls
 */
export function luaFilter(name: string, settings: LuaValue, libraries: string[] = []): pulumi.Inputs {
  const scripts = ["requests", ...libraries, name].map((file) => sourceText(`gateway/lua/${file}.lua`));
  return {
    name: `envoy.filters.http.lua.${name}`,
    typed_config: {
      "@type": "type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua",
      default_source_code: { inline_string: [`local settings = ${luaLiteral(settings)}`, ...scripts].join("\n") },
    },
  };
}
