# Pulumi.shop.yaml in real accounts: made, asked, updated again and destroyed. Not run yet: nobody has had the accounts. It costs money
# for some hours. What it needs is in tests/real/README.md.
name: proof

on:
  workflow_dispatch:

permissions:
  contents: read
  # For AWS: the role trusts the environment proof of this repository, and no key is kept here.
  id-token: write

defaults:
  run:
    # With pipefail.
    shell: bash

env:
  # By this beginning the deploying role knows the roles that it may make.
  STACK: prod-proof
  CLUSTER: proof-us-east

jobs:
  prove:
    # The cluster's endpoint is private.
    runs-on: ${{ vars.PROOF_RUNNER }}
    environment: proof
    # One at a time, and none is ended before it has destroyed what it made. Of this job alone: the next one waits for two days.
    concurrency: proof
    timeout-minutes: 350
    env:
      CLOUDFLARE_API_TOKEN: ${{ secrets.CLOUDFLARE_PROOF_TOKEN }}
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      PROOF_SETTINGS: ${{ vars.PROOF_SETTINGS }}
      HOST: api.${{ fromJSON(vars.PROOF_SETTINGS).zone.name }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_PROOF_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
          # As long as the job: with an hour, the default, nothing could be destroyed.
          role-duration-seconds: 21600
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
      - name: Make the stack
        env:
          SECRETS_PROVIDER: ${{ vars.PULUMI_SECRETS_PROVIDER }}
        run: |
          JWKS=$(npx tsx examples/shop/token.ts keys) node --require tsx/cjs tests/real/stacks.ts "$STACK" > "Pulumi.$STACK.yaml"
          pulumi stack select --create "$STACK" --secrets-provider "$SECRETS_PROVIDER"
          printf %s "$CLOUDFLARE_API_TOKEN" | pulumi config set --secret --stack "$STACK" omega:acmeCloudflareToken
      # EKS writes the last logs of a cluster after their group was deleted, and a new cluster needs the group's name.
      - name: Delete what the last proof's cluster wrote at its end
        run: |
          aws eks describe-cluster --name "$CLUSTER" > /dev/null 2>&1 ||
            aws logs delete-log-group --log-group-name "/aws/eks/$CLUSTER/cluster" 2> /dev/null || true
        env:
          AWS_REGION: ${{ fromJSON(vars.PROOF_SETTINGS).region }}
      - name: Update it, held to the policy pack
        run: pulumi up --stack "$STACK" --yes --non-interactive --policy-pack policies 2>&1 | tee up.log
      # The first update has created the repositories.
      - name: Build the images, and start the services
        run: |
          registry=$(pulumi stack output ecr --stack "$STACK" --json | jq --raw-output .registry)
          aws ecr get-login-password --region "$(cut -d. -f4 <<< "$registry")" |
            docker login "${registry%%/*}" --username AWS --password-stdin
          OMEGA_REGISTRY=$registry node bin/omega-platform.js build --stack "$STACK"
          pulumi up --stack "$STACK" --yes --non-interactive --policy-pack policies 2>&1 | tee up-services.log
      - name: Send a request through the edge
        run: |
          echo "Authorization: Bearer $(npx tsx examples/shop/token.ts customer)" > header
          curl --header @header --fail --silent --show-error --retry 60 --retry-delay 10 --retry-all-errors \
            --include "https://$HOST/products" 2>&1 | tee request.log
      - name: Update it again, which must change nothing
        run: pulumi up --stack "$STACK" --yes --non-interactive --expect-no-changes 2>&1 | tee up-again.log
      - name: Destroy it
        if: always()
        run: pulumi destroy --stack "$STACK" --yes --non-interactive 2>&1 | tee destroy.log
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: always()
        with:
          name: proof
          path: "*.log"

  # AWS knows a day's costs a day later: the environment proof-costs has a wait timer of 2880 minutes.
  costs:
    needs: prove
    if: always()
    runs-on: ubuntu-24.04
    environment: proof-costs
    steps:
      - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_COSTS_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}
      - name: Publish what it has cost
        run: |
          filter='{"Or": [{"Tags": {"Key": "omega-platform:stack", "Values": ["'"$STACK"'"]}},
            {"Tags": {"Key": "aws:eks:cluster-name", "Values": ["'"$CLUSTER"'"]}}]}'
          {
            echo "| day | service | USD |"
            echo "| --- | --- | --- |"
            aws ce get-cost-and-usage --granularity DAILY --metrics UnblendedCost --filter "$filter" \
              --time-period "Start=$(date --date '4 days ago' +%F),End=$(date +%F)" --group-by Type=DIMENSION,Key=SERVICE |
              jq --raw-output '.ResultsByTime[] | .TimePeriod.Start as $day | .Groups[] |
                "| \($day) | \(.Keys[0]) | \(.Metrics.UnblendedCost.Amount) |"'
          } >> "$GITHUB_STEP_SUMMARY"
