# From istio.io/api 1.31.6, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app: istio-pilot
    chart: istio
    heritage: Tiller
    release: istio
  name: envoyfilters.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: EnvoyFilter
    listKind: EnvoyFilterList
    plural: envoyfilters
    singular: envoyfilter
  scope: Namespaced
  versions:
    - name: v1alpha3
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                configPatches:
                  items:
                    properties:
                      applyTo:
                        enum:
                          - INVALID
                          - LISTENER
                          - FILTER_CHAIN
                          - NETWORK_FILTER
                          - HTTP_FILTER
                          - ROUTE_CONFIGURATION
                          - VIRTUAL_HOST
                          - HTTP_ROUTE
                          - CLUSTER
                          - EXTENSION_CONFIG
                          - BOOTSTRAP
                          - LISTENER_FILTER
                        type: string
                      match:
                        oneOf:
                          - not:
                              anyOf:
                                - required:
                                    - listener
                                - required:
                                    - routeConfiguration
                                - required:
                                    - cluster
                                - required:
                                    - waypoint
                          - required:
                              - listener
                          - required:
                              - routeConfiguration
                          - required:
                              - cluster
                          - required:
                              - waypoint
                        properties:
                          cluster:
                            properties:
                              name:
                                type: string
                              portNumber:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              service:
                                type: string
                              subset:
                                type: string
                            type: object
                          context:
                            enum:
                              - ANY
                              - SIDECAR_INBOUND
                              - SIDECAR_OUTBOUND
                              - GATEWAY
                              - WAYPOINT
                            type: string
                          listener:
                            properties:
                              filterChain:
                                properties:
                                  applicationProtocols:
                                    type: string
                                  destinationPort:
                                    maximum: 4294967295
                                    minimum: 0
                                    type: integer
                                  filter:
                                    properties:
                                      name:
                                        type: string
                                      subFilter:
                                        properties:
                                          name:
                                            type: string
                                        type: object
                                    type: object
                                  name:
                                    type: string
                                  sni:
                                    type: string
                                  transportProtocol:
                                    type: string
                                type: object
                              listenerFilter:
                                type: string
                              name:
                                type: string
                              portName:
                                type: string
                              portNumber:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            type: object
                          proxy:
                            properties:
                              metadata:
                                additionalProperties:
                                  type: string
                                type: object
                              proxyVersion:
                                type: string
                            type: object
                          routeConfiguration:
                            properties:
                              gateway:
                                type: string
                              name:
                                type: string
                              portName:
                                type: string
                              portNumber:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              vhost:
                                properties:
                                  domainName:
                                    type: string
                                  name:
                                    type: string
                                  route:
                                    properties:
                                      action:
                                        enum:
                                          - ANY
                                          - ROUTE
                                          - REDIRECT
                                          - DIRECT_RESPONSE
                                        type: string
                                      name:
                                        type: string
                                    type: object
                                type: object
                            type: object
                          waypoint:
                            properties:
                              filter:
                                properties:
                                  name:
                                    type: string
                                  subFilter:
                                    properties:
                                      name:
                                        type: string
                                    type: object
                                type: object
                              portNumber:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                                x-kubernetes-validations:
                                  - message: port must be between 1-65535
                                    rule: 0 < self && self <= 65535
                              route:
                                properties:
                                  name:
                                    type: string
                                type: object
                            type: object
                        type: object
                        x-kubernetes-validations:
                          - message: only support waypointMatch when context is WAYPOINT
                            rule: 'has(self.context) ? ((self.context == "WAYPOINT") ? has(self.waypoint) : !has(self.waypoint)) : !has(self.waypoint)'
                      patch:
                        properties:
                          filterClass:
                            enum:
                              - UNSPECIFIED
                              - AUTHN
                              - AUTHZ
                              - STATS
                            type: string
                          operation:
                            enum:
                              - INVALID
                              - MERGE
                              - ADD
                              - REMOVE
                              - INSERT_BEFORE
                              - INSERT_AFTER
                              - INSERT_FIRST
                              - REPLACE
                              - MERGE_AND_REPLACE_LIST
                            type: string
                          value:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                    type: object
                  type: array
                priority:
                  format: int32
                  type: integer
                targetRefs:
                  items:
                    properties:
                      group:
                        maxLength: 253
                        pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                      kind:
                        maxLength: 63
                        minLength: 1
                        pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                        type: string
                      name:
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        type: string
                        x-kubernetes-validations:
                          - message: cross namespace referencing is not currently supported
                            rule: self.size() == 0
                    required:
                      - kind
                      - name
                    type: object
                  maxItems: 16
                  type: array
                workloadSelector:
                  properties:
                    labels:
                      additionalProperties:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                          - message: wildcard is not supported in selector
                            rule: '!self.contains("*")'
                      maxProperties: 256
                      type: object
                  type: object
              type: object
              x-kubernetes-validations:
                - message: only one of targetRefs or workloadSelector can be set
                  rule: "(has(self.workloadSelector) ? 1 : 0) + (has(self.targetRefs) ? 1 : 0) <= 1"
            status:
              properties:
                conditions:
                  items:
                    properties:
                      lastProbeTime:
                        format: date-time
                        type: string
                      lastTransitionTime:
                        format: date-time
                        type: string
                      message:
                        type: string
                      observedGeneration:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    type: object
                  type: array
                observedGeneration:
                  anyOf:
                    - type: integer
                    - type: string
                  x-kubernetes-int-or-string: true
                validationMessages:
                  items:
                    properties:
                      documentationUrl:
                        type: string
                      level:
                        enum:
                          - UNKNOWN
                          - ERROR
                          - WARNING
                          - INFO
                        type: string
                      type:
                        properties:
                          code:
                            type: string
                          name:
                            type: string
                        type: object
                    type: object
                  type: array
              type: object
              x-kubernetes-preserve-unknown-fields: true
          type: object
      served: true
      storage: true
      subresources:
        status: {}
