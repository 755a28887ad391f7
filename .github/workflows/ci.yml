# Pushes and pull requests run on the oldest supported version of Node. The newer versions run every night.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "41 2 * * *"
permissions:
  contents: read
jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      matrix:
        node: ${{ fromJSON(github.event_name == 'schedule' && '["22", "24", "26"]' || '["20.19"]') }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: .ci/run quick
  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      matrix:
        node: ${{ fromJSON(github.event_name == 'schedule' && '["22", "24", "26"]' || '["20.19"]') }}
        shard: [1/3, 2/3, 3/3]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The tests of the scripts prefer the awk of macOS.
      - run: sudo apt-get update && sudo apt-get install original-awk
      - run: .ci/run slow --shard="$SHARD"
  oracles:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      matrix:
        node: ${{ fromJSON(github.event_name == 'schedule' && '["22", "24", "26"]' || '["20.19"]') }}
        shard: [1/2, 2/2]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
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
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: "20.19"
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
      - uses: actions/upload-artifact@v4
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
      - uses: actions/download-artifact@v4
      - run: diff --recursive --unified --from-file Linux Windows macOS
