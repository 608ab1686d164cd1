import type { Facts } from "../../../plan/tables/table";

interface EngineVersions {
  /** Input that has the version. */
  input: string;
  /** Where AWS publishes the dates. */
  source: string;
  /**
   * Day on which standard support ends, or the first of its month where AWS names the month only. Of versions without a published end
   * a year after somebody looked.
   */
  ends: Readonly<Record<string, string>>;
}

const aurora: EngineVersions = {
  input: "engineVersion",
  source:
    "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraPostgreSQLReleaseNotes/aurorapostgresql-release-calendar.html",
  // 17.7 has long-term support.
  ends: { "17.5": "2026-12-01", "17.6": "2027-06-01", "17.7": "2030-02-28", "17.9": "2028-10-01" },
};

/** What AWS runs in versions that configuration names, by the resource's type. */
export const engineVersions: Readonly<Record<string, EngineVersions>> = {
  "aws:rds/cluster:Cluster": aurora,
  "aws:rds/globalCluster:GlobalCluster": aurora,
  "aws:eks/cluster:Cluster": {
    input: "version",
    source: "https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions.html",
    ends: { "1.34": "2026-12-02", "1.35": "2027-03-27", "1.36": "2027-08-02" },
  },
  "aws:msk/cluster:Cluster": {
    input: "kafkaVersion",
    source: "https://docs.aws.amazon.com/msk/latest/developerguide/supported-kafka-versions.html",
    ends: { "3.8.x": "2027-08-22" },
  },
  "aws:elasticache/serverlessCache:ServerlessCache": {
    input: "majorEngineVersion",
    source: "https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/engine-versions.html",
    ends: { "8": "2027-08-22" },
  },
};

/** Day on which the support of a resource's version ends; undefined where that isn't known, or it has none. */
export function endOfSupport(type: string, inputs: Facts["inputs"]): string | undefined {
  const versions = engineVersions[type];
  return versions?.ends[String(inputs[versions.input])];
}
