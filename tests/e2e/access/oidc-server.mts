/** Runs oidc-provider on loopback. It publishes all keys in KEYS, and signs with the first. */

import Provider, { type ResourceServer } from "oidc-provider";

const { ISSUER = "", KEYS = "[]", PORT } = process.env;

const api: ResourceServer = { scope: "", audience: "books", accessTokenFormat: "jwt", accessTokenTTL: 3600 };

const provider = new Provider(ISSUER, {
  jwks: { keys: JSON.parse(KEYS) },
  // Each tenant has a client of its name.
  clients: ["acme", "paused"].map((tenant) => ({
    client_id: tenant,
    client_secret: "secret",
    token_endpoint_auth_method: "client_secret_post",
    grant_types: ["client_credentials"],
    response_types: [],
  })),
  extraTokenClaims: (_, { clientId }) => ({ tenant: clientId }),
  features: {
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    resourceIndicators: { defaultResource: () => "https://www.books.example", getResourceServerInfo: () => api },
  },
});

provider.listen(Number(PORT), "127.0.0.1");
