# What differs where the services run in pods on one machine. `make shop` puts it over the stack, which is dev by default.
config:
  # Nothing here waits for a chart that only KEDA needs.
  omega:operators: { keda: false }
  # The Worker runs in workerd, which trusts the gateway's private CA.
  omega:edge: { enabled: true }
  omega:gateway: { acme: null, replicas: { min: 2, max: 3 }, size: small }
  # What a real deployment adds to the file.
  omega:images: null
  # Their images can't be made here.
  omega:schemaRegistry: null
  omega:chaos: null
  # The shop's page takes the traces.
  omega:observability:
    backend: { host: telemetry.default.svc.cluster.local }
    traceSamplingPercent: 100
    accessLogs: errors-and-slow
  omega:database:
    keyspaces:
      - { name: shop, shards: 1 }
    # Apart from real backups. None is taken here, so no job has to delete any.
    vitess: { backups: { buckets: { us-east: { folder: local, accessKeyId: null } }, deleteExpired: false } }
  omega:services:
    # Each shard has its primary only.
    - { name: catalog, database: { reads: primary } }
