# The platform with real pods and real charts, on a cluster that the runner makes. Not run yet: no runner of GitHub has tried it.
# It needs no account and no secret.
name: kind

on:
  pull_request:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: kind-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    # With pipefail.
    shell: bash

jobs:
  up:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # Made by tests/real/stacks.ts.
        stack: [small, dev]
    env:
      PULUMI_BACKEND_URL: file://~
      # Of a state that ends with the runner.
      PULUMI_CONFIG_PASSPHRASE: ""
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      - run: npm ci
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with:
          go-version: 1.26.x
          cache: false
      # Installs the CLI alone.
      - uses: pulumi/actions@8e5e406f4007fca908480587cb9893c07090f58d # v7.0.0
        with:
          pulumi-version: 3.250.0
      - name: Make a cluster that has load balancers
        run: |
          # Each of some fifty pods watches files: https://kind.sigs.k8s.io/docs/user/known-issues/
          sudo sysctl fs.inotify.max_user_watches=524288 fs.inotify.max_user_instances=8192
          kind create cluster --config tests/real/kind.yaml --wait 5m
          go install sigs.k8s.io/cloud-provider-kind@v0.11.1
          nohup "$(go env GOPATH)/bin/cloud-provider-kind" > load-balancers.log 2>&1 &
      - name: Make the stack
        run: |
          # Not straight into its file: dev is made from the one that it replaces.
          node --require tsx/cjs tests/real/stacks.ts "$STACK" > stack.yaml
          mv stack.yaml "Pulumi.$STACK.yaml"
          pulumi stack init "$STACK"
      - name: Update it
        run: pulumi up --stack "$STACK" --yes --non-interactive
      - name: Send a request through the gateway
        run: |
          kubectl --namespace gateway get secret gateway-tls --output 'jsonpath={.data.ca\.crt}' | base64 --decode > authority.crt
          address="$(pulumi stack output gateway --stack "$STACK")"
          curl --fail --silent --show-error --retry 30 --retry-delay 5 --retry-all-errors \
            --cacert authority.crt --resolve "api.shop.example:443:$address" https://api.shop.example/products
      - name: Update it again, which must change nothing
        run: pulumi up --stack "$STACK" --yes --non-interactive --expect-no-changes
      - name: Say what the cluster has
        if: failure()
        run: |
          kubectl get pods --all-namespaces --output wide
          kubectl get events --all-namespaces --sort-by .lastTimestamp | tail -n 200
          tail -n 50 load-balancers.log
      - name: Destroy it
        if: always()
        run: pulumi destroy --stack "$STACK" --yes --non-interactive
