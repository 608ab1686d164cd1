# yaml-language-server: $schema=./stacks/stack-file.schema.json
# What the regions share, and the defaults that each region's own stack (Pulumi.prod-<region>.yaml) inherits.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:scope: global
  omega:environment: prod
  # Yours: the dashboard shows it beside the account's name.
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  # EKS' newest: a minor version comes when you say so, region by region.
  omega:cluster: { source: eks, kubernetesVersion: "1.36" }
  omega:regions:
    - { name: us-east, aws: us-east-1, cidrBlock: 10.0.0.0/16, location: { latitude: 38.9, longitude: -77.4 } }
    - { name: eu-west, aws: eu-west-1, cidrBlock: 10.1.0.0/16, location: { latitude: 53.3, longitude: -6.3 } }
    - { name: ap-south, aws: ap-south-1, cidrBlock: 10.2.0.0/16, location: { latitude: 19.1, longitude: 72.9 } }
    - { name: ap-north, aws: ap-northeast-1, cidrBlock: 10.3.0.0/16, location: { latitude: 35.7, longitude: 139.7 } }
  omega:foundation:
    # Yours: who repairs the clusters, and who compares them with the program, by IAM roles of your account.
    # access:
    #   - { principalArn: "arn:aws:iam::123456789012:role/omega-oncall", level: admin }
    #   - { principalArn: "arn:aws:iam::123456789012:role/omega-preview", level: view-all }
    access: []
    # What one region backed up is in another as well; copies fail until that region's stack is there.
    backups: { copies: { us-east: eu-west, eu-west: us-east, ap-south: ap-north, ap-north: ap-south } }
    # Leave guardDuty and trail out if your organisation has them for all of its accounts.
    guardDuty: true
    # Yours: who gets alarms, findings and failed backups by mail. Each region's first update sends a mail to confirm, and until
    # then nobody gets them.
    alarmEmail: on-call@shop.example
    trail: { region: us-east }
  # Yours: the team, who pays, and what a month of one region may cost.
  omega:cost:
    owner: platform
    costCenter: shop
    monthlyBudgetUsd: 20000
    notificationEmail: platform@shop.example
  omega:edge:
    # Yours: the zone as Cloudflare's dashboard shows it, and your hosts in it.
    zone: { name: shop.example, id: "00000000000000000000000000000000" }
    plan: business
    assetsHost: assets.shop.example
    flagsHost: flags.shop.example
    # Yours: of each region's token, which is in its Secret flags: printf %s "$token" | sha256sum
    flagTokens: [29c3fdc9f8ac75c58d0b9aef58c883ec0f6c894bb615edea51877f2c56ed749c]
    # Yours: the account's domain for Workers.
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
    # Yours: who gets a mail when a region is down.
    notificationEmail: on-call@shop.example
    # Yours, as docs/guides/production.md makes them: this one's key is gone, so that it lets nobody in.
    clientCertificate: |
      -----BEGIN CERTIFICATE-----
      MIIBKzCB0gIUOb45ASsWItGwDZKd87X/m54LwoMwCgYIKoZIzj0EAwIwGzEZMBcG
      A1UEAwwQc2FtcGxlIGF1dGhvcml0eTAeFw0yNjEyMTcxNTA1NTVaFw0zNjEyMTQx
      NTA1NTVaMBYxFDASBgNVBAMMC3NhbXBsZSBlZGdlMFkwEwYHKoZIzj0CAQYIKoZI
      zj0DAQcDQgAExjcwFWuGS9qsS0OrEznu2qIY3WzcC3U+0tkjplrd7rwepZP+5Dda
      TIDKea6A04N7sRocoYxJdO3BARbbmkgw6DAKBggqhkjOPQQDAgNIADBFAiARpeJ8
      eo19Nwws4MJ6VQG2L/yK06WgYsjVB/3soTQ0rgIhAPca/Np3V5JJdP1XqJ+KKlIg
      LgCzheLwj4m5FJ6NzlEQ
      -----END CERTIFICATE-----
  # Yours: pulumi config set --secret --stack prod omega:edgeClientKey < edge.key
  omega:edgeClientKey: { secure: v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAA== }
  omega:flags:
    one-page-checkout: { rollout: [{ variant: on, percent: 5 }] }
  omega:observability:
    # Yours: where traces and logs go.
    backend: { host: telemetry.example.com }
    # Yours: a Secret of this name in the namespace monitoring, with the three keys.
    receivers:
      - { name: pager, kind: pagerduty, severities: [page], secretName: alert-receivers, key: pagerduty }
      - {
          name: tickets,
          kind: slack,
          severities: [ticket],
          secretName: alert-receivers,
          key: slack,
          channel: "#platform-tickets",
        }
      - { name: heartbeat, kind: heartbeat, secretName: alert-receivers, key: heartbeat }
  omega:gateway:
    # Yours: the hosts at which users reach the services.
    hosts: [api.shop.example]
    # Cloudflare's, as https://www.cloudflare.com/ips lists them. All its customers share them, so that clientAuthority
    # is what lets the edge in, and nobody else.
    sources:
      - 103.21.244.0/22
      - 103.22.200.0/22
      - 103.31.4.0/22
      - 104.16.0.0/13
      - 104.24.0.0/14
      - 108.162.192.0/18
      - 131.0.72.0/22
      - 141.101.64.0/18
      - 162.158.0.0/15
      - 172.64.0.0/13
      - 173.245.48.0/20
      - 188.114.96.0/20
      - 190.93.240.0/20
      - 197.234.240.0/22
      - 198.41.128.0/17
    clientAuthority: |
      -----BEGIN CERTIFICATE-----
      MIIBjDCCATGgAwIBAgIUH7erTX0celxJkhFmFx6vPMarSegwCgYIKoZIzj0EAwIw
      GzEZMBcGA1UEAwwQc2FtcGxlIGF1dGhvcml0eTAeFw0yNjEyMTcxNTA1NTVaFw0z
      NjEyMTQxNTA1NTVaMBsxGTAXBgNVBAMMEHNhbXBsZSBhdXRob3JpdHkwWTATBgcq
      hkjOPQIBBggqhkjOPQMBBwNCAASeSV3mTTd8pQ3GSHgJm/z8iZh68c9U/gkkpJcN
      sh/bGHCGKHhvIoZUtNInHmg0VspCjFxRoyJ92pAZzIDRyK8go1MwUTAdBgNVHQ4E
      FgQUjTc2UdoNmMNaMv8C65z3wYjggtQwHwYDVR0jBBgwFoAUjTc2UdoNmMNaMv8C
      65z3wYjggtQwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNJADBGAiEA7pND
      IGJntVtoTlGVVtMl7Uuja9P8/NvkT2ZeYbUdYe0CIQCZRMIwf2AIpsbN3qwD44tO
      jV8nDYFwa+Y4XejHYklQLg==
      -----END CERTIFICATE-----
    acme:
      # Yours: the address of the account that gets the certificates.
      email: platform@shop.example
      cloudflareToken: { secretName: cloudflare-dns, key: token }
    # Yours: who issues your users' tokens.
    authentication:
      issuer: https://id.shop.example
      audiences: [shop]
      jwksUri: https://id.shop.example/.well-known/jwks.json
    loadBalancer:
      className: eks.amazonaws.com/nlb
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-port: "15021"
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-path: /healthz/ready
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-protocol: http
    replicas: { min: 3, max: 100 }
  omega:events:
    engine: msk
    # What must survive a region, stock first, is replicated to all others. Yours: each region's cluster, as the output msk of its stack
    # says after its first update. Leave this out until then. What it costs: ADR 12.
    regions:
      - region: us-east
        msk:
          clusterArn: arn:aws:kafka:us-east-1:000000000000:cluster/events/00000000-0000-0000-0000-000000000000-1
          subnetIds: [subnet-1000000000000000a, subnet-1000000000000000b, subnet-1000000000000000c]
          securityGroupIds: [sg-10000000000000000]
      - region: eu-west
        msk:
          clusterArn: arn:aws:kafka:eu-west-1:000000000000:cluster/events/00000000-0000-0000-0000-000000000000-2
          subnetIds: [subnet-2000000000000000a, subnet-2000000000000000b, subnet-2000000000000000c]
          securityGroupIds: [sg-20000000000000000]
      - region: ap-south
        msk:
          clusterArn: arn:aws:kafka:ap-south-1:000000000000:cluster/events/00000000-0000-0000-0000-000000000000-3
          subnetIds: [subnet-3000000000000000a, subnet-3000000000000000b, subnet-3000000000000000c]
          securityGroupIds: [sg-30000000000000000]
      - region: ap-north
        msk:
          clusterArn: arn:aws:kafka:ap-northeast-1:000000000000:cluster/events/00000000-0000-0000-0000-000000000000-4
          subnetIds: [subnet-4000000000000000a, subnet-4000000000000000b, subnet-4000000000000000c]
          securityGroupIds: [sg-40000000000000000]
    topics:
      # Carts live and end in their region, and products are read from the database.
      - { name: products, events: [product.*], isCopied: false, peak: { messagesPerSecond: 500 } }
      - { name: carts, events: [cart.*], isCopied: false, peak: { messagesPerSecond: 5000 } }
      - { name: orders, events: [order.*], kind: event-store, peak: { messagesPerSecond: 2000, messageBytes: 4096 } }
      - { name: payments, events: [payment.*], peak: { messagesPerSecond: 2000 } }
      - { name: inventory, events: [inventory.*], peak: { messagesPerSecond: 4000 } }
      - { name: shipments, events: [shipment.*], peak: { messagesPerSecond: 2000 } }
  # One set of rows in all regions: us-east writes, the others read their replica and forward writes (ADR 12).
  omega:database:
    engine: aurora
    # What the services' pools need; large costs four times as much, idle or not.
    size: medium
    keyspaces:
      - { name: shop, tenantIsolation: shared-database }
      - { name: payments }
    aurora:
      primaryRegion: us-east
      failoverOrder: [eu-west, ap-north, ap-south]
  omega:cache: { engine: elasticache, gibibytes: 50 }
  # Yours: a PostgreSQL of each region for its registry, whose own client can't sign in to MSK. The Secret is made from each region's
  # omega:schemaRegistryPassword, as that of gateway.acme is from omega:acmeCloudflareToken.
  omega:schemaRegistry:
    database:
      {
        host: "registry.{region}.shop.example",
        username: registry,
        password: { secretName: schema-registry-database, key: password },
      }
  omega:eventArchive: {}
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
  # Yours: your services and images in place of the shop's. Topics, keyspaces, sagas and entities above belong to them.
  omega:services:
    - name: catalog
      version: 1.0.0
      image: registry.example.com/shop/catalog:1.0.0@sha256:0ea0cdfbbf22e623692d4186fbc910db1f5ff142ea2409b93873ac1356a00117
      capabilities: [product-management, search, recommendations]
      owns: [products, categories, reviews]
      publishes: [product.*]
      replicas: { min: 6, max: 100 }
      bulkhead: critical
      database: { keyspace: shop, consistency: eventual, reads: nearest }
      cache: { profile: shared }
      routes:
        - { path: /products, isPublic: true }
    - name: cart
      version: 1.0.0
      image: registry.example.com/shop/cart:1.0.0@sha256:2eb7f3a3657e9ad10466cd2c9441a84b2f3ca947eb0beba47ab53a8fdbd417ae
      capabilities: [cart-management, pricing, promotions]
      owns: [carts, promotions]
      publishes: [cart.*]
      replicas: { min: 6, max: 100 }
      bulkhead: critical
      dependencies:
        - { service: catalog, bulkhead: critical, idempotent: true, timeoutMilliseconds: 1500 }
        - { service: catalog, bulkhead: background }
      # Flags by OFREP, at http://flags.shop.example: its proxy encrypts.
      externalHosts: [{ host: flags.shop.example, bulkhead: critical, idempotent: true, timeoutMilliseconds: 500 }]
      secrets: [{ variable: FLAGS_TOKEN, secretName: flags, key: token }]
      cache: { profile: private }
      routes:
        - { path: /carts }
    - name: order
      version: 2.1.0
      image: registry.example.com/shop/order:2.1.0@sha256:32c92116475c6f971dad794fa939bfb6e47b8011bb533395a90ebffa979be7b6
      capabilities: [order-processing, fulfillment-coordination]
      owns: [orders, order-items]
      publishes: [order.*, inventory.reserve, inventory.release]
      consumes: [order.created, inventory.reserved, payment.completed, payment.failed, shipment.dispatched]
      replicas: { min: 6, max: 60 }
      bulkhead: critical
      consumerLag: {}
      dependencies:
        - { service: cart, bulkhead: critical, idempotent: true }
      database: { keyspace: shop }
      routes:
        - { path: /orders }
    - name: payment
      version: 1.0.0
      image: registry.example.com/shop/payment:1.0.0@sha256:5d1cb7a6e3a4ece75c9781cbdd711678b88eba8b602cc236b759c06e9e90430d
      capabilities: [payment-processing, refunds, fraud-detection]
      isolation: dedicated
      owns: [transactions, payment-methods]
      publishes: [payment.*]
      consumes: [inventory.reserved]
      replicas: { min: 6, max: 40 }
      bulkhead: critical
      # Yours: who takes the money. What isn't named here can't be reached.
      externalHosts: [{ host: api.psp.example, bulkhead: critical, timeoutMilliseconds: 3000 }]
      secrets: [{ variable: PSP_KEY, secretName: psp, key: key }]
      database: { keyspace: payments, size: small }
    - name: inventory
      version: 1.0.0
      image: registry.example.com/shop/inventory:1.0.0@sha256:323f562b6429575adbbb3609c819baaf80e2daa79ed84f554ca395c14a3977cc
      capabilities: [stock-management, reservations, alerts]
      owns: [inventory, warehouses]
      publishes: [inventory.*]
      consumes: [inventory.reserve, inventory.release]
      replicas: { min: 6, max: 60 }
      consumerLag: {}
      database: { keyspace: shop }
    - name: shipping
      version: 1.0.0
      image: registry.example.com/shop/shipping:1.0.0@sha256:d456f7419f2ddbe0a90ba7dbd8ef84fbae5deb67b3bd6e8c6f654d6120456225
      capabilities: [carrier-integration, tracking, returns]
      owns: [shipments, carriers]
      publishes: [shipment.*]
      consumes: [payment.completed, order.cancelled]
      replicas: { min: 3, max: 40 }
      bulkhead: background
      consumerLag: {}
      # Yours: who carries the parcels.
      externalHosts: [{ host: api.carrier.example, bulkhead: background }]
      secrets: [{ variable: CARRIER_KEY, secretName: carrier, key: key }]
      database: { keyspace: shop }
    - name: account
      version: 1.0.0
      image: registry.example.com/shop/account:1.0.0@sha256:70cb63ed3f955120f433648574c82b90fe1aaa1e7637469f3fbd2a5d81a7f18e
      capabilities: [registration, profiles]
      owns: [users]
      replicas: { min: 6, max: 60 }
      bulkhead: critical
      database: { keyspace: shop }
      routes:
        - { path: /accounts }
