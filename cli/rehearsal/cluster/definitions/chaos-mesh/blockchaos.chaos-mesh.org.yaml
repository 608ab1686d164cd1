# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: blockchaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: BlockChaos
    listKind: BlockChaosList
    plural: blockchaos
    singular: blockchaos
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
                    - delay
                  type: string
                containerNames:
                  items:
                    type: string
                  type: array
                delay:
                  properties:
                    correlation:
                      type: string
                    jitter:
                      type: string
                    latency:
                      type: string
                  type: object
                duration:
                  type: string
                mode:
                  enum:
                    - one
                    - all
                    - fixed
                    - fixed-percent
                    - random-max-percent
                  type: string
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
                volumeName:
                  type: string
              required:
                - action
                - mode
                - selector
                - volumeName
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
                ids:
                  additionalProperties:
                    type: integer
                  type: object
              required:
                - experiment
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources: {}
