# What a pull request would change in each production stack, held to the policy pack, and which teams that affects. What it needs is
# in examples/workflows/README.md. Not run yet.
name: preview

on:
  pull_request:
    branches: [main]

permissions:
  contents: read
  # For AWS: the role below trusts this repository's tokens, and no key is kept here.
  id-token: write
  pull-requests: write

concurrency:
  group: preview-${{ github.ref }}
  cancel-in-progress: true

jobs:
  preview:
    # Forks get neither tokens nor secrets.
    if: github.event.pull_request.head.repo.full_name == github.repository
    # A private endpoint of a cluster can only be reached from its VPC.
    runs-on: ${{ vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        stack: [prod, prod-us-east, prod-eu-west, prod-ap-south, prod-ap-north]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          # Reads, decrypts the stacks' secrets, and may change nothing.
          role-to-assume: ${{ vars.AWS_PREVIEW_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
          command: preview
          stack-name: ${{ matrix.stack }}
          cloud-url: ${{ vars.PULUMI_BACKEND_URL }}
          policyPacks: policies
          diff: true
          comment-on-pr: true
          # The end of a long comment is kept: it names the teams that a change affects.
          always-include-summary: true
        env:
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_PREVIEW_TOKEN }}
