/** The Service that the chart kube-prometheus-stack makes. */
export const prometheusService = { name: "kube-prometheus-stack-prometheus", namespace: "monitoring", port: 9090 };

/** Where Prometheus answers queries, for namespaces that its NetworkPolicy admits. */
export const prometheusUrl = `http://${prometheusService.name}.${prometheusService.namespace}.svc.cluster.local:${prometheusService.port}`;
