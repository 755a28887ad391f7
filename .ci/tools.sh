# shellcheck shell=bash
# Where .ci/install-tools puts its programs, and how the oracles find them.
tools=${MILVUSC_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/milvusc-tools}

use_tools() {
  export PATH=$tools/python/bin:$tools/newest/bin:$tools/stores/bin:$tools/registries/bin:$PATH
  export MILVUSC_COMPOSE=$tools/newest/bin/docker-compose MILVUSC_COMPOSE_OLDEST=$tools/oldest/bin/docker-compose
  export MILVUSC_KUBERNETES=$tools/newest/bin MILVUSC_KUBERNETES_OLDEST=$tools/oldest/bin
  export MILVUSC_RENDERERS=$tools/renderers/bin
}

# The table of the data check runs a second time, with the other object store.
check_seaweedfs() {
  PATH=$tools/seaweedfs/bin:$PATH MILVUSC_OBJECTS=seaweedfs npx vitest run --mode oracles test/oracles/data-check-table.test.ts
}
