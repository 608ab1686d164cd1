config:
  omega:services:
    [{ name: web, image: "registry.example.com/web:1.0.0", configuration: { SHARE: 0.50, FLAG: yes, MODE: on } }]
