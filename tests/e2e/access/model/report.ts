/** Describes tables and requests for a failed test. */

import type { Answer } from "../client";
import type { Table } from "./model";
import type { Request } from "./visits";

export function requestLine({ visit, target, question }: Request, { status, seen, text }: Answer): string {
  const details = [
    visit.credentials.name,
    visit.version && `version ${visit.version}`,
    visit.preflight && `${visit.preflight} preflight`,
    question.headers?.upgrade,
    question.direct && "past the edge",
  ];
  const outcome = seen ? `${seen.service} ran ${seen.handler} for ${seen.url}` : text.slice(0, 100).trim();
  return `${question.method} ${question.host}${target} (${details.filter(Boolean).join(", ")}): ${status} ${outcome}`;
}

export function tableLines({ routes, tenants, ...settings }: Table): string[] {
  return [{ ...settings, listsTenants: tenants.length > 0 }, ...routes].map((each) => JSON.stringify(each));
}
