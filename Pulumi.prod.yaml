# yaml-language-server: $schema=./stacks/stack-file.schema.json
# The shop in four regions. Its services, sagas and entities are those of Pulumi.shop.yaml. This stack creates the edge, and each
# region's own stack (Pulumi.prod-<region>.yaml) inherits this file.
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:inherits: shop
  omega:defaultsVersion: "0.7.1"
  omega:scope: global
  omega:environment: prod
  # Yours: the dashboard shows it beside the account's name.
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  # EKS' newest: a minor version comes when you say so, region by region.
  omega:cluster: { source: eks, kubernetesVersion: "1.36" }
  # One business with many users, so none of the small shop's tenants.
  omega:tenants: []
  omega:operators: { highlyAvailable: true }
  # Yours: what you expect. The sizes below fit it, which make assess STACK=prod checks.
  omega:load:
    requestsPerSecond: 2000
    peakFactor: 3
    eventsPerSecond: 200
    transactions: { order: 20 }
    services:
      catalog: { requestsPercent: 70 }
      cart: { requestsPercent: 15 }
      order: { requestsPercent: 10 }
      account: { requestsPercent: 5 }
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
    # Yours: the networks or security groups from which CI's runners reach the clusters.
    apiSources: []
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
    # The place for your static files.
    assetsHost: assets.shop.example
    # Yours: the account's domain for Workers.
    workersDomain: shop.workers.dev
    queuedPaths: [/orders]
    # The regions' updates then need a Cloudflare token: see docs/components/cache.md.
    purgeOnDeploy: true
    purgeByTag: true
    modules:
      - { path: /delivery, file: examples/shop/edge/delivery.ts, configuration: { WORKING_DAYS: 3 } }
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
  # Yours, with only "Cache Purge" for the zone: pulumi config set --secret --stack prod omega:edgePurgeToken
  omega:edgePurgeToken: { secure: v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAA== }
  omega:flags:
    express-delivery: { rollout: [{ variant: on, percent: 5 }] }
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
    replicas: { min: 3, max: 20 }
  omega:events:
    engine: msk
    # The topics' history is replicated, so that it survives a region. A failover doesn't need it: ADR 12. Yours: each region's cluster,
    # as the output msk of its stack says after its first update. Leave this out until then.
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
      # Nobody needs the events of products and carts after a failover: their rows are in the database.
      - { name: products, events: [product.*], isCopied: false }
      - { name: carts, events: [cart.*], isCopied: false }
      - { name: orders, events: [order.*], kind: event-store, peak: { messagesPerSecond: 500, messageBytes: 4096 } }
      - { name: payments, events: [payment.*], peak: { messagesPerSecond: 500 } }
      - { name: inventory, events: [inventory.*], peak: { messagesPerSecond: 1000 } }
      - { name: shipments, events: [shipment.*], peak: { messagesPerSecond: 500 } }
  # One set of rows in all regions. The edge sends each write to the region that writes, and the others read their replica (ADR 12).
  omega:database:
    engine: aurora
    # What the services' pools need; large costs four times as much, idle or not.
    size: medium
    eventTables: true
    keyspaces: [{ name: shop }, { name: payments }]
    aurora:
      primaryRegion: us-east
      writeForwarding: false
      failoverOrder: [eu-west, ap-north, ap-south]
  omega:cache: { engine: elasticache, gibibytes: 50, tiers: { browserSeconds: 0 } }
  omega:eventArchive: {}
  # After a failover one region carries the whole peak, until AWS has rebuilt the others' replicas.
  omega:patches:
    - { kind: HorizontalPodAutoscaler, name: telemetry-collector, patch: { spec: { maxReplicas: 20 } } }
    - { kind: HorizontalPodAutoscaler, name: rate-limiter, patch: { spec: { maxReplicas: 20 } } }
  # What differs from the services of Pulumi.shop.yaml. omega-platform build --stack prod builds them, and pins their images in
  # this file. Those with a route are released as canaries. They read the nearest replica, because the edge sends a visitor who has
  # just written to the writer's region.
  omega:servicePatches:
    catalog:
      replicas: { min: 6, max: 170 }
      bulkhead: critical
      release: { requests: 100 }
    cart:
      replicas: { min: 6, max: 100 }
      bulkhead: critical
      release: { requests: 100 }
      dependencies: [{ service: catalog, bulkhead: critical, idempotent: true, timeoutMilliseconds: 1500 }]
      database: { consistency: eventual, reads: nearest }
    order:
      replicas: { min: 6, max: 60 }
      bulkhead: critical
      release: { requests: 100 }
      database: { consistency: eventual, reads: nearest }
    account:
      replicas: { min: 6, max: 60 }
      bulkhead: critical
      release: { requests: 100 }
      database: { consistency: eventual, reads: nearest }
    payment:
      replicas: { min: 6, max: 40 }
      bulkhead: critical
      isolation: dedicated
      database: { size: small }
      # The place for your payment provider. What isn't named here can't be reached.
      # externalHosts: [{ host: api.psp.example, bulkhead: critical, timeoutMilliseconds: 3000 }]
      # secrets: [{ variable: PSP_KEY, secretName: psp, key: key }]
    inventory:
      replicas: { min: 6, max: 60 }
    shipping:
      replicas: { min: 3, max: 40 }
      bulkhead: background
      consumerLag: {}
