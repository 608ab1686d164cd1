# From github.com/chaos-mesh/chaos-mesh 0.9.1-0.20260902003049-47411975a8cb, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.18.0
  name: podnetworkchaos.chaos-mesh.org
spec:
  group: chaos-mesh.org
  names:
    kind: PodNetworkChaos
    listKind: PodNetworkChaosList
    plural: podnetworkchaos
    singular: podnetworkchaos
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
                ipsets:
                  items:
                    properties:
                      cidrAndPorts:
                        items:
                          properties:
                            cidr:
                              type: string
                            port:
                              maximum: 65535
                              minimum: 1
                              type: integer
                          required:
                            - cidr
                            - port
                          type: object
                        type: array
                      cidrs:
                        items:
                          type: string
                        type: array
                      ipsetType:
                        type: string
                      name:
                        type: string
                      setNames:
                        items:
                          type: string
                        type: array
                      source:
                        type: string
                    required:
                      - ipsetType
                      - name
                      - source
                    type: object
                  type: array
                iptables:
                  items:
                    properties:
                      device:
                        type: string
                      direction:
                        type: string
                      ipsets:
                        items:
                          type: string
                        nullable: true
                        type: array
                      name:
                        type: string
                      source:
                        type: string
                    required:
                      - direction
                      - name
                      - source
                    type: object
                  type: array
                tcs:
                  items:
                    properties:
                      bandwidth:
                        properties:
                          buffer:
                            format: int32
                            minimum: 1
                            type: integer
                          limit:
                            format: int32
                            minimum: 1
                            type: integer
                          minburst:
                            format: int32
                            minimum: 0
                            type: integer
                          peakrate:
                            format: int64
                            minimum: 0
                            type: integer
                          rate:
                            type: string
                        required:
                          - buffer
                          - limit
                          - rate
                        type: object
                      corrupt:
                        properties:
                          correlation:
                            type: string
                          corrupt:
                            type: string
                        required:
                          - corrupt
                        type: object
                      delay:
                        properties:
                          correlation:
                            type: string
                          jitter:
                            pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                            type: string
                          latency:
                            pattern: ^[0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h)$
                            type: string
                          reorder:
                            properties:
                              correlation:
                                type: string
                              gap:
                                type: integer
                              reorder:
                                type: string
                            required:
                              - gap
                              - reorder
                            type: object
                        required:
                          - latency
                        type: object
                      device:
                        type: string
                      duplicate:
                        properties:
                          correlation:
                            type: string
                          duplicate:
                            type: string
                        required:
                          - duplicate
                        type: object
                      ipset:
                        type: string
                      loss:
                        properties:
                          correlation:
                            type: string
                          loss:
                            type: string
                        required:
                          - loss
                        type: object
                      rate:
                        properties:
                          rate:
                            type: string
                        required:
                          - rate
                        type: object
                      source:
                        type: string
                      type:
                        type: string
                    required:
                      - source
                      - type
                    type: object
                  type: array
              type: object
            status:
              properties:
                failedMessage:
                  type: string
                observedGeneration:
                  format: int64
                  type: integer
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
