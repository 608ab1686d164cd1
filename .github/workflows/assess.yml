# Example, not run yet: what a pull request changes in a stack's cost, limits and failures, as a comment on it.
name: assess

on:
  pull_request:
    branches: [main]

permissions:
  contents: read
  pull-requests: write

concurrency:
  group: assess-${{ github.ref }}
  cancel-in-progress: true

jobs:
  assess:
    # Forks get no token that may write.
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    env:
      STACK: prod-us-east
      BASE: ${{ github.event.pull_request.base.sha }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24.x
          cache: npm
      # A missing price ends with 2; the comment says which it is.
      - name: Assess the base
        run: |
          git fetch --depth=1 origin "$BASE"
          git worktree add ../base "$BASE"
          make -C ../base assess STACK="$STACK" || test -f "../base/dist/assess/$STACK.json"
      - name: Assess the pull request beside it
        run: make assess STACK="$STACK" COMPARE="../base/dist/assess/$STACK.json" || test -f "dist/assess/$STACK.difference.md"
      - name: Comment
        # Plans are commented on by the same user, so a mark tells which comment is this one.
        run: |
          mark="<!-- assess $STACK -->"
          { echo "$mark"; cat "dist/assess/$STACK.difference.md"; } > comment.md
          comments="repos/$GITHUB_REPOSITORY/issues"
          id="$(gh api --paginate "$comments/$NUMBER/comments" --jq ".[] | select(.body | startswith(\"$mark\")) | .id")"
          if test -n "$id"; then
            gh api --silent --method PATCH "$comments/comments/$id" --field body=@comment.md
          else
            gh api --silent "$comments/$NUMBER/comments" --field body=@comment.md
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
