/**
 * Each chart's values that say where its images come from, with what they are by default: a registry, or a registry and the path of
 * the image.
 */
export const chartImages: Record<string, Record<string, string>> = {
  "argo-rollouts": { "controller.image.registry": "quay.io" },
  "cert-manager": { imageRegistry: "quay.io" },
  "chaos-mesh": {
    "images.registry": "ghcr.io",
    "controllerManager.podChaos.podFailure.pauseImage": "gcr.io/google-containers/pause:latest",
  },
  "cloudnative-pg": { "image.repository": "ghcr.io/cloudnative-pg/cloudnative-pg" },
  cni: { "global.hub": "docker.io/istio" },
  "dragonfly-operator": {
    "manager.image.repository": "docker.dragonflydb.io/dragonflydb/operator",
    "rbacProxy.image.repository": "quay.io/brancz/kube-rbac-proxy",
  },
  istiod: { "global.hub": "docker.io/istio" },
  keda: { "global.image.registry": "ghcr.io" },
  "kube-prometheus-stack": {
    "alertmanager.alertmanagerSpec.image.registry": "quay.io",
    "crds.upgradeJob.image.busybox.registry": "docker.io/library",
    "crds.upgradeJob.image.kubectl.registry": "registry.k8s.io",
    "grafana.image.registry": "docker.io",
    "grafana.sidecar.image.registry": "quay.io",
    "kube-state-metrics.image.registry": "registry.k8s.io",
    "prometheus-node-exporter.image.registry": "quay.io",
    "prometheus.prometheusSpec.image.registry": "quay.io",
    "prometheusOperator.admissionWebhooks.patch.image.registry": "ghcr.io",
    "prometheusOperator.image.registry": "quay.io",
    "prometheusOperator.prometheusConfigReloader.image.registry": "quay.io",
    "prometheusOperator.thanosImage.registry": "quay.io",
  },
  "metrics-server": { "image.repository": "registry.k8s.io/metrics-server/metrics-server" },
  "plugin-barman-cloud": { "image.registry": "ghcr.io", "sidecarImage.registry": "ghcr.io" },
  "strimzi-drain-cleaner": { "image.registry": "quay.io" },
  "strimzi-kafka-operator": { defaultImageRegistry: "quay.io" },
};
