# yaml-language-server: $schema=../../stacks/stack-file.schema.json
config:
  omega:defaultsVersion: "0.7.1"
  omega:platform: town
  omega:services:
    - name: order
      image: registry.example.com/order:1.0.0
      routes: [{ path: /orders }]
      dependencies: [{ team: assortment, service: catalog }, { service: tax }]
