# The whole status that the operator writes, as if all of the cluster ran.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: vitess-cluster
spec:
  resourceRef:
    apiGroup: planetscale.com/v2
    kind: VitessCluster
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: >-
          .metadata.generation as $generation | .status |
          select(.observedGeneration == $generation and .vitessDashboard.available == "True")
        operator: DoesNotExist
  next:
    event:
      type: Normal
      reason: Simulated
      message: No Vitess operator runs in the rehearsal, which made up this status.
    statusTemplate: |
      {{ $name := .metadata.name }}
      observedGeneration: {{ .metadata.generation }}
      gatewayServiceName: {{ printf "%s-vtgate" $name | Quote }}
      globalLockserver:
        etcd:
          available: "True"
          clientServiceName: {{ printf "%s-etcd-client" $name | Quote }}
      vitessDashboard:
        available: "True"
        serviceName: {{ printf "%s-vtctld" $name | Quote }}
      cells:
      {{ range .spec.cells }}
        {{ .name | Quote }}:
          gatewayAvailable: "True"
      {{ end }}
      keyspaces:
      {{ range .spec.keyspaces }}
        {{ $shards := 0 }}
        {{ $tablets := 0 }}
        {{ range .partitionings }}
          {{ $parts := .equal.parts | int }}
          {{ $shards = add $shards $parts }}
          {{ range .equal.shardTemplate.tabletPools }}{{ $tablets = add $tablets (mul $parts (.replicas | int)) }}{{ end }}
        {{ end }}
        {{ .name | Quote }}:
        {{ range $field := list "desiredShards" "shards" "readyShards" "updatedShards" }}
          {{ $field }}: {{ $shards }}
        {{ end }}
        {{ range $field := list "desiredTablets" "tablets" "readyTablets" "updatedTablets" }}
          {{ $field }}: {{ $tablets }}
        {{ end }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: vitess-cluster-fail
spec:
  resourceRef:
    apiGroup: planetscale.com/v2
    kind: VitessCluster
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: Exists
  next:
    statusTemplate: |
      observedGeneration: {{ .metadata.generation }}
      vitessDashboard:
        available: "False"
      keyspaces:
      {{ range .spec.keyspaces }}
        {{ .name | Quote }}:
          readyShards: 0
          readyTablets: 0
      {{ end }}
