import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { applyDefaults } from "../../shared/arguments";
import type { ClientQuotas, ClientRequest } from "../engine";
import { type EventClientPlan, TopicRight } from "../event-plan";
import { TriggerAuthentication } from "../trigger-authentication";
import { type DeepInput, derived } from "../../shared/inputs";
import { createPassword } from "../../shared/password";
import { disposable } from "../../shared/protection";
import { passwordVersion } from "../../shared/secret-version";
import { clusterLabel, secretPrefix, whenReady } from "./cluster";
import { type Acl, type AclOperation, KafkaUser } from "./resources";

export interface StrimziClientArgs extends ClientRequest {
  /** Namespace of the service. */
  namespace: pulumi.Input<string>;
  /** Namespace of all other services, which the user operator watches. */
  usersNamespace: pulumi.Input<string>;
  quotas: DeepInput<ClientQuotas>;
  authoritySecretName: string;
}

/**
 * A service's user, with its password in the Secret `kafka-<service>` of the service's namespace, and KEDA's access to its lag.
 * The user operator generates the password, but only in the namespace that it watches. For a service in a namespace of its own
 * this component generates it.
 */
export class StrimziClient extends pulumi.ComponentResource {
  readonly user: KafkaUser;
  /** Undefined if the operator generates the password. */
  readonly credentialsVersion: pulumi.Output<string> | undefined;
  triggerAuthentication: TriggerAuthentication | undefined;
  private readonly createLogin: () => TriggerAuthentication;

  constructor(name: string, args: StrimziClientArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:StrimziClient", name, {}, options);
    const { client, isMeasured, namespace, usersNamespace, quotas } = args;
    const child = { parent: this };
    const secretName = `${secretPrefix}${client.service}`;
    const password =
      namespace === usersNamespace
        ? undefined
        : passwordIn(name, { ...args, secretName, given: `${secretName}-password` }, child);
    this.user = new KafkaUser(
      `${name}-user`,
      {
        metadata: {
          name: client.service,
          namespace: usersNamespace,
          labels: clusterLabel,
          annotations: whenReady,
        },
        spec: {
          authentication: { type: "scram-sha-512", ...password?.authentication },
          authorization: { type: "simple", acls: aclsOf(client) },
          quotas: derived(quotas, kafkaQuotas),
        },
      },
      { ...child, ...disposable, dependsOn: password?.secrets ?? [] },
    );
    this.credentialsVersion = password && passwordVersion(password.ofClient, [this.user], child);
    this.createLogin = () => login(name, { ...args, secretName }, this.user, child);
    if (isMeasured) this.measure();
    this.registerOutputs({});
  }

  /** Creates KEDA's login, unless it exists. */
  measure(): void {
    this.triggerAuthentication ??= this.createLogin();
  }
}

function login(
  name: string,
  { client, namespace, secretName, authoritySecretName }: StrimziClientArgs & { secretName: string },
  user: KafkaUser,
  child: pulumi.CustomResourceOptions,
): TriggerAuthentication {
  const metadata = { name: secretName, namespace };
  const data = { sasl: "scram_sha512", username: client.service };
  const parameters = new kubernetes.core.v1.ConfigMap(
    `${name}-scaling`,
    { metadata, data },
    { ...child, ...disposable },
  );
  return new TriggerAuthentication(
    `${name}-authentication`,
    {
      metadata,
      spec: {
        configMapTargetRef: Object.keys(data).map((key) => ({ parameter: key, name: parameters.metadata.name, key })),
        secretTargetRef: [
          { parameter: "password", name: secretName, key: "password" },
          { parameter: "ca", name: authoritySecretName, key: "ca.crt" },
        ],
      },
    },
    { ...child, ...disposable, dependsOn: [user] },
  );
}

interface PasswordPlaces extends Pick<StrimziClientArgs, "namespace" | "usersNamespace"> {
  /** Secret that the service reads. */
  secretName: string;
  /** Secret that the user operator reads. Its own Secret has the other name. */
  given: string;
}

function passwordIn(
  name: string,
  { namespace, usersNamespace, secretName, given }: PasswordPlaces,
  options: pulumi.CustomResourceOptions,
) {
  const password = createPassword(`${name}-password`, 32, options);
  const createSecret = (suffix: string, metadata: kubernetes.types.input.meta.v1.ObjectMeta) =>
    new kubernetes.core.v1.Secret(
      `${name}-password-${suffix}`,
      { metadata, stringData: { password } },
      { ...options, ...disposable },
    );
  const ofOperator = createSecret("given", { name: given, namespace: usersNamespace });
  const secret = createSecret("own", { name: secretName, namespace });
  return {
    secrets: [ofOperator, secret],
    ofClient: { name: `${name}-password`, password, namespace, secret },
    authentication: { password: { valueFrom: { secretKeyRef: { name: given, key: "password" } } } },
  };
}

export const quotaDefaults = { producerBytesPerSecond: 10_485_760, consumerBytesPerSecond: 20_971_520 };
const quotaBounds = [1024, 2 ** 40] as const;
export const quotasBounds = { producerBytesPerSecond: quotaBounds, consumerBytesPerSecond: quotaBounds };

/** Quotas in the format of a KafkaUser. */
export function kafkaQuotas(quotas: ClientQuotas) {
  const { producerBytesPerSecond, consumerBytesPerSecond } = applyDefaults(quotaDefaults, quotas);
  return { producerByteRate: producerBytesPerSecond, consumerByteRate: consumerBytesPerSecond };
}

const operations: Record<TopicRight, AclOperation> = {
  [TopicRight.Consume]: "Read",
  [TopicRight.Publish]: "Write",
  [TopicRight.Delete]: "Delete",
};

/** Since Kafka 3 an idempotent producer needs no right to the cluster. */
export function aclsOf({
  topics,
  groups,
  managedGroups = [],
}: Pick<EventClientPlan, "topics" | "groups" | "managedGroups">): Acl[] {
  return [
    ...topics.map(({ topic, rights }): Acl => ({
      resource: { type: "topic", name: topic, patternType: "literal" },
      operations: ["Describe", ...rights.map((right) => operations[right])],
    })),
    ...groups.map((group): Acl => ({
      resource: { type: "group", name: group, patternType: "literal" },
      operations: ["Read"],
    })),
    ...managedGroups.map((group): Acl => ({
      resource: { type: "group", name: group, patternType: "literal" },
      operations: ["Describe", "Delete"],
    })),
  ];
}
