# The tests that are too slow for a pull request, each part on a runner of its own. They need no account and no secret.
name: long

on:
  schedule:
    - cron: "23 2 * * 1"
  workflow_dispatch:
  # For a release.
  workflow_call:
    inputs:
      level:
        description: A level of tests/parts.ts. Other runs take weekly.
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: long-${{ github.ref }}

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - id: list
        name: List the parts
        run: |
          parts='require("./tests/parts").levels[process.env.LEVEL || "weekly"]'
          names="$(node --require tsx/cjs --print "JSON.stringify($parts)")"
          echo "names=$names" >> "$GITHUB_OUTPUT"
        env:
          LEVEL: ${{ inputs.level }}

  test-long:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # Upgrades start from the releases' commits.
          fetch-depth: 0
      - uses: ./.github/actions/engines
        with:
          target: test-long
          part: ${{ matrix.part }}
