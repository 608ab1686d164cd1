import type { KubernetesClient } from "../../../cli/rehearsal/providers/kubernetes/client";

interface Pod {
  metadata: { name: string; deletionTimestamp?: string };
  status: {
    conditions?: { type: string; status: string }[];
    containerStatuses?: { restartCount: number }[];
  };
}

/** A pod on the page that shows the platform. */
interface ShownPod {
  name: string;
  status: "starting" | "ready" | "ending";
  restarts: number;
}

interface ShownService {
  name: string;
  pods: ShownPod[];
}

/** Pods of the stack's services. */
export class ServicePods {
  /** @param services in their order on the page */
  constructor(
    private readonly client: KubernetesClient,
    private readonly services: readonly { name: string; namespace: string }[],
  ) {}

  list(): Promise<ShownService[]> {
    return Promise.all(this.services.map(async ({ name }) => ({ name, pods: await this.podsOf(name) })));
  }

  /**
   * Deletes a ready pod at once, as if its node had failed. Its Deployment starts another one.
   *
   * @returns whether there is such a service
   */
  async kill(service: string): Promise<boolean> {
    const found = this.services.find(({ name }) => name === service);
    if (found === undefined) return false;
    const pod = (await this.podsOf(service)).find(({ status }) => status === "ready");
    if (pod === undefined) return true;
    const path = await this.client.path("v1", "Pod", found.namespace, pod.name);
    await this.client.request(path, { method: "DELETE", body: { gracePeriodSeconds: 0 } });
    return true;
  }

  private async podsOf(service: string): Promise<ShownPod[]> {
    const { namespace = "" } = this.services.find(({ name }) => name === service) ?? {};
    const pods = await this.client.listByLabels("v1", "Pod", namespace, { "app.kubernetes.io/name": service });
    return (pods as unknown as Pod[]).map(({ metadata, status }) => {
      const isReady = status.conditions?.some((each) => each.type === "Ready" && each.status === "True") === true;
      return {
        name: metadata.name,
        status: metadata.deletionTimestamp !== undefined ? "ending" : isReady ? "ready" : "starting",
        restarts: (status.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0),
      };
    });
  }
}
