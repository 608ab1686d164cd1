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
    istio: telemetry
    release: istio
  name: telemetries.telemetry.istio.io
spec:
  group: telemetry.istio.io
  names:
    categories:
      - istio-io
      - telemetry-istio-io
    kind: Telemetry
    listKind: TelemetryList
    plural: telemetries
    shortNames:
      - telemetry
    singular: telemetry
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                accessLogging:
                  items:
                    properties:
                      disabled:
                        nullable: true
                        type: boolean
                      filter:
                        properties:
                          expression:
                            type: string
                        type: object
                      match:
                        properties:
                          mode:
                            enum:
                              - CLIENT_AND_SERVER
                              - CLIENT
                              - SERVER
                            type: string
                        type: object
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                    type: object
                  type: array
                metrics:
                  items:
                    properties:
                      overrides:
                        items:
                          properties:
                            disabled:
                              nullable: true
                              type: boolean
                            match:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - metric
                                      - required:
                                          - customMetric
                                - required:
                                    - metric
                                - required:
                                    - customMetric
                              properties:
                                customMetric:
                                  minLength: 1
                                  type: string
                                metric:
                                  enum:
                                    - ALL_METRICS
                                    - REQUEST_COUNT
                                    - REQUEST_DURATION
                                    - REQUEST_SIZE
                                    - RESPONSE_SIZE
                                    - TCP_OPENED_CONNECTIONS
                                    - TCP_CLOSED_CONNECTIONS
                                    - TCP_SENT_BYTES
                                    - TCP_RECEIVED_BYTES
                                    - GRPC_REQUEST_MESSAGES
                                    - GRPC_RESPONSE_MESSAGES
                                  type: string
                                mode:
                                  enum:
                                    - CLIENT_AND_SERVER
                                    - CLIENT
                                    - SERVER
                                  type: string
                              type: object
                            tagOverrides:
                              additionalProperties:
                                properties:
                                  operation:
                                    enum:
                                      - UPSERT
                                      - REMOVE
                                    type: string
                                  value:
                                    type: string
                                type: object
                                x-kubernetes-validations:
                                  - message: value must be set when operation is UPSERT
                                    rule: '((has(self.operation) ? self.operation : "") == "UPSERT") ? (self.value != "") : true'
                                  - message: value must not be set when operation is REMOVE
                                    rule: '((has(self.operation) ? self.operation : "") == "REMOVE") ? !has(self.value) : true'
                              type: object
                          type: object
                        type: array
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      reportingInterval:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                  type: array
                selector:
                  properties:
                    matchLabels:
                      additionalProperties:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                          - message: wildcard not allowed in label value match
                            rule: '!self.contains("*")'
                      maxProperties: 4096
                      type: object
                      x-kubernetes-validations:
                        - message: wildcard not allowed in label key match
                          rule: self.all(key, !key.contains("*"))
                        - message: key must not be empty
                          rule: self.all(key, key.size() != 0)
                  type: object
                targetRef:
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
                tracing:
                  items:
                    properties:
                      customTags:
                        additionalProperties:
                          oneOf:
                            - not:
                                anyOf:
                                  - required:
                                      - literal
                                  - required:
                                      - environment
                                  - required:
                                      - header
                                  - required:
                                      - formatter
                            - required:
                                - literal
                            - required:
                                - environment
                            - required:
                                - header
                            - required:
                                - formatter
                          properties:
                            environment:
                              properties:
                                defaultValue:
                                  type: string
                                name:
                                  minLength: 1
                                  type: string
                              required:
                                - name
                              type: object
                            formatter:
                              properties:
                                value:
                                  minLength: 1
                                  type: string
                              required:
                                - value
                              type: object
                            header:
                              properties:
                                defaultValue:
                                  type: string
                                name:
                                  minLength: 1
                                  type: string
                              required:
                                - name
                              type: object
                            literal:
                              properties:
                                value:
                                  minLength: 1
                                  type: string
                              required:
                                - value
                              type: object
                          type: object
                        type: object
                      disableContextPropagation:
                        nullable: true
                        type: boolean
                      disableSpanReporting:
                        nullable: true
                        type: boolean
                      enableIstioTags:
                        nullable: true
                        type: boolean
                      match:
                        properties:
                          mode:
                            enum:
                              - CLIENT_AND_SERVER
                              - CLIENT
                              - SERVER
                            type: string
                        type: object
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      randomSamplingPercentage:
                        format: double
                        maximum: 100
                        minimum: 0
                        nullable: true
                        type: number
                      useRequestIdForTraceSampling:
                        nullable: true
                        type: boolean
                    type: object
                  type: array
              type: object
              x-kubernetes-validations:
                - message: only one of targetRefs or selector can be set
                  rule: "(has(self.selector) ? 1 : 0) + (has(self.targetRef) ? 1 : 0) + (has(self.targetRefs) ? 1 : 0) <= 1"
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
      storage: false
      subresources:
        status: {}
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                accessLogging:
                  items:
                    properties:
                      disabled:
                        nullable: true
                        type: boolean
                      filter:
                        properties:
                          expression:
                            type: string
                        type: object
                      match:
                        properties:
                          mode:
                            enum:
                              - CLIENT_AND_SERVER
                              - CLIENT
                              - SERVER
                            type: string
                        type: object
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                    type: object
                  type: array
                metrics:
                  items:
                    properties:
                      overrides:
                        items:
                          properties:
                            disabled:
                              nullable: true
                              type: boolean
                            match:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - metric
                                      - required:
                                          - customMetric
                                - required:
                                    - metric
                                - required:
                                    - customMetric
                              properties:
                                customMetric:
                                  minLength: 1
                                  type: string
                                metric:
                                  enum:
                                    - ALL_METRICS
                                    - REQUEST_COUNT
                                    - REQUEST_DURATION
                                    - REQUEST_SIZE
                                    - RESPONSE_SIZE
                                    - TCP_OPENED_CONNECTIONS
                                    - TCP_CLOSED_CONNECTIONS
                                    - TCP_SENT_BYTES
                                    - TCP_RECEIVED_BYTES
                                    - GRPC_REQUEST_MESSAGES
                                    - GRPC_RESPONSE_MESSAGES
                                  type: string
                                mode:
                                  enum:
                                    - CLIENT_AND_SERVER
                                    - CLIENT
                                    - SERVER
                                  type: string
                              type: object
                            tagOverrides:
                              additionalProperties:
                                properties:
                                  operation:
                                    enum:
                                      - UPSERT
                                      - REMOVE
                                    type: string
                                  value:
                                    type: string
                                type: object
                                x-kubernetes-validations:
                                  - message: value must be set when operation is UPSERT
                                    rule: '((has(self.operation) ? self.operation : "") == "UPSERT") ? (self.value != "") : true'
                                  - message: value must not be set when operation is REMOVE
                                    rule: '((has(self.operation) ? self.operation : "") == "REMOVE") ? !has(self.value) : true'
                              type: object
                          type: object
                        type: array
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      reportingInterval:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                  type: array
                selector:
                  properties:
                    matchLabels:
                      additionalProperties:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                          - message: wildcard not allowed in label value match
                            rule: '!self.contains("*")'
                      maxProperties: 4096
                      type: object
                      x-kubernetes-validations:
                        - message: wildcard not allowed in label key match
                          rule: self.all(key, !key.contains("*"))
                        - message: key must not be empty
                          rule: self.all(key, key.size() != 0)
                  type: object
                targetRef:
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
                tracing:
                  items:
                    properties:
                      customTags:
                        additionalProperties:
                          oneOf:
                            - not:
                                anyOf:
                                  - required:
                                      - literal
                                  - required:
                                      - environment
                                  - required:
                                      - header
                                  - required:
                                      - formatter
                            - required:
                                - literal
                            - required:
                                - environment
                            - required:
                                - header
                            - required:
                                - formatter
                          properties:
                            environment:
                              properties:
                                defaultValue:
                                  type: string
                                name:
                                  minLength: 1
                                  type: string
                              required:
                                - name
                              type: object
                            formatter:
                              properties:
                                value:
                                  minLength: 1
                                  type: string
                              required:
                                - value
                              type: object
                            header:
                              properties:
                                defaultValue:
                                  type: string
                                name:
                                  minLength: 1
                                  type: string
                              required:
                                - name
                              type: object
                            literal:
                              properties:
                                value:
                                  minLength: 1
                                  type: string
                              required:
                                - value
                              type: object
                          type: object
                        type: object
                      disableContextPropagation:
                        nullable: true
                        type: boolean
                      disableSpanReporting:
                        nullable: true
                        type: boolean
                      enableIstioTags:
                        nullable: true
                        type: boolean
                      match:
                        properties:
                          mode:
                            enum:
                              - CLIENT_AND_SERVER
                              - CLIENT
                              - SERVER
                            type: string
                        type: object
                      providers:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      randomSamplingPercentage:
                        format: double
                        maximum: 100
                        minimum: 0
                        nullable: true
                        type: number
                      useRequestIdForTraceSampling:
                        nullable: true
                        type: boolean
                    type: object
                  type: array
              type: object
              x-kubernetes-validations:
                - message: only one of targetRefs or selector can be set
                  rule: "(has(self.selector) ? 1 : 0) + (has(self.targetRef) ? 1 : 0) + (has(self.targetRefs) ? 1 : 0) <= 1"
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
