# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# OpenTelemetry demo 3.0.0: services in a dozen languages with Kafka, PostgreSQL, Valkey and feature flags. Without its assistant.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:ownsCluster: true # its pods outrank all others, and evict them from full nodes
  omega:environment: dev
  omega:namespace: astronomy
  omega:regions: [{ name: europe }]
  omega:gateway:
    hosts: [astronomy.example.com]
    sources: [10.0.0.0/8]
  omega:observability: { backend: { host: telemetry.example.com } }
  omega:services:
    - name: frontend-proxy
      image: ghcr.io/open-telemetry/demo:3.0.0-frontend-proxy
      # The image writes this file beside its template, where nothing may be written here.
      command: [sh, -c, "envsubst < envoy.tmpl.yaml > /tmp/envoy.yaml && exec envoy -c /tmp/envoy.yaml"]
      runAsUser: 101
      resources: { cpu: 100m, memory: 160Mi }
      health: { tcp: true }
      routes:
        - { path: /, isPublic: true }
        # The flags' events, and the WebSocket of their pages.
        - { path: /flagservice, isPublic: true, kind: stream }
        - { path: /feature, isPublic: true, kind: stream }
      dependencies:
        - { service: frontend }
        - { service: image-provider }
        - { service: telemetry-docs }
        - { service: flagd }
        - { service: otel-collector }
      configuration:
        ENVOY_ADDR: 0.0.0.0
        ENVOY_PORT: 8080
        ENVOY_ADMIN_PORT: 10000
        FRONTEND_HOST: frontend
        FRONTEND_PORT: 8080
        IMAGE_PROVIDER_HOST: image-provider
        IMAGE_PROVIDER_PORT: 8081
        TELEMETRY_DOCS_HOST: telemetry-docs
        TELEMETRY_DOCS_PORT: 8000
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        FLAGD_UI_HOST: flagd
        FLAGD_UI_PORT: 4000
        OTEL_COLLECTOR_HOST: otel-collector
        OTEL_COLLECTOR_PORT_GRPC: 4317
        OTEL_COLLECTOR_PORT_HTTP: 4318
        OTEL_SERVICE_NAME: frontend-proxy
        OTEL_SERVICE_NAMESPACE: opentelemetry-demo
        # Its template wants them all. These aren't installed: the platform has its own Grafana.
        GRAFANA_HOST: grafana
        GRAFANA_PORT: 80
        JAEGER_HOST: jaeger
        JAEGER_UI_PORT: 16686
        OPAMP_SERVER_HOST: opamp-server
        OPAMP_SERVER_UI_PORT: 4321
        CHATBOT_HOST: chatbot
        CHATBOT_PORT: 7860
        FIREPIT_HOST: firepit
        FIREPIT_PORT: 8080

    - name: frontend
      image: ghcr.io/open-telemetry/demo:3.0.0-frontend
      resources: { cpu: 100m, memory: 250Mi }
      health: { tcp: true }
      dependencies:
        - { service: ad }
        - { service: cart }
        - { service: checkout }
        - { service: currency }
        - { service: product-catalog }
        - { service: recommendation }
        - { service: shipping }
        - { service: flagd }
        - { service: otel-collector }
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        PORT: 8080
        FRONTEND_ADDR: frontend:8080
        AD_ADDR: ad:9555
        CART_ADDR: cart:7070
        CHECKOUT_ADDR: checkout:5050
        CURRENCY_ADDR: currency:7001
        PRODUCT_CATALOG_ADDR: product-catalog:3550
        RECOMMENDATION_ADDR: recommendation:9001
        SHIPPING_ADDR: http://shipping:50050
        OTEL_SERVICE_NAME: frontend
        WEB_OTEL_SERVICE_NAME: frontend-web
        PUBLIC_OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: https://astronomy.example.com/otlp-http/v1/traces

    - name: ad
      image: ghcr.io/open-telemetry/demo:3.0.0-ad
      port: 9555
      protocol: grpc
      resources: { cpu: 100m, memory: 300Mi }
      dependencies: [{ service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        AD_PORT: 9555
        OTEL_SERVICE_NAME: ad

    - name: cart
      image: ghcr.io/open-telemetry/demo:3.0.0-cart
      port: 7070
      protocol: grpc
      resources: { cpu: 100m, memory: 160Mi }
      dependencies: [{ service: valkey-cart }, { service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        CART_PORT: 7070
        ASPNETCORE_URLS: http://*:7070
        VALKEY_ADDR: valkey-cart:6379
        OTEL_SERVICE_NAME: cart

    - name: checkout
      image: ghcr.io/open-telemetry/demo:3.0.0-checkout
      port: 5050
      protocol: grpc
      resources: { cpu: 100m, memory: 160Mi }
      dependencies:
        - { service: cart }
        - { service: currency }
        - { service: email }
        - { service: payment }
        - { service: product-catalog }
        - { service: shipping }
        - { service: kafka }
        - { service: flagd }
        - { service: otel-collector }
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        CHECKOUT_PORT: 5050
        CART_ADDR: cart:7070
        CURRENCY_ADDR: currency:7001
        EMAIL_ADDR: http://email:6060
        PAYMENT_ADDR: payment:50051
        PRODUCT_CATALOG_ADDR: product-catalog:3550
        SHIPPING_ADDR: http://shipping:50050
        KAFKA_ADDR: kafka:9092
        KAFKA_TOPIC: orders
        OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
        OTEL_SERVICE_NAME: checkout

    - name: currency
      image: ghcr.io/open-telemetry/demo:3.0.0-currency
      port: 7001
      protocol: grpc
      resources: { cpu: 100m, memory: 160Mi }
      dependencies: [{ service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        CURRENCY_PORT: 7001
        IPV6_ENABLED: false
        OTEL_SERVICE_NAME: currency

    - name: email
      image: ghcr.io/open-telemetry/demo:3.0.0-email
      port: 6060
      resources: { cpu: 100m, memory: 160Mi }
      health: { tcp: true }
      dependencies: [{ service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        APP_ENV: production
        EMAIL_PORT: 6060
        OTEL_SERVICE_NAME: email

    - name: image-provider
      image: ghcr.io/open-telemetry/demo:3.0.0-image-provider
      # As the image does it, but for the folder of the file that it writes.
      command:
        - sh
        - -c
        - >-
          envsubst '$OTEL_COLLECTOR_HOST $OTEL_COLLECTOR_PORT_GRPC $OTEL_SERVICE_NAME $IMAGE_PROVIDER_PORT $TELEMETRY_DOCS_PORT'
          < /nginx.conf.template | sed 's|mime.types|/etc/nginx/mime.types|' > /tmp/nginx.conf
          && exec nginx -c /tmp/nginx.conf -g 'daemon off;'
      port: 8081
      resources: { cpu: 100m, memory: 160Mi }
      health: { path: /status }
      writablePaths: [/var/cache/nginx]
      dependencies: [{ service: otel-collector }]
      configuration:
        IMAGE_PROVIDER_PORT: 8081
        OTEL_COLLECTOR_HOST: otel-collector
        OTEL_COLLECTOR_PORT_GRPC: 4317
        OTEL_SERVICE_NAME: image-provider

    - name: telemetry-docs
      image: ghcr.io/open-telemetry/demo:3.0.0-telemetry-docs
      command:
        - sh
        - -c
        - >-
          envsubst '$OTEL_COLLECTOR_HOST $OTEL_COLLECTOR_PORT_GRPC $OTEL_SERVICE_NAME $IMAGE_PROVIDER_PORT $TELEMETRY_DOCS_PORT'
          < /nginx.conf.template | sed 's|mime.types|/etc/nginx/mime.types|' > /tmp/nginx.conf
          && exec nginx -c /tmp/nginx.conf -g 'daemon off;'
      port: 8000
      resources: { cpu: 100m, memory: 160Mi }
      health: { path: /status }
      writablePaths: [/var/cache/nginx]
      dependencies: [{ service: otel-collector }]
      configuration:
        TELEMETRY_DOCS_PORT: 8000
        OTEL_COLLECTOR_HOST: otel-collector
        OTEL_COLLECTOR_PORT_GRPC: 4317
        OTEL_SERVICE_NAME: telemetry-docs

    - name: payment
      image: ghcr.io/open-telemetry/demo:3.0.0-payment
      port: 50051
      protocol: grpc
      resources: { cpu: 100m, memory: 160Mi }
      dependencies: [{ service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        PAYMENT_PORT: 50051
        IPV6_ENABLED: false
        NODE_OPTIONS: --require @opentelemetry/auto-instrumentations-node/register
        OTEL_EXPORTER_OTLP_PROTOCOL: grpc
        OTEL_SERVICE_NAME: payment

    - name: product-catalog
      image: ghcr.io/open-telemetry/demo:3.0.0-product-catalog
      port: 3550
      protocol: grpc
      resources: { cpu: 100m, memory: 160Mi }
      dependencies: [{ service: astronomy-db }, { service: flagd }, { service: otel-collector }]
      secrets: [{ variable: DB_PASSWORD, secretName: astronomy-db, key: application-password }]
      files:
        - path: /otel-config.yml
          text: |
            file_format: "1.0"
            tracer_provider:
              processors: [{ batch: { exporter: { otlp_grpc: { endpoint: "${OTEL_EXPORTER_OTLP_ENDPOINT}" } } } }]
            propagator: { composite: [{ tracecontext: }, { baggage: }] }
            resource: { detection/development: { detectors: [{ service: }] } }
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        PRODUCT_CATALOG_PORT: 3550
        DB_CONNECTION_STRING: postgres://astronomy_user:$(DB_PASSWORD)@astronomy-db/astronomy_db?sslmode=disable
        OTEL_CONFIG_FILE: /otel-config.yml
        OTEL_SERVICE_NAME: product-catalog

    - name: quote
      image: ghcr.io/open-telemetry/demo:3.0.0-quote
      port: 8090
      resources: { cpu: 100m, memory: 160Mi }
      health: { tcp: true }
      dependencies: [{ service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        QUOTE_PORT: 8090
        IPV6_ENABLED: false
        OTEL_PHP_AUTOLOAD_ENABLED: true
        OTEL_SERVICE_NAME: quote

    - name: recommendation
      image: ghcr.io/open-telemetry/demo:3.0.0-recommendation
      port: 9001
      protocol: grpc
      resources: { cpu: 100m, memory: 500Mi }
      dependencies: [{ service: product-catalog }, { service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
        RECOMMENDATION_PORT: 9001
        PRODUCT_CATALOG_ADDR: product-catalog:3550
        PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION: python
        OTEL_SERVICE_NAME: recommendation

    - name: shipping
      image: ghcr.io/open-telemetry/demo:3.0.0-shipping
      port: 50050
      resources: { cpu: 100m, memory: 160Mi }
      health: { path: /health }
      dependencies: [{ service: quote }, { service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        SHIPPING_PORT: 50050
        IPV6_ENABLED: false
        QUOTE_ADDR: http://quote:8090
        OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
        OTEL_SERVICE_NAME: shipping

    # Both take their work from Kafka.
    - name: accounting
      image: ghcr.io/open-telemetry/demo:3.0.0-accounting
      port: none
      runAsUser: 1654
      resources: { cpu: 100m, memory: 160Mi }
      writablePaths: [/var/log/opentelemetry/dotnet]
      dependencies: [{ service: kafka }, { service: astronomy-db }, { service: flagd }, { service: otel-collector }]
      secrets: [{ variable: DB_PASSWORD, secretName: astronomy-db, key: application-password }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        KAFKA_ADDR: kafka:9092
        KAFKA_TOPIC: orders
        DB_CONNECTION_STRING: Host=astronomy-db;Username=astronomy_user;Password=$(DB_PASSWORD);Database=astronomy_db
        OTEL_SERVICE_NAME: accounting

    - name: fraud-detection
      image: ghcr.io/open-telemetry/demo:3.0.0-fraud-detection
      port: none
      resources: { cpu: 100m, memory: 300Mi }
      dependencies: [{ service: kafka }, { service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        KAFKA_ADDR: kafka:9092
        KAFKA_TOPIC: orders
        OTEL_SERVICE_NAME: fraud-detection

    - name: load-generator
      image: ghcr.io/open-telemetry/demo:3.0.0-load-generator
      port: none
      replicas: 1
      runAsUser: 12345
      resources: { cpu: 300m, memory: 512Mi }
      dependencies: [{ service: frontend-proxy }, { service: flagd }, { service: otel-collector }]
      configuration:
        FLAGD_HOST: flagd
        FLAGD_PORT: 8013
        OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4318
        FLAGD_OFREP_PORT: 8016
        LOAD_GENERATOR_VUS: 5
        K6_TARGET_URL: http://frontend-proxy:8080
        K6_BROWSER_ENABLED: true
        K6_BROWSER_ARGS: no-sandbox,disable-dev-shm-usage
        K6_OTEL_EXPORTER_PROTOCOL: http/protobuf
        K6_OTEL_HTTP_EXPORTER_ENDPOINT: otel-collector:4318
        K6_OTEL_HTTP_EXPORTER_INSECURE: true
        OTEL_EXPORTER_OTLP_PROTOCOL: http/protobuf
        OTEL_SERVICE_NAME: load-generator
        # Chromium writes there.
        HOME: /tmp

    # Its pages change the file that it reads, so both are in one pod.
    - name: flagd
      image: ghcr.io/open-feature/flagd:v0.16.0
      args: [start, --port, 8013, --ofrep-port, 8016, --uri, "file:/etc/flagd/demo.flagd.json"]
      port: 8013
      # Clients listen for changes as long as they run: no call here may be ended by a timeout.
      protocol: tcp
      ports: [{ name: ofrep, port: 8016 }, { name: ui, port: 4000 }]
      replicas: 1
      resources: { cpu: 100m, memory: 160Mi }
      dependencies: [{ service: otel-collector }]
      pod:
        spec:
          volumes: [{ name: flags, emptyDir: { sizeLimit: 10Mi } }]
          initContainers:
            - name: flags
              image: busybox:1.37
              command: [sh, -c, 'echo "$FLAGS" > /etc/flagd/demo.flagd.json']
              env:
                # Further ones are in the application's src/flagd/demo.flagd.json.
                - name: FLAGS
                  value: |
                    { "flags": {
                      "adFailure": { "state": "ENABLED", "variants": { "on": true, "off": false }, "defaultVariant": "off" },
                      "paymentFailure": { "state": "ENABLED", "variants": { "50%": 0.5, "off": 0 }, "defaultVariant": "off" }
                    } }
              volumeMounts: [{ name: flags, mountPath: /etc/flagd }]
              resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 16Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
          containers:
            - name: flagd
              volumeMounts: [{ name: flags, mountPath: /etc/flagd }]
            - name: flagd-ui
              image: ghcr.io/open-telemetry/demo:3.0.0-flagd-ui
              env:
                - { name: FLAGD_UI_PORT, value: "4000" }
                - { name: PHX_HOST, value: astronomy.example.com }
                - { name: RELEASE_TMP, value: /tmp }
                - { name: OTEL_SERVICE_NAME, value: flagd-ui }
                - { name: OTEL_EXPORTER_OTLP_ENDPOINT, value: "http://otel-collector:4318" }
                - { name: SECRET_KEY_BASE, valueFrom: { secretKeyRef: { name: flagd-ui, key: secret-key-base } } }
              volumeMounts: [{ name: flags, mountPath: /app/data }, { name: tmp, mountPath: /tmp }]
              resources: { requests: { cpu: 100m, memory: 250Mi }, limits: { memory: 250Mi } }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              startupProbe: { tcpSocket: { port: 4000 }, periodSeconds: 5, failureThreshold: 30 }
              readinessProbe: { tcpSocket: { port: 4000 }, periodSeconds: 5 }
              livenessProbe: { tcpSocket: { port: 4000 }, periodSeconds: 5, failureThreshold: 6 }

    - name: kafka
      image: ghcr.io/open-telemetry/demo:3.0.0-kafka
      port: 9092
      protocol: tcp
      replicas: 1
      runAsUser: 1000
      resources: { cpu: 250m, memory: 700Mi }
      writablePaths: [/opt/kafka/config]
      volumes: [{ path: /var/lib/kafka/data, gibibytes: 10 }]
      configuration:
        KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
        KAFKA_HEAP_OPTS: -Xmx400m -Xms400m
        # Kafka takes every folder beside its topics for one of them, and a new disk has one for lost files.
        KAFKA_LOG_DIRS: /var/lib/kafka/data/topics
        LOG_DIR: /tmp
        # The image has its agent in /tmp, which begins empty here.
        KAFKA_OPTS: ""

    - name: astronomy-db
      image: postgres:18.4
      args: [-c, shared_preload_libraries=pg_stat_statements]
      port: 5432
      protocol: tcp
      replicas: 1
      runAsUser: 999
      resources: { cpu: 100m, memory: 256Mi }
      writablePaths: [/var/run/postgresql]
      volumes: [{ path: /var/lib/postgresql, gibibytes: 10 }]
      # The application's src/postgresql/init.sql, with passwords of your own.
      files: [{ path: /docker-entrypoint-initdb.d/init.sql, secretName: astronomy-db, key: init.sql }]
      secrets: [{ variable: POSTGRES_PASSWORD, secretName: astronomy-db, key: password }]

    - name: valkey-cart
      image: ghcr.io/valkey-io/valkey:9.0.4-alpine3.23
      port: 6379
      protocol: tcp
      replicas: 1
      runAsUser: 999
      resources: { cpu: 100m, memory: 160Mi }
      volumes: [{ path: /data, gibibytes: 1 }]

    # Some of the images speak OTLP by HTTP only, which the platform's collector doesn't take.
    - name: otel-collector
      image: ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-contrib:0.157.0
      args: [--config=/etc/otelcol.yaml]
      port: 4317
      protocol: grpc
      ports: [{ name: http, port: 4318, protocol: http1 }]
      health: { port: 8889, path: /metrics }
      resources: { cpu: 100m, memory: 400Mi }
      files:
        - path: /etc/otelcol.yaml
          text: |
            receivers: { otlp: { protocols: { grpc: { endpoint: "0.0.0.0:4317" }, http: { endpoint: "0.0.0.0:4318" } } } }
            exporters:
              otlp_grpc: { endpoint: "telemetry-collector.monitoring.svc.cluster.local:4317", tls: { insecure: true } }
              prometheus: { endpoint: "0.0.0.0:8889" }
            service:
              pipelines:
                traces: { receivers: [otlp], exporters: [otlp_grpc] }
                logs: { receivers: [otlp], exporters: [otlp_grpc] }
                metrics: { receivers: [otlp], exporters: [prometheus] }
