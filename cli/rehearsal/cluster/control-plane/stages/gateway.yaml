apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: gateway
spec:
  resourceRef:
    apiGroup: gateway.networking.k8s.io/v1
    kind: Gateway
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: >-
          .metadata.generation as $generation | .status.conditions.[] |
          select(.type == "Programmed" and .status == "True" and .observedGeneration == $generation)
        operator: DoesNotExist
  next:
    event:
      type: Normal
      reason: Simulated
      message: No gateway controller runs in the rehearsal, which made up this status and its address.
    statusTemplate: |
      {{ $root := . }}
      addresses:
      - type: IPAddress
        value: 192.0.2.1
      conditions:
      {{ range $type := list "Accepted" "Programmed" }}
      - type: {{ $type }}
        status: "True"
        reason: Simulated
        message: simulated by the rehearsal
        observedGeneration: {{ $root.metadata.generation }}
        lastTransitionTime: {{ Now | Quote }}
      {{ end }}
      listeners:
      {{ range .spec.listeners }}
      - name: {{ .name | Quote }}
        attachedRoutes: 0
        supportedKinds: []
        conditions:
        {{ range $type := list "Accepted" "Programmed" "ResolvedRefs" }}
        - type: {{ $type }}
          status: "True"
          reason: Simulated
          message: simulated by the rehearsal
          observedGeneration: {{ $root.metadata.generation }}
          lastTransitionTime: {{ Now | Quote }}
        {{ end }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: gateway-fail
spec:
  resourceRef:
    apiGroup: gateway.networking.k8s.io/v1
    kind: Gateway
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: Exists
  next:
    statusTemplate: |
      conditions:
      {{ $root := . }}
      {{ range $type := list "Accepted" "Programmed" }}
      - type: {{ $type }}
        status: "False"
        reason: Simulated
        message: {{ index $root.metadata.annotations "rehearsal.omega.dev/fail" | Quote }}
        observedGeneration: {{ $root.metadata.generation }}
        lastTransitionTime: {{ $root.metadata.creationTimestamp | Quote }}
      {{ end }}
