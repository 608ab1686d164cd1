# The Vitess operator for all namespaces: the release's own manifests, with corrections. Stacks install the result.
# Without a stack: kubectl apply --server-side -k <this folder>
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: vitess-operator
resources:
  - namespace.yaml
  # Single files, because a remote folder needs git.
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/operator.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/role.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/role_binding.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/service_account.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/priority.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_etcdlockservers.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitessbackups.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitessbackupschedules.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitessbackupstorages.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitesscells.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitessclusters.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitesskeyspaces.yaml
  - https://raw.githubusercontent.com/planetscale/vitess-operator/v2.17.0/deploy/crds/planetscale.com_vitessshards.yaml
images:
  - { name: planetscale/vitess-operator, newName: docker.io/planetscale/vitess-operator, newTag: v2.17.0 }
patches:
  # The release has rights for a database in the namespace `example`. Stacks create their own.
  - target: { namespace: example }
    patch: |
      $patch: delete
      kind: any
      metadata: { name: any }
  - target: { kind: ClusterRoleBinding }
    patch: |
      - { op: replace, path: /subjects/0/namespace, value: vitess-operator }
  # Above all services, which would otherwise evict tablets from a full cluster.
  - target: { kind: PriorityClass }
    patch: |
      - { op: replace, path: /value, value: 1000000 }
  # It keeps the pods and Secrets of all namespaces in memory. The user is that of its image.
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: vitess-operator }
      spec:
        template:
          spec:
            securityContext:
              runAsNonRoot: true
              runAsUser: 1001
              seccompProfile: { type: RuntimeDefault }
            volumes: [{ name: tmp, emptyDir: { sizeLimit: 64Mi } }]
            containers:
              - name: vitess-operator
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities: { drop: [ALL] }
                  readOnlyRootFilesystem: true
                volumeMounts: [{ name: tmp, mountPath: /tmp }]
                env:
                  - { name: WATCH_NAMESPACE, value: "", valueFrom: null }
                resources:
                  requests: { memory: 512Mi }
                  limits: { memory: 1Gi }
