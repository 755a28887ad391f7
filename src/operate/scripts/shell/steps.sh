# shellcheck shell=sh
# ---- Steps, and who runs them
#
# `milvusc apply` runs the same scripts as you do. It sets MILVUSC_APPLY to its own command, and does some tasks itself.

is_run_by_apply() { [ -n "${MILVUSC_APPLY:-}" ]; }

# hand_over TASK: if `milvusc apply` runs the script, waits until it has done that task. The script keeps the lock.
#   check     compares the program with the cluster once more
#   stop      counts the rows, and asks whether Milvus may stop
#   ask TEXT  waits until the user has done that
#   write     writes the files of the program
#   install   makes the cluster what these files say, and waits until it is ready
hand_over() {
  is_run_by_apply || return 0
  echo "milvusc:task $*"
  read -r reply && [ "$reply" = ok ] || exit 1
}

# ask_user TEXT: waits until the user has done that.
ask_user() {
  if is_run_by_apply; then
    hand_over ask "$1"
  else
    echo "$1, then press Enter."
    read -r _
  fi
}

# check_step_names KNOWN NAME...
check_step_names() (
  known=$1
  shift
  for name in "${@:-}"; do
    echo "$known" | tr ' ' '\n' | grep -qFx -- "$name" ||
      { echo "Usage: sh $0 STEP. The steps are: $known" >&2; exit 2; }
  done
)

# versions_after VERSION: prints those of the versions on standard input that are newer.
versions_after() {
  { cat && echo "$1"; } | sort -u -t . -k 1,1n -k 2,2n -k 3,3n | awk -v own="$1" 'is_newer; $0 == own { is_newer = 1 }'
}

# announce_rollback TIME: the plan of `milvusc apply` has said this already.
announce_rollback() {
  is_run_by_apply ||
    echo "Everything written since $1 will be lost. Users and passwords will also go back to that time."
}

# with_recorded_version VERSION: edits the JSON in which `milvusc apply` records what has run on the data. It drops the
# UIDs of the PVCs, which a rollback replaces.
with_recorded_version() {
  sed -E -e "s/\"milvus\":\"[^\"]*\"/\"milvus\":\"$1\"/" -e 's/"ready":"[^"]*",//' \
    -e 's/"claims":\[[^]]*\],"owned"/"claims":[],"owned"/'
}

# Marks that JSON as outdated, because it would lead `milvusc apply` to the old stores.
with_recorded_move() { sed '/"isOutdated":true/!s/^{/{"isOutdated":true,/'; }
