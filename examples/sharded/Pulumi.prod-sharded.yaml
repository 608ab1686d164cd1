# The shop on Vitess in one region of EKS. This stack creates the edge, and Pulumi.prod-sharded-us-east.yaml creates the region.
# Load, services, cache and alerts are those of Pulumi.prod.yaml, whose comments say which values are yours.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:inherits: prod
  omega:scope: global
  omega:environment: prod-sharded
  omega:regions:
    - { name: us-east, aws: us-east-1, cidrBlock: 10.4.0.0/16, location: { latitude: 38.9, longitude: -77.4 } }
  omega:database:
    engine: vitess
    # For its 4,000 connections. More shards don't raise that limit, because all transactions may be on one shard.
    size: large
    gibibytes: 200
    eventTables: true
    keyspaces: [{ name: shop, shards: 2 }, { name: payments }]
    vitess:
      backups:
        # Yours: a bucket that exists. In another region, so that the backups survive this one.
        buckets: { us-east: { bucket: backups.sharded.example, region: us-west-2 } }
  omega:events:
    engine: msk
    topics:
      - { name: products, events: [product.*] }
      - { name: carts, events: [cart.*] }
      - { name: orders, events: [order.*], kind: event-store, peak: { messagesPerSecond: 500, messageBytes: 4096 } }
      - { name: payments, events: [payment.*], peak: { messagesPerSecond: 500 } }
      - { name: inventory, events: [inventory.*], peak: { messagesPerSecond: 1000 } }
      - { name: shipments, events: [shipment.*], peak: { messagesPerSecond: 500 } }
  omega:foundation:
    access: []
    apiSources: []
    guardDuty: true
    alarmEmail: on-call@sharded.example
    trail: { region: us-east }
  omega:cost:
    { owner: platform, costCenter: shop, monthlyBudgetUsd: 25000, notificationEmail: platform@sharded.example }
  omega:edge:
    zone: { name: sharded.example, id: "00000000000000000000000000000000" }
    plan: business
    assetsHost: assets.sharded.example
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
    modules:
      - { path: /delivery, file: examples/shop/edge/delivery.ts, configuration: { WORKING_DAYS: 3 } }
    notificationEmail: on-call@sharded.example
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
  omega:edgeClientKey: { secure: v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAA== }
  omega:gateway:
    hosts: [api.sharded.example]
    sources: [cloudflare]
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
      email: platform@sharded.example
      cloudflareToken: { secretName: cloudflare-dns, key: token }
    authentication:
      issuer: https://id.sharded.example
      audiences: [shop]
      jwksUri: https://id.sharded.example/.well-known/jwks.json
    loadBalancer:
      className: eks.amazonaws.com/nlb
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-port: "15021"
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-path: /healthz/ready
        service.beta.kubernetes.io/aws-load-balancer-healthcheck-protocol: http
    replicas: { min: 3, max: 20 }
