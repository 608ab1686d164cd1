name: six-components
description: Edge, gateway, mesh, Kafka, sharded database and four-tier cache, with two services
runtime:
  name: nodejs
  options:
    typescript: true
