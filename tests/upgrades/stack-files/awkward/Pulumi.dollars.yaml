config:
  omega:services:
    - {
        name: web,
        image: "registry.example.com/web:1.0.0",
        configuration: { TEMPLATE: "$$(date)", PRICE: "$$5", BOTH: "$(PRICE) and $$" },
      }
