import type * as pulumi from "@pulumi/pulumi";
import type { AwsStatement } from "../../components/shared/store-connection";

/** What a service needs to use a resource of your program. Only services and jobs that name it in `links` get it. */
export interface Link {
  /** Environment variables, without secrets. */
  variables?: Record<string, pulumi.Input<string>>;
  /** Environment variables whose values go into a Secret. A new value restarts the pods. */
  secrets?: Record<string, pulumi.Input<string>>;
  /** Rights of the pods' IAM role. They need `cluster.source: eks`. */
  awsStatements?: AwsStatement[];
  /** Hosts outside the cluster that the pods may connect to. */
  hosts?: LinkHost[];
}

export interface LinkHost {
  /** Name in DNS, without protocol and port. */
  host: pulumi.Input<string>;
  /** TCP port. Default 443. */
  port?: number;
  /** tls: connections begin with TLS, as those of HTTPS do. tcp: all others, e.g. PostgreSQL or SMTP. Default tls. */
  protocol?: "tls" | "tcp";
  /** IPv4 block with its addresses, e.g. that of a VPC. Default: any address. */
  cidrBlock?: string;
}

/** By the names that services and jobs use. */
export type Links = Record<string, Link>;

/** The stack's providers: one for the option `provider` of a resource, or all for the option `providers` of a component. */
export type PlatformProviders = {
  /** For the stack's cluster. */
  kubernetes: pulumi.ProviderResource;
  /** For the stack's region, with its tags. Only with `cluster.source: eks`. */
  aws?: pulumi.ProviderResource;
};

/** What exists before the services. */
export interface LinkContext {
  providers: PlatformProviders;
  /** Namespace of the services. A resource that uses it waits for it. */
  namespace: pulumi.Output<string>;
  /** `aws` of the stack's entry in `omega:regions`, e.g. `eu-west-1`. */
  awsRegion?: string;
  /** Only with `cluster.source: eks`. Its data subnets have no route to the internet. */
  vpc?: { id: pulumi.Output<string>; cidrBlock: string; dataSubnetIds: pulumi.Output<string>[] };
}

export interface PlatformArgs {
  /**
   * Links, or a function that creates your resources and returns their links. It is called once, after the cluster and before the
   * services. A stack with the scope `global` has neither, and doesn't call it.
   */
  links?: Links | ((context: LinkContext) => Links);
}
