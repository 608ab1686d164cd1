# Plays a class's external provisioner; kube-controller-manager binds. The volume stays in the zone of the node that
# the scheduler chose: a node's name is its zone and a number.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: persistent-volume-claim
spec:
  resourceRef:
    apiGroup: v1
    kind: PersistentVolumeClaim
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/fail"]
        operator: DoesNotExist
      - key: .metadata.annotations["volume.kubernetes.io/storage-provisioner"]
        operator: Exists
      - key: .spec.volumeName
        operator: DoesNotExist
  steps:
    - apply:
        template: |
          {{ $provisioner := index .metadata.annotations "volume.kubernetes.io/storage-provisioner" }}
          {{ $node := get .metadata.annotations "volume.kubernetes.io/selected-node" }}
          apiVersion: v1
          kind: PersistentVolume
          metadata:
            name: pvc-{{ .metadata.uid }}
            annotations:
              pv.kubernetes.io/provisioned-by: {{ $provisioner | Quote }}
              rehearsal.omega.dev/simulated: "true"
          spec:
            accessModes: {{ .spec.accessModes | toJson }}
            capacity: {{ .spec.resources.requests | toJson }}
            persistentVolumeReclaimPolicy: Delete
            storageClassName: {{ .spec.storageClassName | Quote }}
            volumeMode: {{ default "Filesystem" .spec.volumeMode | Quote }}
            claimRef:
              apiVersion: v1
              kind: PersistentVolumeClaim
              name: {{ .metadata.name | Quote }}
              namespace: {{ .metadata.namespace | Quote }}
              uid: {{ .metadata.uid | Quote }}
            # Nodes that run containers have this driver: cli/rehearsal/cluster/nodes/volume.sh.
            flexVolume:
              driver: omega/folder
            {{ if $node }}
            nodeAffinity:
              required:
                nodeSelectorTerms:
                - matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: In
                    values: [{{ regexReplaceAll "-[0-9]+$" $node "" | Quote }}]
            {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: persistent-volume-delete
spec:
  resourceRef:
    apiGroup: v1
    kind: PersistentVolume
  selector:
    matchExpressions:
      - key: .metadata.deletionTimestamp
        operator: DoesNotExist
      - key: .metadata.annotations["rehearsal.omega.dev/simulated"]
        operator: Exists
      - key: .spec.persistentVolumeReclaimPolicy
        operator: In
        values: [Delete]
      - key: .status.phase
        operator: In
        values: [Released]
  next:
    delete: true
