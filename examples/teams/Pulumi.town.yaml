# yaml-language-server: $schema=../../stacks/stack-file.schema.json
# A region with a service of its own and two teams.
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:regions: [{ name: east }]
  omega:operators: { highlyAvailable: false }
  omega:gateway:
    hosts: [api.example.com]
    sources: [10.0.0.0/8]
    authentication:
      issuer: https://id.example.com
      audiences: [shop]
      jwksUri: https://id.example.com/.well-known/jwks.json
  omega:services:
    - name: tax
      image: registry.example.com/tax:1.0.0
      callers: [{ team: ordering, service: order }]
  omega:teams:
    - name: assortment
      restricted: true
      routes: [{ path: /products, isPublic: true }]
    - name: ordering
      restricted: true
      routes: [{ path: /orders }]
