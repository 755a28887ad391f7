name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: .ci/run quick
  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      matrix:
        shard: [1/3, 2/3, 3/3]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The tests of the scripts prefer the awk of macOS.
      - run: sudo apt-get update && sudo apt-get install original-awk
      - run: .ci/run slow --shard="$SHARD"
  oracles:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      matrix:
        shard: [1/2, 2/2]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: ~/.cache/milvusc-tools
          key: tools-ubuntu-24.04-${{ hashFiles('.ci/install-tools') }}
          # install-tools replaces only the tools whose versions have changed.
          restore-keys: tools-ubuntu-24.04-
      - run: .ci/run oracles --shard="$SHARD"
  # Colleagues build into one folder, so each system must emit the same bytes.
  examples:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, windows-2025, macos-15]
    defaults:
      run:
        shell: bash
    steps:
      - if: runner.os == 'Windows'
        run: git config --global core.autocrlf true
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm install --global --install-links .
      - name: Build each cluster of the examples for its own targets
        run: |
          list_targets='JSON.parse(fs.readFileSync(0, "utf8")).deployments
            .flatMap(({ name, targets }) => Object.keys(targets).map((target) => name + " " + target)).join("\n")'
          for file in examples/*.mvs examples/*/cluster.mvs; do
            milvusc build "$file" --emit ir | node --print "$list_targets" | while read -r cluster target; do
              milvusc build "$file" --cluster "$cluster" --target "$target" --out "output/${file%.mvs}/$cluster/$target" --new-cluster
            done
          done
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ runner.os }}
          path: output
          include-hidden-files: true
          if-no-files-found: error
  same-output:
    needs: examples
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/download-artifact@v8
      - run: diff --recursive --unified --from-file Linux Windows macOS
