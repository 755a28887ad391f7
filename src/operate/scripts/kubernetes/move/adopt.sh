# shellcheck shell=sh disable=SC2034,SC2154 # The parts of the script share variables.
# ---- Data from another platform. Until source_retire, that platform has the valid data, and each run copies it anew.

need_namespace() (
  found=$(field "namespace/$namespace" '{.metadata.name}')
  [ -n "$found" ] ||
    fail "namespace $namespace doesn't exist in context $context. If that is the right cluster, create it:" \
    "  kubectl create namespace $namespace"
)

# Sets $copying unless the PVCs have the valid data.
begin_adoption() {
  copied=$(lock_field copied)
  final=$(lock_field final)
  copying=
  if [ -z "$final" ] && source_has_data; then
    source_lock "$script"
    copying=yes
    [ -z "$copied" ] || update_lock copied ''
  elif [ -n "$copied$final" ]; then
    update_lock final yes
  else
    # A script that has finished, or has lost the old files, must not start an empty Milvus.
    fail_unsuited "can't find the old Compose files to migrate from, and there is no complete copy in context $context."
  fi
}

# check_namespace NAME...: checks that the namespace has neither Milvus nor StatefulSets of these names.
check_namespace() (
  need_rights create:pods/exec
  all=$(workloads)
  names=$(echo "$all" | awk -F '|' '$2 == "milvus" || $2 == "unnamed" { print $1 }')
  for name in $names; do check_receiver "$name"; done
  for name; do
    check_receiver "statefulset/$name"
    found=$(field "statefulset/$name" '{.metadata.name}')
    pvcs=$(member_pvcs "statefulset/$name")
    [ -n "$found" ] || [ -z "$pvcs" ] ||
      fail "these PVCs already exist in namespace $namespace (context $context):" "$pvcs"
  done
)

# check_receiver WORKLOAD: fails if it exists, and is not from an earlier run of this script.
check_receiver() (
  found=$(field "$1" '{.metadata.name}:{.metadata.annotations.milvusc/receiving}')
  case $found in "" | *:true) return 0 ;; esac
  fail "$1 already exists in namespace $namespace (context $context)." \
    "Choose another namespace, or another cluster with CONTEXT=NAME."
)

release_receivers() (
  names=$(receivers)
  for name in $names; do release_receiver "$name"; done
)

receivers() {
  kube get statefulsets -l "app.kubernetes.io/instance=$instance" \
    -o jsonpath='{.items[?(@.metadata.annotations.milvusc/receiving)].metadata.name}'
}

# try_volumes NAME SIZE PATH SERVICE...: the first service becomes the first pod of the StatefulSet, and so on.
try_volumes() (
  name=$1 size=$2 path=$3
  shift 3
  for pod in $(pods_of "$name" $#); do
    try_volume "$pod" "$size" "$1" "$path"
    shift
  done
)

# send_volumes NAME PATH SERVICE...
send_volumes() (
  name=$1 path=$2
  shift 2
  for pod in $(pods_of "$name" $#); do
    send "$pod" '*' from_source "$1" "$path"
    shift
  done
)

# try_volume POD SIZE SERVICE PATH: checks that the data fits into the PVC of that pod.
try_volume() (
  amount=$(from_source "$3" "$4" "measure 'the volume of $3'") || fail "${amount:-the volume of $3 could not be read.}"
  [ "${amount#* }" != 0 ] || fail "the volume of $3 is empty. Check the .env file and the project name."
  speed=$(in_receiver "$1" "fits 'the volume of $3' $amount $(kibibytes "$2"); copy_speed") || fail "$speed"
  # The data goes through kubectl, so the line to the cluster counts too.
  started=$(date +%s)
  dd if=/dev/urandom bs=1048576 count=16 2>/dev/null | in_receiver "$1" 'cat >/dev/null' -i
  echo "$3 $amount 1 5 $((${speed% *} + ($(date +%s) - started) * 1000000 / 16)) ${speed#* }" >>"$work/amounts"
)

# from_source SERVICE PATH TASK
from_source() { source_run "$1" "$2" "$(file_tasks && echo "$3")"; }

# From here on, the PVCs have the valid data.
retire_source() {
  if source_has_data; then
    source_check_stopped
    copying=
    update_lock copied yes
    source_retire
  fi
  update_lock final yes
}

finish_adoption() {
  close_move
  echo "The data was migrated. Count your rows before you delete the old volumes or folders."
}

give_up_adoption() {
  begin_back
  begin_adoption
  [ -n "$copying" ] || fail "can't go back, because the data was already migrated."
  delete_receivers
  source_start
  close_move
}

end_adoption() {
  if [ -n "${run:-}" ] && source_has_data; then state_of_milvus=source_state; fi
  leave_move delete_partial_copy "$1"
  [ -z "${run:-}" ] || source_unlock
}
