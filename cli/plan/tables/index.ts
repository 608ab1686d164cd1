import { awsTable } from "./aws";
import { cloudflareTable } from "./cloudflare";
import { randomTable } from "./random";
import type { PackageTable } from "./table";

export const tables: readonly PackageTable[] = [awsTable, cloudflareTable, randomTable];
