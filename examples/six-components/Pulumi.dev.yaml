config:
  six-components:registry: registry.example.com/books
  six-components:zones: [eu-west-1a, eu-west-1b, eu-west-1c]
  six-components:backups: { bucket: books-backups, region: eu-west-1 }
  six-components:accountId: 0123456789abcdef0123456789abcdef
  six-components:zoneId: fedcba9876543210fedcba9876543210
