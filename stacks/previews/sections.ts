import { previewStores } from "../../stack-file/previews";
import { filtered, isRecord, recordOf, type Settings } from "../../stack-file/values";
import type { PreviewParent } from "../configuration/platform-config";
import { hostsOfPreview, previewHost, previewNamespace } from "./names";

/** Gives a preview its namespace, its hosts, and volumes that go with it. */
export function besideParent(sections: Settings, parent: PreviewParent, stack: string): Settings {
  const storageClassName = parent.previews?.storageClassName;
  const disposable = (settings: unknown): unknown =>
    storageClassName !== undefined && isRecord(settings) ? { ...settings, storageClassName } : settings;
  const host = previewHost(parent, stack);
  const atPreview = (route: unknown): unknown =>
    isRecord(route) && Array.isArray(route.hosts)
      ? { ...route, hosts: route.hosts.map((each) => previewHost(parent, stack, String(each)) ?? each) }
      : route;
  const workload = (entry: unknown): unknown => {
    if (!isRecord(entry)) return entry;
    const { routes, volumes, sharedVolumes, configuration = {} } = entry;
    return {
      ...entry,
      ...(Array.isArray(routes) ? { routes: routes.map(atPreview) } : {}),
      ...(Array.isArray(volumes) ? { volumes: volumes.map(disposable) } : {}),
      ...(Array.isArray(sharedVolumes) ? { sharedVolumes: sharedVolumes.map(disposable) } : {}),
      ...(host !== undefined && isRecord(configuration)
        ? { configuration: { PREVIEW_HOST: host, ...configuration } }
        : {}),
    };
  };
  const { services, jobs, database, events, ingress } = sections;
  const isInCluster = (key: string, store: unknown): store is Settings =>
    isRecord(store) && [undefined, previewStores[key]?.engine].some((engine) => engine === store.engine);
  return {
    ...sections,
    ...(Array.isArray(services) ? { services: services.map(workload) } : {}),
    ...(Array.isArray(jobs) ? { jobs: jobs.map(workload) } : {}),
    ...(isInCluster("database", database) ? { database: disposable(database) } : {}),
    ...(isInCluster("events", events) ? { events: { ...events, brokers: disposable(recordOf(events.brokers)) } } : {}),
    // Without hosts of its own another rule refuses its routes.
    ...(isRecord(ingress) && host !== undefined
      ? { ingress: { ...filtered(ingress, (key) => key !== "previews"), hosts: hostsOfPreview(parent, stack) } }
      : {}),
    namespace: previewNamespace(parent, stack),
  };
}
