# With the keys that the first release required.
config:
  omega:scope: single
  omega:environment: dev
  omega:namespace: shop
  omega:regions: [{ name: eu }]
  omega:services:
    [
      {
        name: web,
        image: "registry.example.com/web:1.0.0",
        version: 1.0.0,
        capabilities: [web],
        configuration: { LIMIT: 1_000 },
      },
    ]
