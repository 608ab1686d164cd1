import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { disposable } from "../../shared/protection";
import { TriggerAuthentication } from "../trigger-authentication";

export interface MskClientArgs {
  /** Namespace of the service. */
  namespace: pulumi.Input<string>;
  /** Name of the TriggerAuthentication. */
  authentication: string;
}

/** How KEDA signs in to MSK: with the IAM role that EKS gives KEDA's operator. */
export class MskClient extends pulumi.ComponentResource {
  readonly triggerAuthentication: TriggerAuthentication;

  constructor(name: string, args: MskClientArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:MskClient", name, {}, options);
    const child = { parent: this };
    const metadata = { name: args.authentication, namespace: args.namespace };
    const data = { sasl: "oauthbearer", saslTokenProvider: "aws_msk_iam" };
    const parameters = new kubernetes.core.v1.ConfigMap(
      `${name}-scaling`,
      { metadata, data },
      { ...child, ...disposable },
    );
    this.triggerAuthentication = new TriggerAuthentication(
      `${name}-authentication`,
      {
        metadata,
        spec: {
          podIdentity: { provider: "aws" },
          configMapTargetRef: Object.keys(data).map((key) => ({
            parameter: key,
            name: parameters.metadata.name,
            key,
          })),
        },
      },
      { ...child, ...disposable },
    );
    this.registerOutputs({});
  }
}
