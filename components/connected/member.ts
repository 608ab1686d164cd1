import * as pulumi from "@pulumi/pulumi";
import { registrations } from "./registrations";

/** For each mesh and each of its components, the moment at which its children exist. It never fails. */
export const connections = new WeakMap<pulumi.Resource, Promise<unknown>>();

/** A component whose children the builder creates later. `dependsOn` waits for `initialize`, and so finds them. */
export abstract class MeshComponent extends pulumi.ComponentResource {
  constructor(type: string, name: string, inputs: pulumi.Inputs, options: pulumi.ComponentResourceOptions = {}) {
    super(type, name, inputs, options);
    registrations().addMember(this, options);
  }

  protected override async initialize(): Promise<undefined> {
    // The base class calls this before the constructor has joined a mesh.
    await Promise.resolve();
    await connections.get(this);
    return undefined;
  }
}

/** Undefined for the default provider. */
export const clusterProviderOf = (resource: pulumi.Resource): pulumi.ProviderResource | undefined =>
  resource.getProvider("kubernetes:core/v1:Namespace");
