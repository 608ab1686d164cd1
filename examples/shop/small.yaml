# What differs where the services run in pods on one machine. `make shop` puts it over the stack file and stack.yaml.
config:
  # Nothing here waits for a chart that only KEDA needs.
  omega:operators: { keda: false }
  omega:chaos: null
  omega:schemaRegistry: null
  omega:gateway: { replicas: { min: 2, max: 3 }, size: small }
  # The shop's page takes the traces.
  omega:observability: { backend: { host: telemetry.default.svc.cluster.local }, accessLogs: errors-and-slow }
  # Its image is none of the shop's.
  omega:events: { redrive: null }
  omega:database:
    keyspaces:
      - { name: shop, shards: 1 }
    # Apart from the backups of dev. None is taken here, so no job has to delete any.
    vitess: { backups: { buckets: { us-east: { folder: shop } }, deleteExpired: false } }
  omega:services:
    # Each shard has its primary only.
    - { name: catalog, database: { reads: primary } }
    # Without a database cluster of its own.
    - { name: payment, isolation: shared }
