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
  name: wasmplugins.extensions.istio.io
spec:
  group: extensions.istio.io
  names:
    categories:
      - istio-io
      - extensions-istio-io
    kind: WasmPlugin
    listKind: WasmPluginList
    plural: wasmplugins
    singular: wasmplugin
  scope: Namespaced
  versions:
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
                failStrategy:
                  enum:
                    - FAIL_CLOSE
                    - FAIL_OPEN
                    - FAIL_RELOAD
                  type: string
                imagePullPolicy:
                  enum:
                    - UNSPECIFIED_POLICY
                    - IfNotPresent
                    - Always
                  type: string
                imagePullSecret:
                  maxLength: 253
                  minLength: 1
                  type: string
                match:
                  items:
                    properties:
                      mode:
                        enum:
                          - UNDEFINED
                          - CLIENT
                          - SERVER
                          - CLIENT_AND_SERVER
                        type: string
                      ports:
                        items:
                          properties:
                            number:
                              maximum: 65535
                              minimum: 1
                              type: integer
                          required:
                            - number
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                          - number
                        x-kubernetes-list-type: map
                    type: object
                  type: array
                phase:
                  enum:
                    - UNSPECIFIED_PHASE
                    - AUTHN
                    - AUTHZ
                    - STATS
                  type: string
                pluginConfig:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                pluginName:
                  maxLength: 256
                  minLength: 1
                  type: string
                priority:
                  format: int32
                  nullable: true
                  type: integer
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
                sha256:
                  pattern: (^$|^[a-f0-9]{64}$)
                  type: string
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
                type:
                  enum:
                    - UNSPECIFIED_PLUGIN_TYPE
                    - HTTP
                    - NETWORK
                  type: string
                url:
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: url must have schema one of [http, https, file, oci]
                      rule: |-
                        isURL(self) ? (url(self).getScheme() in ["", "http", "https", "oci", "file"]) : (isURL("http://" + self) &&
                        url("http://" + self).getScheme() in ["", "http", "https", "oci", "file"])
                verificationKey:
                  type: string
                vmConfig:
                  properties:
                    env:
                      items:
                        properties:
                          name:
                            maxLength: 256
                            minLength: 1
                            type: string
                          value:
                            maxLength: 2048
                            type: string
                          valueFrom:
                            enum:
                              - INLINE
                              - HOST
                            type: string
                        required:
                          - name
                        type: object
                        x-kubernetes-validations:
                          - message: value may only be set when valueFrom is INLINE
                            rule: '(has(self.valueFrom) ? self.valueFrom : "") != "HOST" || !has(self.value)'
                      maxItems: 256
                      type: array
                      x-kubernetes-list-map-keys:
                        - name
                      x-kubernetes-list-type: map
                  type: object
              required:
                - url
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
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
