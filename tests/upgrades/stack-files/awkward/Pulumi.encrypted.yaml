config:
  omega:services:
    - {
        name: web,
        image: "registry.example.com/web:1.0.0",
        configuration: { API_KEY: { secure: "v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAA==" } },
      }
