# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: remoteclusters.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: RemoteCluster
    listKind: RemoteClusterList
    plural: remoteclusters
    singular: remotecluster
  scope: Cluster
  versions:
    - name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              properties:
                configOverride:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                kubeConfig:
                  properties:
                    secretRef:
                      properties:
                        key:
                          type: string
                        name:
                          type: string
                        namespace:
                          type: string
                      required:
                        - key
                        - name
                        - namespace
                      type: object
                  required:
                    - secretRef
                  type: object
                namespace:
                  type: string
                version:
                  type: string
              required:
                - kubeConfig
                - namespace
                - version
              type: object
            status:
              properties:
                conditions:
                  items:
                    properties:
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    required:
                      - status
                      - type
                    type: object
                  type: array
                currentVersion:
                  type: string
                observedGeneration:
                  format: int64
                  type: integer
              required:
                - currentVersion
              type: object
          type: object
      served: true
      storage: true
      subresources:
        status: {}
