// The fields of CloudNativePG's objects that the programs read.

export interface Condition {
  type?: string;
  status?: string;
  message?: string;
}

export interface Cluster {
  metadata: { name: string; managedFields: { manager: string }[] };
  spec: {
    instances: number;
    imageName?: string;
    priorityClassName?: string;
    resources?: { requests?: Record<string, string> };
    storage: { size: string; resizeInUseVolumes?: boolean };
    postgresql?: { synchronous?: { failoverQuorum?: boolean } };
    plugins?: { name: string }[];
  };
  status?: { phase?: string; phaseReason?: string; currentPrimary?: string; conditions?: Condition[] };
}

export interface FailoverQuorum {
  metadata: { name: string };
  status?: { standbyNumber?: number };
}

export interface Backup {
  metadata: { name: string };
  status?: { phase?: string; error?: string };
}

export interface Database {
  metadata: { name: string; generation: number };
  status?: {
    applied?: boolean;
    observedGeneration?: number;
    message?: string;
    extensions?: { name: string; applied: boolean; message?: string }[];
  };
}

export const conditionOf = (object: { status?: { conditions?: Condition[] } }, type: string): Condition | undefined =>
  object.status?.conditions?.find((each) => each.type === type);

export const nameOf = (object: { metadata?: { name?: string } }): string => object.metadata?.name ?? "";
