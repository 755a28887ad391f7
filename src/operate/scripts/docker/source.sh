# shellcheck shell=sh disable=SC2034,SC2154 # The script shares its variables with this part.
# ---- Docker Compose, from which the data comes

source_has_data() { [ -e compose.yaml ]; }

# source_lock FINISH: keeps other jobs away from the project. Call it outside a subshell, and source_unlock at each end.
source_lock() {
  source_has_data || return 0
  project=$(project_of old)
  job="move to Kubernetes" finish=$1
  lock_project
  [ -z "$is_unfinished" ] || echo "An earlier run already stopped Compose project $project."
  check_milvus_image
  [ "$verb" != back ] || return 0

  refuse_ready_volumes
  hotfixes=$(find_hotfixes old)
  refuse_hotfixes "$hotfixes"
  list_own_services
}

source_unlock() {
  [ -z "${project_lock:-}" ] || (remove_helpers) || true
  unlock_project
}

# source_run SERVICE PATH SCRIPT: runs it in bash, with the volume or folder that the service has at PATH in /from.
source_run() (
  location=$(old_location "$1" "$2")
  check_no_writers "$location" "$own_services"
  printf '%s\n' "$location" >>"$work/sources"
  in_helper "$3" -v "$location:/from:ro"
)

# source_snapshot PATH SERVICE...: stops all, and leaves snapshot.db in the volume of the first of these members of etcd.
source_snapshot() (
  folder=$1
  shift
  source_stop
  old up -d --wait --no-deps "$@"
  old exec -T "$1" etcdctl endpoint health
  old exec -T "$1" etcdctl snapshot save "$folder/snapshot.db"
)

source_stop() {
  find_job
  record_step "copy the data"
  stop_in old
}

source_start() {
  start_project old
  find_job
  finish_job
}

source_state() (
  state=$(project_state) || exit
  case $state in running) echo runs ;; down) echo "is stopped" ;; *) echo "is not ready" ;; esac
)

source_check_stopped() (
  running=$(on_own_services old ps -q)
  [ -z "$running" ] || abort "error: something started the Compose project again. Run this script again."
)

# Removes the containers, but not the volumes. Without compose.yaml, nothing starts a second Milvus on the old data.
source_retire() {
  require_lock
  record_old_sources
  remove_project
  find_job
  finish_job
  [ ! -e compose.old.yaml ] || mv compose.old.yaml "compose.old.$(date +%s).yaml"
  mv compose.yaml compose.old.yaml
}

# Keeps `milvusc apply` in an older checkout from starting Milvus on the data that source_run has read.
record_old_sources() (
  records=$(data_records) new_project=$project
  [ -n "$records" ] && [ -e "$work/sources" ] || return 0
  sort -u -o "$work/sources" "$work/sources"
  while read -r from <&4; do record_old_location "" "$from"; done 4<"$work/sources"
)
