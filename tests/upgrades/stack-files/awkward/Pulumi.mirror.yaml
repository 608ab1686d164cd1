config:
  omega:mirror: mirror.example.com
  omega:services:
    [
      { name: web, image: "registry.example.com/web:1.0.0", dependencies: [{ service: api }] },
      { name: api, image: "registry.example.com/web:1.0.0" },
    ]
