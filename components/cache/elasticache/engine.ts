import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, ifKnown, ifUnwrapped, wholeNumberProblems } from "../../shared/arguments";
import { dataOptions } from "../../shared/protection";
import { recoveryAnnotations } from "../../data/recovery";
import { actionsOf, createAlarm } from "../../foundation/alarm";
import type { CacheEngineArgs, CacheServer } from "../engine";
import { derived, field, text, unwrapped } from "../../shared/inputs";
import { unknownIfMissing } from "../../shared/missing-values";

/** Where in AWS the cache is, and its name there. */
export interface CachePlacement {
  /** Unique among the account's caches in this AWS region: up to 32 lower-case letters, digits and dashes. */
  identifier: pulumi.Input<string>;
  vpcId: pulumi.Input<string>;
  /** IPv4 block of the VPC. Nothing outside of it reaches the cache. */
  cidrBlock: pulumi.Input<string>;
  /** Subnets in at least two zones. Each gets a replica. */
  subnetIds: pulumi.Input<pulumi.Input<string>[]>;
  /** Most ECPUs a second. One ECPU reads or writes 1 KB. From 1000 to 15,000,000. @default 100,000 */
  ecpuPerSecond?: pulumi.Input<number>;
  /** ARN of the SNS topic that gets the alarms. @default only CloudWatch shows them */
  alarmTopicArn?: pulumi.Input<string>;
}

export interface ElastiCacheEngineArgs extends CacheEngineArgs {
  placement: pulumi.Input<CachePlacement>;
}

const ports = { writer: 6379, reader: 6380 };
const engine = "valkey";
const userName = "services";
/**
 * All commands except those that empty or inspect the whole cache. INFO is allowed, because clients send it when they connect.
 */
export const accessString = "on ~* &* +@all -@dangerous +info";

export const defaultEcpuPerSecond = 100_000;
export const ecpuBounds = [1000, 15_000_000] as const;

/** A cache that AWS runs: it grows and shrinks by itself, with replicas in all zones of its subnets. */
export class ElastiCacheEngine extends pulumi.ComponentResource {
  readonly server: CacheServer;
  readonly cache: aws.elasticache.ServerlessCache;

  constructor(name: string, args: ElastiCacheEngineArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:ElastiCacheEngine", name, {}, options);
    const { password, settings, placement } = args;
    const identifier = field(placement, "identifier");
    const cidrBlock = field(placement, "cidrBlock");
    const ecpuPerSecond = unwrapped(placement, (known) => known.ecpuPerSecond ?? defaultEcpuPerSecond);
    const child = { parent: this };
    const tags = { Name: identifier };

    const key = new aws.kms.Key(
      `${name}-key`,
      { description: text`Cache ${identifier}`, enableKeyRotation: true, tags },
      // The key must outlive the cache, which can't be read without it.
      { ...child, ...dataOptions(args) },
    );
    const securityGroup = new aws.ec2.SecurityGroup(
      `${name}-security-group`,
      {
        vpcId: field(placement, "vpcId"),
        description: text`Cache ${identifier}`,
        ingress: [
          {
            protocol: "tcp",
            fromPort: ports.writer,
            toPort: ports.reader,
            cidrBlocks: [cidrBlock],
            description: "VPC",
          },
        ],
        egress: [],
        tags,
      },
      child,
    );
    const user = new aws.elasticache.User(
      `${name}-user`,
      {
        userId: text`${identifier}-user`,
        userName,
        engine,
        accessString,
        tags,
        authenticationMode: { type: "password", passwords: [password] },
      },
      child,
    );
    const users = new aws.elasticache.UserGroup(
      `${name}-users`,
      { userGroupId: text`${identifier}-users`, engine, userIds: [user.userId], tags },
      child,
    );
    const cache = new aws.elasticache.ServerlessCache(
      `${name}-cache`,
      {
        engine,
        majorEngineVersion: "8",
        description: text`Cache ${identifier}`,
        cacheUsageLimits: {
          dataStorage: { maximum: field(settings, "gibibytes"), unit: "GB" },
          ecpuPerSeconds: [{ maximum: ecpuPerSecond }],
        },
        kmsKeyId: key.arn,
        securityGroupIds: [securityGroup.id],
        subnetIds: field(placement, "subnetIds"),
        userGroupId: users.userGroupId,
        ...(!args.hasSnapshots ? {} : { dailySnapshotTime: "03:00", snapshotRetentionLimit: 1 }),
        tags: derived(settings, ({ recovery }) => ({ ...tags, ...recoveryAnnotations(recovery) })),
      },
      { ...child, ...dataOptions(args) },
    );

    this.createAlarms(name, args, cache);

    // Both ports have one host. By this shared Output they get one ServiceEntry.
    const host = addressOf(cache.endpoints);
    // Without `startsWithTls` the mesh routes by address. Many Redis clients, such as ioredis, send no SNI by default.
    this.server = {
      endpoint: { host, port: ports.writer, cidrBlock },
      reader: { host, port: ports.reader, cidrBlock },
      userName,
      isClustered: true,
    };
    this.cache = cache;
    this.registerOutputs({});
  }

  /** Alarms with the same names as Prometheus' alerts for a cache in the cluster. */
  private createAlarms(
    name: string,
    { settings, placement }: ElastiCacheEngineArgs,
    cache: aws.elasticache.ServerlessCache,
  ): void {
    const identifier = field(placement, "identifier");
    const actions = unwrapped(placement, actionsOf);
    const gibibytes = field(settings, "gibibytes");
    const ofCache = { namespace: "AWS/ElastiCache", dimensions: { clusterId: cache.name }, actions } as const;
    const child = { parent: this };
    createAlarm(
      `${name}-down`,
      {
        ...ofCache,
        section: "CacheDown",
        metric: "CurrConnections",
        // Services keep their connections open as long as they run.
        description: text`Nobody has been connected to ${identifier} for a quarter of an hour`,
        limit: { least: 1 },
        duration: { periodSeconds: 300, periods: 3 },
      },
      child,
    );
    createAlarm(
      `${name}-full`,
      {
        ...ofCache,
        section: "CacheMemoryFull",
        metric: "BytesUsedForCache",
        description: text`${identifier} has nearly all of the ${gibibytes} GB that it may grow to`,
        limit: { most: derived(gibibytes, (most) => Math.floor(fullShare * most * 1e9)) },
      },
      child,
    );
    createAlarm(
      `${name}-refusing`,
      {
        ...ofCache,
        section: "CacheRefusesWrites",
        metric: "ThrottledCmds",
        statistic: "Sum",
        description: text`${identifier} refuses commands: they grow faster than it, or are more than it may take`,
        limit: { most: 0 },
      },
      child,
    );
  }
}

/** Share of the memory at which it counts as full. */
const fullShare = 0.97;

const addressOf = (endpoints: pulumi.Output<{ address: string }[]>): pulumi.Output<string> =>
  unknownIfMissing(endpoints).apply(([first]) => first?.address ?? "");

export function placementProblems(path: string, placement: CachePlacement | undefined): ArgumentProblem[] {
  if (placement === undefined) return [];
  const { identifier, subnetIds, ecpuPerSecond } = placement;
  return [
    ...wholeNumberProblems(`${path}.ecpuPerSecond`, ecpuPerSecond, ...ecpuBounds),
    ...ifKnown(identifier, (known) => {
      const reason = `"${known}" must be 2 to 32 lower-case letters, digits and single dashes, a letter first`;
      return /^[a-z](?!.*--)[a-z0-9-]{0,30}[a-z0-9]$/.test(known) ? [] : [{ path: `${path}.identifier`, reason }];
    }),
    ...ifUnwrapped(subnetIds, (ids) =>
      ids.length < 2 ? [{ path: `${path}.subnetIds`, reason: "must be at least two, each in another zone" }] : [],
    ),
  ];
}
