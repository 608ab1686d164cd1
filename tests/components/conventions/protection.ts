import { kindOf } from "../../../cli/shared/urn";

const dataKinds = [
  ...[
    "Cluster",
    "GlobalCluster",
    "Instance",
    "VitessCluster",
    "Dragonfly",
    "ServerlessCache",
    "Kafka",
    "KafkaNodePool",
  ],
  ...["KafkaTopic", "Topic", "Queue", "PersistentVolumeClaim", "Namespace", "Bucket", "R2Bucket", "ObjectStore"],
  ...["WorkersKvNamespace", "Key", "Vault", "Repository"],
];

/** Retry topics, a drill's scratch volume and the namespaces of operators for autoscaling and canaries. */
const withoutData = /-retry[-\w]*$|-drill[-\w]*$|-(keda|metrics-server|argo-rollouts)-namespace$/;

export const holdsData = ({ type, urn }: { type: string; urn: string }): boolean =>
  !type.startsWith("omega:") && dataKinds.includes(kindOf(type)) && !withoutData.test(urn);

/** Whether a change of its content, or a rotation, replaces it. */
export const isReplacedByUpdates = (type: string): boolean =>
  /^kubernetes:.*:(Job|Secret|ConfigMap)$|^random:|:(WorkerVersion|WorkersDeployment|SecretVersion)$/.test(type);
