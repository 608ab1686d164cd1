import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { StoreConnection } from "../../shared/store-connection";
import { ignoringNewNodes } from "../../shared/jobs";
import { Bulkhead, priorityClassName } from "../../mesh/bulkheads";
import { proxyAnnotations, restricted, restrictedPod, undisturbed } from "../../service/pod";
import { resourceRequirements } from "../../service/size";
import { storeAccess } from "../../service/stores";
import { operatorName } from "../operator-rights";

export interface OperatorJob {
  image: pulumi.Input<string>;
  labels: Record<string, string>;
  /** Annotations of its pods, in addition to those of all pods in the mesh. */
  annotations: Record<string, string>;
  store: StoreConnection;
  serviceAccountName: pulumi.Input<string>;
}

/**
 * Kubernetes counts jobs that people create from the CronJob as its own. By default it keeps three that succeeded and one that
 * failed, and deletes all others with their logs. With these numbers jobs stay until their time to live ends.
 */
export const keptJobs = { successfulJobsHistoryLimit: 50, failedJobsHistoryLimit: 50 } as const;

/** Seconds after which a job is stopped. The next one continues. */
const deadlineSeconds = 3600;

/** Seconds for which its log can be read after it has ended. */
const keptSeconds = 7 * 86_400;

/** It lists the dead letters. Whoever starts a job from it adds variables for other tasks. */
export function operatorJobSpec(job: OperatorJob): types.input.batch.v1.JobSpec {
  const { env, volumes, volumeMounts } = storeAccess([job.store]);
  return {
    ...ignoringNewNodes,
    // Whoever started it looks at what went wrong, and starts another.
    backoffLimit: 0,
    activeDeadlineSeconds: deadlineSeconds,
    ttlSecondsAfterFinished: keptSeconds,
    template: {
      metadata: {
        labels: job.labels,
        annotations: {
          ...undisturbed,
          ...proxyAnnotations,
          ...job.annotations,
          // A proxy that is an ordinary container would keep the job's pod from ending.
          "sidecar.istio.io/nativeSidecar": "true",
        },
      },
      spec: {
        restartPolicy: "Never",
        serviceAccountName: job.serviceAccountName,
        automountServiceAccountToken: false,
        priorityClassName: priorityClassName(Bulkhead.Background),
        terminationGracePeriodSeconds: 30,
        securityContext: restrictedPod,
        containers: [
          {
            name: operatorName,
            image: job.image,
            env,
            resources: resourceRequirements({ cpu: "100m", memory: "256Mi" }),
            securityContext: restricted,
            volumeMounts: [{ name: "tmp", mountPath: "/tmp" }, ...volumeMounts],
          },
        ],
        volumes: [{ name: "tmp", emptyDir: { sizeLimit: "16Mi" } }, ...volumes],
      },
    },
  };
}
