name: ${PROJECT}
description: ${DESCRIPTION}
runtime: nodejs
main: index.ts
# The oldest CLI that the platform is tested with. Up to 3.243 a failed update lacks its explanation.
requiredPulumiVersion: ">=3.250.0"
config:
  # All stacks get the defaults of this release, also after an upgrade: docs/reference/defaults.md
  omega:defaultsVersion: { value: "0.7.1" }
  # Roles begin with the stack's name, so that the deploying role can be limited to them: allow it role/dev-* for the stack dev.
  pulumi:autonaming:
    value:
      providers:
        aws:
          resources:
            aws:iam/role:Role: { pattern: "${stack}-${name}-${hex(7)}" }
template:
  description: A platform in one AWS region, about 500 USD a month
  quickstart: |
    Install the platform before `pulumi up`. `npm pack` in its repository makes the archive. Copy it here, commit it, and run:
        npm install ./omega-platform-<version>.tgz
        npx omega-platform plan
    The first `pulumi up` starts to cost about 500 USD a month. To destroy it: pulumi destroy
