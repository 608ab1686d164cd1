import type { History } from "../builder/history/history";
import { type StoredResource, type StoredState, textAt } from "../shared/stored-state";
import { typesOf } from "../updates/resource-tree";
import type { Declarations, Declared } from "./declarations";
import { present } from "./present";

/** What the last update left of one mesh. A program may have several, also with the same namespace in different clusters. */
export function programHistory(declared: Declarations, stack: StoredState): History {
  const { mesh } = declared;
  const below = (member: Declared | undefined): StoredState => {
    const prefix = `${typesOf(member?.resource)}$`;
    return stack.filter(({ types }) => member !== undefined && types.startsWith(prefix));
  };
  const memberOf = (part: Parameters<History["of"]>[0]): Declared | undefined =>
    typeof part === "string"
      ? declared[part]
      : present(declared.databases.find((each) => each.namespace === part.namespace));
  const ofMesh = stack.get(typesOf(mesh.resource), mesh.resourceName);
  return {
    stack,
    workloads: withoutOtherServices(stack, mesh.resourceName),
    of: (part) => below(memberOf(part)),
    namespace: textAt(ofMesh?.outputs, "namespaceName"),
  };
}

/** A child's name begins with its service's, and a service's outputs name its mesh. */
function withoutOtherServices(stack: StoredState, mesh: string): StoredState {
  const services = stack
    .ofKind("Service")
    .filter(({ types }) => types.endsWith("omega:index:Service"))
    .sort((one, other) => other.name.length - one.name.length);
  const isOwn = ({ outputs }: StoredResource): boolean => (textAt(outputs, "mesh") ?? mesh) === mesh;
  if (services.every(isOwn)) return stack;
  return stack.filter(({ types, name }) => {
    const service = services.find(
      (each) => types.startsWith(`${each.types}$`) && `${name}-`.startsWith(`${each.name}-`),
    );
    return service === undefined || isOwn(service);
  });
}
