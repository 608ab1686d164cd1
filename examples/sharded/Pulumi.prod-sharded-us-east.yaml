config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:inherits: prod-sharded
  omega:scope: region
  omega:region: us-east
