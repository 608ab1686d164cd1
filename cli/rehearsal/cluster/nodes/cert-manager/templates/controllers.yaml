apiVersion: v1
kind: ServiceAccount
metadata: { name: cert-manager }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: cert-manager }
rules:
  - { apiGroups: [cert-manager.io, acme.cert-manager.io], resources: ["*"], verbs: ["*"] }
  - { apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, patch, delete] }
  - { apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch] }
  - { apiGroups: [apiregistration.k8s.io], resources: [apiservices], verbs: [get, list, watch, update, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: cert-manager }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cert-manager }
subjects: [{ kind: ServiceAccount, name: cert-manager, namespace: "{{ .Release.Namespace }}" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cert-manager }
spec:
  selector: { matchLabels: { app.kubernetes.io/name: cert-manager } }
  template:
    metadata: { labels: { app.kubernetes.io/name: cert-manager } }
    spec:
      serviceAccountName: cert-manager
      securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: controllers
          image: omega.local/cert-manager:1
          # Instead of a kubeconfig.
          args: [""]
          resources: { requests: { cpu: 10m, memory: 64Mi }, limits: { memory: 256Mi } }
          securityContext:
            { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
