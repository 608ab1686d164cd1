// Every kind of workload that the pack reads.
export { flexibleAppVersion, standardAppVersion } from "./app-engine";
export { appPlatform } from "./app-platform";
export { appRunner } from "./app-runner";
export { appService } from "./app-service";
export { batchJob } from "./batch";
export { beanstalk } from "./beanstalk";
export { cloudRunJob, cloudRunService, cloudRunV1, cloudRunWorkerPool } from "./cloud-run";
export { classicContainerApp, containerApp, containerAppJob } from "./container-apps";
export { autoScalingGroup, nativeAutoScalingGroup, nodeGroup } from "./ec2";
export { awsxService, awsxTask, ecsExpressService, ecsService, ecsTask, nativeEcsService, nativeEcsTask } from "./ecs";
export { cloudFunctionV1, cloudFunctionV2, worker } from "./functions";
export { knative } from "./knative";
export { barePod, daemonSet, job, replicaSet, replicatedPods } from "./kubernetes";
export { lambda, nativeLambda } from "./lambda";
export { lightsail } from "./lightsail";
export { classicScaleSet, instanceGroup, scaleSet } from "./machine-groups";
export {
  azureMachine,
  classicAzureMachine,
  computeInstance,
  droplet,
  instance,
  nativeInstance,
  proxmoxMachine,
  server,
} from "./machines";
export { dragonfly, kafkaConnect, monitoring, postgresCluster } from "./operated";
export { containerGroup, dockerContainer } from "./single-containers";
