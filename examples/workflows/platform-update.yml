# Updates stacks one at a time, for platform.yml and platform-traffic.yml.
# What it needs is in examples/workflows/README.md. Not run yet.
name: platform-update

on:
  workflow_call:
    inputs:
      stacks:
        description: Their names, as a JSON list
        type: string
        required: true

permissions: {}

jobs:
  update:
    strategy:
      # A failure leaves the later stacks as they are.
      fail-fast: true
      max-parallel: 1
      matrix:
        stack: ${{ fromJSON(inputs.stacks) }}
    runs-on: ${{ matrix.stack != 'prod' && vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 120
    # With reviewers there, somebody reads the plan of preview.yml first.
    environment: prod
    permissions:
      contents: read
      id-token: write
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: ${{ github.sha }}
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_DEPLOY_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
          role-duration-seconds: 7200
      - name: Stop if main sends traffic elsewhere by now
        run: |
          order=$(node bin/omega-platform.js release-order --stack prod --json --compare origin/main)
          test "$(jq .hasOtherTraffic <<< "$order")" = true || exit 0
          echo "::error::main has another writer or drains other regions. This older commit would undo that"
          exit 1
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
          command: up
          stack-name: ${{ matrix.stack }}
          cloud-url: ${{ vars.PULUMI_BACKEND_URL }}
          policyPacks: policies
        env:
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_DEPLOY_TOKEN }}
      # The next region starts only when this one's canaries are promoted, and its services have met their SLOs for some minutes.
      - if: matrix.stack != 'prod'
        run: node bin/omega-platform.js status --stack "$STACK" --timeout 60m --soak 5m
