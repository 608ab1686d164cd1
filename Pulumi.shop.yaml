# yaml-language-server: $schema=./stacks/stack-file.schema.json
# The sample shop: the services of examples/shop, with their entities and saga. Pulumi.dev.yaml and Pulumi.prod.yaml inherit them.
# As a stack of its own it runs without a Cloudflare account: docs/guides/deploy-the-shop.md.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:ownsCluster: true # its pods outrank all others, and evict them from full nodes
  omega:environment: shop
  omega:regions:
    - { name: us-east, location: { latitude: 38.9, longitude: -77.4 } }
  # Small: one replica of each controller.
  omega:operators: { highlyAvailable: false, metrics: { retentionDays: 2, gibibytes: 5 } }
  omega:gateway:
    hosts: [api.shop.example]
    # With the edge: [cloudflare].
    sources: [internet]
    acme: { email: admin@shop.example }
    authentication:
      issuer: shop
      audiences: [shop]
      jwksUri: https://id.shop.example/.well-known/jwks.json
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  omega:edge:
    # Until you have a Cloudflare account.
    enabled: false
    zone: { name: shop.example, id: "00000000000000000000000000000000" }
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
    purgeOnDeploy: true
    modules:
      - { path: /delivery, file: examples/shop/edge/delivery.ts, configuration: { WORKING_DAYS: 3 } }
  omega:flags:
    express-delivery: { tiers: { enterprise: on } }
  omega:tenants:
    - { id: acme, tier: enterprise, dataRegion: us-east }
    - { id: globex, tier: pro, dataRegion: us-east }
  omega:events:
    brokers: { size: small, gibibytes: 20 }
    topics:
      - { name: products, events: [product.*] }
      - { name: carts, events: [cart.*] }
      - { name: orders, events: [order.*], kind: event-store }
      - { name: payments, events: [payment.*] }
      - { name: inventory, events: [inventory.*] }
      - { name: shipments, events: [shipment.*] }
  # No purge reaches a browser, so it asks for the prices each time.
  omega:cache: { gibibytes: 1, tiers: { browserSeconds: 0 } }
  omega:database:
    engine: vitess
    gibibytes: 10
    vitess:
      zones: { us-east: [us-easta, us-eastb, us-eastc] }
      backups:
        buckets: { us-east: { bucket: backups.shop.example, region: us-east-1 } }
    eventTables: true
    keyspaces:
      - { name: shop, shards: 2, tenantIsolation: shared-database }
      - { name: payments, tenantIsolation: shared-database }
  omega:services:
    - name: catalog
      version: 1.0.0
      image: shop/catalog
      health: { tcp: false } # the probes ask for the library's paths
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: catalog } }
      capabilities: [product-management, search, recommendations]
      owns: [products, categories, reviews]
      publishes: [product.*]
      replicas: { min: 3, max: 12 }
      database: { keyspace: shop, consistency: eventual, reads: nearest }
      cache: { profile: shared }
      routes:
        - { path: /products, isPublic: true }
        - { path: /catalog, isPublic: true }
    - name: cart
      version: 1.0.0
      image: shop/cart
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: cart } }
      capabilities: [cart-management, pricing, promotions]
      owns: [carts, promotions]
      publishes: [cart.*]
      replicas: { min: 2, max: 10 }
      dependencies:
        - { service: catalog, idempotent: true, timeoutMilliseconds: 1500 }
        - { service: catalog, bulkhead: background }
      database: { keyspace: shop }
      cache: { profile: private }
      routes:
        - { path: /carts }
    - name: order
      version: 2.1.0
      image: shop/order
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: order } }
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
      image: shop/payment
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: payment } }
      capabilities: [payment-processing, refunds, fraud-detection]
      owns: [transactions, payment-methods]
      publishes: [payment.*]
      consumes: [inventory.reserved]
      replicas: { min: 2, max: 8 }
      database: { keyspace: payments }
    - name: inventory
      version: 1.0.0
      image: shop/inventory
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: inventory } }
      capabilities: [stock-management, reservations, alerts]
      owns: [inventory, warehouses]
      publishes: [inventory.*]
      consumes: [inventory.reserve, inventory.release]
      replicas: { min: 2, max: 8 }
      consumerLag: {}
      database: { keyspace: shop }
    - name: shipping
      version: 1.0.0
      image: shop/shipping
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: shipping } }
      capabilities: [carrier-integration, tracking, returns]
      owns: [shipments, carriers]
      publishes: [shipment.*]
      consumes: [payment.completed, order.cancelled]
      replicas: { min: 2, max: 8 }
      database: { keyspace: shop }
    - name: account
      version: 1.0.0
      image: shop/account
      health: { tcp: false }
      build: { dockerfile: examples/shop/Dockerfile, args: { SERVICE: account } }
      capabilities: [registration, profiles]
      owns: [users]
      replicas: { min: 2, max: 10 }
      database: { keyspace: shop, connectionsPerReplica: 3 }
      routes:
        - { path: /accounts }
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
      # The place for workers of your own: each hook has an account at the brokers, and the shop has no service for it.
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
    - name: cart
      owner: cart
      keyspace: shop
      publishes: []
      schemas:
        - type: object
          properties:
            items:
              type: array
              maxItems: 100
              items:
                type: object
                properties:
                  productId: { type: string, minLength: 1, maxLength: 64 }
                  quantity: { type: integer, minimum: 1 }
                  unitPrice:
                    type: object
                    properties:
                      amountMinor: { type: integer, minimum: 0 }
                      currency: { type: string, pattern: "^[A-Z]{3}$" }
                    required: [amountMinor, currency]
                required: [productId, quantity, unitPrice]
            total:
              type: object
              properties:
                amountMinor: { type: integer, minimum: 0 }
                currency: { type: string, pattern: "^[A-Z]{3}$" }
              required: [amountMinor, currency]
          required: [items, total]
    - name: order
      owner: order
      keyspace: shop
      publishes: [order.created]
      schemas:
        - type: object
          properties:
            customerId: { type: string, minLength: 1, maxLength: 64 }
            items:
              type: array
              minItems: 1
              maxItems: 100
              items:
                type: object
                properties:
                  productId: { type: string, minLength: 1, maxLength: 64 }
                  quantity: { type: integer, minimum: 1 }
                  unitPrice:
                    type: object
                    properties:
                      amountMinor: { type: integer, minimum: 0 }
                      currency: { type: string, pattern: "^[A-Z]{3}$" }
                    required: [amountMinor, currency]
                required: [productId, quantity, unitPrice]
            total:
              type: object
              properties:
                amountMinor: { type: integer, minimum: 0 }
                currency: { type: string, pattern: "^[A-Z]{3}$" }
              required: [amountMinor, currency]
            status: { type: string, pattern: "^[a-z]+$" }
          required: [customerId, items, total, status]
    - name: stock
      owner: inventory
      keyspace: shop
      publishes: []
      schemas:
        - type: object
          properties:
            available: { type: integer, minimum: 0 }
          required: [available]
    - name: reservation
      owner: inventory
      keyspace: shop
      publishes: []
      schemas:
        - type: object
          properties:
            items:
              type: array
              minItems: 1
              maxItems: 100
              items:
                type: object
                properties:
                  productId: { type: string, minLength: 1, maxLength: 64 }
                  quantity: { type: integer, minimum: 1 }
                  unitPrice:
                    type: object
                    properties:
                      amountMinor: { type: integer, minimum: 0 }
                      currency: { type: string, pattern: "^[A-Z]{3}$" }
                    required: [amountMinor, currency]
                required: [productId, quantity, unitPrice]
            status: { type: string, pattern: "^[a-z]+$" }
          required: [items, status]
    - name: payment
      owner: payment
      keyspace: payments
      publishes: []
      schemas:
        - type: object
          properties:
            amount:
              type: object
              properties:
                amountMinor: { type: integer, minimum: 0 }
                currency: { type: string, pattern: "^[A-Z]{3}$" }
              required: [amountMinor, currency]
            status: { type: string, pattern: "^[a-z]+$" }
          required: [amount, status]
    - name: shipment
      owner: shipping
      keyspace: shop
      publishes: []
      schemas:
        - type: object
          properties:
            trackingNumber: { type: string, minLength: 1, maxLength: 64 }
          required: [trackingNumber]
