# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: httpchaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: HTTPChaos
    listKind: HTTPChaosList
    plural: httpchaos
    singular: httpchaos
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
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
                abort:
                  type: boolean
                code:
                  format: int32
                  type: integer
                delay:
                  type: string
                duration:
                  type: string
                method:
                  type: string
                mode:
                  enum:
                    - one
                    - all
                    - fixed
                    - fixed-percent
                    - random-max-percent
                  type: string
                patch:
                  properties:
                    body:
                      properties:
                        type:
                          type: string
                        value:
                          type: string
                      required:
                        - type
                        - value
                      type: object
                    headers:
                      items:
                        items:
                          type: string
                        type: array
                      type: array
                    queries:
                      items:
                        items:
                          type: string
                        type: array
                      type: array
                  type: object
                path:
                  type: string
                port:
                  format: int32
                  type: integer
                remoteCluster:
                  type: string
                replace:
                  properties:
                    body:
                      format: byte
                      type: string
                    code:
                      format: int32
                      type: integer
                    headers:
                      additionalProperties:
                        type: string
                      type: object
                    method:
                      type: string
                    path:
                      type: string
                    queries:
                      additionalProperties:
                        type: string
                      type: object
                  type: object
                request_headers:
                  additionalProperties:
                    type: string
                  type: object
                response_headers:
                  additionalProperties:
                    type: string
                  type: object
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
                target:
                  enum:
                    - Request
                    - Response
                  type: string
                tls:
                  properties:
                    caName:
                      type: string
                    certName:
                      type: string
                    keyName:
                      type: string
                    secretName:
                      type: string
                    secretNamespace:
                      type: string
                  required:
                    - certName
                    - keyName
                    - secretName
                    - secretNamespace
                  type: object
                value:
                  type: string
              required:
                - mode
                - selector
                - target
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
