import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { Database, Mesh, Service } from "omega-platform";

// Meshes with one namespace in three clusters. The types of their parents, or the lack of a store, keep their URNs apart.

function region(name: string, hasStore: boolean, parent?: pulumi.Resource): void {
  const cluster = new kubernetes.Provider(name, { context: name });
  const mesh = new Mesh(name, { namespace: "books" }, { providers: [cluster], parent });
  const keyspaces = [{ name: "books" }];
  const uses = hasStore ? [new Database(`${name}-data`, { mesh, engine: "postgres", keyspaces }, { parent })] : [];
  new Service(`${name}-web`, { mesh, image: "registry.example.com/web:1.0.0", uses }, { parent });
}

region("north", false);
region("east", true);
region("west", true, new pulumi.ComponentResource("books:index:Region", "west"));
