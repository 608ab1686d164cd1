# yaml-language-server: $schema=./node_modules/omega-platform/stacks/stack-file.schema.json
# The stacks of all pull requests, pr-<number>, use this file. Each gets a namespace and data of its own.
config:
  omega:inherits: dev
  omega:preview: true
