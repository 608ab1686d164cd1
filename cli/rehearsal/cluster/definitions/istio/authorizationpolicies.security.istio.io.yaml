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
  name: authorizationpolicies.security.istio.io
spec:
  group: security.istio.io
  names:
    categories:
      - istio-io
      - security-istio-io
    kind: AuthorizationPolicy
    listKind: AuthorizationPolicyList
    plural: authorizationpolicies
    shortNames:
      - ap
    singular: authorizationpolicy
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.action
          name: Action
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              oneOf:
                - not:
                    anyOf:
                      - required:
                          - provider
                - required:
                    - provider
              properties:
                action:
                  enum:
                    - ALLOW
                    - DENY
                    - AUDIT
                    - CUSTOM
                  type: string
                provider:
                  properties:
                    name:
                      type: string
                  type: object
                rules:
                  items:
                    properties:
                      from:
                        items:
                          properties:
                            source:
                              properties:
                                ipBlocks:
                                  items:
                                    type: string
                                  type: array
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                notIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                notNamespaces:
                                  items:
                                    type: string
                                  type: array
                                notPrincipals:
                                  items:
                                    type: string
                                  type: array
                                notRemoteIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                notRequestPrincipals:
                                  items:
                                    type: string
                                  type: array
                                notServiceAccounts:
                                  items:
                                    maxLength: 320
                                    type: string
                                  maxItems: 16
                                  type: array
                                notTrustDomains:
                                  items:
                                    type: string
                                  type: array
                                principals:
                                  items:
                                    type: string
                                  type: array
                                remoteIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                requestPrincipals:
                                  items:
                                    type: string
                                  type: array
                                serviceAccounts:
                                  items:
                                    maxLength: 320
                                    type: string
                                  maxItems: 16
                                  type: array
                                trustDomains:
                                  items:
                                    type: string
                                  type: array
                              type: object
                              x-kubernetes-validations:
                                - message: Cannot set serviceAccounts with namespaces or principals
                                  rule: |-
                                    (has(self.serviceAccounts) || has(self.notServiceAccounts)) ? (!has(self.principals) &&
                                    !has(self.notPrincipals) && !has(self.namespaces) && !has(self.notNamespaces)) : true
                          type: object
                        maxItems: 512
                        type: array
                      to:
                        items:
                          properties:
                            operation:
                              properties:
                                hosts:
                                  items:
                                    type: string
                                  type: array
                                methods:
                                  items:
                                    type: string
                                  type: array
                                notHosts:
                                  items:
                                    type: string
                                  type: array
                                notMethods:
                                  items:
                                    type: string
                                  type: array
                                notPaths:
                                  items:
                                    type: string
                                  type: array
                                notPorts:
                                  items:
                                    type: string
                                  type: array
                                paths:
                                  items:
                                    type: string
                                  type: array
                                ports:
                                  items:
                                    type: string
                                  type: array
                              type: object
                          type: object
                        type: array
                      when:
                        items:
                          properties:
                            key:
                              type: string
                            notValues:
                              items:
                                type: string
                              type: array
                            values:
                              items:
                                type: string
                              type: array
                          required:
                            - key
                          type: object
                        type: array
                    type: object
                  maxItems: 512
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
    - additionalPrinterColumns:
        - jsonPath: .spec.action
          name: Action
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              oneOf:
                - not:
                    anyOf:
                      - required:
                          - provider
                - required:
                    - provider
              properties:
                action:
                  enum:
                    - ALLOW
                    - DENY
                    - AUDIT
                    - CUSTOM
                  type: string
                provider:
                  properties:
                    name:
                      type: string
                  type: object
                rules:
                  items:
                    properties:
                      from:
                        items:
                          properties:
                            source:
                              properties:
                                ipBlocks:
                                  items:
                                    type: string
                                  type: array
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                notIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                notNamespaces:
                                  items:
                                    type: string
                                  type: array
                                notPrincipals:
                                  items:
                                    type: string
                                  type: array
                                notRemoteIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                notRequestPrincipals:
                                  items:
                                    type: string
                                  type: array
                                notServiceAccounts:
                                  items:
                                    maxLength: 320
                                    type: string
                                  maxItems: 16
                                  type: array
                                notTrustDomains:
                                  items:
                                    type: string
                                  type: array
                                principals:
                                  items:
                                    type: string
                                  type: array
                                remoteIpBlocks:
                                  items:
                                    type: string
                                  type: array
                                requestPrincipals:
                                  items:
                                    type: string
                                  type: array
                                serviceAccounts:
                                  items:
                                    maxLength: 320
                                    type: string
                                  maxItems: 16
                                  type: array
                                trustDomains:
                                  items:
                                    type: string
                                  type: array
                              type: object
                              x-kubernetes-validations:
                                - message: Cannot set serviceAccounts with namespaces or principals
                                  rule: |-
                                    (has(self.serviceAccounts) || has(self.notServiceAccounts)) ? (!has(self.principals) &&
                                    !has(self.notPrincipals) && !has(self.namespaces) && !has(self.notNamespaces)) : true
                          type: object
                        maxItems: 512
                        type: array
                      to:
                        items:
                          properties:
                            operation:
                              properties:
                                hosts:
                                  items:
                                    type: string
                                  type: array
                                methods:
                                  items:
                                    type: string
                                  type: array
                                notHosts:
                                  items:
                                    type: string
                                  type: array
                                notMethods:
                                  items:
                                    type: string
                                  type: array
                                notPaths:
                                  items:
                                    type: string
                                  type: array
                                notPorts:
                                  items:
                                    type: string
                                  type: array
                                paths:
                                  items:
                                    type: string
                                  type: array
                                ports:
                                  items:
                                    type: string
                                  type: array
                              type: object
                          type: object
                        type: array
                      when:
                        items:
                          properties:
                            key:
                              type: string
                            notValues:
                              items:
                                type: string
                              type: array
                            values:
                              items:
                                type: string
                              type: array
                          required:
                            - key
                          type: object
                        type: array
                    type: object
                  maxItems: 512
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
