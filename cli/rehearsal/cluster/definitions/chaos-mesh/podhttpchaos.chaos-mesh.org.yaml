# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: podhttpchaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: PodHttpChaos
    listKind: PodHttpChaosList
    plural: podhttpchaos
    singular: podhttpchaos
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
                rules:
                  items:
                    properties:
                      actions:
                        properties:
                          abort:
                            type: boolean
                          delay:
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
                        type: object
                      port:
                        format: int32
                        type: integer
                      selector:
                        properties:
                          code:
                            format: int32
                            type: integer
                          method:
                            type: string
                          path:
                            type: string
                          port:
                            format: int32
                            type: integer
                          request_headers:
                            additionalProperties:
                              type: string
                            type: object
                          response_headers:
                            additionalProperties:
                              type: string
                            type: object
                        type: object
                      source:
                        type: string
                      target:
                        type: string
                    required:
                      - actions
                      - port
                      - selector
                      - target
                    type: object
                  type: array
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
