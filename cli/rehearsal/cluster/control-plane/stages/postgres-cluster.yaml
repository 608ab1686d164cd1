apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: postgres-cluster
spec:
  resourceRef:
    apiGroup: postgresql.cnpg.io/v1
    kind: Cluster
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: .status.phase
        operator: NotIn
        values: [Cluster in healthy state]
  next:
    event:
      type: Normal
      reason: Simulated
      message: CloudNativePG doesn't run on simulated nodes. The rehearsal made up this status.
    statusTemplate: |
      phase: Cluster in healthy state
      readyInstances: {{ .spec.instances }}
      conditions:
      {{ range $type := list "Ready" "ContinuousArchiving" }}
      - type: {{ $type }}
        status: "True"
        reason: Simulated
        message: simulated by the rehearsal
        lastTransitionTime: {{ Now | Quote }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: postgres-cluster-fail
spec:
  resourceRef:
    apiGroup: postgresql.cnpg.io/v1
    kind: Cluster
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: Exists
  next:
    statusTemplate: |
      phase: Waiting for the instances to become active
      conditions:
      - type: Ready
        status: "False"
        reason: Simulated
        message: {{ index .metadata.annotations "rehearsal.omega.dev/fail" | Quote }}
        lastTransitionTime: {{ .metadata.creationTimestamp | Quote }}
