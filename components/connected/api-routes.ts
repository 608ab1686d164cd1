import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../shared/arguments";
import type { DeepInput } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { assertServices, backendProblems, routesOf, type ServiceRoute } from "./api-gateway";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { assertPlain } from "./plain";
import { inMesh, relationsOf } from "./relations";
import { assertRequired } from "./required";

export interface ApiRoutesArgs extends MemberArgs {
  /** Paths within those that the platform gives this stack. They can't have `cors`, `maxBodyBytes`, `readRetries`, hedging or the kind stream. */
  routes: ServiceRoute[];
  /** Hosts of the platform's gateway that have these routes. @default all of its hosts */
  hosts?: DeepInput<string[]>;
}

/**
 * The routes of an application's stack, at the gateway of the platform that its mesh has joined.
 *
 * Creates an HTTPRoute for each route.
 *
 * @example
 * import { ApiRoutes, Mesh, readPlatform, Service } from "omega-platform";
 *
 * export = async () => {
 *   const mesh = new Mesh("orders", { defaultsVersion: "0.7.1", platform: await readPlatform("platform/dev") });
 *   const order = new Service("order", { mesh, image: "registry.example.com/order:1.0.0" });
 *   new ApiRoutes("routes", { mesh, routes: [{ path: "/orders", service: order, isPublic: true }] });
 *   return mesh.outputs;
 * };
 */
export class ApiRoutes extends MeshComponent {
  constructor(name: string, args: WithLiterals<ApiRoutesArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, given: ApiRoutesArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `ApiRoutes "${name}"`;
    assertPlain(title, given, ["routes"]);
    assertRequired(title, given, { routes: [{ path: "/orders" }] });
    assertServices(title, given);
    super("omega:index:ApiRoutes", name, {}, inMesh(given.mesh, options));
    const args = ownArguments(title, given, argumentNames.ApiRoutes);
    const relations = relationsOf(args.mesh);
    relations.join(this, { title, role: "the mesh's only ApiRoutes", problems: () => ownProblems(args) });
    relations.routes = { resource: this, resourceName: name, routes: routesOf(args), hosts: args.hosts };
    this.registerOutputs({});
  }
}

function ownProblems(args: ApiRoutesArgs): ArgumentProblem[] {
  if (relationsOf(args.mesh).mesh.platform !== undefined) return backendProblems(args);
  return [{ path: "mesh", reason: "joins no platform: give it platform, or put the routes into an ApiGateway" }];
}
