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
  name: virtualservices.networking.istio.io
spec:
  group: networking.istio.io
  names:
    categories:
      - istio-io
      - networking-istio-io
    kind: VirtualService
    listKind: VirtualServiceList
    plural: virtualservices
    shortNames:
      - vs
    singular: virtualservice
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.gateways
          name: Gateways
          type: string
        - jsonPath: .spec.hosts
          name: Hosts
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
                gateways:
                  items:
                    type: string
                  type: array
                hosts:
                  items:
                    type: string
                  type: array
                http:
                  items:
                    properties:
                      corsPolicy:
                        properties:
                          allowCredentials:
                            nullable: true
                            type: boolean
                          allowHeaders:
                            items:
                              type: string
                            type: array
                          allowMethods:
                            items:
                              type: string
                            type: array
                          allowOrigin:
                            items:
                              type: string
                            type: array
                          allowOrigins:
                            items:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            type: array
                          exposeHeaders:
                            items:
                              type: string
                            type: array
                          maxAge:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          unmatchedPreflights:
                            enum:
                              - UNSPECIFIED
                              - FORWARD
                              - IGNORE
                            type: string
                        type: object
                      delegate:
                        properties:
                          name:
                            type: string
                          namespace:
                            type: string
                        type: object
                      directResponse:
                        properties:
                          body:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - string
                                    - required:
                                        - bytes
                              - required:
                                  - string
                              - required:
                                  - bytes
                            properties:
                              bytes:
                                format: byte
                                type: string
                              string:
                                type: string
                            type: object
                          status:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - status
                        type: object
                      fault:
                        properties:
                          abort:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - httpStatus
                                    - required:
                                        - grpcStatus
                                    - required:
                                        - http2Error
                              - required:
                                  - httpStatus
                              - required:
                                  - grpcStatus
                              - required:
                                  - http2Error
                            properties:
                              grpcStatus:
                                type: string
                              http2Error:
                                type: string
                              httpStatus:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                          delay:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - fixedDelay
                                    - required:
                                        - exponentialDelay
                              - required:
                                  - fixedDelay
                              - required:
                                  - exponentialDelay
                            properties:
                              exponentialDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              fixedDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              percent:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                        type: object
                      headers:
                        properties:
                          request:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          response:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                        type: object
                      match:
                        items:
                          properties:
                            authority:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            gateways:
                              items:
                                type: string
                              type: array
                            headers:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            ignoreUriCase:
                              type: boolean
                            method:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            name:
                              type: string
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            queryParams:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            scheme:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            statPrefix:
                              type: string
                            uri:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            withoutHeaders:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                          type: object
                        type: array
                      mirror:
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
                      mirror_percent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercentage:
                        properties:
                          value:
                            format: double
                            type: number
                        type: object
                      mirrors:
                        items:
                          properties:
                            destination:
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
                            percentage:
                              properties:
                                value:
                                  format: double
                                  type: number
                              type: object
                          required:
                            - destination
                          type: object
                        type: array
                      name:
                        type: string
                      redirect:
                        oneOf:
                          - not:
                              anyOf:
                                - required:
                                    - port
                                - required:
                                    - derivePort
                          - required:
                              - port
                          - required:
                              - derivePort
                        properties:
                          authority:
                            type: string
                          derivePort:
                            enum:
                              - FROM_PROTOCOL_DEFAULT
                              - FROM_REQUEST_PORT
                            type: string
                          port:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          prefixRewrite:
                            type: string
                          redirectCode:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          scheme:
                            type: string
                          uri:
                            type: string
                        type: object
                      retries:
                        properties:
                          attempts:
                            format: int32
                            type: integer
                          backoff:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          perTryTimeout:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          retryIgnorePreviousHosts:
                            nullable: true
                            type: boolean
                          retryOn:
                            type: string
                          retryRemoteLocalities:
                            nullable: true
                            type: boolean
                        type: object
                      rewrite:
                        properties:
                          authority:
                            type: string
                          uri:
                            type: string
                          uriRegexRewrite:
                            properties:
                              match:
                                type: string
                              rewrite:
                                type: string
                            type: object
                        type: object
                      route:
                        items:
                          properties:
                            destination:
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
                            headers:
                              properties:
                                request:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                response:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                              type: object
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                      timeout:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                  type: array
                tcp:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            sourceSubnet:
                              type: string
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    type: object
                  type: array
                tls:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sniHosts:
                              items:
                                type: string
                              type: array
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                          required:
                            - sniHosts
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    required:
                      - match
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
    - additionalPrinterColumns:
        - jsonPath: .spec.gateways
          name: Gateways
          type: string
        - jsonPath: .spec.hosts
          name: Hosts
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
                gateways:
                  items:
                    type: string
                  type: array
                hosts:
                  items:
                    type: string
                  type: array
                http:
                  items:
                    properties:
                      corsPolicy:
                        properties:
                          allowCredentials:
                            nullable: true
                            type: boolean
                          allowHeaders:
                            items:
                              type: string
                            type: array
                          allowMethods:
                            items:
                              type: string
                            type: array
                          allowOrigin:
                            items:
                              type: string
                            type: array
                          allowOrigins:
                            items:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            type: array
                          exposeHeaders:
                            items:
                              type: string
                            type: array
                          maxAge:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          unmatchedPreflights:
                            enum:
                              - UNSPECIFIED
                              - FORWARD
                              - IGNORE
                            type: string
                        type: object
                      delegate:
                        properties:
                          name:
                            type: string
                          namespace:
                            type: string
                        type: object
                      directResponse:
                        properties:
                          body:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - string
                                    - required:
                                        - bytes
                              - required:
                                  - string
                              - required:
                                  - bytes
                            properties:
                              bytes:
                                format: byte
                                type: string
                              string:
                                type: string
                            type: object
                          status:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - status
                        type: object
                      fault:
                        properties:
                          abort:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - httpStatus
                                    - required:
                                        - grpcStatus
                                    - required:
                                        - http2Error
                              - required:
                                  - httpStatus
                              - required:
                                  - grpcStatus
                              - required:
                                  - http2Error
                            properties:
                              grpcStatus:
                                type: string
                              http2Error:
                                type: string
                              httpStatus:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                          delay:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - fixedDelay
                                    - required:
                                        - exponentialDelay
                              - required:
                                  - fixedDelay
                              - required:
                                  - exponentialDelay
                            properties:
                              exponentialDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              fixedDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              percent:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                        type: object
                      headers:
                        properties:
                          request:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          response:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                        type: object
                      match:
                        items:
                          properties:
                            authority:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            gateways:
                              items:
                                type: string
                              type: array
                            headers:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            ignoreUriCase:
                              type: boolean
                            method:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            name:
                              type: string
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            queryParams:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            scheme:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            statPrefix:
                              type: string
                            uri:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            withoutHeaders:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                          type: object
                        type: array
                      mirror:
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
                      mirror_percent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercentage:
                        properties:
                          value:
                            format: double
                            type: number
                        type: object
                      mirrors:
                        items:
                          properties:
                            destination:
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
                            percentage:
                              properties:
                                value:
                                  format: double
                                  type: number
                              type: object
                          required:
                            - destination
                          type: object
                        type: array
                      name:
                        type: string
                      redirect:
                        oneOf:
                          - not:
                              anyOf:
                                - required:
                                    - port
                                - required:
                                    - derivePort
                          - required:
                              - port
                          - required:
                              - derivePort
                        properties:
                          authority:
                            type: string
                          derivePort:
                            enum:
                              - FROM_PROTOCOL_DEFAULT
                              - FROM_REQUEST_PORT
                            type: string
                          port:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          prefixRewrite:
                            type: string
                          redirectCode:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          scheme:
                            type: string
                          uri:
                            type: string
                        type: object
                      retries:
                        properties:
                          attempts:
                            format: int32
                            type: integer
                          backoff:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          perTryTimeout:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          retryIgnorePreviousHosts:
                            nullable: true
                            type: boolean
                          retryOn:
                            type: string
                          retryRemoteLocalities:
                            nullable: true
                            type: boolean
                        type: object
                      rewrite:
                        properties:
                          authority:
                            type: string
                          uri:
                            type: string
                          uriRegexRewrite:
                            properties:
                              match:
                                type: string
                              rewrite:
                                type: string
                            type: object
                        type: object
                      route:
                        items:
                          properties:
                            destination:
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
                            headers:
                              properties:
                                request:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                response:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                              type: object
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                      timeout:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                  type: array
                tcp:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            sourceSubnet:
                              type: string
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    type: object
                  type: array
                tls:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sniHosts:
                              items:
                                type: string
                              type: array
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                          required:
                            - sniHosts
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    required:
                      - match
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
    - additionalPrinterColumns:
        - jsonPath: .spec.gateways
          name: Gateways
          type: string
        - jsonPath: .spec.hosts
          name: Hosts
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
                gateways:
                  items:
                    type: string
                  type: array
                hosts:
                  items:
                    type: string
                  type: array
                http:
                  items:
                    properties:
                      corsPolicy:
                        properties:
                          allowCredentials:
                            nullable: true
                            type: boolean
                          allowHeaders:
                            items:
                              type: string
                            type: array
                          allowMethods:
                            items:
                              type: string
                            type: array
                          allowOrigin:
                            items:
                              type: string
                            type: array
                          allowOrigins:
                            items:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            type: array
                          exposeHeaders:
                            items:
                              type: string
                            type: array
                          maxAge:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          unmatchedPreflights:
                            enum:
                              - UNSPECIFIED
                              - FORWARD
                              - IGNORE
                            type: string
                        type: object
                      delegate:
                        properties:
                          name:
                            type: string
                          namespace:
                            type: string
                        type: object
                      directResponse:
                        properties:
                          body:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - string
                                    - required:
                                        - bytes
                              - required:
                                  - string
                              - required:
                                  - bytes
                            properties:
                              bytes:
                                format: byte
                                type: string
                              string:
                                type: string
                            type: object
                          status:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                        required:
                          - status
                        type: object
                      fault:
                        properties:
                          abort:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - httpStatus
                                    - required:
                                        - grpcStatus
                                    - required:
                                        - http2Error
                              - required:
                                  - httpStatus
                              - required:
                                  - grpcStatus
                              - required:
                                  - http2Error
                            properties:
                              grpcStatus:
                                type: string
                              http2Error:
                                type: string
                              httpStatus:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                          delay:
                            oneOf:
                              - not:
                                  anyOf:
                                    - required:
                                        - fixedDelay
                                    - required:
                                        - exponentialDelay
                              - required:
                                  - fixedDelay
                              - required:
                                  - exponentialDelay
                            properties:
                              exponentialDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              fixedDelay:
                                type: string
                                x-kubernetes-validations:
                                  - message: must be a valid duration greater than 1ms
                                    rule: duration(self) >= duration('1ms')
                              percent:
                                format: int32
                                type: integer
                              percentage:
                                properties:
                                  value:
                                    format: double
                                    type: number
                                type: object
                            type: object
                        type: object
                      headers:
                        properties:
                          request:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          response:
                            properties:
                              add:
                                additionalProperties:
                                  type: string
                                type: object
                              remove:
                                items:
                                  type: string
                                type: array
                              set:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                        type: object
                      match:
                        items:
                          properties:
                            authority:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            gateways:
                              items:
                                type: string
                              type: array
                            headers:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            ignoreUriCase:
                              type: boolean
                            method:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            name:
                              type: string
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            queryParams:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                            scheme:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            statPrefix:
                              type: string
                            uri:
                              oneOf:
                                - not:
                                    anyOf:
                                      - required:
                                          - exact
                                      - required:
                                          - prefix
                                      - required:
                                          - regex
                                - required:
                                    - exact
                                - required:
                                    - prefix
                                - required:
                                    - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                              type: object
                            withoutHeaders:
                              additionalProperties:
                                oneOf:
                                  - not:
                                      anyOf:
                                        - required:
                                            - exact
                                        - required:
                                            - prefix
                                        - required:
                                            - regex
                                  - required:
                                      - exact
                                  - required:
                                      - prefix
                                  - required:
                                      - regex
                                properties:
                                  exact:
                                    type: string
                                  prefix:
                                    type: string
                                  regex:
                                    type: string
                                type: object
                              type: object
                          type: object
                        type: array
                      mirror:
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
                      mirror_percent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercent:
                        maximum: 4294967295
                        minimum: 0
                        nullable: true
                        type: integer
                      mirrorPercentage:
                        properties:
                          value:
                            format: double
                            type: number
                        type: object
                      mirrors:
                        items:
                          properties:
                            destination:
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
                            percentage:
                              properties:
                                value:
                                  format: double
                                  type: number
                              type: object
                          required:
                            - destination
                          type: object
                        type: array
                      name:
                        type: string
                      redirect:
                        oneOf:
                          - not:
                              anyOf:
                                - required:
                                    - port
                                - required:
                                    - derivePort
                          - required:
                              - port
                          - required:
                              - derivePort
                        properties:
                          authority:
                            type: string
                          derivePort:
                            enum:
                              - FROM_PROTOCOL_DEFAULT
                              - FROM_REQUEST_PORT
                            type: string
                          port:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          prefixRewrite:
                            type: string
                          redirectCode:
                            maximum: 4294967295
                            minimum: 0
                            type: integer
                          scheme:
                            type: string
                          uri:
                            type: string
                        type: object
                      retries:
                        properties:
                          attempts:
                            format: int32
                            type: integer
                          backoff:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          perTryTimeout:
                            type: string
                            x-kubernetes-validations:
                              - message: must be a valid duration greater than 1ms
                                rule: duration(self) >= duration('1ms')
                          retryIgnorePreviousHosts:
                            nullable: true
                            type: boolean
                          retryOn:
                            type: string
                          retryRemoteLocalities:
                            nullable: true
                            type: boolean
                        type: object
                      rewrite:
                        properties:
                          authority:
                            type: string
                          uri:
                            type: string
                          uriRegexRewrite:
                            properties:
                              match:
                                type: string
                              rewrite:
                                type: string
                            type: object
                        type: object
                      route:
                        items:
                          properties:
                            destination:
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
                            headers:
                              properties:
                                request:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                response:
                                  properties:
                                    add:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    remove:
                                      items:
                                        type: string
                                      type: array
                                    set:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                              type: object
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                      timeout:
                        type: string
                        x-kubernetes-validations:
                          - message: must be a valid duration greater than 1ms
                            rule: duration(self) >= duration('1ms')
                    type: object
                  type: array
                tcp:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                            sourceSubnet:
                              type: string
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    type: object
                  type: array
                tls:
                  items:
                    properties:
                      match:
                        items:
                          properties:
                            destinationSubnets:
                              items:
                                type: string
                              type: array
                            gateways:
                              items:
                                type: string
                              type: array
                            port:
                              maximum: 4294967295
                              minimum: 0
                              type: integer
                            sniHosts:
                              items:
                                type: string
                              type: array
                            sourceLabels:
                              additionalProperties:
                                type: string
                              type: object
                            sourceNamespace:
                              type: string
                          required:
                            - sniHosts
                          type: object
                        type: array
                      route:
                        items:
                          properties:
                            destination:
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
                            weight:
                              format: int32
                              type: integer
                          required:
                            - destination
                          type: object
                        type: array
                    required:
                      - match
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
