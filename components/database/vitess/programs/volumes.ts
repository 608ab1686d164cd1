import type { Live, PersistentVolumeClaim } from "../../../kubernetes/live";
import { quantity } from "../../../kubernetes/quantity";
import { KubernetesApi } from "../../programs/kubernetes-api";
import type { System } from "../../programs/system";
import { numberVariable, variable } from "../../programs/variables";
import { Obstacle, waitFor } from "../../programs/wait";
import { pollSeconds } from "./control";

type Claim = Live<PersistentVolumeClaim>;

const replace = "or replace these volumes as docs/components/vitess.md, Updates, says";

const gibibytesOf = (size: string | undefined): number => (quantity(size) ?? 0) / 2 ** 30;

/** Waits until the tablets' claims have the declared size and StorageClass. */
export async function awaitVolumes(system: System): Promise<void> {
  const api = new KubernetesApi(system);
  async function check(): Promise<number | Obstacle> {
    const all = await api.list<Claim>(variable(system, "CLAIMS_PATH"));
    const claims = all.filter(({ metadata }) => !metadata?.deletionTimestamp);
    const obstacles = claims.flatMap((claim) => obstacleOf(system, claim) ?? []);
    if (obstacles.length === 0) return claims.length;
    // Claims at the same stage share one timeout.
    const timeout = Math.min(...obstacles.map(({ timeoutSeconds }) => timeoutSeconds));
    const urgent = obstacles.filter(({ timeoutSeconds }) => timeoutSeconds === timeout);
    const reason = timeout === 0 ? "volumes can't be changed" : `volumes must change within ${timeout} seconds`;
    return new Obstacle(reason, timeout, { detail: urgent.map((each) => each.reason).join(";\n") });
  }
  const count = await waitFor(system, check, { pollSeconds });
  system.log(`All ${count} volumes are as declared`);
}

/** The operator asks for a larger volume at once. Growing it can take a restart of each tablet. */
function obstacleOf(system: System, { metadata, spec, status }: Claim): Obstacle | undefined {
  const name = metadata?.name ?? "";
  const wantedClass = variable(system, "STORAGE_CLASS");
  const presentClass = spec?.storageClassName ?? "";
  if (wantedClass !== "" && presentClass !== wantedClass) {
    return new Obstacle(`${name} keeps its StorageClass: set storageClassName to ${presentClass}, ${replace}`, 0);
  }
  const wanted = numberVariable(system, "GIBIBYTES");
  const requested = gibibytesOf(spec?.resources?.requests?.storage);
  if (requested > wanted) {
    return new Obstacle(`${name} can't shrink: set gibibytes to ${Math.ceil(requested)}, ${replace}`, 0);
  }
  if (requested < wanted) {
    const reason = `${name} isn't being enlarged: set allowVolumeExpansion in its StorageClass, ${replace}`;
    return new Obstacle(reason, numberVariable(system, "OPERATOR_SECONDS"));
  }
  const capacity = gibibytesOf(status?.capacity?.storage);
  if (capacity >= wanted) return undefined;
  return new Obstacle(`${name} still has ${capacity} GiB: see its events`, numberVariable(system, "RESIZE_SECONDS"));
}
