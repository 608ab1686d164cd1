# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  omega:defaultsVersion: "0.7.1"
  omega:scope: single
  omega:environment: dev
  omega:cluster: { source: eks }
  omega:regions:
    - { name: eu-west, aws: eu-west-1, cidrBlock: 10.0.0.0/16 }
  omega:services:
    - { name: orders, image: registry.example.com/orders:1.0.0, port: none, links: [send-mails] }
    - { name: mailer, image: registry.example.com/mailer:1.0.0, port: none, links: [receive-mails] }
