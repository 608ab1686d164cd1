# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: iochaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: IOChaos
    listKind: IOChaosList
    plural: iochaos
    singular: iochaos
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.action
          name: action
          type: string
        - jsonPath: .spec.duration
          name: duration
          type: string
      name: v1alpha1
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
                action:
                  enum:
                    - latency
                    - fault
                    - attrOverride
                    - mistake
                  type: string
                attr:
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
                    gid:
                      format: int32
                      type: integer
                    ino:
                      format: int64
                      type: integer
                    kind:
                      type: string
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
                    perm:
                      type: integer
                    rdev:
                      format: int32
                      type: integer
                    size:
                      format: int64
                      type: integer
                    uid:
                      format: int32
                      type: integer
                  type: object
                containerNames:
                  items:
                    type: string
                  type: array
                delay:
                  type: string
                duration:
                  type: string
                errno:
                  format: int32
                  type: integer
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
                mode:
                  enum:
                    - one
                    - all
                    - fixed
                    - fixed-percent
                    - random-max-percent
                  type: string
                path:
                  type: string
                percent:
                  default: 100
                  type: integer
                remoteCluster:
                  type: string
                selector:
                  properties:
                    annotationSelectors:
                      additionalProperties:
                        type: string
                      type: object
                    expressionSelectors:
                      items:
                        properties:
                          key:
                            type: string
                          operator:
                            type: string
                          values:
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                          - key
                          - operator
                        type: object
                      type: array
                    fieldSelectors:
                      additionalProperties:
                        type: string
                      type: object
                    labelSelectors:
                      additionalProperties:
                        type: string
                      type: object
                    namespaces:
                      items:
                        type: string
                      type: array
                    nodeSelectors:
                      additionalProperties:
                        type: string
                      type: object
                    nodes:
                      items:
                        type: string
                      type: array
                    podPhaseSelectors:
                      items:
                        type: string
                      type: array
                    pods:
                      additionalProperties:
                        items:
                          type: string
                        type: array
                      type: object
                  type: object
                value:
                  type: string
                volumePath:
                  type: string
              required:
                - action
                - mode
                - selector
                - volumePath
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
                experiment:
                  properties:
                    containerRecords:
                      items:
                        properties:
                          events:
                            items:
                              properties:
                                message:
                                  type: string
                                operation:
                                  type: string
                                timestamp:
                                  format: date-time
                                  type: string
                                type:
                                  type: string
                              required:
                                - operation
                                - timestamp
                                - type
                              type: object
                            type: array
                          id:
                            type: string
                          injectedCount:
                            type: integer
                          phase:
                            type: string
                          recoveredCount:
                            type: integer
                          selectorKey:
                            type: string
                        required:
                          - id
                          - injectedCount
                          - phase
                          - recoveredCount
                          - selectorKey
                        type: object
                      type: array
                    desiredPhase:
                      enum:
                        - Run
                        - Stop
                      type: string
                  type: object
                instances:
                  additionalProperties:
                    format: int64
                    type: integer
                  type: object
              required:
                - experiment
              type: object
          type: object
      served: true
      storage: true
      subresources: {}
