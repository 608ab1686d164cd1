/** Tokens in the shapes that six providers document, and the manual's settings for them. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";

export interface Member {
  audience: string;
  organisation: string;
  role: string;
}

export interface ProviderShape extends Omit<Member, "role"> {
  name: string;
  /** For the placeholders in the manual's row. */
  account: Record<string, string>;
  iss: string;
  sub: string;
  claims(member: Member): object;
}

const directory = "72f988bf-0000-41af-91ab-2d7cd011db47";
const guid = "6e74172b-be56-4843-9ff4-e66a39bb12e3";

export const shapes: ProviderShape[] = [
  {
    name: "Auth0",
    account: { domain: "books.auth0.com", "API identifier": "https://api.books.example/", id: "9ybsU1dN2dKfDkBi" },
    iss: "https://books.auth0.com/",
    sub: "auth0|602c0dcab993d10073daf680",
    audience: "https://api.books.example/",
    organisation: "org_9ybsU1dN2dKfDkBi",
    claims: ({ audience, organisation, role }) => ({
      aud: [audience, "https://books.auth0.com/userinfo"],
      scope: "openid profile",
      org_id: organisation,
      permissions: ["read:books", role],
    }),
  },
  {
    name: "Cognito",
    account: { region: "us-east-1", pool: "us-east-1_Books", "app client id": "1example23456789" },
    iss: "https://cognito-idp.us-east-1.amazonaws.com/us-east-1_Books",
    sub: guid,
    audience: "1example23456789",
    organisation: "acme",
    claims: ({ audience, organisation, role }) => ({
      token_use: "access",
      client_id: audience,
      "custom:tenant": organisation,
      "cognito:groups": [role],
    }),
  },
  {
    name: "Entra ID",
    account: { "directory id": directory, "API's client id": guid },
    iss: `https://login.microsoftonline.com/${directory}/v2.0`,
    sub: "HKZpfaHyWadeOouYlitjrI-KffTm222X5rrV3xDqfKQ",
    audience: guid,
    organisation: directory,
    claims: ({ audience, organisation, role }) => ({
      ver: "2.0",
      aud: audience,
      scp: "Books.Read",
      tid: organisation,
      roles: [role],
    }),
  },
  {
    name: "Keycloak",
    account: { host: "id.books.example", realm: "books", "API's client id": "books-api", alias: "Acme_Inc" },
    iss: "https://id.books.example/realms/books",
    sub: guid,
    audience: "books-api",
    organisation: "Acme_Inc",
    claims: ({ audience, organisation, role }) => ({
      aud: [audience, "account"],
      scope: "openid organization",
      organization: { [organisation]: { id: directory } },
      realm_access: { roles: ["offline_access", role] },
    }),
  },
  {
    name: "Firebase",
    account: { "project id": "books-1a2b3", "tenant id": "Acme-x7k2p" },
    iss: "https://securetoken.google.com/books-1a2b3",
    sub: "tV5nqYbL0cXw3RkZ8mJd2HsAe9F1",
    audience: "books-1a2b3",
    organisation: "Acme-x7k2p",
    claims: ({ audience, organisation, role }) => ({
      aud: audience,
      firebase: { identities: {}, sign_in_provider: "password", tenant: organisation },
      role,
    }),
  },
  {
    name: "Clerk",
    account: {
      "Frontend API host": "clerk.books.example",
      "your site's origin": "https://www.books.example",
      id: "2aB",
    },
    iss: "https://clerk.books.example",
    sub: "user_123",
    audience: "https://www.books.example",
    organisation: "org_2aB",
    claims: ({ audience, organisation, role }) => ({
      v: 2,
      azp: audience,
      fva: [7, -1],
      o: { id: organisation, slg: "acme", rol: role },
    }),
  },
];

type Column = "issuer" | "audience" | "audienceClaim" | "tenantClaim" | "externalId" | "rolesClaim";

/** The provider's row in the manual, filled in for its account. An empty cell is undefined. */
export function settingsOf({ name, account }: ProviderShape): Record<Column, string | undefined> {
  const page = readFileSync(join(projectRoot, "docs/guides/identity-providers.md"), "utf8");
  const row = page.split("\n").find((line) => line.startsWith(`| ${name} `)) ?? "";
  const filled = row.replace(/<(.+?)>/g, (placeholder, key: string) => account[key] ?? placeholder);
  const cells = filled.split("|").map((cell) => /`(.+)`/.exec(cell)?.[1]);
  const [issuer, , audience, audienceClaim, tenantClaim, externalId, rolesClaim] = cells.slice(2);
  return { issuer, audience, audienceClaim, tenantClaim, externalId, rolesClaim };
}
