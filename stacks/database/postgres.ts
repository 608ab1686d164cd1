import { RdsPostgres } from "../../components";
import { regionProblems } from "../../components/database/amazon-rds/authorities";
import { rdsProblems } from "../../components/database/postgres/rds/rds-postgres";
import { placed } from "../../components/shared/arguments";
import { isProduction } from "../protection";
import { ClusterSource } from "../schema";
import type { StackEngine } from "./engine";

const identifierOf = (environment: string, region: string): string => `${environment}-${region}-postgres`;

export const postgresInStack: StackEngine = {
  argsOf: ({ postgres }, sections) => ({
    postgres: { ...postgres, highAvailability: postgres.highAvailability ?? isProduction(sections) },
  }),
  errors: ({ gibibytes }, { cluster, environment, regions }) =>
    cluster.source === ClusterSource.Eks
      ? regions.flatMap(({ name, aws }, index) => [
          ...placed(
            { "": "database", identifier: "environment" },
            rdsProblems({ identifier: identifierOf(environment, name), gibibytes }),
          ),
          ...(aws === undefined ? [] : regionProblems(`regions[${index}].aws`, aws)),
        ])
      : [{ path: "database.engine", reason: "is postgres, which needs cluster.source eks" }],
  // Backups of CloudNativePG are outside the cluster.
  namespace: (isOnAws) => ({ hasData: !isOnAws, reachesOutside: !isOnAws }),
  buildOnAws: ({ part: { name, section }, config: { environment, regions }, args, cloud }) => {
    const { region, cidrBlock, vpcId, dataSubnetIds: subnetIds, alarmTopicArn, logs, options } = cloud;
    const place = regions.findIndex((each) => each.name === args.region);
    const rds = new RdsPostgres(
      name,
      {
        ...args.postgres,
        identifier: identifierOf(environment, args.region),
        placement: { region, cidrBlock, vpcId, subnetIds },
        size: section.size,
        instanceClass: section.postgres.instanceClass,
        gibibytes: section.gibibytes,
        protectData: args.protectData,
        night: { place, longitude: regions[place]?.location?.longitude },
        alarmTopicArn,
        logs,
      },
      options,
    );
    return { args: { rds: rds.connection }, dependsOn: [rds] };
  },
};
