# From github.com/prometheus-operator/prometheus-operator 0.93.1, under the Apache License 2.0. Changed: it has no descriptions. `npm run definitions` writes it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
    operator.prometheus.io/version: 0.93.1
  name: alertmanagerconfigs.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  names:
    categories:
      - prometheus-operator
    kind: AlertmanagerConfig
    listKind: AlertmanagerConfigList
    plural: alertmanagerconfigs
    shortNames:
      - amcfg
    singular: alertmanagerconfig
  scope: Namespaced
  versions:
    - name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              properties:
                inhibitRules:
                  items:
                    properties:
                      equal:
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      sourceMatch:
                        items:
                          properties:
                            matchType:
                              enum:
                                - "!="
                                - "="
                                - "=~"
                                - "!~"
                              type: string
                            name:
                              minLength: 1
                              type: string
                            regex:
                              type: boolean
                            value:
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      targetMatch:
                        items:
                          properties:
                            matchType:
                              enum:
                                - "!="
                                - "="
                                - "=~"
                                - "!~"
                              type: string
                            name:
                              minLength: 1
                              type: string
                            regex:
                              type: boolean
                            value:
                              type: string
                          required:
                            - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  type: array
                  x-kubernetes-list-type: atomic
                muteTimeIntervals:
                  items:
                    properties:
                      name:
                        type: string
                      timeIntervals:
                        items:
                          properties:
                            daysOfMonth:
                              items:
                                properties:
                                  end:
                                    maximum: 31
                                    minimum: -31
                                    type: integer
                                  start:
                                    maximum: 31
                                    minimum: -31
                                    type: integer
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            months:
                              items:
                                pattern: ^((?i)january|february|march|april|may|june|july|august|september|october|november|december|1[0-2]|[1-9])(?:((:((?i)january|february|march|april|may|june|july|august|september|october|november|december|1[0-2]|[1-9]))$)|$)
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            times:
                              items:
                                properties:
                                  endTime:
                                    pattern: ^((([01][0-9])|(2[0-3])):[0-5][0-9])$|(^24:00$)
                                    type: string
                                  startTime:
                                    pattern: ^((([01][0-9])|(2[0-3])):[0-5][0-9])$|(^24:00$)
                                    type: string
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            weekdays:
                              items:
                                pattern: ^((?i)sun|mon|tues|wednes|thurs|fri|satur)day(?:((:(sun|mon|tues|wednes|thurs|fri|satur)day)$)|$)
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            years:
                              items:
                                pattern: ^2\d{3}(?::2\d{3}|$)
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                      - name
                    type: object
                  type: array
                  x-kubernetes-list-type: atomic
                receivers:
                  items:
                    properties:
                      discordConfigs:
                        items:
                          properties:
                            apiURL:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            avatarURL:
                              pattern: ^https?://.+$
                              type: string
                            content:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              type: string
                            sendResolved:
                              type: boolean
                            title:
                              type: string
                            username:
                              minLength: 1
                              type: string
                          required:
                            - apiURL
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      emailConfigs:
                        items:
                          properties:
                            authIdentity:
                              minLength: 1
                              type: string
                            authPassword:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            authSecret:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            authUsername:
                              minLength: 1
                              type: string
                            forceImplicitTLS:
                              type: boolean
                            from:
                              minLength: 1
                              type: string
                            headers:
                              items:
                                properties:
                                  key:
                                    minLength: 1
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - key
                                  - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            hello:
                              minLength: 1
                              type: string
                            html:
                              type: string
                            requireTLS:
                              type: boolean
                            sendResolved:
                              type: boolean
                            smarthost:
                              minLength: 1
                              type: string
                            text:
                              minLength: 1
                              type: string
                            threading:
                              properties:
                                threadByDate:
                                  enum:
                                    - Daily
                                    - None
                                  type: string
                              required:
                                - threadByDate
                              type: object
                            tlsConfig:
                              properties:
                                ca:
                                  properties:
                                    configMap:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    secret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                cert:
                                  properties:
                                    configMap:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    secret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                insecureSkipVerify:
                                  type: boolean
                                keySecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                maxVersion:
                                  enum:
                                    - TLS10
                                    - TLS11
                                    - TLS12
                                    - TLS13
                                  type: string
                                minVersion:
                                  enum:
                                    - TLS10
                                    - TLS11
                                    - TLS12
                                    - TLS13
                                  type: string
                                serverName:
                                  type: string
                              type: object
                            to:
                              minLength: 1
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      msteamsConfigs:
                        items:
                          properties:
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            sendResolved:
                              type: boolean
                            summary:
                              type: string
                            text:
                              type: string
                            title:
                              type: string
                            webhookUrl:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                            - webhookUrl
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      msteamsv2Configs:
                        items:
                          properties:
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            sendResolved:
                              type: boolean
                            text:
                              minLength: 1
                              type: string
                            title:
                              minLength: 1
                              type: string
                            webhookURL:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      name:
                        minLength: 1
                        type: string
                      opsgenieConfigs:
                        items:
                          properties:
                            actions:
                              minLength: 1
                              type: string
                            apiKey:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            apiURL:
                              pattern: ^https?://.+$
                              type: string
                            description:
                              minLength: 1
                              type: string
                            details:
                              items:
                                properties:
                                  key:
                                    minLength: 1
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - key
                                  - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            entity:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              minLength: 1
                              type: string
                            note:
                              minLength: 1
                              type: string
                            priority:
                              minLength: 1
                              type: string
                            responders:
                              items:
                                properties:
                                  id:
                                    minLength: 1
                                    type: string
                                  name:
                                    minLength: 1
                                    type: string
                                  type:
                                    enum:
                                      - team
                                      - teams
                                      - user
                                      - escalation
                                      - schedule
                                    minLength: 1
                                    type: string
                                  username:
                                    minLength: 1
                                    type: string
                                required:
                                  - type
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            sendResolved:
                              type: boolean
                            source:
                              minLength: 1
                              type: string
                            tags:
                              minLength: 1
                              type: string
                            updateAlerts:
                              type: boolean
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      pagerdutyConfigs:
                        items:
                          properties:
                            class:
                              minLength: 1
                              type: string
                            client:
                              minLength: 1
                              type: string
                            clientURL:
                              type: string
                            component:
                              minLength: 1
                              type: string
                            description:
                              minLength: 1
                              type: string
                            details:
                              items:
                                properties:
                                  key:
                                    minLength: 1
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - key
                                  - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            group:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            pagerDutyImageConfigs:
                              items:
                                properties:
                                  alt:
                                    minLength: 1
                                    type: string
                                  href:
                                    type: string
                                  src:
                                    minLength: 1
                                    type: string
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            pagerDutyLinkConfigs:
                              items:
                                properties:
                                  alt:
                                    minLength: 1
                                    type: string
                                  href:
                                    type: string
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            routingKey:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            sendResolved:
                              type: boolean
                            serviceKey:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            severity:
                              minLength: 1
                              type: string
                            source:
                              minLength: 1
                              type: string
                            timeout:
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            url:
                              pattern: ^https?://.+$
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      pushoverConfigs:
                        items:
                          properties:
                            device:
                              minLength: 1
                              type: string
                            expire:
                              pattern: ^(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?$
                              type: string
                            html:
                              type: boolean
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              minLength: 1
                              type: string
                            monospace:
                              type: boolean
                            priority:
                              minLength: 1
                              type: string
                            retry:
                              pattern: ^(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?$
                              type: string
                            sendResolved:
                              type: boolean
                            sound:
                              minLength: 1
                              type: string
                            title:
                              minLength: 1
                              type: string
                            token:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            tokenFile:
                              minLength: 1
                              type: string
                            ttl:
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            url:
                              type: string
                            urlTitle:
                              minLength: 1
                              type: string
                            userKey:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            userKeyFile:
                              minLength: 1
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      rocketchatConfigs:
                        items:
                          properties:
                            actions:
                              items:
                                properties:
                                  msg:
                                    minLength: 1
                                    type: string
                                  text:
                                    minLength: 1
                                    type: string
                                  url:
                                    type: string
                                type: object
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            apiURL:
                              pattern: ^https?://.+$
                              type: string
                            channel:
                              minLength: 1
                              type: string
                            color:
                              minLength: 1
                              type: string
                            emoji:
                              minLength: 1
                              type: string
                            fields:
                              items:
                                properties:
                                  short:
                                    type: boolean
                                  title:
                                    minLength: 1
                                    type: string
                                  value:
                                    minLength: 1
                                    type: string
                                type: object
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            iconURL:
                              type: string
                            imageURL:
                              type: string
                            linkNames:
                              type: boolean
                            sendResolved:
                              type: boolean
                            shortFields:
                              type: boolean
                            text:
                              minLength: 1
                              type: string
                            thumbURL:
                              type: string
                            title:
                              minLength: 1
                              type: string
                            titleLink:
                              minLength: 1
                              type: string
                            token:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            tokenID:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                          required:
                            - token
                            - tokenID
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      slackConfigs:
                        items:
                          properties:
                            actions:
                              items:
                                properties:
                                  confirm:
                                    properties:
                                      dismissText:
                                        minLength: 1
                                        type: string
                                      okText:
                                        minLength: 1
                                        type: string
                                      text:
                                        minLength: 1
                                        type: string
                                      title:
                                        minLength: 1
                                        type: string
                                    required:
                                      - text
                                    type: object
                                  name:
                                    minLength: 1
                                    type: string
                                  style:
                                    minLength: 1
                                    type: string
                                  text:
                                    minLength: 1
                                    type: string
                                  type:
                                    minLength: 1
                                    type: string
                                  url:
                                    type: string
                                  value:
                                    minLength: 1
                                    type: string
                                required:
                                  - text
                                  - type
                                type: object
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            apiURL:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            callbackId:
                              minLength: 1
                              type: string
                            channel:
                              minLength: 1
                              type: string
                            color:
                              minLength: 1
                              type: string
                            fallback:
                              minLength: 1
                              type: string
                            fields:
                              items:
                                properties:
                                  short:
                                    type: boolean
                                  title:
                                    minLength: 1
                                    type: string
                                  value:
                                    minLength: 1
                                    type: string
                                required:
                                  - title
                                  - value
                                type: object
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            footer:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            iconEmoji:
                              minLength: 1
                              type: string
                            iconURL:
                              type: string
                            imageURL:
                              type: string
                            linkNames:
                              type: boolean
                            messageText:
                              minLength: 1
                              type: string
                            mrkdwnIn:
                              items:
                                minLength: 1
                                type: string
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            pretext:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                            shortFields:
                              type: boolean
                            text:
                              minLength: 1
                              type: string
                            thumbURL:
                              type: string
                            timeout:
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            title:
                              minLength: 1
                              type: string
                            titleLink:
                              type: string
                            updateMessage:
                              type: boolean
                            username:
                              minLength: 1
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      snsConfigs:
                        items:
                          properties:
                            apiURL:
                              type: string
                            attributes:
                              additionalProperties:
                                type: string
                              type: object
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              minLength: 1
                              type: string
                            phoneNumber:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                            sigv4:
                              properties:
                                accessKey:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                externalId:
                                  minLength: 1
                                  type: string
                                profile:
                                  type: string
                                region:
                                  type: string
                                roleArn:
                                  type: string
                                secretKey:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                useFIPSSTSEndpoint:
                                  type: boolean
                              type: object
                              x-kubernetes-validations:
                                - message: externalId can only be used when roleArn is specified
                                  rule: "!has(self.externalId) || has(self.roleArn)"
                            subject:
                              minLength: 1
                              type: string
                            targetARN:
                              minLength: 1
                              type: string
                            topicARN:
                              minLength: 1
                              type: string
                            useAWSHTTPClient:
                              type: boolean
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      telegramConfigs:
                        items:
                          properties:
                            apiURL:
                              pattern: ^https?://.+$
                              type: string
                            botToken:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            botTokenFile:
                              type: string
                            chatID:
                              format: int64
                              type: integer
                            disableNotifications:
                              type: boolean
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              type: string
                            messageThreadID:
                              format: int64
                              type: integer
                            parseMode:
                              enum:
                                - MarkdownV2
                                - Markdown
                                - HTML
                              type: string
                            sendResolved:
                              type: boolean
                          required:
                            - chatID
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      victoropsConfigs:
                        items:
                          properties:
                            apiKey:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            apiUrl:
                              pattern: ^https?://.+$
                              type: string
                            customFields:
                              items:
                                properties:
                                  key:
                                    minLength: 1
                                    type: string
                                  value:
                                    type: string
                                required:
                                  - key
                                  - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            entityDisplayName:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            messageType:
                              minLength: 1
                              type: string
                            monitoringTool:
                              minLength: 1
                              type: string
                            routingKey:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                            stateMessage:
                              minLength: 1
                              type: string
                          required:
                            - routingKey
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      webexConfigs:
                        items:
                          properties:
                            apiURL:
                              pattern: ^https?://.+$
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              type: string
                            roomID:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                          required:
                            - roomID
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      webhookConfigs:
                        items:
                          properties:
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            maxAlerts:
                              format: int32
                              minimum: 0
                              type: integer
                            payload:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                            timeout:
                              pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                              type: string
                            url:
                              type: string
                            urlSecret:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      wechatConfigs:
                        items:
                          properties:
                            agentID:
                              minLength: 1
                              type: string
                            apiSecret:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                                - key
                              type: object
                              x-kubernetes-map-type: atomic
                            apiURL:
                              pattern: ^https?://.+$
                              type: string
                            corpID:
                              minLength: 1
                              type: string
                            httpConfig:
                              properties:
                                authorization:
                                  properties:
                                    credentials:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type:
                                      type: string
                                  type: object
                                basicAuth:
                                  properties:
                                    password:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    username:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                  type: object
                                bearerTokenSecret:
                                  properties:
                                    key:
                                      type: string
                                    name:
                                      default: ""
                                      type: string
                                    optional:
                                      type: boolean
                                  required:
                                    - key
                                  type: object
                                  x-kubernetes-map-type: atomic
                                enableHttp2:
                                  type: boolean
                                followRedirects:
                                  type: boolean
                                noProxy:
                                  type: string
                                oauth2:
                                  properties:
                                    clientId:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    clientSecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    endpointParams:
                                      additionalProperties:
                                        type: string
                                      type: object
                                    noProxy:
                                      type: string
                                    proxyConnectHeader:
                                      additionalProperties:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        type: array
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    proxyFromEnvironment:
                                      type: boolean
                                    proxyUrl:
                                      pattern: ^(http|https|socks5)://.+$
                                      type: string
                                    scopes:
                                      items:
                                        type: string
                                      type: array
                                    tlsConfig:
                                      properties:
                                        ca:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        cert:
                                          properties:
                                            configMap:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                            secret:
                                              properties:
                                                key:
                                                  type: string
                                                name:
                                                  default: ""
                                                  type: string
                                                optional:
                                                  type: boolean
                                              required:
                                                - key
                                              type: object
                                              x-kubernetes-map-type: atomic
                                          type: object
                                        insecureSkipVerify:
                                          type: boolean
                                        keySecret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        maxVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        minVersion:
                                          enum:
                                            - TLS10
                                            - TLS11
                                            - TLS12
                                            - TLS13
                                          type: string
                                        serverName:
                                          type: string
                                      type: object
                                    tokenUrl:
                                      pattern: ^(http|https)://.+$
                                      type: string
                                  required:
                                    - clientId
                                    - clientSecret
                                    - tokenUrl
                                  type: object
                                proxyConnectHeader:
                                  additionalProperties:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    type: array
                                  type: object
                                  x-kubernetes-map-type: atomic
                                proxyFromEnvironment:
                                  type: boolean
                                proxyURL:
                                  type: string
                                proxyUrl:
                                  pattern: ^(http|https|socks5)://.+$
                                  type: string
                                tlsConfig:
                                  properties:
                                    ca:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    cert:
                                      properties:
                                        configMap:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        secret:
                                          properties:
                                            key:
                                              type: string
                                            name:
                                              default: ""
                                              type: string
                                            optional:
                                              type: boolean
                                          required:
                                            - key
                                          type: object
                                          x-kubernetes-map-type: atomic
                                      type: object
                                    insecureSkipVerify:
                                      type: boolean
                                    keySecret:
                                      properties:
                                        key:
                                          type: string
                                        name:
                                          default: ""
                                          type: string
                                        optional:
                                          type: boolean
                                      required:
                                        - key
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    maxVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    minVersion:
                                      enum:
                                        - TLS10
                                        - TLS11
                                        - TLS12
                                        - TLS13
                                      type: string
                                    serverName:
                                      type: string
                                  type: object
                              type: object
                            message:
                              minLength: 1
                              type: string
                            messageType:
                              minLength: 1
                              type: string
                            sendResolved:
                              type: boolean
                            toParty:
                              minLength: 1
                              type: string
                            toTag:
                              minLength: 1
                              type: string
                            toUser:
                              minLength: 1
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                      - name
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-list-type: map
                route:
                  properties:
                    activeTimeIntervals:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: set
                    continue:
                      type: boolean
                    groupBy:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: set
                    groupInterval:
                      minLength: 1
                      pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                      type: string
                    groupWait:
                      minLength: 1
                      pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                      type: string
                    matchers:
                      items:
                        properties:
                          matchType:
                            enum:
                              - "!="
                              - "="
                              - "=~"
                              - "!~"
                            type: string
                          name:
                            minLength: 1
                            type: string
                          regex:
                            type: boolean
                          value:
                            type: string
                        required:
                          - name
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    muteTimeIntervals:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: set
                    receiver:
                      type: string
                    repeatInterval:
                      minLength: 1
                      pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                      type: string
                    routes:
                      items:
                        x-kubernetes-preserve-unknown-fields: true
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
              type: object
            status:
              properties:
                bindings:
                  items:
                    properties:
                      conditions:
                        items:
                          properties:
                            lastTransitionTime:
                              format: date-time
                              type: string
                            message:
                              type: string
                            observedGeneration:
                              format: int64
                              type: integer
                            reason:
                              type: string
                            status:
                              minLength: 1
                              type: string
                            type:
                              enum:
                                - Accepted
                              minLength: 1
                              type: string
                          required:
                            - lastTransitionTime
                            - status
                            - type
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                          - type
                        x-kubernetes-list-type: map
                      group:
                        enum:
                          - monitoring.coreos.com
                        type: string
                      name:
                        minLength: 1
                        type: string
                      namespace:
                        minLength: 1
                        type: string
                      resource:
                        enum:
                          - prometheuses
                          - prometheusagents
                          - thanosrulers
                          - alertmanagers
                        type: string
                    required:
                      - group
                      - name
                      - namespace
                      - resource
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - group
                    - resource
                    - name
                    - namespace
                  x-kubernetes-list-type: map
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
