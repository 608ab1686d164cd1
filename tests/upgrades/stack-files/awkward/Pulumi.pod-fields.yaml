config:
  omega:services:
    - name: web
      image: "registry.example.com/web:1.0.0"
      pod:
        labels: { team: shop }
        annotations: { "example.com/note": "a b" }
        spec:
          priorityClassName: system-cluster-critical
          hostAliases: [{ ip: 10.0.0.9, hostnames: [legacy] }]
          tolerations: [{ operator: Exists }]
          dnsConfig: { options: [{ name: ndots, value: "2" }] }
          containers:
            [
              {
                name: web,
                resources: { limits: { cpu: 2, ephemeral-storage: 1Gi } },
                env: [{ name: my.var, value: x }],
              },
            ]
