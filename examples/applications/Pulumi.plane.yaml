# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# Plane 1.2.0: one Django image as API, workers, scheduler and migration; three React applications; a WebSocket server; RabbitMQ.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:namespace: plane
  omega:regions: [{ name: europe }]
  omega:gateway:
    hosts: [plane.example.com]
    sources: [10.0.0.0/8]
    limits: { maxBodyBytes: 5242880 }
  omega:cache: {}
  omega:database:
    engine: external
    keyspaces: [{ name: plane }]
    external:
      product: other
      dialect: postgresql
      writerHost: plane-db.example.com
      username: plane
      password: { secretName: plane, key: database-password }
      connectionBudget: 500
  omega:services:
    - name: api
      image: makeplane/plane-backend:v1.2.0
      command: [./bin/docker-entrypoint-api.sh]
      port: 8000
      size: medium
      health: { path: /, startupSeconds: 300 }
      routes:
        - { path: /api, isPublic: true }
        - { path: /auth, isPublic: true }
        - { path: /static, isPublic: true }
      dependencies: [{ service: rabbitmq }]
      externalHosts:
        - { host: uploads.s3.eu-west-1.amazonaws.com, protocol: tls }
        - { host: smtp.example.com, protocol: tcp, port: 587 }
      database: { keyspace: plane }
      replicas: { min: 2, max: 50 } # more would exceed connectionBudget in a rollout
      cache: {}
      # Its log, and the files of /static, which it collects when it starts.
      writablePaths: [/code/plane/logs, /code/plane/static-assets]
      secrets:
        - { variable: SECRET_KEY, secretName: plane, key: secret-key }
        - { variable: LIVE_SERVER_SECRET_KEY, secretName: plane, key: live-server-secret-key }
        - { variable: RABBITMQ_PASSWORD, secretName: plane, key: rabbitmq-password }
        - { variable: AWS_ACCESS_KEY_ID, secretName: plane, key: aws-access-key-id }
        - { variable: AWS_SECRET_ACCESS_KEY, secretName: plane, key: aws-secret-access-key }
      configuration:
        WEB_URL: https://plane.example.com
        CORS_ALLOWED_ORIGINS: https://plane.example.com
        DATABASE_URL: postgresql://$(DATABASE_USERNAME):$(DATABASE_PASSWORD)@$(DATABASE_WRITER_HOST)/plane?sslmode=require
        REDIS_URL: rediss://$(CACHE_USERNAME):$(CACHE_PASSWORD)@$(CACHE_HOST):$(CACHE_PORT)/?ssl_ca_certs=$(CACHE_CA_FILE)
        AMQP_URL: amqp://plane:$(RABBITMQ_PASSWORD)@rabbitmq:5672/plane
        GUNICORN_WORKERS: 2
        USE_MINIO: 0
        AWS_REGION: eu-west-1
        AWS_S3_BUCKET_NAME: uploads

    - name: worker
      like: api
      command: [./bin/docker-entrypoint-worker.sh]
      port: none
      replicas: { min: 2, max: 10 }

    # It sends what is due. Two would send everything twice.
    - name: beat
      like: api
      command: [./bin/docker-entrypoint-beat.sh]
      port: none
      replicas: 1
      size: small

    - name: web
      image: makeplane/plane-frontend:v1.2.0
      port: 3000
      health: { path: / }
      routes: [{ path: /, isPublic: true }]
      writablePaths: [/var/cache/nginx, /run]

    - name: space
      image: makeplane/plane-space:v1.2.0
      port: 3000
      health: { path: /spaces/ }
      routes: [{ path: /spaces, isPublic: true }]
      # npx writes there.
      configuration: { HOME: /tmp }

    - name: admin
      image: makeplane/plane-admin:v1.2.0
      port: 3000
      health: { path: /god-mode/ }
      routes: [{ path: /god-mode, isPublic: true }]
      writablePaths: [/var/cache/nginx, /run]
      # The image's own file would redirect /god-mode to port 3000 of the host.
      files:
        - path: /etc/nginx/nginx.conf
          text: |
            events {}
            http {
              include mime.types;
              absolute_redirect off;
              server {
                listen 3000;
                root /usr/share/nginx/html;
                location / { try_files $uri $uri/ /god-mode/index.html; }
              }
            }

    - name: live
      image: makeplane/plane-live:v1.2.0
      port: 3000
      health: { path: /live/health }
      routes: [{ path: /live, isPublic: true, kind: stream }]
      dependencies: [{ service: api }]
      cache: {}
      secrets: [{ variable: LIVE_SERVER_SECRET_KEY, secretName: plane, key: live-server-secret-key }]
      configuration:
        API_BASE_URL: http://api:8000
        REDIS_URL: rediss://$(CACHE_USERNAME):$(CACHE_PASSWORD)@$(CACHE_HOST):$(CACHE_PORT)/
        NODE_EXTRA_CA_CERTS: $(CACHE_CA_FILE)

    - name: rabbitmq
      image: rabbitmq:3.13.6-management-alpine
      port: 5672
      protocol: tcp
      replicas: 1
      resources: { cpu: 500m, memory: 1Gi }
      runAsUser: 100
      volumes: [{ path: /var/lib/rabbitmq, gibibytes: 10 }]
      secrets: [{ variable: RABBITMQ_DEFAULT_PASS, secretName: plane, key: rabbitmq-password }]
      configuration: { RABBITMQ_DEFAULT_USER: plane, RABBITMQ_DEFAULT_VHOST: plane }
      # Its queues are in a folder that is named after its host, which must stay the same from pod to pod.
      pod: { spec: { hostname: rabbitmq } }

  omega:jobs:
    - name: migrate
      like: api
      command: [./bin/docker-entrypoint-migrator.sh]
      runs: before-update
      timeoutSeconds: 1800
