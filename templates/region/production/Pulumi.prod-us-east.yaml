# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  pulumi:disable-default-providers: [kubernetes, aws, cloudflare]
  omega:inherits: prod
  omega:scope: region
  omega:region: us-east
