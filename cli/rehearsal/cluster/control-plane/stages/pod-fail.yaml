# A pod that fails on demand, with the annotation's value as the reason that its containers wait, e.g. ImagePullBackOff.
# Without the annotation it becomes ready (again). Its weight wins over the module's stages; no time in the template,
# as a patch that changes nothing ends the matching.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-fail
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: Exists
  weight: 1
  next:
    statusTemplate: |
      {{ $reason := index .metadata.annotations "rehearsal.omega.dev/fail" }}
      phase: Pending
      conditions:
      {{ range $type := list "Ready" "ContainersReady" }}
      - type: {{ $type }}
        status: "False"
        reason: ContainersNotReady
        message: simulated by the rehearsal
      {{ end }}
      containerStatuses:
      {{ range .spec.containers }}
      - name: {{ .name | Quote }}
        image: {{ .image | Quote }}
        ready: false
        started: false
        restartCount: 0
        state:
          waiting:
            reason: {{ $reason | Quote }}
            message: simulated by the rehearsal
      {{ end }}
