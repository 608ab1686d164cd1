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
  name: sidecars.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: Sidecar
    listKind: SidecarList
    plural: sidecars
    singular: sidecar
  scope: Namespaced
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                egress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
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
                        type: object
                    required:
                      - hosts
                    type: object
                  type: array
                inboundConnectionPool:
                  properties:
                    http:
                      properties:
                        h2UpgradePolicy:
                          enum:
                            - DEFAULT
                            - DO_NOT_UPGRADE
                            - UPGRADE
                          type: string
                        http1MaxPendingRequests:
                          format: int32
                          type: integer
                        http2KeepAlive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            timeout:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                        http2MaxRequests:
                          format: int32
                          type: integer
                        idleTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConcurrentStreams:
                          format: int32
                          type: integer
                        maxRequestsPerConnection:
                          format: int32
                          type: integer
                        maxRetries:
                          format: int32
                          type: integer
                        useClientProtocol:
                          type: boolean
                      type: object
                    tcp:
                      properties:
                        connectTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        idleTimeout:
                          type: string
                        maxConnectionDuration:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConnections:
                          format: int32
                          type: integer
                        tcpKeepalive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            probes:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            time:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                      type: object
                  type: object
                ingress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      connectionPool:
                        properties:
                          http:
                            properties:
                              h2UpgradePolicy:
                                enum:
                                  - DEFAULT
                                  - DO_NOT_UPGRADE
                                  - UPGRADE
                                type: string
                              http1MaxPendingRequests:
                                format: int32
                                type: integer
                              http2KeepAlive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  timeout:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                              http2MaxRequests:
                                format: int32
                                type: integer
                              idleTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConcurrentStreams:
                                format: int32
                                type: integer
                              maxRequestsPerConnection:
                                format: int32
                                type: integer
                              maxRetries:
                                format: int32
                                type: integer
                              useClientProtocol:
                                type: boolean
                            type: object
                          tcp:
                            properties:
                              connectTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              idleTimeout:
                                type: string
                              maxConnectionDuration:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConnections:
                                format: int32
                                type: integer
                              tcpKeepalive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  probes:
                                    maximum: 4294967295
                                    minimum: 0
                                    type: integer
                                  time:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                            type: object
                        type: object
                      defaultEndpoint:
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
                    type: object
                  type: array
                outboundTrafficPolicy:
                  properties:
                    egressProxy:
                      properties:
                        host:
                          type: string
                        port:
                          properties:
                            number:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                          type: object
                        subset:
                          type: string
                      required:
                        - host
                      type: object
                    mode:
                      enum:
                        - REGISTRY_ONLY
                        - ALLOW_ANY
                      type: string
                  type: object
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
                egress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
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
                        type: object
                    required:
                      - hosts
                    type: object
                  type: array
                inboundConnectionPool:
                  properties:
                    http:
                      properties:
                        h2UpgradePolicy:
                          enum:
                            - DEFAULT
                            - DO_NOT_UPGRADE
                            - UPGRADE
                          type: string
                        http1MaxPendingRequests:
                          format: int32
                          type: integer
                        http2KeepAlive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            timeout:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                        http2MaxRequests:
                          format: int32
                          type: integer
                        idleTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConcurrentStreams:
                          format: int32
                          type: integer
                        maxRequestsPerConnection:
                          format: int32
                          type: integer
                        maxRetries:
                          format: int32
                          type: integer
                        useClientProtocol:
                          type: boolean
                      type: object
                    tcp:
                      properties:
                        connectTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        idleTimeout:
                          type: string
                        maxConnectionDuration:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConnections:
                          format: int32
                          type: integer
                        tcpKeepalive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            probes:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            time:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                      type: object
                  type: object
                ingress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      connectionPool:
                        properties:
                          http:
                            properties:
                              h2UpgradePolicy:
                                enum:
                                  - DEFAULT
                                  - DO_NOT_UPGRADE
                                  - UPGRADE
                                type: string
                              http1MaxPendingRequests:
                                format: int32
                                type: integer
                              http2KeepAlive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  timeout:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                              http2MaxRequests:
                                format: int32
                                type: integer
                              idleTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConcurrentStreams:
                                format: int32
                                type: integer
                              maxRequestsPerConnection:
                                format: int32
                                type: integer
                              maxRetries:
                                format: int32
                                type: integer
                              useClientProtocol:
                                type: boolean
                            type: object
                          tcp:
                            properties:
                              connectTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              idleTimeout:
                                type: string
                              maxConnectionDuration:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConnections:
                                format: int32
                                type: integer
                              tcpKeepalive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  probes:
                                    maximum: 4294967295
                                    minimum: 0
                                    type: integer
                                  time:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                            type: object
                        type: object
                      defaultEndpoint:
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
                    type: object
                  type: array
                outboundTrafficPolicy:
                  properties:
                    egressProxy:
                      properties:
                        host:
                          type: string
                        port:
                          properties:
                            number:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                          type: object
                        subset:
                          type: string
                      required:
                        - host
                      type: object
                    mode:
                      enum:
                        - REGISTRY_ONLY
                        - ALLOW_ANY
                      type: string
                  type: object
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
                egress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      hosts:
                        items:
                          type: string
                        type: array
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
                        type: object
                    required:
                      - hosts
                    type: object
                  type: array
                inboundConnectionPool:
                  properties:
                    http:
                      properties:
                        h2UpgradePolicy:
                          enum:
                            - DEFAULT
                            - DO_NOT_UPGRADE
                            - UPGRADE
                          type: string
                        http1MaxPendingRequests:
                          format: int32
                          type: integer
                        http2KeepAlive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            timeout:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                        http2MaxRequests:
                          format: int32
                          type: integer
                        idleTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConcurrentStreams:
                          format: int32
                          type: integer
                        maxRequestsPerConnection:
                          format: int32
                          type: integer
                        maxRetries:
                          format: int32
                          type: integer
                        useClientProtocol:
                          type: boolean
                      type: object
                    tcp:
                      properties:
                        connectTimeout:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        idleTimeout:
                          type: string
                        maxConnectionDuration:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxConnections:
                          format: int32
                          type: integer
                        tcpKeepalive:
                          properties:
                            interval:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            probes:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            time:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                          type: object
                      type: object
                  type: object
                ingress:
                  items:
                    properties:
                      bind:
                        type: string
                      captureMode:
                        enum:
                          - DEFAULT
                          - IPTABLES
                          - NONE
                        type: string
                      connectionPool:
                        properties:
                          http:
                            properties:
                              h2UpgradePolicy:
                                enum:
                                  - DEFAULT
                                  - DO_NOT_UPGRADE
                                  - UPGRADE
                                type: string
                              http1MaxPendingRequests:
                                format: int32
                                type: integer
                              http2KeepAlive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  timeout:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                              http2MaxRequests:
                                format: int32
                                type: integer
                              idleTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConcurrentStreams:
                                format: int32
                                type: integer
                              maxRequestsPerConnection:
                                format: int32
                                type: integer
                              maxRetries:
                                format: int32
                                type: integer
                              useClientProtocol:
                                type: boolean
                            type: object
                          tcp:
                            properties:
                              connectTimeout:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              idleTimeout:
                                type: string
                              maxConnectionDuration:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxConnections:
                                format: int32
                                type: integer
                              tcpKeepalive:
                                properties:
                                  interval:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  probes:
                                    maximum: 4294967295
                                    minimum: 0
                                    type: integer
                                  time:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                type: object
                            type: object
                        type: object
                      defaultEndpoint:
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
                    type: object
                  type: array
                outboundTrafficPolicy:
                  properties:
                    egressProxy:
                      properties:
                        host:
                          type: string
                        port:
                          properties:
                            number:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                          type: object
                        subset:
                          type: string
                      required:
                        - host
                      type: object
                    mode:
                      enum:
                        - REGISTRY_ONLY
                        - ALLOW_ANY
                      type: string
                  type: object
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
