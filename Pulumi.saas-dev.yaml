# yaml-language-server: $schema=./stacks/stack-file.schema.json
# A product for other companies: tenants of every tier, each kept apart as far as it pays for (docs/guides/tenants.md).
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:ownsCluster: true # its pods outrank all others, and evict them from full nodes
  omega:environment: saas-dev
  omega:namespace: workplace
  # Yours: the dashboard shows it beside the account's name, and the zone's beside the zone.
  omega:cloudflareAccountId: "00000000000000000000000000000000"
  omega:regions:
    - { name: eu-west, location: { latitude: 53.3, longitude: -6.3 } }
  omega:operators: { highlyAvailable: false, metrics: { retentionDays: 2, gibibytes: 5 } }
  omega:observability:
    backend: { host: telemetry.example.com }
    traceSamplingPercent: 100
    accessLogs: all
  omega:gateway:
    hosts: [api.workplace.example]
    # In a real zone: Cloudflare's ranges, as in Pulumi.prod.yaml.
    sources: [10.0.0.0/8]
    authentication:
      issuer: https://id.workplace.example
      audiences: [workplace]
      jwksUri: https://id.workplace.example/.well-known/jwks.json
  omega:edge:
    zone: { name: workplace.example, id: "11111111111111111111111111111111" }
    assetsHost: assets.workplace.example
    flagsHost: flags.workplace.example
    # Whatever else the zone has: the tenants' wildcard would take it.
    otherHosts: [id.workplace.example]
    workersDomain: workplace.workers.dev
  omega:tenancy: { domain: workplace.example, customDomainTarget: customers.workplace.example }
  omega:tenants:
    - { id: umbrella, tier: free, dataRegion: eu-west }
    - { id: hooli, tier: free, dataRegion: eu-west, suspended: true }
    - { id: globex, tier: pro, dataRegion: eu-west }
    - { id: stark, tier: pro, dataRegion: eu-west, isolation: schema-per-tenant, features: [audit] }
    - id: acme
      tier: enterprise
      dataRegion: eu-west
      staysInRegion: true
      isolation: database-per-tenant
      customDomains: [work.acme-tenant.net]
  omega:flags:
    new-editor:
      tenants: { acme: on }
      rollout: [{ variant: on, percent: 10 }]
  omega:events:
    brokers: { size: small, gibibytes: 20 }
    redrive: { image: registry.example.com/workplace/event-operator:1.0.0 }
    topics:
      - { name: workspaces, events: [workspace.*] }
      - { name: documents, events: [document.*] }
      - { name: invoices, events: [invoice.*], kind: event-store }
  # One that knows all three isolations; its account for migrations is a Secret of the namespace "database".
  omega:database:
    engine: external
    keyspaces:
      - name: workspaces
        tenantIsolation: shared-database
        tables:
          - name: workspaces
            columns: [{ name: id, type: identifier }, { name: title, type: text }]
            primaryKey: [id]
      - name: documents
        tenantIsolation: by-tenant
        tables:
          - name: documents
            columns:
              - { name: id, type: identifier }
              - { name: workspace_id, type: identifier }
              - { name: body, type: long-text }
            primaryKey: [id]
            indexes: [{ columns: [workspace_id] }]
      - name: invoices
        tenantIsolation: shared-database
        tables:
          - name: invoices
            columns: [{ name: id, type: identifier }, { name: amount_minor, type: integer }]
            primaryKey: [id]
    external:
      product: yugabytedb
      dialect: postgresql
      writerHost: database.workplace.example
      port: 5433
      username: services
      password: { secretName: database-services, key: password }
      connectionBudget: 300
      admin: { secretName: database-admin }
      adminDatabase: yugabyte
  omega:cache: { gibibytes: 1 }
  omega:services:
    - name: workspace
      version: 1.0.0
      image: registry.example.com/workplace/workspace:1.0.0
      health: { tcp: false } # the probes ask for the library's paths
      capabilities: [workspaces, membership]
      owns: [workspaces, memberships]
      publishes: [workspace.*]
      replicas: { min: 2, max: 6 }
      database: { keyspace: workspaces }
      cache: { profile: private }
      routes:
        - { path: /workspaces }
    - name: document
      version: 1.0.0
      image: registry.example.com/workplace/document:1.0.0
      health: { tcp: false }
      capabilities: [documents, collaboration]
      owns: [documents]
      publishes: [document.*]
      replicas: { min: 2, max: 6 }
      dependencies:
        - { service: workspace, idempotent: true }
      database: { keyspace: documents }
      # Who pays most waits for nobody: replicas, connections and concurrency limits of its own.
      tierPools: { enterprise: { replicas: { min: 2, max: 4 } } }
      routes:
        - { path: /documents }
    - name: billing
      version: 1.0.0
      image: registry.example.com/workplace/billing:1.0.0
      health: { tcp: false }
      capabilities: [invoicing, metering]
      owns: [invoices]
      publishes: [invoice.*]
      consumes: [workspace.created, document.created]
      replicas: { min: 2, max: 4 }
      database: { keyspace: invoices, connectionsPerReplica: 3 }
      routes:
        - { path: /invoices }
    - name: reporting
      version: 1.0.0
      image: registry.example.com/workplace/reporting:1.0.0
      health: { tcp: false }
      capabilities: [reports]
      bulkhead: background
      consumes: [workspace.created, document.created, invoice.issued]
      replicas: { min: 2, max: 4 }
      consumerLag: {}
      dependencies:
        - { service: document, bulkhead: background }
