apiVersion: v2
name: gateway-api-crds
description: The Gateway API's own definitions, standard channel. `npm run definitions` writes them.
version: 1.6.3
