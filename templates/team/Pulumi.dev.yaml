# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  # The region's project and stack. Its omega:teams must name this one, e.g. { name: orders, stack: orders/dev }.
  omega:platform: region/dev
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
      # A release whose pods aren't ready after this time has failed.
      rolloutSeconds: 300
