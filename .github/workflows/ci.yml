# The tests of a pull request. They need no account and no secret: forks have them too.
name: ci

on:
  pull_request:
    branches: [main]
  # Pull requests can read only their own caches and those of main.
  push:
    branches: [main]
  # For a release.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      matrix:
        # The oldest Node that works, and the recommended one.
        node: [20.19.x, 24.x]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: make test
      - run: make test-slow

  # Beside the quick tests, whatever becomes of them.
  test-engines:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/engines
        with:
          target: test-engines
