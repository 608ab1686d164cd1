config:
  omega:services:
    - {
        name: web,
        image: "registry.example.com/web:1.0.0",
        configuration: { UMASK: 0027, LIMIT: 1_000, OPENS: 2027-01-04, ZIP: 01234 },
      }
