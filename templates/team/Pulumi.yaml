name: ${PROJECT}
description: ${DESCRIPTION}
runtime: nodejs
main: index.ts
# The oldest CLI that the platform is tested with. Up to 3.243 a failed update lacks its explanation.
requiredPulumiVersion: ">=3.250.0"
config:
  # All stacks get the defaults of this release, also after an upgrade: docs/reference/defaults.md
  omega:defaultsVersion: { value: "0.7.1" }
template:
  description: Services of one team, in a region that another project has made
  quickstart: |
    Install the platform before `pulumi up`. `npm pack` in its repository makes the archive. Copy it here, commit it, and run:
        npm install ./omega-platform-<version>.tgz
        npx omega-platform plan
