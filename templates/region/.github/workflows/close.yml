# Removes the stack of a closed pull request, with its data.
# Settings: node_modules/omega-platform/docs/ci.md. Not run on GitHub yet.
name: close

on:
  # `pull_request` would miss those with a merge conflict. This event runs the code of main: never check out the pull request here.
  pull_request_target:
    types: [closed]

permissions: {}

# After the runs of preview.yml, which has the same group.
concurrency: pr-${{ github.event.number }}

jobs:
  remove:
    # Forks have no stack.
    if: github.event.pull_request.head.repo.full_name == github.repository && vars.AWS_PULL_REQUEST_ROLE != ''
    runs-on: ${{ vars.RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: 45
    environment: pull-requests
    permissions:
      contents: read
      id-token: write
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      NUMBER: ${{ github.event.number }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          role: ${{ vars.AWS_PULL_REQUEST_ROLE }}
          region: ${{ vars.AWS_REGION }}
      - run: npx omega-platform pr down "$NUMBER" --yes
