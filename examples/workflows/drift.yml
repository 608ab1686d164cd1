# Whether what exists is still what the program says; fails with the differences. What it needs is in examples/workflows/README.md.
name: drift

on:
  schedule:
    - cron: "17 5 * * *"
  workflow_dispatch:

permissions:
  actions: read
  contents: read
  id-token: write

# Not the group of platform.yml: a run that waits there is dropped for the next one, and that would be an update.
concurrency:
  group: drift

jobs:
  drift:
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
          # It reads more than a pull request may: a refresh asks for the databases' master passwords.
          role-to-assume: ${{ vars.AWS_DRIFT_ROLE || vars.AWS_PREVIEW_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      # Installs the CLI alone.
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
      - run: pulumi login "$BACKEND"
        env:
          BACKEND: ${{ vars.PULUMI_BACKEND_URL }}
      - name: Compare
        run: |
          started="$(date --utc +%FT%TZ)"
          pulumi preview --stack "$STACK" --refresh --expect-no-changes --diff --non-interactive && exit
          # Differences may come from an update that ran meanwhile.
          updates="$(gh run list --workflow platform.yml --json status,updatedAt \
            --jq ".[] | select(.status == \"in_progress\" or .updatedAt >= \"$started\")")"
          test -n "$updates" || exit 1
          echo "::warning::platform.yml was updating stacks meanwhile: start this workflow again"
        env:
          STACK: ${{ matrix.stack }}
          GH_TOKEN: ${{ github.token }}
          CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_PREVIEW_TOKEN }}
