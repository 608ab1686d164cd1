# The tests of a pull request. They need no account and no secret: forks have them too.
name: ci

on:
  pull_request:
    branches: [main]
  # Pull requests can read only their own caches and those of main.
  push:
    branches: [main]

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

  # Beside the quick tests, whatever becomes of them.
  test-engines:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      # Builds the engines, which the cache then keeps.
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with:
          go-version: 1.26.x
          cache: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
        with:
          path: ~/.cache/omega-toolchain
          key: toolchain-${{ hashFiles('rehearsal/toolchain/**', 'tests/harness/tools.ts') }}
      # As root, so that the tests in tests/e2e/nodes and shop can make nodes that run containers.
      - run: sudo env "PATH=$PATH" "HOME=$HOME" make test-engines
      - name: Let the cache read the engines
        if: always()
        run: sudo chown -R "$USER" ~/.cache/omega-toolchain
