/** The examination's rules for `omega:ingress`, which only stack files have. */

import { isDeepStrictEqual } from "node:util";
import { lineOf } from "./errors";
import { controllerOf, controllerWithId, isInCloud, loadBalancerProblems } from "./ingress-controllers";
import { itemsOf, recordOf, type Settings } from "./values";
import {
  at,
  distinct,
  error,
  listAt,
  matchesSelector,
  nameOf,
  namespaceOf,
  ofKind,
  paths,
  type Read,
  type Rule,
  textAt,
  titleOf,
} from "../components/builder/examination/case";

const ingressClass: Rule = ({ sections, version }, read) => {
  const { className, namespace, annotations } = recordOf(sections.ingress);
  const assumed = controllerOf(sections.ingress);
  // GKE's controller has no IngressClass. Others may read the annotation too.
  if (assumed === "gke" && version.includes("-gke")) return [];
  if (typeof className !== "string" || recordOf(annotations)["kubernetes.io/ingress.class"] === className) return [];
  const classes = listAt(read(paths.ingressClasses));
  const chosen = classes.find((each) => nameOf(each) === className);
  const home = textAt(chosen ?? classes[0], 'metadata.annotations["meta.helm.sh/release-namespace"]');
  const moved = home !== "" && home !== namespace && { "ingress.namespace": home };
  if (classes.length === 0) return error("there is no IngressClass. Install a controller, or use ingress.gateway");
  const reason = `there is no IngressClass ${className}, only ${classes.map(nameOf).join(", ")}`;
  if (chosen === undefined) return error(reason, { "ingress.className": nameOf(classes[0]), ...moved });
  const isClosed = at(sections, "networkPolicy.enabled") === true && !isInCloud(assumed);
  return moved && isClosed ? error(`NetworkPolicies don't admit ${home}, where Helm put ${className}`, moved) : [];
};

/** The listener of `ingress.gateway` must take the stack's routes. */
const gateway: Rule = (given, read) => {
  const ingress = recordOf(given.sections.ingress);
  const own = given.namespace;
  if (ingress.gateway === undefined) return [];
  const { name, namespace = ingress.namespace, sectionName } = recordOf(ingress.gateway);
  const isOwn = (each: Settings) => nameOf(each) === own;
  const home = () => ofKind(given, "Namespace").find(isOwn) ?? listAt(read(paths.namespaces)).find(isOwn);
  const labels = () => ({ ...recordOf(at(home(), "metadata.labels")), "kubernetes.io/metadata.name": own });
  const listeners = listAt(read(paths.gateways)).flatMap((each) =>
    listAt(each, "spec.listeners").map((listener) => {
      const { from, selector } = recordOf(at(listener, "allowedRoutes.namespaces"));
      const admits =
        from === "Selector" ? matchesSelector(selector, labels()) : from === "All" || namespaceOf(each) === own;
      const key = { name: nameOf(each), namespace: namespaceOf(each), sectionName: listener.name };
      return { key, admits, isSecure: listener.protocol === "HTTPS" };
    }),
  );
  const chosen = listeners.find(({ key }) => isDeepStrictEqual(key, { name, namespace, sectionName }));
  if (chosen?.admits === true) return [];
  const other = listeners.find(({ admits, isSecure }) => admits && isSecure);
  const fault = chosen === undefined ? "doesn't exist" : `admits no routes from the namespace ${own}`;
  const reason = `the Gateway's listener ${[namespace, name, sectionName].join("/")} ${fault}`;
  return other ? error(reason, { "ingress.gateway": other.key }) : error(`${reason}. No other one fits: change it`);
};

/** The name of the controller behind the stack's class or Gateway. Empty if the cluster has neither. */
function controllerIdOf(ingress: Settings, read: Read): string {
  const find = (path: string, name: unknown) => listAt(read(path)).find((each) => nameOf(each) === name);
  if (ingress.gateway === undefined) return textAt(find(paths.ingressClasses, ingress.className), "spec.controller");
  const { name, namespace = ingress.namespace } = recordOf(ingress.gateway);
  const chosen = listAt(read(paths.gateways)).find((each) => nameOf(each) === name && namespaceOf(each) === namespace);
  return textAt(find(paths.gatewayClasses, at(chosen, "spec.gatewayClassName")), "spec.controllerName");
}

/** The stack must be written for the controller that really serves it. */
const controller: Rule = ({ sections }, read) => {
  if (sections.ingress === undefined) return [];
  const id = controllerIdOf(recordOf(sections.ingress), read);
  const found = controllerWithId(id);
  // Traefik takes what is written for an unknown controller.
  const assumed = controllerOf(sections.ingress) ?? "traefik";
  if (id !== "" && found === undefined) {
    return [{ level: "unknown", reason: `the platform doesn't know what the controller ${id} supports` }];
  }
  if (found !== undefined && found !== assumed) {
    const reason = `the controller is ${id}, but the stack configures its routes for another one`;
    return [{ level: isInCloud(found) ? "error" : "warning", reason, set: { "ingress.controller": found } }];
  }
  // An IngressClass's parameters may stand in for the annotations.
  return loadBalancerProblems(sections).map((problem) => ({
    level: problem.path === "ingress.annotations" ? "warning" : "error",
    reason: lineOf(problem),
  }));
};

const issuer: Rule = ({ sections }, read) => {
  const name = textAt(sections, 'ingress.annotations["cert-manager.io/cluster-issuer"]');
  if (name === "" || listAt(read(paths.clusterIssuers)).some((each) => nameOf(each) === name)) return [];
  return error(`there is no ClusterIssuer ${name}, so the hosts get no certificate. Create it`);
};

/** Each host of an Ingress or an HTTPRoute with each of its paths. */
function addressesOf(route: Settings): string[] {
  return listAt(route, "spec.rules").flatMap((rule) => {
    const ofIngress = listAt(rule, "http.paths").map((each) => textAt(rule, "host") + textAt(each, "path"));
    // A rule without backends only redirects, e.g. to HTTPS.
    const matches = listAt(rule, "backendRefs").length === 0 ? [] : listAt(rule, "matches");
    const ofHttpRoute = itemsOf(at(route, "spec.hostnames")).flatMap((host) =>
      matches.map((each) => String(host) + textAt(each, "path.value")),
    );
    return [...ofIngress, ...ofHttpRoute];
  });
}

const takenHosts: Rule = (given, read) => {
  const own = [...ofKind(given, "Ingress"), ...ofKind(given, "HTTPRoute")];
  if (own.length === 0) return [];
  const wanted = own.flatMap(addressesOf);
  const all = [...listAt(read(paths.ingresses)), ...listAt(read(paths.httpRoutes))];
  const others = all.filter((each) => !own.map(namespaceOf).includes(namespaceOf(each)));
  return others.flatMap((other) => {
    const taken = distinct(addressesOf(other).filter((address) => wanted.includes(address)));
    const reason = `${titleOf(other)} already serves ${taken.join(", ")}, so visitors may reach either. Choose another host`;
    return taken.length === 0 ? [] : error(reason);
  });
};

export const ingressRules: Rule[] = [ingressClass, gateway, controller, issuer, takenHosts];
