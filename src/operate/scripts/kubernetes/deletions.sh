# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The functions that DELETE
#
# No function outside this section deletes an object, except by calling one of these. Each request goes through
# delete_version. Elsewhere, `rm` removes only the script's own notes and trial files.

# -- PVCs that hold the data of a store

# restore_pvc PVC [SIZE CLASS]: deletes the PVC, creates it anew, and fills it from its spare.
restore_pvc() (
  spare=pvc/$1-$suffix
  size=${2:-$(field "$spare" '{.spec.resources.requests.storage}')}
  class=${3-$(field "$spare" '{.spec.storageClassName}')}
  modes=$(field "$spare" '{.spec.accessModes}')
  metadata=$(noted "$1" metadata)
  delete_pod
  check_stopped "$1"
  check_complete "$1"
  delete_checked_pvc "$1"
  create_pvc "$1" "$metadata" "$modes" "$size" "$class" >/dev/null
  hand_back "pvc/$1"
  copy_pvc "$1" "$1-$suffix" "$1"
)

# restore_snapshot PVC: deletes the PVC, and creates it anew from its snapshot.
restore_snapshot() (
  manifest=$(pvc_from_snapshot "$1")
  check_stopped "$1"
  delete_checked_pvc "$1"
  create_object "$manifest"
  hand_back "pvc/$1"
)

# remove_members OLD NEW: makes room for the new store. If its PVCs have other names, the old ones stay.
remove_members() {
  note "$(pvc_name "$1")" milvusc/milvus "$stopped"
  delete_pod
  check_stopped
  check_complete "$(pvc_name "$1")"
  update_lock final yes
  if [ "$1" != "$2" ]; then delete_workload "$1"; fi
  delete_members "$2"
  apply_files 'serviceaccount-*' 'service-*' 'networkpolicy-*'
}

# delete_members WORKLOAD: deletes the PVCs, and then the workload.
delete_members() (
  stop_workload "$1"
  pvcs=$(member_pvcs "$1")
  for pvc in $pvcs; do until_empty users_of "$pvc"; done
  for pvc in $pvcs; do delete_checked_pvc "$pvc"; done
  delete_workload "$1"
)

delete_checked_pvc() (
  checked=$(awk -v name="$1" '$1 == name { print $2 }' "$work/pvcs")
  echo "Deleting PVC $1."
  delete_object "pvc/$1" "${checked:-none}"
)

# -- Copies of the data

delete_spare() (
  checked=$(field "pvc/$1-$suffix" '{.metadata.uid}')
  [ -n "$checked" ] || return 0
  check_replaceable "$1"
  delete_pod
  delete_object "pvc/$1-$suffix" "$checked"
)

# delete_spares STATE...: deletes the pod that copies, and the spares in these states.
delete_spares() (
  delete_pod
  all=$(kube get pvc -l "milvusc/spare=$suffix,milvusc/instance=$instance" -o jsonpath='{.items[*].metadata.name}')
  for spare in $all; do
    state=$(spare_state "${spare%-"$suffix"}")
    case " $* " in *" $state "*) delete_spare "${spare%-"$suffix"}" ;; esac
  done
)

delete_trials() {
  delete_spares unfinished
  [ -n "$unfinished" ] || [ -z "${tried_policies:-}" ] || kubectl apply -f network-policies.yaml
}

delete_snapshot() { ! has_snapshots || delete_object "volumesnapshot/$1-$suffix"; }

# A clone of a trial has its labels, so the name must be that of a trial too.
delete_trial_snapshots() (
  has_snapshots || return 0
  labelled=$(kube get volumesnapshot -l "milvusc/spare=$suffix,milvusc/instance=$instance,milvusc/purpose=trial" \
    -o jsonpath='{range .items[*]}{.metadata.name} {.metadata.generateName}{"\n"}{end}')
  for claim in $claims; do
    for trial in $(echo "$labelled" | grep -E " $claim(-[0-9]+)?-trial-\$" | cut -d ' ' -f 1); do
      delete_object "volumesnapshot/$trial"
    done
  done
)

step_delete() {
  ! grep -qs restoring "$folder/state" ||
    fail "can't delete the rollback copy, because a rollback is unfinished. Nothing was deleted."
  state=$(milvus_state)
  [ "$state" = runs ] ||
    fail "Milvus isn't running, so the rollback copy may be the only copy of your data. Nothing was deleted."
  step_finish
  delete_pod
  delete_copies pvc
  ! has_snapshots || delete_copies volumesnapshot
  delete_trial_snapshots
  # The record goes last, so that a later run finds what is left. check_copies refuses a half-deleted copy.
  forget_copies
  forget_stop
}

# delete_copy_of SUFFIX
delete_copy_of() {
  suffix=$1 record=milvusc-upgrade-$instance-$1
  read_record
  step_delete
  delete_old_files
  echo "Deleted the rollback copy."
}

# delete_kept_spares NAME...: those that finished moves have left.
delete_kept_spares() (
  state=$(milvus_state)
  [ "$state" = runs ] ||
    fail "Milvus isn't running, so the spare PVCs may have the only copy of your data. Nothing was deleted."
  for spare; do
    found=$(field "pvc/$spare" '{.metadata.annotations.milvusc/state} {.metadata.uid}')
    pods=$(users_of "$spare")
    [ "${found% *}$pods" = kept ] || fail "PVC $spare is in use again, so it wasn't deleted."
    delete_object "pvc/$spare" "${found#* }"
    echo "Deleted PVC $spare."
  done
)

# delete_copies pvc|volumesnapshot: a clone of a copy has its labels, so the name must be that of a copy too.
delete_copies() (
  labelled=$(kube get "$1" -l "milvusc/spare=$suffix,milvusc/instance=$instance" -o name)
  for claim in $claims; do
    for copy in $(echo "$labelled" | grep -Ex ".*/$claim(-[0-9]+)?-$suffix"); do delete_object "$copy"; done
  done
)

# Deletes the receivers of an unfinished run, and their PVCs.
delete_receivers() (
  names=$(receivers)
  note_pvcs
  for name in $names; do delete_members "statefulset/$name"; done
)

delete_partial_copy() {
  [ -n "${copying:-}" ] || return 0
  delete_receivers
  [ -e "$work/applied" ] || return 0
  created=$(sed -n 's/ created$//p' "$work/applied")
  for object in $created; do delete_object "$object"; done
}

# -- Workloads and pods, without their PVCs

step_remove() {
  objects=$(kube get "$@" --ignore-not-found -o name)
  for object in $objects; do
    echo "Deleting $object."
    delete_object "$object"
  done
}

# Creates the StatefulSet that set_template has put into the lock, also after an interruption. Its pods and PVCs stay.
finish_templates() (
  manifest=$(lock_field statefulset)
  [ -n "$manifest" ] || return 0
  name=$(printf '%s\n' "$manifest" | kubectl patch --local -f - -p '{}' -o jsonpath='{.metadata.name}')
  delete_object "statefulset/$name" "" Orphan
  create_object "$manifest" >/dev/null
  hand_back "statefulset/$name"
  update_lock statefulset ''
)

release_receiver() { delete_workload "statefulset/$1"; }

delete_workload() { delete_object "$1" "" Foreground; }

delete_pod() (
  pod=$(field "pod/$instance-copy" '{.metadata.uid} {.metadata.labels.milvusc/copy}')
  [ "${pod#* }" != "$instance" ] || delete_object "pod/$instance-copy" "${pod% *}"
)

# -- Records, and the files of this folder

put_back_old_files() {
  if is_run_by_apply; then
    hand_over write
  else
    for file in $added_files; do rm -f "$file"; done
    copy_restore_script "$folder" .
    cp "$folder"/*.yaml .
    record_cluster_version "$(echo "$suffix" | tr - .)"
  fi
}

delete_old_files() { rm -rf ".milvus-$(echo "$suffix" | tr - .)"; }

# A helm that was killed leaves a pending revision, which fails each later `helm upgrade`. `milvusc apply` sets
# MILVUSC_KILLED if the last run of the unfinished job is over.
remove_killed_release() (
  [ "$installer" = helm ] && [ -n "${MILVUSC_KILLED:-}" ] || return 0
  pending=$(kube get secrets -o name -l "owner=helm,name=$instance,status=pending-upgrade")
  for revision in $pending; do delete_object "$revision"; done
)

# From here on, no step takes the copy for complete.
forget_copies() {
  rm -f "$folder/state" "$folder/copies"
  delete_object "configmap/$record"
}

# The data check forgets the number of replicas. It still compares the markers, which were copied with the store.
finish_members() {
  check_stopped
  delete_object configmap/data-check
  keep_spare "$(pvc_name "$1")"
}

# replace_files [FILE...]: puts the new files into this folder, and removes those that are named.
# shellcheck disable=SC2120
replace_files() {
  [ -d .move/old ] || {
    rm -rf .move/saving
    mkdir -p .move/saving
    echo '*' >.move/.gitignore
    find . -maxdepth 1 -name '*.yaml' -exec cp {} .move/saving ';'
    mv .move/saving .move/old
  }
  cp "$new"/*.yaml .
  for file in "$new"/*.sh; do
    # A script of that name may be your own.
    [ ! -e "$file" ] || grep -sL milvusc:hash "${file##*/}" | grep -q . || cp "$file" .
  done
  rm -f -- "$@"
}

close_move() {
  if [ -d .move/old ]; then
    rm -rf .move/replaced
    mv .move/old .move/replaced
  fi
  update_lock unfinished '' final '' copied ''
  rm -f .move/context .move/locked
}

# -- The request itself, and the lock

# delete_object OBJECT [UID [Foreground|Orphan]]: waits until it is gone.
delete_object() (
  present=$(field "$1" '{.metadata.uid}')
  [ -n "$present" ] || return 0
  change_object "$1" "${2:-$present}" request_deletion "${3:-}"
  deadline=$(($(date +%s) + ${WAIT:-300}))
  while :; do
    left=$(field "$1" '{.metadata.uid}')
    [ "$left" = "$present" ] || return 0
    [ "$(date +%s)" -lt "$deadline" ] ||
      fail "$1 still exists after ${WAIT:-300} seconds. A pod or a finalizer is blocking its deletion."
    sleep 1
  done
)

request_deletion() {
  plural=$(echo "${kind}s" | tr '[:upper:]' '[:lower:]' | sed 's/ss$/ses/; s/ys$/ies/')
  delete_version "$api" "$plural/${object#*/}" "$uid" "$version" "$1"
}
