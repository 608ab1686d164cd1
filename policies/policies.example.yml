# Untested. An example for a repository with a Pulumi program and this pack's archive at its root: copy it to .github/workflows/.
# It checks a pull request, annotates the lines with violations, and keeps one comment with the report up to date.
name: policies

on:
  pull_request:

permissions:
  contents: read
  # To log in to the cloud: the role below trusts this repository's tokens, so no key is stored.
  id-token: write
  pull-requests: write

concurrency:
  group: policies-${{ github.ref }}
  cancel-in-progress: true

jobs:
  policies:
    # Pull requests from forks get neither tokens nor secrets.
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    env:
      STACK: prod
      GH_TOKEN: ${{ github.token }}
      PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - run: npm install --no-save ./omega-policies-0.7.1.tgz
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_PREVIEW_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      # Without a command it only installs the CLI.
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
      - run: pulumi preview --stack "$STACK" --json --show-sames > preview.json
        # A program that checks itself would end the job before the report.
        env:
          OMEGA_SKIP_POLICIES: "true"
      - name: Annotate the pull request
        run: node_modules/.bin/omega-policies check preview.json --config omega-policies.json --format github
      - name: Comment with the report
        if: ${{ !cancelled() && hashFiles('preview.json') != '' }}
        # The step above has failed the job for a violation already.
        run: |
          node_modules/.bin/omega-policies check preview.json --config omega-policies.json --format markdown > report.md || test -s report.md
          gh pr comment "${{ github.event.pull_request.number }}" --edit-last --create-if-none --body-file report.md
      - name: Check secret values, which preview.json doesn't show
        run: |
          node_modules/.bin/omega-policies config omega-policies.json > expanded.json
          pulumi preview --stack "$STACK" --policy-pack node_modules/omega-policies --policy-pack-config expanded.json
