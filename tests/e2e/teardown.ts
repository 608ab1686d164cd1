export { stopSharedClusters as default } from "../harness/shared-cluster";
