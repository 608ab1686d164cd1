# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  # Only pods of this stack may connect. Add others with allowedNamespaces, e.g. that of your ingress controller.
  omega:networkPolicy: { enabled: true }
  omega:database: { engine: postgres }
  omega:services:
    - name: web
      build: ./app
      database: {}
      health: { path: /health }
      resources: { cpu: 50m, memory: 128Mi }
      # A release whose pods aren't ready after this time has failed.
      rolloutSeconds: 120
    - { name: worker, like: web, command: [node, worker.js], port: none, replicas: 1 }
  omega:jobs:
    - { name: migrate, like: web, command: [node, migrate.js], runs: before-update }
