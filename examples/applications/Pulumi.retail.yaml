# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# AWS retail store 1.6.2 on EKS, with the stores that its Terraform modules make: PostgreSQL, MySQL, DynamoDB, Redis and Amazon MQ.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:namespace: retail
  omega:regions: [{ name: us-east, aws: us-east-1, cidrBlock: 10.20.0.0/16 }]
  omega:cluster: { source: eks }
  omega:gateway:
    hosts: [store.example.com]
    sources: [10.0.0.0/8]
  omega:cache: {}
  # For the orders. The catalogue's MySQL is another external host.
  omega:database:
    engine: external
    keyspaces: [{ name: orders }]
    external:
      product: other
      dialect: postgresql
      writerHost: retail-orders.cluster-abc.us-east-1.rds.amazonaws.com
      username: orders
      password: { secretName: orders, key: database-password }
      connectionBudget: 500
  omega:services:
    - name: ui
      image: public.ecr.aws/aws-containers/retail-store-sample-ui:1.6.2
      # The images have their programs in the home folder of this user.
      runAsUser: 1000
      resources: { cpu: 128m, memory: 512Mi }
      health:
        startupPath: /actuator/health/liveness
        readinessPath: /actuator/health/readiness
        livenessPath: /actuator/health/liveness
        startupSeconds: 300
      routes: [{ path: /, isPublic: true }]
      dependencies: [{ service: catalog }, { service: carts }, { service: orders }, { service: checkout }]
      configuration:
        JAVA_OPTS: -XX:MaxRAMPercentage=75.0 -Djava.security.egd=file:/dev/urandom
        RETAIL_UI_ENDPOINTS_CATALOG: http://catalog:8080
        RETAIL_UI_ENDPOINTS_CARTS: http://carts:8080
        RETAIL_UI_ENDPOINTS_ORDERS: http://orders:8080
        RETAIL_UI_ENDPOINTS_CHECKOUT: http://checkout:8080
      # Its page about itself shows where it runs.
      pod:
        spec:
          containers:
            - name: ui
              env:
                - { name: METADATA_KUBERNETES_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
                - { name: METADATA_KUBERNETES_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
                - { name: METADATA_KUBERNETES_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }

    - name: catalog
      image: public.ecr.aws/aws-containers/retail-store-sample-catalog:1.6.2
      runAsUser: 1000
      resources: { cpu: 256m, memory: 256Mi }
      health: { path: /health }
      externalHosts: [{ host: retail-catalog.cluster-abc.us-east-1.rds.amazonaws.com, protocol: tcp, port: 3306 }]
      secrets: [{ variable: RETAIL_CATALOG_PERSISTENCE_PASSWORD, secretName: catalog, key: database-password }]
      configuration:
        RETAIL_CATALOG_PERSISTENCE_PROVIDER: mysql
        RETAIL_CATALOG_PERSISTENCE_ENDPOINT: retail-catalog.cluster-abc.us-east-1.rds.amazonaws.com:3306
        RETAIL_CATALOG_PERSISTENCE_DB_NAME: catalog
        RETAIL_CATALOG_PERSISTENCE_USER: catalog

    - name: carts
      image: public.ecr.aws/aws-containers/retail-store-sample-cart:1.6.2
      runAsUser: 1000
      resources: { cpu: 256m, memory: 512Mi }
      health:
        startupPath: /actuator/health/liveness
        readinessPath: /actuator/health/readiness
        livenessPath: /actuator/health/liveness
        startupSeconds: 300
      # Of the table retail-carts, and of its index.
      awsPolicies: ["arn:aws:iam::123456789012:policy/retail-carts-dynamo"]
      externalHosts: [{ host: dynamodb.us-east-1.amazonaws.com, protocol: tls }]
      configuration:
        JAVA_OPTS: -XX:MaxRAMPercentage=75.0 -Djava.security.egd=file:/dev/urandom
        RETAIL_CART_PERSISTENCE_PROVIDER: dynamodb
        RETAIL_CART_PERSISTENCE_DYNAMODB_TABLE_NAME: retail-carts
        AWS_REGION: us-east-1
        # Else the SDK calls a host whose name begins with the account's number.
        AWS_ACCOUNT_ID_ENDPOINT_MODE: disabled

    - name: checkout
      image: public.ecr.aws/aws-containers/retail-store-sample-checkout:1.6.2
      runAsUser: 1000
      resources: { cpu: 128m, memory: 256Mi }
      health: { path: /health }
      dependencies: [{ service: orders }]
      cache: {}
      configuration:
        RETAIL_CHECKOUT_PERSISTENCE_PROVIDER: redis
        RETAIL_CHECKOUT_PERSISTENCE_REDIS_URL: rediss://$(CACHE_USERNAME):$(CACHE_PASSWORD)@$(CACHE_HOST):$(CACHE_PORT)
        NODE_EXTRA_CA_CERTS: $(CACHE_CA_FILE)
        RETAIL_CHECKOUT_ENDPOINTS_ORDERS: http://orders:8080

    - name: orders
      image: public.ecr.aws/aws-containers/retail-store-sample-orders:1.6.2
      runAsUser: 1000
      resources: { cpu: 256m, memory: 512Mi }
      health:
        startupPath: /actuator/health/liveness
        readinessPath: /actuator/health/readiness
        livenessPath: /actuator/health/liveness
        startupSeconds: 300
      database: { keyspace: orders }
      replicas: { min: 2, max: 50 } # more would exceed connectionBudget in a rollout
      externalHosts: [{ host: b-0000.mq.us-east-1.amazonaws.com, protocol: tcp, port: 5671 }]
      secrets: [{ variable: RETAIL_ORDERS_MESSAGING_RABBITMQ_PASSWORD, secretName: orders, key: rabbitmq-password }]
      configuration:
        JAVA_OPTS: -XX:MaxRAMPercentage=75.0 -Djava.security.egd=file:/dev/urandom
        RETAIL_ORDERS_PERSISTENCE_PROVIDER: postgres
        RETAIL_ORDERS_PERSISTENCE_ENDPOINT: $(DATABASE_WRITER_HOST):$(DATABASE_WRITER_PORT)
        RETAIL_ORDERS_PERSISTENCE_NAME: $(DATABASE_NAME)
        RETAIL_ORDERS_PERSISTENCE_USERNAME: $(DATABASE_USERNAME)
        RETAIL_ORDERS_PERSISTENCE_PASSWORD: $(DATABASE_PASSWORD)
        RETAIL_ORDERS_MESSAGING_PROVIDER: rabbitmq
        RETAIL_ORDERS_MESSAGING_RABBITMQ_ADDRESSES: amqps://b-0000.mq.us-east-1.amazonaws.com:5671
        RETAIL_ORDERS_MESSAGING_RABBITMQ_USERNAME: orders
