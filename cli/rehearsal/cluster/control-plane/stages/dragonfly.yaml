apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: dragonfly
spec:
  resourceRef:
    apiGroup: dragonflydb.io/v1alpha1
    kind: Dragonfly
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: .status.phase
        operator: NotIn
        values: [Ready]
  next:
    event:
      type: Normal
      reason: Simulated
      message: No Dragonfly operator runs in the rehearsal, which made up this status.
    statusTemplate: |
      phase: Ready
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: dragonfly-fail
spec:
  resourceRef:
    apiGroup: dragonflydb.io/v1alpha1
    kind: Dragonfly
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: Exists
  next:
    statusTemplate: |
      phase: Configuring
