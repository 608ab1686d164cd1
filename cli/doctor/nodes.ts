import { claimNameOf, type ServiceVolume } from "../../components/service/files";
import { isRecord, recordOf, type Settings, textOf, workloadsIn } from "../../stack-file/values";
import {
  at,
  distinct,
  error,
  type Finding,
  listAt,
  mapsIn,
  nameOf,
  ofKind,
  paths,
  type Read,
  type Rule,
  textAt,
} from "./case";

/** Rules of the pods that today's nodes can't meet. */
export const placement: Rule = (given, read) => {
  const ofPods = given.objects.flatMap(({ kind, spec }) => mapsIn(spec).flatMap((map) => spreadIn(kind, map, read)));
  const ofVitess = ofKind(given, "VitessCluster").flatMap((vitess) => vitessZones(vitess, given.region, read));
  return [...ofPods, ...ofVitess];
};

/** The values that a label has on the schedulable nodes. */
function valuesOf(label: string, read: Read): string[] {
  const isOpen = (node: Settings): boolean =>
    !listAt(node, "spec.taints").some(({ effect }) => effect === "NoSchedule");
  const nodes = listAt(read(paths.nodes)).filter(isOpen);
  return distinct(nodes.map((node) => textAt(node, `metadata.labels["${label}"]`)));
}

function needValues(label: string, count: number, read: Read, set?: Settings): Finding[] {
  const found = valuesOf(label, read).length;
  if (found === 0) return error(`pods need the label ${label}, which no schedulable node has. Label the nodes`);
  return found < count ? error(`pods need ${count} values of ${label}, and the nodes have ${found}`, set) : [];
}

/** @param map stands at any depth in the spec of an object of this kind */
function spreadIn(kind: unknown, map: Settings, read: Read): Finding[] {
  const { whenUnsatisfiable, topologyKey, minDomains = 1, rack, instances } = map;
  if (whenUnsatisfiable === "DoNotSchedule") {
    const fewer = kind === "KafkaNodePool" ? { "events.brokers.requireThreeZones": false } : undefined;
    return needValues(String(topologyKey), Number(minDomains), read, fewer);
  }
  if (kind === "Cluster" && Number(instances) > 1) {
    const single = { "database.postgres.highAvailability": false };
    return needValues("kubernetes.io/hostname", Number(instances), read, single);
  }
  return isRecord(rack) ? needValues(String(rack.topologyKey), 1, read) : [];
}

function vitessZones(vitess: Settings, region: string, read: Read): Finding[] {
  const label = "failure-domain.beta.kubernetes.io/zone";
  const zones = valuesOf(label, read);
  const wanted = listAt(vitess, "spec.cells").map(({ zone }) => String(zone));
  if (wanted.every((zone) => zones.includes(zone))) return [];
  if (zones.length === 0) return needValues(label, 1, read);
  const set: Settings = { [`database.vitess.zones.${region}`]: zones };
  if (zones.length < 3) {
    set["database.vitess.durability"] = "semi_sync";
    set["database.vitess.etcdAcrossZones"] = false;
  }
  return error(`Vitess needs the zones ${wanted.join(", ")}, and the nodes are in ${zones.join(", ")}`, set);
}

/** Images that are built for another processor than nodes have. */
export const processors: Rule = ({ sections, images = [] }, read) =>
  images.flatMap(({ path, written, build }): Finding[] => {
    const [, builtFor] = textAt(build, "platforms[0]").split("/");
    if (builtFor === undefined) return [];
    const label = "kubernetes.io/arch";
    const others = valuesOf(label, read).filter((each) => each !== builtFor);
    if (others.length === 0) return [];
    const built = `${written} is built for ${builtFor}`;
    // Pods may tolerate a taint, so each node counts here.
    const hasNode = listAt(read(paths.nodes)).some((node) => at(node, `metadata.labels["${label}"]`) === builtFor);
    if (hasNode) {
      if (at(sections, `${path}.pod.spec.nodeSelector`) !== undefined) return [];
      const reason = `${built}, and some nodes have ${others.join(", ")}. Its pods need ${label} in pod.spec.nodeSelector`;
      return [{ level: "warning", reason }];
    }
    const fitting = { ...recordOf(build), platforms: [`linux/${others[0]}`] };
    // No error, because nodes may emulate the other processor, as those of Docker Desktop do.
    const reason = `${built}, and the nodes have ${others.join(", ")}`;
    return [{ level: "warning", reason, set: { [`${path}.build`]: fitting } }];
  });

/** The section that names the StorageClass of an object's volumes. Undefined for one of the user's program. */
function sectionOf(sections: Settings, object: Settings, className: string): string | undefined {
  const urn = String(object.urn);
  const backups = "database.vitess.backups";
  if (urn.includes(":ShardedDatabase$"))
    return at(sections, `${backups}.storageClassName`) === className ? backups : "database";
  for (const { path, settings } of workloadsIn(sections)) {
    const volumes = (settings.volumes ?? []) as ServiceVolume[];
    const index = volumes.findIndex((volume) => claimNameOf(String(settings.name), volume) === nameOf(object));
    if (index >= 0) return `${path}.volumes[${index}]`;
    const shared = listAt(settings, "sharedVolumes").findIndex(({ claimName }) => claimName === nameOf(object));
    if (shared >= 0) return `${path}.sharedVolumes[${shared}]`;
  }
  const byKind = { KafkaNodePool: "events.brokers", Dragonfly: "cache.snapshots", Release: "operators.metrics" };
  return urn.includes("omega:index:") ? textOf(at(byKind, String(object.kind))) : undefined;
}

/** Volumes whose StorageClass doesn't exist. CloudNativePG and Strimzi have forms of their own for a claim. */
export const storage: Rule = (given, read) =>
  given.objects.flatMap((object) =>
    mapsIn(object).flatMap((map) => {
      const isOfPostgres = object.kind === "Cluster" && map === at(object, "spec.storage");
      if (!isOfPostgres && map.type !== "persistent-claim" && !(map.accessModes && map.resources)) return [];
      const wanted = textOf(map.storageClassName ?? map.storageClass ?? map.class) ?? "";
      const classes = [...listAt(read(paths.storageClasses)), ...ofKind(given, "StorageClass")];
      const mark = 'metadata.annotations["storageclass.kubernetes.io/is-default-class"]';
      const names = classes.map(nameOf);
      const usual = nameOf(classes.find((each) => at(each, mark) === "true"));
      if (names.includes(wanted || usual)) return [];
      if (names.length === 0) return error("volumes need a StorageClass, and there is none. Install a CSI driver");
      const section = sectionOf(given.sections, object, wanted);
      const reason = `there is no ${wanted ? `StorageClass ${wanted}` : "default StorageClass"}, only ${names.join(", ")}`;
      return error(reason, section === undefined ? undefined : { [`${section}.storageClassName`]: usual || names[0] });
    }),
  );
