# Updates the regions one after the other, and then what they share, after each merge. What it needs is in examples/workflows/README.md. Not run yet.
name: platform

on:
  push:
    branches: [main]
    paths:
      # By name: teams' files begin with the names of their regions.
      - Pulumi.prod-us-east.yaml
      - Pulumi.prod-eu-west.yaml
      - Pulumi.prod-ap-south.yaml
      - Pulumi.prod-ap-north.yaml
      - Pulumi.prod.yaml
      - index.ts
      - stacks/**
      - components/**
      - package-lock.json

permissions:
  contents: read
  id-token: write

concurrency:
  group: platform

jobs:
  update:
    runs-on: ${{ vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 120
    # With reviewers there, somebody reads the plan of preview.yml first.
    environment: prod
    strategy:
      # A region that fails keeps the next ones as they are.
      fail-fast: true
      max-parallel: 1
      matrix:
        stack: [prod-us-east, prod-eu-west, prod-ap-south, prod-ap-north, prod]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - run: npm run build --workspace policies
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_DEPLOY_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
          role-duration-seconds: 7200
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
          command: up
          stack-name: ${{ matrix.stack }}
          cloud-url: ${{ vars.PULUMI_BACKEND_URL }}
          policyPacks: policies
        env:
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_DEPLOY_TOKEN }}
