# yaml-language-server: $schema=../../stacks/stack-file.schema.json
config:
  omega:defaultsVersion: "0.7.1"
  omega:platform: town
  omega:services:
    - name: catalog
      image: registry.example.com/catalog:1.0.0
      routes: [{ path: /products, isPublic: true }]
      callers: [{ team: ordering, service: order }]
