# shellcheck shell=sh
# with_recorded_version VERSION: edits the JSON in which `milvusc apply` records what has run on the data. It drops the
# UIDs of the PVCs, which a rollback replaces.
with_recorded_version() {
  sed -E -e "s/\"milvus\":\"[^\"]*\"/\"milvus\":\"$1\"/" -e 's/"ready":"[^"]*",//' \
    -e 's/"claims":\[[^]]*\],"owned"/"claims":[],"owned"/'
}
