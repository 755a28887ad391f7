# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- Another number of replicas. The contents of the store go into one spare, which is named after its PVCs.
# OLD and NEW are workloads, such as statefulset/minio.

# check_members OLD NEW REPLICAS: sets $step to `none`, `copy`, or `refill` if the spare has the only copy.
# shellcheck disable=SC2086 # One word for each PVC.
check_members() {
  data=$(pvc_name "$1")
  state=$(spare_state "$data")
  replicas=$(replicas_of "$1")
  pvcs=$(member_pvcs "$2")
  if [ "$state" = only ]; then
    step=refill
    check_unused "$data" $pvcs
  elif [ -z "$replicas" ] || [ "$1 $replicas" = "$2 $3" ]; then
    step=none
    [ "$state" != unfinished ] || delete_spare "$data"
    found=$(replicas_of "$2")
    [ "$found" = "$3" ] || fail_unexpected "$1 doesn't exist."
    return 0
  else
    step=copy
    # All PVCs of the new name are deleted, but only what the running store has is copied.
    expected=$([ "$1" != "$2" ] || pods_of "$data" "$replicas" | sort)
    [ "$pvcs" = "$expected" ] || fail "$1 has $replicas replicas, which doesn't match these PVCs:" $pvcs \
      "Make sure that you don't need the leftover PVCs, and then delete them."
    echo "Migrating from ${1#*/} (replicas: $replicas) to ${2#*/} (replicas: $3)."
  fi
  need_rights create:pods/exec
  renewed="${renewed:-} $data $(pvc_name "$2")"
  handled="${handled:-} $data" replaced="${replaced:-} $2 configmap/data-check"
}

# need_members OLD NEW REPLICAS SIZE: notes what the new replicas need of a quota, and tries one of their PVCs.
need_members() (
  first=$(first_pvc "$1")
  old=$(field "pvc/$first" '{.spec.resources.requests.storage} {.spec.storageClassName}')
  class=$(field "pvc/$data-$suffix" '{.spec.storageClassName}')
  [ "$1" != "$2" ] || need_pvcs "-$replicas" "${old% *}" "${old#* }"
  need_pvcs "$3" "$4" "$class"
  try_creation "the new PVCs" create_pvc "$data-trial" "  labels: {$own_labels}" "[ReadWriteOnce]" "$4" "$class"
  users=$(users_of "$first")
  [ -z "$users" ] || need_pods $(($3 - replicas)) "${users%% *}"
)

# check_etcd NAME REPLICAS SIZE CLASS
check_etcd() {
  check_members "statefulset/$1" "statefulset/$1" "$2"
  [ "$step" = copy ] || return 0
  create_spare "data-$1" "[ReadWriteOnce]" "$3" "$4"
  need_members "statefulset/$1" "statefulset/$1" "$2" "$3"
  # etcd writes its snapshot beside its data, so the old PVC needs room for both too.
  size=$(field "pvc/data-$1-0" '{.spec.resources.requests.storage}')
  old_room=$(kibibytes "$size") new_room=$(kibibytes "$3")
  try_spare "data-$1-0" "data-$1" $((old_room < new_room ? old_room : new_room)) 2 $(($2 + 1))
}

# move_etcd NAME REPLICAS FOLDER FLAG...: takes a snapshot, and restores it in each new member.
move_etcd() (
  name=$1 store=statefulset/$1 replicas=$2 snapshot=$3/snapshot.db
  shift 3
  case " ${handled:-} " in *" data-$name "*) ;; *) return 0 ;; esac
  state=$(spare_state "data-$name")
  if [ "$state" = unfinished ]; then
    start_store "$store"
    # This read waits until the member has all that its cluster has.
    kube exec "$name-0" -c "$name" -- etcdctl endpoint health
    log=$(kube exec "$name-0" -c "$name" -- etcdctl snapshot save "$snapshot" 2>&1) ||
      fail "couldn't take an etcd snapshot:" "$log"
    kube exec "$name-0" -c "$name" -- etcdutl snapshot status "$snapshot"
    stop_stores "data-$name-0"
    copy_pvc "data-$name" "data-$name-0" "data-$name-$suffix"
    note_members "$store"
  fi
  remove_members "$store" "$store"
  create_receivers "$name" "$replicas" "$@"
  settings=$(noted "data-$name" pod)
  start_pod "$settings" "data-$name-$suffix" "" 'sleep infinity'
  until_pod running
  restore_etcd "$name" "$replicas" in_spare
  delete_pod
  release_receiver "$name"
  start_members "$store"
  finish_members "$store"
)

in_spare() { kube exec "$instance-copy" -c copy -- bash -c "$(file_tasks && echo "$1")"; }

# How many of MinIO's drives hold data. They form equal sets of at most 16, and each set has its own parity.
data_drives() (
  per_set=16
  until [ $(($1 % per_set)) = 0 ]; do per_set=$((per_set - 1)); done
  echo $(($1 - (per_set > 7 ? 4 : per_set / 2) * $1 / per_set))
)

# check_buckets OLD NEW REPLICAS SIZE CLASS
check_buckets() {
  check_members "$1" "$2" "$3"
  [ "$step" = copy ] || return 0
  size=$(field "pvc/$(first_pvc "$1")" '{.spec.resources.requests.storage}')
  old_room=$(($(kibibytes "$size") * $(data_drives "$replicas")))
  new_room=$(($(kibibytes "$4") * $(data_drives "$3")))
  room=$((old_room < new_room ? old_room : new_room))
  create_spare "$data" "[ReadWriteOnce]" "${room}Ki" "$5"
  need_members "$1" "$2" "$3" "$4"
  # A mirror through two servers counts as two copies in each direction.
  try_spare "$(first_pvc "$1")" "$data" "$room" "$(data_drives "$replicas")" 4
  client=$(field "$1" '{.spec.template.spec.containers[0].image}')
  note "$data" milvusc/client "$client"
  start_store "$1"
  if [ "${1#*/}" = "${2#*/}" ]; then task=check_users; else task=reach_store; fi
  with_buckets "$data" "$1" "$task $old_store" >/dev/null
}

# move_buckets OLD NEW: mirrors all buckets into a MinIO on the spare, and from there into the new store.
move_buckets() (
  data=$(pvc_name "$1")
  case " ${handled:-} " in *" $data "*) ;; *) return 0 ;; esac
  state=$(spare_state "$data")
  if [ "$state" = unfinished ]; then
    start_store "$1"
    echo "Copying the buckets of ${1#*/} to PVC $data-$suffix."
    with_buckets "$data" "$1" "to_spare $old_store"
    stop_stores "$(first_pvc "$1")"
    note_members "$1"
  fi
  remove_members "$1" "$2"
  start_members "$2"
  echo "Copying the buckets from PVC $data-$suffix to ${2#*/}."
  with_buckets "$data" "$2" "from_spare $new_store"
  # A store has all on its disk only after it has stopped.
  stop_stores "$(first_pvc "$2")"
  start_store "$2"
  finish_members "$1"
)

# with_buckets NAME WORKLOAD TASK: runs a task of bucket_tasks, with the spare of NAME and the credentials of WORKLOAD.
# The pod's labels let it reach the store. It never gets ready, so no Service sends it a request.
with_buckets() (
  client=$(noted "$1" client)
  settings=$(noted "$1" pod)
  pod_variables=$(field "$2" '{.spec.template.spec.containers[0].env}')
  settings="readinessGates: [{conditionType: milvusc/never}]
$(printf '%s\n' "$settings" | sed '/^  image: /d')
  image: $client"
  pod_tasks=bucket_tasks pod_shell=sh pod_memory=2Gi pod_labels=$client_labels
  start_pod "$settings" "" "$1-$suffix" "$3"
  finish_pod
)

start_store() {
  start_workload "$1"
  kube rollout status "$1" --timeout="${WAIT:-300}s"
}

note_members() (
  pvcs=$(member_pvcs "$1")
  sources=$1
  for pvc in $pvcs; do sources="$sources pvc/$pvc"; done
  # shellcheck disable=SC2086 # One word for each object.
  identity=$(identity_of $sources)
  note_verified "$(pvc_name "$1")" "$sources" "$identity"
)

start_members() {
  check_lock
  "${create_store:-apply_store}" "$1"
  kube rollout status "$1" --timeout="${WAIT:-300}s" || fail_pending "${1#*/}"
}

apply_store() { kubectl apply -k "$new" -l "app.kubernetes.io/component=${1#*/}"; }
