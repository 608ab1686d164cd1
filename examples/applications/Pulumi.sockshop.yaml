# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# Sock Shop: Go, Java and Node with MongoDB, MySQL, Redis and RabbitMQ. Its stores have no passwords: only declared callers reach them.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:namespace: sock-shop
  omega:regions: [{ name: europe }]
  omega:gateway:
    hosts: [socks.example.com]
    sources: [10.0.0.0/8]
  omega:services:
    - name: front-end
      image: weaveworksdemos/front-end:0.3.12
      port: 80
      targetPort: 8079
      resources: { cpu: 100m, memory: 1000Mi }
      health: { path: / }
      routes: [{ path: /, isPublic: true }]
      dependencies:
        - { service: catalogue }
        - { service: carts }
        - { service: orders }
        - { service: user }
        - { service: session-db }
      configuration: { SESSION_REDIS: true }

    - name: catalogue
      image: weaveworksdemos/catalogue:0.3.5
      command: [/app]
      args: [-port=80]
      port: 80
      resources: { cpu: 100m, memory: 200Mi }
      health: { path: /health }
      dependencies: [{ service: catalogue-db }]

    - name: carts
      image: weaveworksdemos/carts:0.4.8
      port: 80
      resources: { cpu: 100m, memory: 500Mi }
      health: { path: /health, startupSeconds: 300 }
      dependencies: [{ service: carts-db }]
      configuration:
        JAVA_OPTS: -Xms64m -Xmx128m -XX:+UseG1GC -Djava.security.egd=file:/dev/urandom -Dspring.zipkin.enabled=false

    - name: orders
      like: carts
      image: weaveworksdemos/orders:0.4.7
      dependencies:
        - { service: orders-db }
        - { service: carts }
        - { service: payment }
        - { service: shipping }
        - { service: user }

    - name: shipping
      like: carts
      image: weaveworksdemos/shipping:0.4.8
      dependencies: [{ service: rabbitmq }]

    # It takes its work from RabbitMQ, and nobody calls it. Its port answers health checks only.
    - name: queue-master
      like: carts
      image: weaveworksdemos/queue-master:0.3.1
      port: none
      health: { port: 80, path: /health, startupSeconds: 300 }
      dependencies: [{ service: rabbitmq }]

    - name: payment
      image: weaveworksdemos/payment:0.4.3
      port: 80
      resources: { cpu: 100m, memory: 200Mi }
      health: { path: /health }

    - name: user
      image: weaveworksdemos/user:0.4.7
      port: 80
      resources: { cpu: 100m, memory: 200Mi }
      health: { path: /health }
      dependencies: [{ service: user-db }]
      configuration: { MONGO_HOST: "user-db:27017" }

    - name: carts-db
      image: mongo:3.4
      port: 27017
      protocol: tcp
      replicas: 1
      resources: { cpu: 100m, memory: 512Mi }
      runAsUser: 999
      volumes: [{ path: /data/db, gibibytes: 10 }]

    - { name: orders-db, like: carts-db, volumes: [{ path: /data/db, gibibytes: 10 }] }

    # The image has its customers in a volume of its own, which each new pod begins with.
    - { name: user-db, like: carts-db, image: "weaveworksdemos/user-db:0.3.0" }

    - name: catalogue-db
      image: weaveworksdemos/catalogue-db:0.3.0
      # MySQL wants an empty folder, and a new disk has one for lost files.
      args: [--datadir=/var/lib/mysql/data]
      port: 3306
      protocol: tcp
      replicas: 1
      resources: { cpu: 100m, memory: 1Gi }
      runAsUser: 999
      writablePaths: [/var/run/mysqld]
      volumes: [{ path: /var/lib/mysql, gibibytes: 10 }]
      secrets: [{ variable: MYSQL_ROOT_PASSWORD, secretName: catalogue-db, key: root-password }]
      configuration: { MYSQL_DATABASE: socksdb }

    - name: session-db
      image: redis:7.4-alpine
      port: 6379
      protocol: tcp
      replicas: 1
      resources: { cpu: 100m, memory: 256Mi }
      volumes: [{ path: /data, gibibytes: 1 }]

    - name: rabbitmq
      image: rabbitmq:3.13.6-management-alpine
      port: 5672
      protocol: tcp
      # The image counts for Prometheus itself, in place of an exporter beside it.
      health: { port: 15692, path: /metrics }
      replicas: 1
      resources: { cpu: 100m, memory: 1Gi }
      runAsUser: 100
      volumes: [{ path: /var/lib/rabbitmq, gibibytes: 10 }]
      # Its queues are in a folder that is named after its host, which must stay the same from pod to pod.
      pod: { spec: { hostname: rabbitmq } }
