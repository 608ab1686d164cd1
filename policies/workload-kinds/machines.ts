/** Single virtual machines. */

import { aws } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { inAzureTags, inLabels, inTagList, inTags } from "./fields";
import { exempt, failed, insideMachine, oneOfSeveral, passed, type WorkloadKind } from "./kind";

/**
 * @param path the property at which a single machine is reported
 * @param instead how to run several of them
 */
function machine(title: string, types: string[], path: string, instead: string): WorkloadKind {
  return {
    titles: Object.fromEntries(types.map((type) => [type, title])),
    since: "0.5.0",
    replicas: (resource, { resources, isProduction, minReplicas }) => {
      if (ofKind(resources, ...types).length >= minReplicas) return oneOfSeveral;
      if (!isProduction) return exempt("not production");
      const reason = "runs on a single machine, and fails with it or with its zone";
      return failed({ resource, path, reason, fix: `unless it holds data, ${instead}` });
    },
    health: () => insideMachine,
    bulkhead: () => passed("own machine"),
  };
}

const autoScaling = (image: string): string => `start its ${image} from an Auto Scaling group in two zones`;

export const instance: WorkloadKind = {
  ...machine("EC2 instance", [aws.ec2Instance], "ami", autoScaling("ami")),
  since: "0.4.0",
  exceptions: inTags,
};

export const nativeInstance: WorkloadKind = {
  ...machine("EC2 instance", ["aws-native:ec2:Instance"], "imageId", autoScaling("imageId")),
  exceptions: inTagList,
};

export const computeInstance: WorkloadKind = {
  ...machine(
    "Compute Engine instance",
    ["gcp:compute/instance:Instance"],
    "bootDisk",
    "run it in a RegionInstanceGroupManager",
  ),
  exceptions: inLabels,
};

const scaleSet = "run it in a scale set in two zones";

export const azureMachine: WorkloadKind = {
  ...machine("Azure VM", ["azure-native:compute:VirtualMachine"], "storageProfile", scaleSet),
  exceptions: inAzureTags,
};

const classicMachines = [
  "azure:compute/linuxVirtualMachine:LinuxVirtualMachine",
  "azure:compute/windowsVirtualMachine:WindowsVirtualMachine",
];

export const classicAzureMachine: WorkloadKind = {
  ...machine("Azure VM", classicMachines, "osDisk", scaleSet),
  exceptions: inAzureTags,
};

export const droplet = machine(
  "Droplet",
  ["digitalocean:index/droplet:Droplet"],
  "image",
  "run several behind a load balancer",
);

const servers = [
  "alicloud:ecs/instance:Instance",
  "civo:index/instance:Instance",
  "hcloud:index/server:Server",
  "linode:index/instance:Instance",
  "oci:Core/instance:Instance",
  "openstack:compute/instance:Instance",
  "proxmoxve:VM/virtualMachine:VirtualMachine",
  "scaleway:index/instanceServer:InstanceServer",
  "scaleway:instance/server:Server",
  "upcloud:index/server:Server",
  "vsphere:index/virtualMachine:VirtualMachine",
  "vultr:index/instance:Instance",
];

/** Machines of further clouds and hypervisors. They have no property in common. */
export const server = machine("Server", servers, "type", "run several behind a load balancer");

/** Their types since version 8 of Proxmox's SDK. */
const proxmoxMachines = [
  "proxmoxve:cloned/vm:Vm",
  "proxmoxve:cloned/vmLegacy:VmLegacy",
  "proxmoxve:index/vm:Vm",
  "proxmoxve:index/vm2Legacy:Vm2Legacy",
  "proxmoxve:index/vmLegacy:VmLegacy",
];

export const proxmoxMachine: WorkloadKind = {
  ...machine("Server", proxmoxMachines, "nodeName", "run several behind a load balancer"),
  since: "0.6.0",
};
