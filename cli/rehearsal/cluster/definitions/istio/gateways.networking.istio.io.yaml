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
  name: gateways.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    shortNames:
      - gw
    singular: gateway
  scope: Namespaced
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                selector:
                  additionalProperties:
                    type: string
                  type: object
                servers:
                  items:
                    properties:
                      bind:
                        type: string
                      defaultEndpoint:
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
                      name:
                        type: string
                      port:
                        properties:
                          name:
                            type: string
                          number:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          protocol:
                            type: string
                          targetPort:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - number
                          - protocol
                          - name
                        type: object
                      tls:
                        properties:
                          caCertCredentialName:
                            type: string
                          caCertificates:
                            type: string
                          caCrl:
                            type: string
                          cipherSuites:
                            items:
                              type: string
                            type: array
                          credentialName:
                            type: string
                          credentialNames:
                            items:
                              type: string
                            maxItems: 2
                            minItems: 1
                            type: array
                          httpsRedirect:
                            type: boolean
                          insecureSkipVerify:
                            nullable: true
                            type: boolean
                          maxProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          minProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          mode:
                            enum:
                              - PASSTHROUGH
                              - SIMPLE
                              - MUTUAL
                              - AUTO_PASSTHROUGH
                              - ISTIO_MUTUAL
                              - OPTIONAL_MUTUAL
                            type: string
                          privateKey:
                            type: string
                          serverCertificate:
                            type: string
                          subjectAltNames:
                            items:
                              type: string
                            type: array
                          tlsCertificates:
                            items:
                              properties:
                                caCertificates:
                                  type: string
                                privateKey:
                                  type: string
                                serverCertificate:
                                  type: string
                              type: object
                            maxItems: 2
                            minItems: 1
                            type: array
                          verifyCertificateHash:
                            items:
                              type: string
                            type: array
                          verifyCertificateSpki:
                            items:
                              type: string
                            type: array
                        type: object
                        x-kubernetes-validations:
                          - message: only one of credentialNames or tlsCertificates can be set
                            rule: "(has(self.tlsCertificates) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or credentialNames can be set
                            rule: "(has(self.credentialName) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or tlsCertificates can be set
                            rule: "(has(self.credentialNames) ? 1 : 0) + (has(self.tlsCertificates) ? 1 : 0) <= 1"
                    required:
                      - port
                      - hosts
                    type: object
                  type: array
              type: object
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
    - name: v1alpha3
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                selector:
                  additionalProperties:
                    type: string
                  type: object
                servers:
                  items:
                    properties:
                      bind:
                        type: string
                      defaultEndpoint:
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
                      name:
                        type: string
                      port:
                        properties:
                          name:
                            type: string
                          number:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          protocol:
                            type: string
                          targetPort:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - number
                          - protocol
                          - name
                        type: object
                      tls:
                        properties:
                          caCertCredentialName:
                            type: string
                          caCertificates:
                            type: string
                          caCrl:
                            type: string
                          cipherSuites:
                            items:
                              type: string
                            type: array
                          credentialName:
                            type: string
                          credentialNames:
                            items:
                              type: string
                            maxItems: 2
                            minItems: 1
                            type: array
                          httpsRedirect:
                            type: boolean
                          insecureSkipVerify:
                            nullable: true
                            type: boolean
                          maxProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          minProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          mode:
                            enum:
                              - PASSTHROUGH
                              - SIMPLE
                              - MUTUAL
                              - AUTO_PASSTHROUGH
                              - ISTIO_MUTUAL
                              - OPTIONAL_MUTUAL
                            type: string
                          privateKey:
                            type: string
                          serverCertificate:
                            type: string
                          subjectAltNames:
                            items:
                              type: string
                            type: array
                          tlsCertificates:
                            items:
                              properties:
                                caCertificates:
                                  type: string
                                privateKey:
                                  type: string
                                serverCertificate:
                                  type: string
                              type: object
                            maxItems: 2
                            minItems: 1
                            type: array
                          verifyCertificateHash:
                            items:
                              type: string
                            type: array
                          verifyCertificateSpki:
                            items:
                              type: string
                            type: array
                        type: object
                        x-kubernetes-validations:
                          - message: only one of credentialNames or tlsCertificates can be set
                            rule: "(has(self.tlsCertificates) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or credentialNames can be set
                            rule: "(has(self.credentialName) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or tlsCertificates can be set
                            rule: "(has(self.credentialNames) ? 1 : 0) + (has(self.tlsCertificates) ? 1 : 0) <= 1"
                    required:
                      - port
                      - hosts
                    type: object
                  type: array
              type: object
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
    - name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                selector:
                  additionalProperties:
                    type: string
                  type: object
                servers:
                  items:
                    properties:
                      bind:
                        type: string
                      defaultEndpoint:
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
                      name:
                        type: string
                      port:
                        properties:
                          name:
                            type: string
                          number:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          protocol:
                            type: string
                          targetPort:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - number
                          - protocol
                          - name
                        type: object
                      tls:
                        properties:
                          caCertCredentialName:
                            type: string
                          caCertificates:
                            type: string
                          caCrl:
                            type: string
                          cipherSuites:
                            items:
                              type: string
                            type: array
                          credentialName:
                            type: string
                          credentialNames:
                            items:
                              type: string
                            maxItems: 2
                            minItems: 1
                            type: array
                          httpsRedirect:
                            type: boolean
                          insecureSkipVerify:
                            nullable: true
                            type: boolean
                          maxProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          minProtocolVersion:
                            enum:
                              - TLS_AUTO
                              - TLSV1_0
                              - TLSV1_1
                              - TLSV1_2
                              - TLSV1_3
                            type: string
                          mode:
                            enum:
                              - PASSTHROUGH
                              - SIMPLE
                              - MUTUAL
                              - AUTO_PASSTHROUGH
                              - ISTIO_MUTUAL
                              - OPTIONAL_MUTUAL
                            type: string
                          privateKey:
                            type: string
                          serverCertificate:
                            type: string
                          subjectAltNames:
                            items:
                              type: string
                            type: array
                          tlsCertificates:
                            items:
                              properties:
                                caCertificates:
                                  type: string
                                privateKey:
                                  type: string
                                serverCertificate:
                                  type: string
                              type: object
                            maxItems: 2
                            minItems: 1
                            type: array
                          verifyCertificateHash:
                            items:
                              type: string
                            type: array
                          verifyCertificateSpki:
                            items:
                              type: string
                            type: array
                        type: object
                        x-kubernetes-validations:
                          - message: only one of credentialNames or tlsCertificates can be set
                            rule: "(has(self.tlsCertificates) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or credentialNames can be set
                            rule: "(has(self.credentialName) ? 1 : 0) + (has(self.credentialNames) ? 1 : 0) <= 1"
                          - message: only one of credentialName or tlsCertificates can be set
                            rule: "(has(self.credentialNames) ? 1 : 0) + (has(self.tlsCertificates) ? 1 : 0) <= 1"
                    required:
                      - port
                      - hosts
                    type: object
                  type: array
              type: object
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
