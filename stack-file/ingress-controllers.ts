/** The ingress controllers that the platform knows, for the program and for `doctor`. */

import type { Problem } from "./errors";
import { itemsOf, recordOf, type Settings } from "./values";

export const controllerNames = ["traefik", "nginx", "alb", "gke"] as const;
export type Controller = (typeof controllerNames)[number];

/** Each one's usual classes, and how an IngressClass or a GatewayClass names it. */
const controllers: Record<Controller, { classes: string[]; ids: string[] }> = {
  traefik: { classes: ["traefik"], ids: ["traefik.io/ingress-controller", "traefik.io/gateway-controller"] },
  nginx: {
    classes: ["nginx", "webapprouting.kubernetes.azure.com"],
    ids: ["k8s.io/ingress-nginx", "webapprouting.kubernetes.azure.com/nginx"],
  },
  alb: { classes: ["alb"], ids: ["ingress.k8s.aws/alb", "eks.amazonaws.com/alb"] },
  gke: { classes: ["gce", "gce-internal"], ids: ["networking.gke.io/gateway"] },
};

export const controllerWithId = (id: string): Controller | undefined =>
  controllerNames.find((name) => controllers[name].ids.includes(id));

/** The controller that `omega:ingress` names, or that its class usually has. */
export function controllerOf(ingress: unknown): Controller | undefined {
  const { controller, className } = recordOf(ingress);
  return controllerNames.find((name) =>
    controller === undefined ? controllers[name].classes.includes(String(className)) : name === controller,
  );
}

/** Their requests come from a cloud's load balancer, and not from the controller's pods. */
export const isInCloud = (controller: Controller | undefined): boolean => controller === "alb" || controller === "gke";

export const albPrefix = "alb.ingress.kubernetes.io/";

/** What a cloud's load balancer needs, and only the user can decide. */
export function loadBalancerProblems({ ingress, networkPolicy }: Settings): Problem[] {
  const { className, annotations } = recordOf(ingress);
  const { enabled, allowedCidrs } = recordOf(networkPolicy);
  const isAlb = controllerOf(ingress) === "alb";
  const problems: Problem[] = [];
  if ((isAlb || className === "gce-internal") && enabled === true && itemsOf(allowedCidrs).length === 0) {
    const reason = "is missing, so the load balancer reaches no pod: list the ranges of its subnets";
    problems.push({ path: "networkPolicy.allowedCidrs", reason });
  }
  if (!isAlb || className === undefined) return problems;
  const lacks = (name: string): boolean => recordOf(annotations)[albPrefix + name] === undefined;
  const path = "ingress.annotations";
  if (lacks("scheme")) {
    problems.push({
      path,
      reason: `an ALB is internal by default: set ${albPrefix}scheme to internet-facing or internal`,
    });
  }
  if (lacks("certificate-arn") && lacks("listen-ports")) {
    problems.push({ path, reason: `an ALB has no HTTPS by default: set ${albPrefix}certificate-arn, or listen-ports` });
  }
  return problems;
}

const issuerAnnotations = ["cert-manager.io/cluster-issuer", "cert-manager.io/issuer"];

/** Whether an Ingress with these annotations gets its certificate from cert-manager. */
export const namesIssuer = (annotations: object): boolean => issuerAnnotations.some((key) => key in annotations);
