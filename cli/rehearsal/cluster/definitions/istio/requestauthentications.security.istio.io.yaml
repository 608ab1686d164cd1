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
    istio: security
    release: istio
  name: requestauthentications.security.istio.io
spec:
  group: security.istio.io
  names:
    categories:
      - istio-io
      - security-istio-io
    kind: RequestAuthentication
    listKind: RequestAuthenticationList
    plural: requestauthentications
    shortNames:
      - ra
    singular: requestauthentication
  scope: Namespaced
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                jwtRules:
                  items:
                    properties:
                      audiences:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      forwardOriginalToken:
                        type: boolean
                      fromCookies:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      fromHeaders:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                            prefix:
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      fromParams:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      issuer:
                        minLength: 1
                        type: string
                      jwks:
                        type: string
                      jwks_uri:
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                          - message: url must have scheme http:// or https://
                            rule: url(self).getScheme() in ["http", "https"]
                      jwksUri:
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                          - message: url must have scheme http:// or https://
                            rule: url(self).getScheme() in ["http", "https"]
                      outputClaimToHeaders:
                        items:
                          properties:
                            claim:
                              minLength: 1
                              type: string
                            header:
                              minLength: 1
                              pattern: ^[-_A-Za-z0-9]+$
                              type: string
                          required:
                            - header
                            - claim
                          type: object
                        type: array
                      outputPayloadToHeader:
                        type: string
                      spaceDelimitedClaims:
                        items:
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                      timeout:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                    x-kubernetes-validations:
                      - message: only one of jwks or jwksUri can be set
                        rule: "(has(self.jwksUri) ? 1 : 0) + (has(self.jwks_uri) ? 1 : 0) + (has(self.jwks) ? 1 : 0) <= 1"
                  maxItems: 4096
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
    - name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                jwtRules:
                  items:
                    properties:
                      audiences:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      forwardOriginalToken:
                        type: boolean
                      fromCookies:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      fromHeaders:
                        items:
                          properties:
                            name:
                              minLength: 1
                              type: string
                            prefix:
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                      fromParams:
                        items:
                          minLength: 1
                          type: string
                        type: array
                      issuer:
                        minLength: 1
                        type: string
                      jwks:
                        type: string
                      jwks_uri:
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                          - message: url must have scheme http:// or https://
                            rule: url(self).getScheme() in ["http", "https"]
                      jwksUri:
                        maxLength: 2048
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                          - message: url must have scheme http:// or https://
                            rule: url(self).getScheme() in ["http", "https"]
                      outputClaimToHeaders:
                        items:
                          properties:
                            claim:
                              minLength: 1
                              type: string
                            header:
                              minLength: 1
                              pattern: ^[-_A-Za-z0-9]+$
                              type: string
                          required:
                            - header
                            - claim
                          type: object
                        type: array
                      outputPayloadToHeader:
                        type: string
                      spaceDelimitedClaims:
                        items:
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                      timeout:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                    x-kubernetes-validations:
                      - message: only one of jwks or jwksUri can be set
                        rule: "(has(self.jwksUri) ? 1 : 0) + (has(self.jwks_uri) ? 1 : 0) + (has(self.jwks) ? 1 : 0) <= 1"
                  maxItems: 4096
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
