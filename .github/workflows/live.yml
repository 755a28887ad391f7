# Runs the gate of a release on the official images, and the README on each series of Milvus. Also draws more cases of
# each property, and reports the age of the catalog.
name: Live
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      MILVUSC_NODE_LOAD: kind load docker-image
    steps:
      - uses: actions/checkout@v7
        with:
          # The journeys begin with the last release.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: mamba-org/setup-micromamba@v3
      - uses: fluxcd/flux2/action@v2.7.0
      - name: Make room for the images, of which Docker and the node each have a copy
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet /usr/local/.ghcup
      - name: Create the node
        run: |
          kind create cluster --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
          echo "MILVUSC_NODE_KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
      - run: sudo apt-get update
      - run: npm ci
      - run: .ci/fetch-upstream
      - run: >-
          .ci/release
          --excuse 'argo-cd=the workflow sets up no Argo CD'
          --excuse 'operator-controller=the workflow does not build the operator'
          --excuse 'milvus-backup=the workflow has only the image of milvus-backup'
      - if: ${{ !cancelled() }}
        run: cat gate-results/table.md >>"$GITHUB_STEP_SUMMARY"
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: gate
          path: gate-results/*.log
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        series: ["2.2", "2.3", "2.4", "2.5", "2.6", "3.0"]
    env:
      SERIES: ${{ matrix.series }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: npm ci
      - run: .ci/release live/readme --milvus "$SERIES"
      - if: ${{ failure() }}
        run: cat gate-results/*.log
  seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        draw: [1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      # The log shows the command that repeats a failure.
      - run: |
          set -x
          SEED=$((GITHUB_RUN_NUMBER * 10 + ${{ matrix.draw }})) RUNS=3 npm run test:all
  catalog:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: imjasonh/setup-crane@v0.4
      - run: npm ci
      - run: node scripts/catalog-age.mjs
