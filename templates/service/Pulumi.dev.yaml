# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  # Only pods of this stack may connect. Add others with allowedNamespaces, e.g. that of your ingress controller.
  omega:networkPolicy: { enabled: true }
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
      # A release whose pods aren't ready after this time has failed.
      rolloutSeconds: 120
