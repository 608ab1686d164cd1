# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: podiochaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: PodIOChaos
    listKind: PodIOChaosList
    plural: podiochaos
    singular: podiochaos
  scope: Namespaced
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
                actions:
                  items:
                    properties:
                      atime:
                        properties:
                          nsec:
                            format: int64
                            type: integer
                          sec:
                            format: int64
                            type: integer
                        required:
                          - nsec
                          - sec
                        type: object
                      blocks:
                        format: int64
                        type: integer
                      ctime:
                        properties:
                          nsec:
                            format: int64
                            type: integer
                          sec:
                            format: int64
                            type: integer
                        required:
                          - nsec
                          - sec
                        type: object
                      faults:
                        items:
                          properties:
                            errno:
                              format: int32
                              type: integer
                            weight:
                              format: int32
                              type: integer
                          required:
                            - errno
                            - weight
                          type: object
                        type: array
                      gid:
                        format: int32
                        type: integer
                      ino:
                        format: int64
                        type: integer
                      kind:
                        type: string
                      latency:
                        type: string
                      methods:
                        items:
                          type: string
                        type: array
                      mistake:
                        properties:
                          filling:
                            enum:
                              - zero
                              - random
                            type: string
                          maxLength:
                            format: int64
                            minimum: 1
                            type: integer
                          maxOccurrences:
                            format: int64
                            minimum: 1
                            type: integer
                        type: object
                      mtime:
                        properties:
                          nsec:
                            format: int64
                            type: integer
                          sec:
                            format: int64
                            type: integer
                        required:
                          - nsec
                          - sec
                        type: object
                      nlink:
                        format: int32
                        type: integer
                      path:
                        type: string
                      percent:
                        type: integer
                      perm:
                        type: integer
                      rdev:
                        format: int32
                        type: integer
                      size:
                        format: int64
                        type: integer
                      source:
                        type: string
                      type:
                        type: string
                      uid:
                        format: int32
                        type: integer
                    required:
                      - path
                      - percent
                      - type
                    type: object
                  type: array
                container:
                  type: string
                volumeMountPath:
                  type: string
              required:
                - volumeMountPath
              type: object
            status:
              properties:
                failedMessage:
                  type: string
                observedGeneration:
                  format: int64
                  type: integer
                pid:
                  format: int64
                  type: integer
                startTime:
                  format: int64
                  type: integer
              type: object
          type: object
      served: true
      storage: true
      subresources:
        status: {}
