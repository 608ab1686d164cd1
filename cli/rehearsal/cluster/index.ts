export {
  type ControlPlaneOptions,
  type ControlPlaneTools,
  kubectlCommand,
  startControlPlanes,
  stopControlPlanes,
} from "./cluster";
