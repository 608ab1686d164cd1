import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, ifKnown } from "../../shared/arguments";
import { sourceFolder } from "../../shared/sources";

const certificates = readFileSync(join(sourceFolder, "database/amazon-rds/authorities.pem"), "utf8");

const all = (certificates.match(/-----BEGIN[^]+?-----END CERTIFICATE-----/g) ?? []).map((text) => ({
  text,
  name: /CN=(.*)/.exec(new X509Certificate(text).subject)?.[1] ?? "",
}));

/** The CA that instances are given. It has another certificate in each region. */
export const instanceAuthority = "rds-ca-rsa2048-g1";

export function regionProblems(path: string, input: pulumi.Input<string>): ArgumentProblem[] {
  return ifKnown(input, (region) =>
    regionAuthority(region) === ""
      ? [
          {
            path,
            reason: `is ${region}, for which the platform has no CA certificate of Amazon RDS (authorities.pem): choose another region`,
          },
        ]
      : [],
  );
}

/** Certificate that signs a region's instances, as PEM. Empty for an unknown region. */
export const regionAuthority = (region: string): string =>
  all.flatMap(({ name, text }) => (name === nameIn(region) ? `${text}\n` : [])).join("");

/**
 * Certificates by which clients check the hosts of a region's database, as PEM. Amazon RDS signs for the cluster itself. The proxy
 * has a public certificate of Amazon.
 */
export const auroraAuthorities = (region: string): string =>
  all
    .filter(({ name }) => name === nameIn(region) || !name.startsWith("Amazon RDS"))
    .map(({ text }) => `${text}\n`)
    .join("");

const nameIn = (region: string): string => `Amazon RDS ${region} Root CA RSA2048 G1`;
