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
  name: workloadentries.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: WorkloadEntry
    listKind: WorkloadEntryList
    plural: workloadentries
    shortNames:
      - we
    singular: workloadentry
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: .spec.address
          name: Address
          type: string
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                address:
                  maxLength: 256
                  type: string
                  x-kubernetes-validations:
                    - message: UDS must be an absolute path or abstract socket
                      rule: 'self.startsWith("unix://") ? (self.substring(7, 8) == "/" || self.substring(7, 8) == "@") : true'
                    - message: UDS may not be a dir
                      rule: 'self.startsWith("unix://") ? !self.endsWith("/") : true'
                labels:
                  additionalProperties:
                    type: string
                  maxProperties: 256
                  type: object
                locality:
                  maxLength: 2048
                  type: string
                network:
                  maxLength: 2048
                  type: string
                ports:
                  additionalProperties:
                    maximum: 4294967295
                    minimum: 0
                    type: integer
                    x-kubernetes-validations:
                      - message: port must be between 1-65535
                        rule: 0 < self && self <= 65535
                  maxProperties: 128
                  type: object
                  x-kubernetes-validations:
                    - message: port name must be valid
                      rule: self.all(key, size(key) < 63 && key.matches("^[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?$"))
                serviceAccount:
                  maxLength: 253
                  type: string
                weight:
                  maximum: 4294967295
                  minimum: 0
                  type: integer
              type: object
              x-kubernetes-validations:
                - message: Address is required
                  rule: has(self.address) || has(self.network)
                - message: UDS may not include ports
                  rule: '(has(self.address) ? self.address : "").startsWith("unix://") ? !has(self.ports) : true'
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
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: .spec.address
          name: Address
          type: string
      name: v1alpha3
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                address:
                  maxLength: 256
                  type: string
                  x-kubernetes-validations:
                    - message: UDS must be an absolute path or abstract socket
                      rule: 'self.startsWith("unix://") ? (self.substring(7, 8) == "/" || self.substring(7, 8) == "@") : true'
                    - message: UDS may not be a dir
                      rule: 'self.startsWith("unix://") ? !self.endsWith("/") : true'
                labels:
                  additionalProperties:
                    type: string
                  maxProperties: 256
                  type: object
                locality:
                  maxLength: 2048
                  type: string
                network:
                  maxLength: 2048
                  type: string
                ports:
                  additionalProperties:
                    maximum: 4294967295
                    minimum: 0
                    type: integer
                    x-kubernetes-validations:
                      - message: port must be between 1-65535
                        rule: 0 < self && self <= 65535
                  maxProperties: 128
                  type: object
                  x-kubernetes-validations:
                    - message: port name must be valid
                      rule: self.all(key, size(key) < 63 && key.matches("^[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?$"))
                serviceAccount:
                  maxLength: 253
                  type: string
                weight:
                  maximum: 4294967295
                  minimum: 0
                  type: integer
              type: object
              x-kubernetes-validations:
                - message: Address is required
                  rule: has(self.address) || has(self.network)
                - message: UDS may not include ports
                  rule: '(has(self.address) ? self.address : "").startsWith("unix://") ? !has(self.ports) : true'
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
          required:
            - spec
          type: object
      served: true
      storage: false
      subresources:
        status: {}
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
        - jsonPath: .spec.address
          name: Address
          type: string
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                address:
                  maxLength: 256
                  type: string
                  x-kubernetes-validations:
                    - message: UDS must be an absolute path or abstract socket
                      rule: 'self.startsWith("unix://") ? (self.substring(7, 8) == "/" || self.substring(7, 8) == "@") : true'
                    - message: UDS may not be a dir
                      rule: 'self.startsWith("unix://") ? !self.endsWith("/") : true'
                labels:
                  additionalProperties:
                    type: string
                  maxProperties: 256
                  type: object
                locality:
                  maxLength: 2048
                  type: string
                network:
                  maxLength: 2048
                  type: string
                ports:
                  additionalProperties:
                    maximum: 4294967295
                    minimum: 0
                    type: integer
                    x-kubernetes-validations:
                      - message: port must be between 1-65535
                        rule: 0 < self && self <= 65535
                  maxProperties: 128
                  type: object
                  x-kubernetes-validations:
                    - message: port name must be valid
                      rule: self.all(key, size(key) < 63 && key.matches("^[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?$"))
                serviceAccount:
                  maxLength: 253
                  type: string
                weight:
                  maximum: 4294967295
                  minimum: 0
                  type: integer
              type: object
              x-kubernetes-validations:
                - message: Address is required
                  rule: has(self.address) || has(self.network)
                - message: UDS may not include ports
                  rule: '(has(self.address) ? self.address : "").startsWith("unix://") ? !has(self.ports) : true'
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
          required:
            - spec
          type: object
      served: true
      storage: false
      subresources:
        status: {}
