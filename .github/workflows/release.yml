# Publishes the packages of a tag to npm, with provenance. ../workflows.md says what it needs.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  long:
    uses: ./.github/workflows/long.yml
    with:
      level: release

  publish:
    needs: [test, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: npm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Without a cache, which a pull request's code could have filled.
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          registry-url: https://registry.npmjs.org
      - run: npm ci --ignore-scripts
      - name: Pack
        # npm accepts provenance only if a package names the repository that built it.
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$version" != "${GITHUB_REF_NAME#v}" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json has $version." >&2
            exit 1
          fi
          npm pkg set --workspaces --include-workspace-root repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm pack --workspaces --include-workspace-root --pack-destination "$RUNNER_TEMP" --loglevel=warn
      - name: Publish
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
        # A second run skips what the first has published.
        run: |
          version="${GITHUB_REF_NAME#v}"
          for name in omega-platform-runtime omega-policies omega-platform; do
            if npm view "$name@$version" version 2>/dev/null | grep -q .; then continue; fi
            npm publish "$RUNNER_TEMP/$name-$version.tgz" --provenance --access public --loglevel=warn
          done
