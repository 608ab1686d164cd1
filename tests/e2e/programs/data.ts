import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as omega from "omega-platform";

const password = new pulumi.Config().requireSecret("password");
const vpc = new aws.ec2.Vpc("vpc", { cidrBlock: "10.0.0.0/16" });
const subnetIds = aws.ec2.getSubnetsOutput({ filters: [{ name: "vpc-id", values: [vpc.id] }] }).ids;
const files = new aws.s3.Bucket("files");
const rds = new aws.rds.Instance("db", { engine: "postgres", instanceClass: "db.t4g.small", password });
const repository = new aws.ecr.Repository("api");
const zone = new aws.route53.Zone("zone", { name: "example.com" });
const certificate = new aws.acm.Certificate("certificate", { domainName: "api.example.com" });
const shop = new omega.MeshNamespace("shop", { name: "shop" }).namespaceName;
const secret = new kubernetes.core.v1.Secret("db", { metadata: { namespace: shop }, stringData: { password } });
const database = new omega.ShardedDatabase("db", {
  engine: omega.DatabaseEngine.External,
  namespace: new omega.DataNamespace("data", { name: "data" }).namespaceName,
  clientsNamespace: shop,
  region: "eu",
  regions: ["eu"],
  keyspaces: [{ name: "app", tables: [] }],
  clients: [{ service: "api", keyspace: "app", replicas: 10, bulkhead: omega.Bulkhead.Standard }],
  external: {
    product: omega.ExternalProduct.Other,
    dialect: omega.Dialect.PostgreSql,
    connectionBudget: 100,
    writerHost: rds.address,
    port: rds.port,
    username: rds.username,
    password: { name: secret.metadata.name, key: "password" },
  },
});
const cache = new omega.RegionalCache("cache", {
  engine: omega.CacheEngine.ElastiCache,
  clients: ["api"],
  clientsNamespace: shop,
  placement: { identifier: "cache", vpcId: vpc.id, cidrBlock: vpc.cidrBlock, subnetIds },
});
const cached = cache.connectionOf({ profile: omega.CacheProfile.Shared, connectionsPerReplica: 5 });
new omega.AgenticService("api", {
  namespace: shop,
  image: pulumi.interpolate`${repository.repositoryUrl}:1.0.0`,
  contract: { externalHosts: [{ host: files.bucketRegionalDomainName }] },
  configuration: { BUCKET: files.bucket },
  args: [pulumi.interpolate`--bucket=${files.bucket}`],
  stores: [database.connectionOf("api"), cached],
  callers: [omega.gatewayCaller(shop)],
});
new omega.Gateway("gateway", {
  namespace: "gateway",
  routesNamespace: shop,
  sources: ["internet"],
  certificateSecretName: "tls",
  routes: [],
  hosts: [pulumi.interpolate`api.${zone.name}`],
  loadBalancer: { annotations: { "service.beta.kubernetes.io/aws-load-balancer-ssl-cert": certificate.arn } },
});
