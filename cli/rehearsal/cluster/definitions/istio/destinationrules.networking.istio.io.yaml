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
  name: destinationrules.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: DestinationRule
    listKind: DestinationRuleList
    plural: destinationrules
    shortNames:
      - dr
    singular: destinationrule
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.host
          name: Host
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                exportTo:
                  items:
                    type: string
                  type: array
                host:
                  type: string
                subsets:
                  items:
                    properties:
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                      name:
                        type: string
                      trafficPolicy:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          portLevelSettings:
                            items:
                              properties:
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
                                loadBalancer:
                                  oneOf:
                                    - not:
                                        anyOf:
                                          - required:
                                              - simple
                                          - required:
                                              - consistentHash
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                                  properties:
                                    consistentHash:
                                      allOf:
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - httpHeaderName
                                                  - required:
                                                      - httpCookie
                                                  - required:
                                                      - useSourceIp
                                                  - required:
                                                      - httpQueryParameterName
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - ringHash
                                                  - required:
                                                      - maglev
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      properties:
                                        httpCookie:
                                          properties:
                                            attributes:
                                              items:
                                                properties:
                                                  name:
                                                    type: string
                                                  value:
                                                    type: string
                                                required:
                                                  - name
                                                type: object
                                              type: array
                                            name:
                                              type: string
                                            path:
                                              type: string
                                            ttl:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        httpHeaderName:
                                          type: string
                                        httpQueryParameterName:
                                          type: string
                                        maglev:
                                          properties:
                                            tableSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        minimumRingSize:
                                          minimum: 0
                                          type: integer
                                        ringHash:
                                          properties:
                                            minimumRingSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        useSourceIp:
                                          type: boolean
                                      type: object
                                    localityLbSetting:
                                      properties:
                                        distribute:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                additionalProperties:
                                                  maximum: 4294967295
                                                  minimum: 0
                                                  type: integer
                                                type: object
                                            type: object
                                          type: array
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    simple:
                                      enum:
                                        - UNSPECIFIED
                                        - LEAST_CONN
                                        - RANDOM
                                        - PASSTHROUGH
                                        - ROUND_ROBIN
                                        - LEAST_REQUEST
                                      type: string
                                    warmup:
                                      properties:
                                        aggression:
                                          format: double
                                          minimum: 0
                                          nullable: true
                                          type: number
                                        duration:
                                          type: string
                                          x-kubernetes-validations:
                                            - message: must be a valid duration greater than 1ms
                                              rule: duration(self) >= duration('1ms')
                                        minimumPercent:
                                          format: double
                                          maximum: 100
                                          minimum: 0
                                          nullable: true
                                          type: number
                                      required:
                                        - duration
                                      type: object
                                    warmupDurationSecs:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    zoneAwareLbSetting:
                                      properties:
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                        minClusterSize:
                                          maximum: 4294967295
                                          minimum: 1
                                          nullable: true
                                          type: integer
                                      type: object
                                  type: object
                                outlierDetection:
                                  properties:
                                    baseEjectionTime:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    consecutive5xxErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveErrors:
                                      format: int32
                                      type: integer
                                    consecutiveGatewayErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveLocalOriginFailures:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    interval:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    maxEjectionPercent:
                                      format: int32
                                      type: integer
                                    minHealthPercent:
                                      format: int32
                                      type: integer
                                    outlierDetectionHttpErrorCodes:
                                      items:
                                        maximum: 599
                                        minimum: 100
                                        type: integer
                                      type: array
                                    splitExternalLocalOriginErrors:
                                      type: boolean
                                  type: object
                                port:
                                  properties:
                                    number:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                  type: object
                                tls:
                                  properties:
                                    caCertificates:
                                      type: string
                                    caCrl:
                                      type: string
                                    clientCertificate:
                                      type: string
                                    credentialName:
                                      type: string
                                    insecureSkipVerify:
                                      nullable: true
                                      type: boolean
                                    mode:
                                      enum:
                                        - DISABLE
                                        - SIMPLE
                                        - MUTUAL
                                        - ISTIO_MUTUAL
                                      type: string
                                    privateKey:
                                      type: string
                                    sni:
                                      type: string
                                    subjectAltNames:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                              type: object
                            maxItems: 4096
                            type: array
                          proxyProtocol:
                            properties:
                              version:
                                enum:
                                  - V1
                                  - V2
                                type: string
                            type: object
                          retryBudget:
                            properties:
                              budgetInterval:
                                type: string
                              minRetryConcurrency:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              percent:
                                format: double
                                maximum: 100
                                minimum: 0
                                nullable: true
                                type: number
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                          tunnel:
                            properties:
                              protocol:
                                type: string
                              targetHost:
                                type: string
                              targetPort:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            required:
                              - targetHost
                              - targetPort
                            type: object
                        type: object
                    required:
                      - name
                    type: object
                  type: array
                trafficPolicy:
                  properties:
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
                    loadBalancer:
                      oneOf:
                        - not:
                            anyOf:
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                        - required:
                            - simple
                        - required:
                            - consistentHash
                      properties:
                        consistentHash:
                          allOf:
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                - required:
                                    - httpHeaderName
                                - required:
                                    - httpCookie
                                - required:
                                    - useSourceIp
                                - required:
                                    - httpQueryParameterName
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                - required:
                                    - ringHash
                                - required:
                                    - maglev
                          properties:
                            httpCookie:
                              properties:
                                attributes:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  type: array
                                name:
                                  type: string
                                path:
                                  type: string
                                ttl:
                                  type: string
                              required:
                                - name
                              type: object
                            httpHeaderName:
                              type: string
                            httpQueryParameterName:
                              type: string
                            maglev:
                              properties:
                                tableSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            minimumRingSize:
                              minimum: 0
                              type: integer
                            ringHash:
                              properties:
                                minimumRingSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            useSourceIp:
                              type: boolean
                          type: object
                        localityLbSetting:
                          properties:
                            distribute:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    additionalProperties:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                    type: object
                                type: object
                              type: array
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                          type: object
                        simple:
                          enum:
                            - UNSPECIFIED
                            - LEAST_CONN
                            - RANDOM
                            - PASSTHROUGH
                            - ROUND_ROBIN
                            - LEAST_REQUEST
                          type: string
                        warmup:
                          properties:
                            aggression:
                              format: double
                              minimum: 0
                              nullable: true
                              type: number
                            duration:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            minimumPercent:
                              format: double
                              maximum: 100
                              minimum: 0
                              nullable: true
                              type: number
                          required:
                            - duration
                          type: object
                        warmupDurationSecs:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        zoneAwareLbSetting:
                          properties:
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                            minClusterSize:
                              maximum: 4294967295
                              minimum: 1
                              nullable: true
                              type: integer
                          type: object
                      type: object
                    outlierDetection:
                      properties:
                        baseEjectionTime:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        consecutive5xxErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveErrors:
                          format: int32
                          type: integer
                        consecutiveGatewayErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveLocalOriginFailures:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        interval:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxEjectionPercent:
                          format: int32
                          type: integer
                        minHealthPercent:
                          format: int32
                          type: integer
                        outlierDetectionHttpErrorCodes:
                          items:
                            maximum: 599
                            minimum: 100
                            type: integer
                          type: array
                        splitExternalLocalOriginErrors:
                          type: boolean
                      type: object
                    portLevelSettings:
                      items:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          port:
                            properties:
                              number:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                        type: object
                      maxItems: 4096
                      type: array
                    proxyProtocol:
                      properties:
                        version:
                          enum:
                            - V1
                            - V2
                          type: string
                      type: object
                    retryBudget:
                      properties:
                        budgetInterval:
                          type: string
                        minRetryConcurrency:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                        percent:
                          format: double
                          maximum: 100
                          minimum: 0
                          nullable: true
                          type: number
                      type: object
                    tls:
                      properties:
                        caCertificates:
                          type: string
                        caCrl:
                          type: string
                        clientCertificate:
                          type: string
                        credentialName:
                          type: string
                        insecureSkipVerify:
                          nullable: true
                          type: boolean
                        mode:
                          enum:
                            - DISABLE
                            - SIMPLE
                            - MUTUAL
                            - ISTIO_MUTUAL
                          type: string
                        privateKey:
                          type: string
                        sni:
                          type: string
                        subjectAltNames:
                          items:
                            type: string
                          type: array
                      type: object
                    tunnel:
                      properties:
                        protocol:
                          type: string
                        targetHost:
                          type: string
                        targetPort:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                      required:
                        - targetHost
                        - targetPort
                      type: object
                  type: object
                workloadSelector:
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
              required:
                - host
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
    - additionalPrinterColumns:
        - jsonPath: .spec.host
          name: Host
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1alpha3
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                exportTo:
                  items:
                    type: string
                  type: array
                host:
                  type: string
                subsets:
                  items:
                    properties:
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                      name:
                        type: string
                      trafficPolicy:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          portLevelSettings:
                            items:
                              properties:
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
                                loadBalancer:
                                  oneOf:
                                    - not:
                                        anyOf:
                                          - required:
                                              - simple
                                          - required:
                                              - consistentHash
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                                  properties:
                                    consistentHash:
                                      allOf:
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - httpHeaderName
                                                  - required:
                                                      - httpCookie
                                                  - required:
                                                      - useSourceIp
                                                  - required:
                                                      - httpQueryParameterName
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - ringHash
                                                  - required:
                                                      - maglev
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      properties:
                                        httpCookie:
                                          properties:
                                            attributes:
                                              items:
                                                properties:
                                                  name:
                                                    type: string
                                                  value:
                                                    type: string
                                                required:
                                                  - name
                                                type: object
                                              type: array
                                            name:
                                              type: string
                                            path:
                                              type: string
                                            ttl:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        httpHeaderName:
                                          type: string
                                        httpQueryParameterName:
                                          type: string
                                        maglev:
                                          properties:
                                            tableSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        minimumRingSize:
                                          minimum: 0
                                          type: integer
                                        ringHash:
                                          properties:
                                            minimumRingSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        useSourceIp:
                                          type: boolean
                                      type: object
                                    localityLbSetting:
                                      properties:
                                        distribute:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                additionalProperties:
                                                  maximum: 4294967295
                                                  minimum: 0
                                                  type: integer
                                                type: object
                                            type: object
                                          type: array
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    simple:
                                      enum:
                                        - UNSPECIFIED
                                        - LEAST_CONN
                                        - RANDOM
                                        - PASSTHROUGH
                                        - ROUND_ROBIN
                                        - LEAST_REQUEST
                                      type: string
                                    warmup:
                                      properties:
                                        aggression:
                                          format: double
                                          minimum: 0
                                          nullable: true
                                          type: number
                                        duration:
                                          type: string
                                          x-kubernetes-validations:
                                            - message: must be a valid duration greater than 1ms
                                              rule: duration(self) >= duration('1ms')
                                        minimumPercent:
                                          format: double
                                          maximum: 100
                                          minimum: 0
                                          nullable: true
                                          type: number
                                      required:
                                        - duration
                                      type: object
                                    warmupDurationSecs:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    zoneAwareLbSetting:
                                      properties:
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                        minClusterSize:
                                          maximum: 4294967295
                                          minimum: 1
                                          nullable: true
                                          type: integer
                                      type: object
                                  type: object
                                outlierDetection:
                                  properties:
                                    baseEjectionTime:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    consecutive5xxErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveErrors:
                                      format: int32
                                      type: integer
                                    consecutiveGatewayErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveLocalOriginFailures:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    interval:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    maxEjectionPercent:
                                      format: int32
                                      type: integer
                                    minHealthPercent:
                                      format: int32
                                      type: integer
                                    outlierDetectionHttpErrorCodes:
                                      items:
                                        maximum: 599
                                        minimum: 100
                                        type: integer
                                      type: array
                                    splitExternalLocalOriginErrors:
                                      type: boolean
                                  type: object
                                port:
                                  properties:
                                    number:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                  type: object
                                tls:
                                  properties:
                                    caCertificates:
                                      type: string
                                    caCrl:
                                      type: string
                                    clientCertificate:
                                      type: string
                                    credentialName:
                                      type: string
                                    insecureSkipVerify:
                                      nullable: true
                                      type: boolean
                                    mode:
                                      enum:
                                        - DISABLE
                                        - SIMPLE
                                        - MUTUAL
                                        - ISTIO_MUTUAL
                                      type: string
                                    privateKey:
                                      type: string
                                    sni:
                                      type: string
                                    subjectAltNames:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                              type: object
                            maxItems: 4096
                            type: array
                          proxyProtocol:
                            properties:
                              version:
                                enum:
                                  - V1
                                  - V2
                                type: string
                            type: object
                          retryBudget:
                            properties:
                              budgetInterval:
                                type: string
                              minRetryConcurrency:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              percent:
                                format: double
                                maximum: 100
                                minimum: 0
                                nullable: true
                                type: number
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                          tunnel:
                            properties:
                              protocol:
                                type: string
                              targetHost:
                                type: string
                              targetPort:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            required:
                              - targetHost
                              - targetPort
                            type: object
                        type: object
                    required:
                      - name
                    type: object
                  type: array
                trafficPolicy:
                  properties:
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
                    loadBalancer:
                      oneOf:
                        - not:
                            anyOf:
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                        - required:
                            - simple
                        - required:
                            - consistentHash
                      properties:
                        consistentHash:
                          allOf:
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                - required:
                                    - httpHeaderName
                                - required:
                                    - httpCookie
                                - required:
                                    - useSourceIp
                                - required:
                                    - httpQueryParameterName
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                - required:
                                    - ringHash
                                - required:
                                    - maglev
                          properties:
                            httpCookie:
                              properties:
                                attributes:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  type: array
                                name:
                                  type: string
                                path:
                                  type: string
                                ttl:
                                  type: string
                              required:
                                - name
                              type: object
                            httpHeaderName:
                              type: string
                            httpQueryParameterName:
                              type: string
                            maglev:
                              properties:
                                tableSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            minimumRingSize:
                              minimum: 0
                              type: integer
                            ringHash:
                              properties:
                                minimumRingSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            useSourceIp:
                              type: boolean
                          type: object
                        localityLbSetting:
                          properties:
                            distribute:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    additionalProperties:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                    type: object
                                type: object
                              type: array
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                          type: object
                        simple:
                          enum:
                            - UNSPECIFIED
                            - LEAST_CONN
                            - RANDOM
                            - PASSTHROUGH
                            - ROUND_ROBIN
                            - LEAST_REQUEST
                          type: string
                        warmup:
                          properties:
                            aggression:
                              format: double
                              minimum: 0
                              nullable: true
                              type: number
                            duration:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            minimumPercent:
                              format: double
                              maximum: 100
                              minimum: 0
                              nullable: true
                              type: number
                          required:
                            - duration
                          type: object
                        warmupDurationSecs:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        zoneAwareLbSetting:
                          properties:
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                            minClusterSize:
                              maximum: 4294967295
                              minimum: 1
                              nullable: true
                              type: integer
                          type: object
                      type: object
                    outlierDetection:
                      properties:
                        baseEjectionTime:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        consecutive5xxErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveErrors:
                          format: int32
                          type: integer
                        consecutiveGatewayErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveLocalOriginFailures:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        interval:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxEjectionPercent:
                          format: int32
                          type: integer
                        minHealthPercent:
                          format: int32
                          type: integer
                        outlierDetectionHttpErrorCodes:
                          items:
                            maximum: 599
                            minimum: 100
                            type: integer
                          type: array
                        splitExternalLocalOriginErrors:
                          type: boolean
                      type: object
                    portLevelSettings:
                      items:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          port:
                            properties:
                              number:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                        type: object
                      maxItems: 4096
                      type: array
                    proxyProtocol:
                      properties:
                        version:
                          enum:
                            - V1
                            - V2
                          type: string
                      type: object
                    retryBudget:
                      properties:
                        budgetInterval:
                          type: string
                        minRetryConcurrency:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                        percent:
                          format: double
                          maximum: 100
                          minimum: 0
                          nullable: true
                          type: number
                      type: object
                    tls:
                      properties:
                        caCertificates:
                          type: string
                        caCrl:
                          type: string
                        clientCertificate:
                          type: string
                        credentialName:
                          type: string
                        insecureSkipVerify:
                          nullable: true
                          type: boolean
                        mode:
                          enum:
                            - DISABLE
                            - SIMPLE
                            - MUTUAL
                            - ISTIO_MUTUAL
                          type: string
                        privateKey:
                          type: string
                        sni:
                          type: string
                        subjectAltNames:
                          items:
                            type: string
                          type: array
                      type: object
                    tunnel:
                      properties:
                        protocol:
                          type: string
                        targetHost:
                          type: string
                        targetPort:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                      required:
                        - targetHost
                        - targetPort
                      type: object
                  type: object
                workloadSelector:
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
              required:
                - host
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
    - additionalPrinterColumns:
        - jsonPath: .spec.host
          name: Host
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                exportTo:
                  items:
                    type: string
                  type: array
                host:
                  type: string
                subsets:
                  items:
                    properties:
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                      name:
                        type: string
                      trafficPolicy:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          portLevelSettings:
                            items:
                              properties:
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
                                loadBalancer:
                                  oneOf:
                                    - not:
                                        anyOf:
                                          - required:
                                              - simple
                                          - required:
                                              - consistentHash
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                                  properties:
                                    consistentHash:
                                      allOf:
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - httpHeaderName
                                                  - required:
                                                      - httpCookie
                                                  - required:
                                                      - useSourceIp
                                                  - required:
                                                      - httpQueryParameterName
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                        - oneOf:
                                            - not:
                                                anyOf:
                                                  - required:
                                                      - ringHash
                                                  - required:
                                                      - maglev
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      properties:
                                        httpCookie:
                                          properties:
                                            attributes:
                                              items:
                                                properties:
                                                  name:
                                                    type: string
                                                  value:
                                                    type: string
                                                required:
                                                  - name
                                                type: object
                                              type: array
                                            name:
                                              type: string
                                            path:
                                              type: string
                                            ttl:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        httpHeaderName:
                                          type: string
                                        httpQueryParameterName:
                                          type: string
                                        maglev:
                                          properties:
                                            tableSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        minimumRingSize:
                                          minimum: 0
                                          type: integer
                                        ringHash:
                                          properties:
                                            minimumRingSize:
                                              minimum: 0
                                              type: integer
                                          type: object
                                        useSourceIp:
                                          type: boolean
                                      type: object
                                    localityLbSetting:
                                      properties:
                                        distribute:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                additionalProperties:
                                                  maximum: 4294967295
                                                  minimum: 0
                                                  type: integer
                                                type: object
                                            type: object
                                          type: array
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    simple:
                                      enum:
                                        - UNSPECIFIED
                                        - LEAST_CONN
                                        - RANDOM
                                        - PASSTHROUGH
                                        - ROUND_ROBIN
                                        - LEAST_REQUEST
                                      type: string
                                    warmup:
                                      properties:
                                        aggression:
                                          format: double
                                          minimum: 0
                                          nullable: true
                                          type: number
                                        duration:
                                          type: string
                                          x-kubernetes-validations:
                                            - message: must be a valid duration greater than 1ms
                                              rule: duration(self) >= duration('1ms')
                                        minimumPercent:
                                          format: double
                                          maximum: 100
                                          minimum: 0
                                          nullable: true
                                          type: number
                                      required:
                                        - duration
                                      type: object
                                    warmupDurationSecs:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    zoneAwareLbSetting:
                                      properties:
                                        enabled:
                                          nullable: true
                                          type: boolean
                                        failover:
                                          items:
                                            properties:
                                              from:
                                                type: string
                                              to:
                                                type: string
                                            type: object
                                          type: array
                                        failoverPriority:
                                          items:
                                            type: string
                                          type: array
                                        minClusterSize:
                                          maximum: 4294967295
                                          minimum: 1
                                          nullable: true
                                          type: integer
                                      type: object
                                  type: object
                                outlierDetection:
                                  properties:
                                    baseEjectionTime:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    consecutive5xxErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveErrors:
                                      format: int32
                                      type: integer
                                    consecutiveGatewayErrors:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    consecutiveLocalOriginFailures:
                                      maximum: 4294967295
                                      minimum: 0
                                      nullable: true
                                      type: integer
                                    interval:
                                      type: string
                                      x-kubernetes-validations:
                                        - message: must be a valid duration greater than 1ms
                                          rule: duration(self) >= duration('1ms')
                                    maxEjectionPercent:
                                      format: int32
                                      type: integer
                                    minHealthPercent:
                                      format: int32
                                      type: integer
                                    outlierDetectionHttpErrorCodes:
                                      items:
                                        maximum: 599
                                        minimum: 100
                                        type: integer
                                      type: array
                                    splitExternalLocalOriginErrors:
                                      type: boolean
                                  type: object
                                port:
                                  properties:
                                    number:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                  type: object
                                tls:
                                  properties:
                                    caCertificates:
                                      type: string
                                    caCrl:
                                      type: string
                                    clientCertificate:
                                      type: string
                                    credentialName:
                                      type: string
                                    insecureSkipVerify:
                                      nullable: true
                                      type: boolean
                                    mode:
                                      enum:
                                        - DISABLE
                                        - SIMPLE
                                        - MUTUAL
                                        - ISTIO_MUTUAL
                                      type: string
                                    privateKey:
                                      type: string
                                    sni:
                                      type: string
                                    subjectAltNames:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                              type: object
                            maxItems: 4096
                            type: array
                          proxyProtocol:
                            properties:
                              version:
                                enum:
                                  - V1
                                  - V2
                                type: string
                            type: object
                          retryBudget:
                            properties:
                              budgetInterval:
                                type: string
                              minRetryConcurrency:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              percent:
                                format: double
                                maximum: 100
                                minimum: 0
                                nullable: true
                                type: number
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                          tunnel:
                            properties:
                              protocol:
                                type: string
                              targetHost:
                                type: string
                              targetPort:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            required:
                              - targetHost
                              - targetPort
                            type: object
                        type: object
                    required:
                      - name
                    type: object
                  type: array
                trafficPolicy:
                  properties:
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
                    loadBalancer:
                      oneOf:
                        - not:
                            anyOf:
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                        - required:
                            - simple
                        - required:
                            - consistentHash
                      properties:
                        consistentHash:
                          allOf:
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                - required:
                                    - httpHeaderName
                                - required:
                                    - httpCookie
                                - required:
                                    - useSourceIp
                                - required:
                                    - httpQueryParameterName
                            - oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                - required:
                                    - ringHash
                                - required:
                                    - maglev
                          properties:
                            httpCookie:
                              properties:
                                attributes:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  type: array
                                name:
                                  type: string
                                path:
                                  type: string
                                ttl:
                                  type: string
                              required:
                                - name
                              type: object
                            httpHeaderName:
                              type: string
                            httpQueryParameterName:
                              type: string
                            maglev:
                              properties:
                                tableSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            minimumRingSize:
                              minimum: 0
                              type: integer
                            ringHash:
                              properties:
                                minimumRingSize:
                                  minimum: 0
                                  type: integer
                              type: object
                            useSourceIp:
                              type: boolean
                          type: object
                        localityLbSetting:
                          properties:
                            distribute:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    additionalProperties:
                                      maximum: 4294967295
                                      minimum: 0
                                      type: integer
                                    type: object
                                type: object
                              type: array
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                          type: object
                        simple:
                          enum:
                            - UNSPECIFIED
                            - LEAST_CONN
                            - RANDOM
                            - PASSTHROUGH
                            - ROUND_ROBIN
                            - LEAST_REQUEST
                          type: string
                        warmup:
                          properties:
                            aggression:
                              format: double
                              minimum: 0
                              nullable: true
                              type: number
                            duration:
                              type: string
                              x-kubernetes-validations:
                                - message: must be a valid duration greater than 1ms
                                  rule: duration(self) >= duration('1ms')
                            minimumPercent:
                              format: double
                              maximum: 100
                              minimum: 0
                              nullable: true
                              type: number
                          required:
                            - duration
                          type: object
                        warmupDurationSecs:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        zoneAwareLbSetting:
                          properties:
                            enabled:
                              nullable: true
                              type: boolean
                            failover:
                              items:
                                properties:
                                  from:
                                    type: string
                                  to:
                                    type: string
                                type: object
                              type: array
                            failoverPriority:
                              items:
                                type: string
                              type: array
                            minClusterSize:
                              maximum: 4294967295
                              minimum: 1
                              nullable: true
                              type: integer
                          type: object
                      type: object
                    outlierDetection:
                      properties:
                        baseEjectionTime:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        consecutive5xxErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveErrors:
                          format: int32
                          type: integer
                        consecutiveGatewayErrors:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        consecutiveLocalOriginFailures:
                          maximum: 4294967295
                          minimum: 0
                          nullable: true
                          type: integer
                        interval:
                          type: string
                          x-kubernetes-validations:
                            - message: must be a valid duration greater than 1ms
                              rule: duration(self) >= duration('1ms')
                        maxEjectionPercent:
                          format: int32
                          type: integer
                        minHealthPercent:
                          format: int32
                          type: integer
                        outlierDetectionHttpErrorCodes:
                          items:
                            maximum: 599
                            minimum: 100
                            type: integer
                          type: array
                        splitExternalLocalOriginErrors:
                          type: boolean
                      type: object
                    portLevelSettings:
                      items:
                        properties:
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
                          loadBalancer:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - simple
                                    - required:
                                        - consistentHash
                              - required:
                                  - simple
                              - required:
                                  - consistentHash
                            properties:
                              consistentHash:
                                allOf:
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - httpHeaderName
                                            - required:
                                                - httpCookie
                                            - required:
                                                - useSourceIp
                                            - required:
                                                - httpQueryParameterName
                                      - required:
                                          - httpHeaderName
                                      - required:
                                          - httpCookie
                                      - required:
                                          - useSourceIp
                                      - required:
                                          - httpQueryParameterName
                                  - oneOf:
                                      - not:
                                          anyOf:
                                            - required:
                                                - ringHash
                                            - required:
                                                - maglev
                                      - required:
                                          - ringHash
                                      - required:
                                          - maglev
                                properties:
                                  httpCookie:
                                    properties:
                                      attributes:
                                        items:
                                          properties:
                                            name:
                                              type: string
                                            value:
                                              type: string
                                          required:
                                            - name
                                          type: object
                                        type: array
                                      name:
                                        type: string
                                      path:
                                        type: string
                                      ttl:
                                        type: string
                                    required:
                                      - name
                                    type: object
                                  httpHeaderName:
                                    type: string
                                  httpQueryParameterName:
                                    type: string
                                  maglev:
                                    properties:
                                      tableSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  minimumRingSize:
                                    minimum: 0
                                    type: integer
                                  ringHash:
                                    properties:
                                      minimumRingSize:
                                        minimum: 0
                                        type: integer
                                    type: object
                                  useSourceIp:
                                    type: boolean
                                type: object
                              localityLbSetting:
                                properties:
                                  distribute:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          additionalProperties:
                                            maximum: 4294967295
                                            minimum: 0
                                            type: integer
                                          type: object
                                      type: object
                                    type: array
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              simple:
                                enum:
                                  - UNSPECIFIED
                                  - LEAST_CONN
                                  - RANDOM
                                  - PASSTHROUGH
                                  - ROUND_ROBIN
                                  - LEAST_REQUEST
                                type: string
                              warmup:
                                properties:
                                  aggression:
                                    format: double
                                    minimum: 0
                                    nullable: true
                                    type: number
                                  duration:
                                    type: string
                                    x-kubernetes-validations:
                                      - message: must be a valid duration greater than 1ms
                                        rule: duration(self) >= duration('1ms')
                                  minimumPercent:
                                    format: double
                                    maximum: 100
                                    minimum: 0
                                    nullable: true
                                    type: number
                                required:
                                  - duration
                                type: object
                              warmupDurationSecs:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              zoneAwareLbSetting:
                                properties:
                                  enabled:
                                    nullable: true
                                    type: boolean
                                  failover:
                                    items:
                                      properties:
                                        from:
                                          type: string
                                        to:
                                          type: string
                                      type: object
                                    type: array
                                  failoverPriority:
                                    items:
                                      type: string
                                    type: array
                                  minClusterSize:
                                    maximum: 4294967295
                                    minimum: 1
                                    nullable: true
                                    type: integer
                                type: object
                            type: object
                          outlierDetection:
                            properties:
                              baseEjectionTime:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              consecutive5xxErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveErrors:
                                format: int32
                                type: integer
                              consecutiveGatewayErrors:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              consecutiveLocalOriginFailures:
                                maximum: 4294967295
                                minimum: 0
                                nullable: true
                                type: integer
                              interval:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              maxEjectionPercent:
                                format: int32
                                type: integer
                              minHealthPercent:
                                format: int32
                                type: integer
                              outlierDetectionHttpErrorCodes:
                                items:
                                  maximum: 599
                                  minimum: 100
                                  type: integer
                                type: array
                              splitExternalLocalOriginErrors:
                                type: boolean
                            type: object
                          port:
                            properties:
                              number:
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                            type: object
                          tls:
                            properties:
                              caCertificates:
                                type: string
                              caCrl:
                                type: string
                              clientCertificate:
                                type: string
                              credentialName:
                                type: string
                              insecureSkipVerify:
                                nullable: true
                                type: boolean
                              mode:
                                enum:
                                  - DISABLE
                                  - SIMPLE
                                  - MUTUAL
                                  - ISTIO_MUTUAL
                                type: string
                              privateKey:
                                type: string
                              sni:
                                type: string
                              subjectAltNames:
                                items:
                                  type: string
                                type: array
                            type: object
                        type: object
                      maxItems: 4096
                      type: array
                    proxyProtocol:
                      properties:
                        version:
                          enum:
                            - V1
                            - V2
                          type: string
                      type: object
                    retryBudget:
                      properties:
                        budgetInterval:
                          type: string
                        minRetryConcurrency:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                        percent:
                          format: double
                          maximum: 100
                          minimum: 0
                          nullable: true
                          type: number
                      type: object
                    tls:
                      properties:
                        caCertificates:
                          type: string
                        caCrl:
                          type: string
                        clientCertificate:
                          type: string
                        credentialName:
                          type: string
                        insecureSkipVerify:
                          nullable: true
                          type: boolean
                        mode:
                          enum:
                            - DISABLE
                            - SIMPLE
                            - MUTUAL
                            - ISTIO_MUTUAL
                          type: string
                        privateKey:
                          type: string
                        sni:
                          type: string
                        subjectAltNames:
                          items:
                            type: string
                          type: array
                      type: object
                    tunnel:
                      properties:
                        protocol:
                          type: string
                        targetHost:
                          type: string
                        targetPort:
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                      required:
                        - targetHost
                        - targetPort
                      type: object
                  type: object
                workloadSelector:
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
              required:
                - host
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
