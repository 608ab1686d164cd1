name: ${PROJECT}
description: ${DESCRIPTION}
runtime: nodejs
main: index.ts
# The oldest CLI that the platform is tested with. Up to 3.243 a failed update lacks its explanation.
requiredPulumiVersion: ">=3.250.0"
config:
  # All stacks get the defaults of this release, also after an upgrade: docs/reference/defaults.md
  omega:defaultsVersion: { value: "0.7.1" }
  # Namespaces are <prefix>-<stack>. Keep it once a stack runs.
  omega:namespacePrefix: { value: "${PROJECT}" }
template:
  description: An application with PostgreSQL, in a Kubernetes cluster that you have
  quickstart: |
    Install the platform before `pulumi up`. `npm pack` in its repository makes the archive. Copy it here, commit it, and run:
        npm install ./omega-platform-<version>.tgz
        npx omega-platform plan
