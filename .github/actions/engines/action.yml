name: engines
description: Runs a make target that tests on real engines. The engines are installed or built first, and a cache keeps them.

inputs:
  target:
    description: The target of make.
    required: true
  part:
    description: For test-long, its part.
    default: ""

runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 24.x
        cache: npm
    - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
      with:
        go-version: 1.26.x
        cache: false
    - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
    # Each version of a tool has a folder of its own, so an older cache still has all tools that didn't change. Only CI saves one: a
    # cache for each long part would exceed a repository's 10 GB, and push out that of CI.
    - id: cache
      uses: actions/cache/restore@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: ~/.cache/omega-toolchain
        key: toolchain-${{ hashFiles('cli/rehearsal/toolchain/**', 'components/shared/images.ts', 'tests/harness/tools.ts', 'tests/parts.ts') }}
        restore-keys: toolchain-
    # As root, so that tests can make nodes that run containers.
    - shell: bash
      run: sudo env "PATH=$PATH" "HOME=$HOME" make "$TARGET" PART="$PART"
      env:
        TARGET: ${{ inputs.target }}
        PART: ${{ inputs.part }}
    - name: Let the cache read the engines
      shell: bash
      run: sudo chown -R "$USER" ~/.cache/omega-toolchain
    - if: inputs.part == '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: ~/.cache/omega-toolchain
        key: ${{ steps.cache.outputs.cache-primary-key }}
