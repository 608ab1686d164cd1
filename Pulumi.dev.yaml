# yaml-language-server: $schema=./stacks/stack-file.schema.json
# The development environment: the sample shop on all six components, in one cluster behind Cloudflare.
# `make shop` runs it on this machine. To deploy it, replace each value marked "Yours": docs/guides/deploy-the-shop.md.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  # Pulumi.shop.yaml has the application: its seven services, with their entities, saga, tenants and flags.
  omega:inherits: shop

  # 1. CDN edge: a Worker that checks tokens, caches, and queues orders while the cluster is down.
  # Yours: the account's ID, the zone, a host in that zone for assets, and the account's workers.dev subdomain.
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  omega:edge:
    zone: { name: shop.example, id: "00000000000000000000000000000000" }
    assetsHost: assets.shop.example
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
    purgeOnDeploy: true
    modules:
      - { path: /delivery, file: examples/shop/edge/delivery.ts, configuration: { WORKING_DAYS: 3 } }

  # 2. API gateway: TLS, authentication, and a rate limit for each tenant. The services declare its routes.
  omega:gateway:
    # Yours: the API's host, the address for Let's Encrypt, and the issuer of your users' tokens.
    hosts: [api.shop.example]
    acme:
      email: admin@shop.example
      # The stack creates this Secret from the secret omega:acmeCloudflareToken.
      cloudflareToken: { secretName: cloudflare, key: token }
    authentication:
      issuer: shop
      audiences: [shop]
      jwksUri: https://id.shop.example/.well-known/jwks.json
    sources: [cloudflare]

  # 3. Service mesh: Istio gives the services mutual TLS, timeouts, circuit breakers and traces.
  omega:servicePatches:
    # Card data has its own namespace and database cluster.
    payment: { isolation: dedicated }
  omega:observability:
    # Yours: the OTLP endpoint for traces and logs.
    backend: { host: telemetry.example.com }
    traceSamplingPercent: 100
    accessLogs: all
  # Injects faults into catalog from Tuesday to Thursday, at 10:00 UTC. It needs omega:observability.
  omega:chaos:
    limits: { errorRatePercent: 5, p99Milliseconds: 1000 }
    window: { cron: 0 10 * * 2-4, minutes: 60 }
    targets: [{ service: catalog }]

  # 4. Kafka: three brokers, and a registry of the events' schemas.
  omega:events:
    brokers: { size: small, gibibytes: 20 }
    topics:
      - { name: products, events: [product.*] }
      - { name: carts, events: [cart.*] }
      - { name: orders, events: [order.*], kind: event-store }
      - { name: payments, events: [payment.*] }
      - { name: inventory, events: [inventory.*] }
      - { name: shipments, events: [shipment.*] }
  omega:schemaRegistry: {}

  # 5. Sharded database: Vitess, with the shop's rows divided by tenant between two shards.
  omega:database:
    engine: vitess
    gibibytes: 10
    eventTables: true
    keyspaces:
      - { name: shop, shards: 2, tenantIsolation: shared-database }
      - { name: payments }
    vitess:
      # Yours: the three zones of the cluster's nodes, such as us-east-1a, and the bucket for backups.
      # Keep the key us-east, which is the stack's own name for its region.
      zones: { us-east: [us-easta, us-eastb, us-eastc] }
      backups:
        buckets: { us-east: { bucket: dev-database-backups, region: us-east-1 } }

  # 6. Four-tier cache: this is the region's tier. Each service's cache profile sets the others.
  omega:cache: { gibibytes: 1 }
