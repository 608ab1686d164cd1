import type { KubernetesObject } from "../api/client";

/** How KWOK changes the objects of a kind. */
export interface Stage extends KubernetesObject {
  spec: {
    resourceRef: { apiGroup: string; kind: string };
    next?: { statusTemplate?: string; [field: string]: unknown };
  };
}
