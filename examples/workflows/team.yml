# Shows on a pull request what the teams' stacks in it would change, and updates them after the merge. What it needs is in examples/workflows/README.md.
# Not run yet.
name: team

on:
  pull_request:
    branches: [main]
    paths: ["Pulumi.*.yaml"]
  push:
    branches: [main]
    paths: ["Pulumi.*.yaml"]

permissions:
  contents: read
  id-token: write
  pull-requests: write

jobs:
  changed:
    if: github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    outputs:
      stacks: ${{ steps.stacks.outputs.stacks }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # A pull request's merge and what was there before it.
          fetch-depth: 2
      - id: stacks
        env:
          # A push can have several commits.
          BEFORE: ${{ github.event_name == 'push' && github.event.before || 'HEAD^' }}
        run: |
          test "$BEFORE" = 'HEAD^' || git fetch --depth=1 origin "$BEFORE"
          git diff --name-only --diff-filter=d "$BEFORE" -- 'Pulumi.*.yaml' |
            xargs --no-run-if-empty grep --files-with-matches '^  omega:platform:' |
            sed 's/^Pulumi\.//; s/\.yaml$//' |
            jq --raw-input --null-input --compact-output '"stacks=\([inputs])"' --raw-output >> "$GITHUB_OUTPUT"
  stack:
    needs: changed
    if: needs.changed.outputs.stacks != '[]'
    runs-on: ${{ vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 45
    # Its AWS_DEPLOY_ROLE is the team's own. With an environment, the token's subject names it and not the pull request.
    environment: ${{ github.event_name == 'push' && matrix.stack || 'preview' }}
    concurrency: ${{ matrix.stack }}-${{ github.ref }}
    strategy:
      # One team's mistake is no other's.
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(needs.changed.outputs.stacks) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ github.event_name == 'push' && vars.AWS_DEPLOY_ROLE || vars.AWS_PREVIEW_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
          command: ${{ github.event_name == 'push' && 'up' || 'preview' }}
          stack-name: ${{ matrix.stack }}
          cloud-url: ${{ vars.PULUMI_BACKEND_URL }}
          policyPacks: policies
          diff: true
          comment-on-pr: ${{ github.event_name == 'pull_request' }}
          # The end of a long comment is kept: it names the other teams that a change affects.
          always-include-summary: true
