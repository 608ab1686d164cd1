import type { Design, Resource } from "../design";

/** What a service or store can lose without failing, judging by its resources. */
export interface Availability {
  kind: "service" | "store";
  /** Least number of running copies. */
  copies: number;
  /** The only zone that it is in, if its resources say so. */
  onlyZone?: string;
  /** Why losing one copy or one zone means losing all of it. Undefined if the rest takes over. */
  weakness?: string;
  /** Unit of which it has several, and can lose one: "pod", "broker" or "zone". */
  unit?: string;
  /** What happens after the loss of such a unit, or of everything if there is only one. */
  recovery: string;
  /** Whether all of its region's traffic passes through it, even if no resource names it: gateways, load balancers, NAT. */
  isOnEveryPath?: boolean;
  /** Whether no request can reach it: it has no port, or scales to zero. */
  isWorker?: boolean;
}

export interface Part extends Availability {
  /** Name in reports and in `decision.proofs`: `service catalog`, `store payment-database`. */
  id: string;
  name: string;
  region: string;
  /** Only on Kubernetes. */
  namespace: string | undefined;
  /** The resource by which it was recognised. */
  resource: Resource;
  /** Other resources that belong to it: scaler, sidecar, instances, proxies. */
  attached: Resource[];
}

/** Recognises one kind of resource. Undefined if it isn't a part of its own, or is switched off. */
export type Recognise = (resource: Resource, design: Design) => Found | undefined;

export interface Found extends Availability {
  name: string;
  attached?: Resource[];
}

/** A text for "3 copies", "1 copy". */
export const counted = (number: number, noun: string, plural = `${noun}s`): string =>
  `${number} ${number === 1 ? noun : plural}`;
