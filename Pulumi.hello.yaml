# yaml-language-server: $schema=./stacks/stack-file.schema.json
config:
  omega:defaultsVersion: "0.7.1"
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
