/** An ordinary Deployment that keeps the three promises and has no other good practice, and the changes that break each. */

export const probe = { httpGet: { path: "/", port: 8080 } };

export interface Changes {
  replicas?: number;
  container?: object;
  sidecars?: object[];
  annotations?: object;
}

export function promisedDeployment(name: string, changes: Changes = {}): Record<string, unknown> {
  const { replicas = 2, container, sidecars = [], annotations } = changes;
  const labels = { app: name };
  const main = {
    name,
    image: "registry.example.com/web:1.0.0",
    ports: [{ containerPort: 8080 }],
    readinessProbe: probe,
    resources: { limits: { memory: "256Mi" } },
    ...container,
  };
  const template = { metadata: { labels }, spec: { containers: [main, ...sidecars] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name, annotations }, spec };
}

export const brokenPromises: [policy: string, changes: Changes][] = [
  ["minimum-replicas", { replicas: 1 }],
  ["health-probes", { container: { readinessProbe: undefined } }],
  ["bulkhead-limits", { container: { resources: undefined } }],
];

export const allBroken: Changes = { replicas: 1, container: { readinessProbe: undefined, resources: undefined } };
