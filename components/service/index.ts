/** Services that look after themselves, and the mesh between them. Needs only @pulumi/kubernetes. */

import { needPeers } from "../shared/peers";

needPeers("omega-platform/service", ["@pulumi/kubernetes", "@pulumi/pulumi"]);

export type { AdaptiveArgs } from "../mesh/adaptive";
export type { BreakerArgs } from "../mesh/breaker";
export { Bulkhead, Protocol, type ReplicaRange } from "../mesh/bulkheads";
export type { CallPolicyArgs } from "../mesh/call-policy";
export { ExternalHost, type ExternalHostArgs, ExternalProtocol } from "../mesh/external-host";
export { ExternalStore, type ExternalStoreArgs } from "../mesh/external-store";
export * from "../mesh/istio";
export {
  type ImageRegistry,
  MeshNamespace,
  type MeshNamespaceArgs,
  type NamespaceNetworkPolicy,
} from "../mesh/mesh-namespace";
export { PriorityClasses, type PriorityClassesArgs } from "../mesh/priority-classes";
export type { Caller, RequestFault } from "../mesh/routing";
export { ServiceMesh, type ServiceMeshArgs } from "../mesh/service-mesh";
export { ServiceTraffic, type ServiceTrafficArgs } from "../mesh/service-traffic";
export { TcpBoundary, type TcpBoundaryArgs } from "../mesh/tcp-boundary";
export type { DeepInput } from "../shared/inputs";
export type { AwsRoleAccess } from "../shared/store-connection";
export type { UpdatedService } from "./after-update";
export { AgenticService } from "./agentic-service";
export type { AgenticServiceArgs } from "./agentic-service-args";
export {
  type Autoscaling,
  type ConsumedTopic,
  type ConsumerLag,
  type Replicas,
  ScaledObject,
  type ScaledObjectArgs,
} from "./autoscaling";
export type { ExternalDependency, HealthCheck, ServiceContract, ServiceDependency } from "./contract";
export type { ContractArgs, ExternalDependencyArgs } from "./contract-args";
export { callersOf } from "./contract-graph";
export { ContractRegistry, type ContractRegistryArgs, type RegisteredService } from "./contract-registry";
export type { ServiceExceptions } from "./exceptions";
export type { ServiceFile, ServiceVolume } from "./files";
export { dedicatedPlacement, type DedicatedPlacement, Isolation, isolationLabel } from "./isolation";
export { PodSecurityLevel } from "./pod";
export { Egress, type EgressArgs } from "./egress";
export type { PodPatch } from "./pod-patch";
export type { FurtherPort } from "./ports";
export type { ReleaseArgs } from "./release";
export { ServiceJob, type ServiceJobArgs } from "./service-job";
export { type ResourceArgs, Size } from "./size";
export type { StartupWaitArgs } from "./startup-wait";
export type { WorkloadArgs } from "./workload";
