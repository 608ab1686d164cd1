apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: http-route
spec:
  resourceRef:
    apiGroup: gateway.networking.k8s.io/v1
    kind: HTTPRoute
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: >-
          .metadata.generation as $generation | .status.parents.[].conditions.[] |
          select(.type == "Accepted" and .status == "True" and .observedGeneration == $generation)
        operator: DoesNotExist
  next:
    event:
      type: Normal
      reason: Simulated
      message: No gateway controller runs in the rehearsal, which made up this status.
    statusTemplate: |
      {{ $root := . }}
      parents:
      {{ range .spec.parentRefs }}
      - parentRef: {{ . | toJson }}
        controllerName: rehearsal.omega.dev/simulated
        conditions:
        {{ range $type := list "Accepted" "ResolvedRefs" }}
        - type: {{ $type }}
          status: "True"
          reason: Simulated
          message: simulated by the rehearsal
          observedGeneration: {{ $root.metadata.generation }}
          lastTransitionTime: {{ Now | Quote }}
        {{ end }}
      {{ end }}
