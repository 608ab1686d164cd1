// Every kind of workload that the pack reads.
export { appRunner } from "./app-runner";
export { batchJob } from "./batch";
export { beanstalk } from "./beanstalk";
export { cloudRunJob, cloudRunService, cloudRunV1, cloudRunWorkerPool } from "./cloud-run";
export { classicContainerApp, containerApp, containerAppJob } from "./container-apps";
export { autoScalingGroup, instance, nodeGroup } from "./ec2";
export { ecsExpressService, ecsService, ecsTask } from "./ecs";
export { knative } from "./knative";
export { barePod, daemonSet, job, replicaSet, replicatedPods } from "./kubernetes";
export { lambda } from "./lambda";
export { lightsail } from "./lightsail";
