# About 500 USD a month at this load, by `npx omega-platform assess`. To destroy it: pulumi destroy
# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
config:
  pulumi:disable-default-providers: [kubernetes, aws]
  omega:load: { requestsPerSecond: 1 }
  omega:scope: single
  omega:environment: dev
  omega:cluster: { source: eks, kubernetesVersion: "1.36" }
  omega:regions:
    - { name: us-east, aws: us-east-1, cidrBlock: 10.0.0.0/16 }
  # Yours: tags for cost reports.
  omega:cost: { owner: platform, costCenter: platform }
  omega:foundation:
    # Yours: who gets alarms by mail.
    alarmEmail: platform@example.com
    # Each one costs 22 USD a month, and saves traffic through NAT gateways.
    interfaceEndpoints: []
  omega:operators: { highlyAvailable: false, metrics: { retentionDays: 2, gibibytes: 5 } }
  omega:gateway:
    # Yours: the host of your services, and who gets mails about its certificate.
    hosts: [dev.example.com]
    acme: { email: platform@example.com }
    sources: [internet]
    size: small
    loadBalancer:
      className: eks.amazonaws.com/nlb
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-target-group-attributes: preserve_client_ip.enabled=true
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
      # Not /: podinfo's /env shows its variables, and /panic ends it.
      routes: [{ path: /api/info, isPublic: true }]
      # A release whose pods aren't ready after this time has failed.
      rolloutSeconds: 300
