import { app, changed, orders, pod, release, type Stack, tables, web, why } from "../cases";
import { object, selecting } from "../reliability-fixture";
import { testReworded } from "../reworded";

const references = tables("valid-references");
const backend = "spec.rules[0].http.paths[0].backend";
references.bad("HorizontalPodAutoscaler/web", "spec.scaleTargetRef.name", "wbe");
references.good(
  "HorizontalPodAutoscaler/web",
  "spec.scaleTargetRef",
  { kind: "Rollout", name: "cart" },
  { kind: "Queue", name: "a" },
);
references.bad("Service/web", "spec.selector", { app: "wbe" });
references.good("Service/web", "spec.selector", undefined, { app: "web", "pod-template-hash": "5d9" });
references.bad("Service/web", "spec.ports[0].targetPort", "web");
references.good("Service/web", "spec.ports[0].targetPort", 9090);
references.bad(
  "Ingress/web",
  backend,
  { service: { name: "wbe" } },
  { service: { name: "web", port: { number: 8080 } } },
);
references.good(
  "Ingress/web",
  backend,
  { service: { name: "web", port: { name: "web" } } },
  { resource: { name: "files" } },
);
references.bad("HTTPRoute/web", "spec.rules[0].backendRefs[0]", { name: "wbe" }, { name: "web", port: 81 });
references.good("HTTPRoute/web", "spec.rules[0].backendRefs[0]", { name: "mail", namespace: "others" });
references.bad(orders, "spec.serviceName", "missing", "web");
references.badAt(`${orders} spec.serviceName`, ["Service/orders", "spec.selector", { app: "web" }]);
references.bad("NetworkPolicy/web", "spec.podSelector", selecting("wbe"));
references.bad("NetworkPolicy/web", "spec.ingress[0].from[0].podSelector", selecting("wbe"));
references.good("NetworkPolicy/web", "spec.ingress[0].from[0]", {
  namespaceSelector: {},
  podSelector: selecting("mail"),
});
references.bad("ServiceMonitor/web", "spec.selector", selecting("wbe"));
references.bad(web, `${pod}.serviceAccountName`, "web");
references.bad(web, `${app}.env[1].valueFrom.secretKeyRef.key`, "url");
references.good(
  web,
  `${app}.env[1].valueFrom.secretKeyRef`,
  { name: "by-hand", key: "url" },
  { name: "db", key: "url", optional: true },
);
const dangling = changed([["Service/web", "spec.selector.app", "mail"]]);
references.accepts("the pods of a Helm release", [...dangling, release]);
references.accepts("the pods of an operator", [...dangling, object("shop.example/v1:Mail", "mail", {})]);
references.accepts("the pods of another stack", changed([["Service/web", why("external"), "mail's stack"]], dangling));

const besideStore = (account: string): Stack => [
  ...changed([[web, `${pod}.serviceAccountName`, account]]),
  object("dragonflydb.io/v1alpha1:Dragonfly", "cache", {}),
];
references.accepts("an account that the operator of the store cache may create", besideStore("cache-admin"));
references.catches(
  "a missing account whose name only begins like the store cache",
  besideStore("cachet"),
  `${web} ${pod}.serviceAccountName`,
);

testReworded("valid-references", {
  type: "kubernetes:autoscaling/v2:HorizontalPodAutoscaler",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { scaleTargetRef: { kind: "Deployment", name: "web" } },
  },
  words: "the stack has no such Deployment",
  fingerprint: "249acd90de733871",
});
