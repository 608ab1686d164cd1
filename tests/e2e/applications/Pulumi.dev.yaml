# The test adds gateway.authentication.jwks, with the public key of Django's tokens.
config:
  omega:defaultsVersion: "0.6.0"
  omega:scope: single
  omega:environment: dev
  omega:cloudflareAccountId: 0123456789abcdef0123456789abcdef
  omega:regions: [{ name: us-east, location: { latitude: 39, longitude: -77 } }]
  omega:cache: {}
  omega:gateway:
    hosts: [www.books.example, app.books.example, reader.books.example]
    sources: [cloudflare]
    certificateSecret: { secretName: books-tls }
    authentication: { issuer: "https://app.books.example", audiences: [books], forwardsToken: true }
  omega:services:
    - name: site
      image: registry.example.com/site:1.0.0
      cache: { profile: shared }
      routes: [{ hosts: [www.books.example], path: /, isPublic: true }]
    - name: django
      image: registry.example.com/django:1.0.0
      cache: { profile: shared }
      routes:
        - { hosts: [app.books.example], path: /, isPublic: true }
        - { hosts: [app.books.example], path: /token, isPublic: true, maxBodyBytes: 4096 }
        - { hosts: [app.books.example], path: /api, cors: { origins: ["https://www.books.example"] } }
    - name: miniflux
      image: registry.example.com/miniflux:1.0.0
      cache: { profile: shared }
      routes: [{ hosts: [reader.books.example], path: /, isPublic: true }]
  omega:edge:
    zone: { name: books.example, id: 0123456789abcdef0123456789abcdef }
    bypassCookies: [sessionid, csrftoken, MinifluxSessionID]
