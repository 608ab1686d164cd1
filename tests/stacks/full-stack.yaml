# One file with nearly every section, for tests that change or remove some. Its images don't exist.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:scope: single
  omega:environment: dev
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  omega:regions:
    - { name: us-east, location: { latitude: 38.9, longitude: -77.4 } }
  omega:operators: { highlyAvailable: false, metrics: { retentionDays: 2, gibibytes: 5 } }
  omega:observability:
    backend: { host: telemetry.example.com }
    traceSamplingPercent: 100
    accessLogs: all
  omega:gateway:
    hosts: [api.shop.example]
    sources: [10.0.0.0/8]
    authentication:
      issuer: https://id.shop.example
      audiences: [shop]
      jwksUri: https://id.shop.example/.well-known/jwks.json
  omega:edge:
    zone: { name: shop.example, id: "00000000000000000000000000000000" }
    assetsHost: assets.shop.example
    flagsHost: flags.shop.example
    otherHosts: [id.shop.example]
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
  omega:tenancy: { domain: shop.example, customDomainTarget: customers.shop.example }
  omega:tenants:
    - { id: acme, tier: enterprise, dataRegion: us-east, customDomains: [shop.acme-tenant.net] }
    - { id: globex, tier: pro, dataRegion: us-east }
  omega:flags:
    one-page-checkout:
      tenants: { acme: on }
      rollout: [{ variant: on, percent: 50 }]
    search-ranking:
      variants: { classic: classic, learned: learned }
      default: classic
      tiers: { enterprise: learned }
  omega:events:
    usersWithBrokers: true
    brokers: { size: small, gibibytes: 20 }
    redrive: { image: registry.example.com/shop/event-operator:1.0.0 }
    topics:
      - { name: products, events: [product.*] }
      - { name: carts, events: [cart.*] }
      - { name: orders, events: [order.*], kind: event-store }
      - { name: payments, events: [payment.*] }
      - { name: inventory, events: [inventory.*] }
      - { name: shipments, events: [shipment.*] }
  omega:database:
    engine: vitess
    gibibytes: 10
    eventTables: true
    keyspaces:
      - { name: shop, shards: 2, tenantIsolation: shared-database }
      - { name: payments }
    vitess:
      zones: { us-east: [us-easta, us-eastb, us-eastc] }
      etcdAcrossZones: true
      backups: { buckets: { us-east: { bucket: dev-database-backups, region: us-east-1 } }, deleteExpired: true }
  omega:cache: { gibibytes: 1 }
  omega:schemaRegistry: {}
  omega:sagas:
    - name: order
      service: order
      key: orderId
      steps:
        - name: create-order
          service: order
          emits: order.created
          compensation:
            on: [payment.failed]
            type: order.cancelled
            fields: { orderId: orderId }
            values: { reason: payment_failed }
        - name: reserve-inventory
          on: order.created
          command: { type: inventory.reserve, fields: { orderId: id, items: items } }
          service: inventory
          emits: inventory.reserved
          compensation: { on: [payment.failed], type: inventory.release, fields: { orderId: orderId } }
        - name: take-payment
          on: inventory.reserved
          service: payment
          emits: payment.completed
          fails: [payment.failed]
          finality: pivot
          finalityReason: a payment that fails takes nothing, and one that is made ends the saga
  omega:entities:
    - name: user
      owner: account
      keyspace: shop
      schemas:
        - type: object
          properties:
            email: { type: string, format: email }
            name: { type: string, minLength: 1, maxLength: 200 }
          required: [email, name]
      hooks: [{ kind: audit }, { kind: notification }]
    - name: product
      owner: catalog
      keyspace: shop
      schemas:
        - type: object
          properties:
            sku: { type: string, minLength: 1, maxLength: 64 }
            name: { type: string, minLength: 1, maxLength: 255 }
            price:
              type: object
              properties:
                amountMinor: { type: integer, minimum: 0 }
                currency: { type: string, pattern: "^[A-Z]{3}$" }
              required: [amountMinor, currency]
            categoryIds: { type: array, maxItems: 50, items: { type: string, minLength: 1, maxLength: 64 } }
          required: [sku, name, price]
      hooks: [{ kind: inventory }, { kind: search-index, service: catalog }]
  omega:services:
    - name: catalog
      version: 1.0.0
      image: registry.example.com/shop/catalog:1.0.0
      capabilities: [product-management, search, recommendations]
      owns: [products, categories, reviews]
      publishes: [product.*]
      replicas: { min: 3, max: 12 }
      database: { keyspace: shop, consistency: eventual, reads: nearest }
      cache: { profile: shared }
      routes:
        - { path: /products, isPublic: true }
    - name: cart
      version: 1.0.0
      image: registry.example.com/shop/cart:1.0.0
      capabilities: [cart-management, pricing, promotions]
      owns: [carts, promotions]
      publishes: [cart.*]
      replicas: { min: 2, max: 10 }
      dependencies:
        - { service: catalog, idempotent: true, timeoutMilliseconds: 1500 }
        - { service: catalog, bulkhead: background }
      cache: { profile: private }
      routes:
        - { path: /carts }
    - name: order
      version: 2.1.0
      image: registry.example.com/shop/order:2.1.0
      capabilities: [order-processing, fulfillment-coordination]
      owns: [orders, order-items]
      publishes: [order.*, inventory.reserve, inventory.release]
      consumes: [order.created, inventory.reserved, payment.completed, payment.failed, shipment.dispatched]
      replicas: { min: 2, max: 8 }
      consumerLag: {}
      dependencies:
        - { service: cart, bulkhead: critical, idempotent: true }
      database: { keyspace: shop }
      routes:
        - { path: /orders }
    - name: payment
      version: 1.0.0
      image: registry.example.com/shop/payment:1.0.0
      capabilities: [payment-processing, refunds, fraud-detection]
      isolation: dedicated
      owns: [transactions, payment-methods]
      publishes: [payment.*]
      consumes: [inventory.reserved]
      replicas: { min: 2, max: 8 }
      database: { keyspace: payments }
    - name: inventory
      version: 1.0.0
      image: registry.example.com/shop/inventory:1.0.0
      capabilities: [stock-management, reservations, alerts]
      owns: [inventory, warehouses]
      publishes: [inventory.*]
      consumes: [inventory.reserve, inventory.release]
      replicas: { min: 2, max: 8 }
      consumerLag: {}
      database: { keyspace: shop }
    - name: shipping
      version: 1.0.0
      image: registry.example.com/shop/shipping:1.0.0
      capabilities: [carrier-integration, tracking, returns]
      owns: [shipments, carriers]
      publishes: [shipment.*]
      consumes: [payment.completed, order.cancelled]
      replicas: { min: 2, max: 8 }
      database: { keyspace: shop }
    - name: account
      version: 1.0.0
      image: registry.example.com/shop/account:1.0.0
      capabilities: [registration, profiles]
      owns: [users]
      replicas: { min: 2, max: 10 }
      database: { keyspace: shop, connectionsPerReplica: 3 }
      routes:
        - { path: /accounts }
  omega:chaos:
    limits: { errorRatePercent: 5, p99Milliseconds: 1000 }
    window: { cron: 0 10 * * 2-4, minutes: 60 }
    targets:
      - { service: catalog, entry: cart, path: /carts/experiment }
