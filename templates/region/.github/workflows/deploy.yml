# Builds and deploys main, held to the policy pack. Then commits the images' digests, so that the next update from a laptop keeps them.
# Settings: node_modules/omega-platform/docs/guides/ci.md. Not run on GitHub yet.
name: deploy

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

# One release at a time. No run is cancelled, because that would leave the stack locked.
concurrency: deploy

jobs:
  deploy:
    runs-on: ${{ vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 60
    environment: dev
    permissions:
      contents: read
      id-token: write
      packages: write
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
    outputs:
      commit: ${{ steps.digests.outputs.commit }}
      patch: ${{ steps.digests.outputs.patch }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # Its newest commit, which has the last release's digests.
          ref: main
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          role: ${{ vars.AWS_DEPLOY_ROLE }}
          region: ${{ vars.AWS_REGION }}
      - uses: ./.github/actions/registry
      - run: npx omega-platform build --stack dev
      - run: pulumi up --stack dev --yes --policy-pack node_modules/omega-platform/policies --policy-pack-config omega-policies.json
      - run: npx omega-platform status --wait --stack dev
      - id: digests
        run: |
          echo "commit=$(git rev-parse HEAD)" >> "$GITHUB_OUTPUT"
          echo "patch=$(git diff Pulumi.dev.yaml | base64 --wrap=0)" >> "$GITHUB_OUTPUT"

  # Only this job may write to the repository. It runs none of the project's code, and its push starts no workflow.
  record:
    needs: deploy
    if: needs.deploy.outputs.patch != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: ${{ needs.deploy.outputs.commit }}
      - name: Commit the digests
        env:
          PATCH: ${{ needs.deploy.outputs.patch }}
        run: |
          printenv PATCH | base64 --decode | git apply --include=Pulumi.dev.yaml
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          git commit --all --message "Release $(git rev-parse --short HEAD)"
          # A merge may have come in since.
          for _ in 1 2 3; do
            git pull --rebase origin main && git push origin HEAD:main && exit
          done
          echo "::error::The release runs, but main lacks its digests. Commit this before the next update from a laptop:"
          printenv PATCH | base64 --decode
          exit 1
