# Previews production on pull requests, updates it after a merge, and looks for drift every night. Move this file to .github/workflows.
# Settings: node_modules/omega-platform/docs/guides/production.md, "Deploy from CI". Not run on GitHub yet.
name: production

on:
  pull_request:
    branches: [main]
  push:
    branches: [main]
  schedule:
    - cron: "17 5 * * *"

permissions: {}

# One update at a time. No run is cancelled, because that would leave a stack locked.
concurrency: production-${{ github.event_name }}-${{ github.ref }}

env:
  PULUMI_BACKEND_URL: ${{ vars.PROD_BACKEND_URL }}

jobs:
  preview:
    # Forks get neither tokens nor secrets.
    if: github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        stack: [prod-us-east, prod]
    # A region's runners are in its network, and have its stack's name as their label.
    runs-on: ${{ matrix.stack == 'prod' && 'ubuntu-24.04' || matrix.stack }}
    timeout-minutes: 45
    permissions:
      contents: read
      id-token: write
      pull-requests: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          role: ${{ vars.PROD_PREVIEW_ROLE }}
          region: ${{ vars.PROD_STATE_REGION }}
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
          command: preview
          stack-name: ${{ matrix.stack }}
          cloud-url: ${{ vars.PROD_BACKEND_URL }}
          policyPacks: node_modules/omega-platform/policies
          policyPackConfigs: omega-policies.json
          diff: true
          comment-on-pr: true
          always-include-summary: true
        env:
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_PREVIEW_TOKEN }}

  update:
    if: github.event_name == 'push'
    strategy:
      # The regions in turn, then the edge. A failure leaves the later stacks as they are.
      fail-fast: true
      max-parallel: 1
      matrix:
        stack: [prod-us-east, prod]
    runs-on: ${{ matrix.stack == 'prod' && 'ubuntu-24.04' || matrix.stack }}
    timeout-minutes: 120
    environment: prod
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          role: ${{ vars.PROD_DEPLOY_ROLE }}
          region: ${{ vars.PROD_STATE_REGION }}
          seconds: 7200
      - run: pulumi up --stack "$STACK" --yes --policy-pack node_modules/omega-platform/policies --policy-pack-config omega-policies.json
        env:
          STACK: ${{ matrix.stack }}
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_DEPLOY_TOKEN }}
      # The next region starts only when this one's canaries are promoted.
      - if: matrix.stack != 'prod'
        run: npx omega-platform status --wait --stack "$STACK"
        env:
          STACK: ${{ matrix.stack }}

  # It also fails while a merged change waits for its update.
  drift:
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        stack: [prod-us-east, prod]
    runs-on: ${{ matrix.stack == 'prod' && 'ubuntu-24.04' || matrix.stack }}
    timeout-minutes: 45
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          role: ${{ vars.PROD_DRIFT_ROLE }}
          region: ${{ vars.PROD_STATE_REGION }}
      - run: pulumi preview --stack "$STACK" --refresh --expect-no-changes --diff --non-interactive
        env:
          STACK: ${{ matrix.stack }}
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_PREVIEW_TOKEN }}
