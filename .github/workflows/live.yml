# Starts clusters from the official images, runs all oracles and more cases of each property, and reports the age of the catalog.
name: Live
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  catalog:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: imjasonh/setup-crane@v0.4
      - run: npm ci
      - run: node scripts/catalog-age.mjs
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        target: [k8s, helm]
    env:
      TARGET: ${{ matrix.target }}
      MILVUSC_NODE_KUBECONFIG: ${{ github.workspace }}/kubeconfig
      MILVUSC_HELM_CHART: ${{ github.workspace }}/chart/milvus
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: pip install 'pymilvus==2.6.*' 'setuptools<81'
      - run: npm ci
      - run: kind create cluster --kubeconfig "$MILVUSC_NODE_KUBECONFIG" --wait 5m
      - name: Let the client reach the addresses of Services
        run: |
          node=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' kind-control-plane)
          sudo ip route add 10.96.0.0/16 via "$node"
      - run: helm pull milvus --repo https://zilliztech.github.io/milvus-helm/ --version 5.0.19 --untar --untardir chart
      - run: npm run test:live -- apply.test.ts -t "$TARGET"
  lifetime:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        target: [compose, k8s, helm]
    env:
      TARGET: ${{ matrix.target }}
      SEED: ${{ github.run_number }}
      MILVUSC_NODE_KUBECONFIG: ${{ github.workspace }}/kubeconfig
      MILVUSC_NODE_LOAD: kind load docker-image
      MILVUSC_HELM_CHART: ${{ github.workspace }}/chart/milvus
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: npm ci
      - name: Build 0.10.0, with which some sequences begin
        run: |
          git worktree add "$RUNNER_TEMP/last" f40a8ce0
          (cd "$RUNNER_TEMP/last" && npm ci)
          echo "MILVUSC_LAST_RELEASE=$RUNNER_TEMP/last/dist/milvusc.js" >>"$GITHUB_ENV"
      - if: ${{ matrix.target != 'compose' }}
        run: kind create cluster --kubeconfig "$MILVUSC_NODE_KUBECONFIG" --wait 5m
      - if: ${{ matrix.target == 'helm' }}
        run: helm pull milvus --repo https://zilliztech.github.io/milvus-helm/ --version 5.0.19 --untar --untardir chart
      - run: npm run test:oracles -- lifetime/ -t "lifetime-$TARGET"
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v4
        with:
          name: lifetime-${{ matrix.target }}
          path: /tmp/milvusc-oracles/lifetime/*.log
  oracles:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    env:
      SHARD: ${{ matrix.shard }}
      MILVUSC_COUNT: 100
      MILVUSC_GOALS: 20
      MILVUSC_PAIRS: 8
      MILVUSC_HELM_CHART: /tmp/upstream/milvus
      MILVUSC_OTHER_CHARTS: /tmp/upstream/versions
      MILVUSC_OPERATOR_CRD: /tmp/upstream/later-fields.yaml:/tmp/upstream/operator/config/crd/bases/milvus.io_milvuses.yaml
      MILVUSC_SILO_CHART: /tmp/upstream/silo/helm/silo
      MILVUSC_CRDS: /tmp/upstream/definitions
      MILVUSC_SKIP: argo-cd,milvus-backup,operator-controller
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v2
      - uses: fluxcd/flux2/action@v2.7.0
      - name: Install the editors and Prometheus' tools
        run: |
          sudo apt-get update && sudo apt-get install --no-install-recommends prometheus-alertmanager
          micromamba create --yes --channel conda-forge --prefix /tmp/editors code-server nvim
          mkdir /tmp/prometheus && cd /tmp/prometheus && go mod init tools
          go get -tool github.com/prometheus/prometheus/cmd/promtool@v0.313.4
          go build -tags remove_all_sd,enable_dns_sd github.com/prometheus/prometheus/cmd/promtool
          echo "PATH=$PATH:/tmp/editors/bin:/tmp/prometheus" >>"$GITHUB_ENV"
      - name: Get the charts and the definitions
        run: |
          mkdir -p "$MILVUSC_CRDS" "$MILVUSC_OTHER_CHARTS" && cd /tmp/upstream
          for version in 4.0.34 4.1.28 4.1.36 4.2.20 4.2.57 4.2.58 5.0.4 5.0.33; do
            helm pull milvus --repo https://zilliztech.github.io/milvus-helm/ --version "$version" --untar
            mv milvus "$MILVUSC_OTHER_CHARTS/$version"
          done
          helm pull milvus --repo https://zilliztech.github.io/milvus-helm/ --version 5.0.19 --untar
          git clone --depth 1 --branch v1.3.8 https://github.com/zilliztech/milvus-operator operator
          # The table of the operator's fields comes from this commit of zilliztech/milvus-operator#512.
          git -C operator fetch --depth 1 origin dd5ceeb4cb60d0be20bcad0c6c6cc1baad4ef358
          git -C operator show FETCH_HEAD:config/crd/bases/milvus.io_milvuses.yaml >later-fields.yaml
          git clone --depth 1 https://github.com/pgsty/silo
          curl -fsSL --output-dir "$MILVUSC_CRDS" --remote-name-all \
            https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml \
            https://github.com/prometheus-operator/prometheus-operator/releases/download/v0.79.1/stripped-down-crds.yaml
          flux install --export | yq 'select(.kind == "CustomResourceDefinition")' >"$MILVUSC_CRDS/flux.yaml"
      - run: npm ci
      # The sequences of commands have their own jobs.
      - run: .ci/oracles --shard="$SHARD" --exclude '**/lifetime/**'
  seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        draw: [1, 2, 3]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: npm ci
      # The log shows the command that repeats a failure.
      - run: |
          set -x
          SEED=$((GITHUB_RUN_NUMBER * 10 + ${{ matrix.draw }})) RUNS=3 npm run test:all
  live:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        series: ["2.2", "2.3", "2.4", "2.5", "2.6", "3.0"]
    env:
      SERIES: ${{ matrix.series }}
      # The runner has Docker, but no Kubernetes node.
      MILVUSC_SKIP: kubernetes-node
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      # Older clients do not work with newer releases of these three packages.
      - run: pip install "pymilvus==$SERIES.*" 'setuptools<81' 'marshmallow<4' 'environs<10'
      - run: npm ci
      - name: Take the newest patch of the series from the catalog
        run: sed -n 's/^  newest. "\(.*\)",$/MILVUSC_LIVE_MILVUS=\1/p' "src/compiler/catalog/versions/$SERIES.ts" >>"$GITHUB_ENV"
      - run: npm run test:live -- --exclude '**/releases.test.ts' --exclude '**/recipes*.test.ts'
      # The recipes start from the program of `init`, and need pymilvus 2.5 or newer.
      - if: ${{ !cancelled() && matrix.series == '2.6' }}
        run: npm run test:live -- recipes
      # The frozen output of earlier releases names Milvus 2.6.
      - if: ${{ !cancelled() && matrix.series == '2.6' }}
        run: npm run test:live -- releases.test.ts
