import type { RegionCloud } from "../../../foundation/region-cloud";
import { RdsPostgres, type RdsPostgresArgs } from "./rds-postgres";

/** An RDS instance, without what follows from its region's cloud. */
export type RdsSettings = Omit<RdsPostgresArgs, "placement" | "alarmTopicArn" | "logs">;

export function buildRds(name: string, settings: RdsSettings, cloud: RegionCloud): RdsPostgres {
  const { region, cidrBlock, vpcId, dataSubnetIds: subnetIds, alarmTopicArn, logs, options } = cloud;
  const placement = { region, cidrBlock, vpcId, subnetIds };
  return new RdsPostgres(name, { ...settings, placement, alarmTopicArn, logs }, options);
}
