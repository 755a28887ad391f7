# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The steps of an upgrade

end_step() {
  set +e
  [ -z "${has_trials:-}" ] || (
    set -e
    check_lock 2>/dev/null
    end_trials
  )
  step_unlock "$1"
}

end_trials() {
  [ -n "$has_trials" ] || return 0
  delete_spares unfinished
  delete_trial_snapshots
  has_trials=
}

# step_unlock STATUS
step_unlock() {
  set +e
  trap '' HUP INT TERM PIPE
  [ "$1" = 0 ] || exec >&2
  run=${run:-} context=${context:-$(command kubectl config current-context)}
  next=$(read_lock '{.data.run}:{.data.unfinished}:{.data.next}' 2>/dev/null)
  release_lock 2>/dev/null || release_lock 2>/dev/null ||
    echo "This run may still hold the lock. Before you run another step, run: export TAKE_OVER=$run"
  state=$(milvus_state 2>/dev/null) || state="may be stopped, but Kubernetes isn't responding"
  [ "$state" != runs ] || state="is running"
  echo "In context $context, Milvus $state."
  is_run_by_apply || case $next in "$run:$suffix:"?*) echo "${next#*:*:}" ;; esac
}

step_check() {
  [ -z "$unfinished" ] || fail "the upgrade has already begun, so there is nothing to check."
  show_step "1 of 1: check"
  prepare_copies
  echo "All checks passed."
}

prepare_copies() {
  refuse_begun
  check_plan
  check_milvus
  check_old_version
  [ -n "$unfinished" ] || is_run_by_apply || check_drift . .
  check_restart
  # shellcheck disable=SC2086 # One word for each name.
  pvcs=$(pvcs_of $claims)
  for pvc in $pvcs; do check_source "$pvc"; done
  has_trials=yes
  for new in ${IMAGES-$images}; do try_image "$new"; done
  [ -z "$unfinished" ] || note_stopped
  forget_copies
  : >"$work/methods"
  for pvc in $pvcs; do prepare_copy "$pvc"; done
  methods=$(cat "$work/methods")
  show_estimate
}

refuse_begun() {
  ! grep -qs -e changed -e restoring "$folder/state" ||
    fail "the upgrade has already begun. Either continue it or roll it back."
}

# note_unfinished STEP ADVICE: the lock then stays until `finish` or `start`.
note_unfinished() {
  update_lock unfinished "$suffix" step "$1" next "$2" ${MILVUSC_APPLY:+finish "$MILVUSC_APPLY"}
  unfinished=$suffix
  echo "$context" >"$folder/context"
}

note_stopped() {
  note_unfinished "stop Milvus" "Run the copy step again. To start Milvus without upgrading, run the cancel step."
}

step_copy() {
  count_other_steps 0 2
  show_step "1 of 3: check"
  prepare_copies
  hand_over stop
  note_stopped
  begin_step "2 of 3: stop Milvus and its data stores"
  stop_milvus
  # shellcheck disable=SC2086 # One word for each PVC.
  stop_stores $pvcs
  begin_step "3 of 3: copy the data"
  for pvc in $(pvcs_with volumesnapshot); do save_snapshot "$pvc"; done
  for pvc in $(pvcs_with pvc); do save_pvc "$pvc"; done
  for pvc in $(pvcs_with volumesnapshot); do until_ready "$pvc-$suffix"; done
  # shellcheck disable=SC2086 # One word for each PVC.
  check_stopped $pvcs
  start_stores
  uids=$(uids_of_copies)
  write_record "$record" methods "$methods" copies "$uids" generation "$stopped"
  note_unfinished "the data is copied" "Continue with the next step of the plan."
  echo "The rollback copy is complete."
}

# step_mark copied|changed|restoring|restored
step_mark() {
  case $1 in
    copied) note_unfinished "the data is copied" "Continue with the step that upgrades Milvus." ;;
    changed) note_unfinished "start the new Milvus" "Repeat the step that upgrades Milvus, or roll back." ;;
    *) note_unfinished "roll back" "Run the rollback again." ;;
  esac
  write_record "$record" state "$1"
  echo "$1" >"$folder/state"
}

step_roll() {
  note_unfinished "replace the roles" "Repeat the step that upgrades the roles, or use one of its rollback options."
}

step_finish() {
  names=$(milvus_workloads)
  for name in $names; do hand_back "$name"; done
  update_lock unfinished ''
  unfinished=
}

step_start() {
  refuse_begun
  ! grep -qs restored "$folder/state" || [ -z "$unfinished" ] || fail "a rollback is unfinished. Finish it first."
  show_step "1 of 1: start Milvus"
  [ -z "$unfinished" ] || note_stopped
  delete_spares unfinished
  start_stores
  start_milvus
  step_finish
}

step_keep() {
  check_copies
  check_plan
  check_milvus
  if ! grep -qs changed "$folder/state"; then
    now=$(milvus_generation)
    before=$(recorded generation)
    [ "$now" = "$before" ] ||
      fail "Milvus was started after the rollback copy was made, so the copy may be missing rows. Copy the data again."
  fi
  keep_copies
}

step_verify() {
  show_step "1 of 4: verify the copy"
  check_copies
  [ -n "$unfinished" ] || refuse_outdated_copy
  check_plan
  # An interrupted rollback has deleted the workloads already.
  names=$(milvus_workloads)
  [ -z "$names" ] || check_milvus
  ! grep -qs restored "$folder/state" || return 0
  for pvc in $(pvcs_with pvc) $(pvcs_with volumesnapshot); do check_unshared "$pvc"; done
  if [ -n "$names" ] && ! grep -qs restoring "$folder/state"; then check_same_pvcs; fi
  has_trials=yes
  for pvc in $(pvcs_with pvc); do check_spare "$pvc"; done
  for pvc in $(pvcs_with volumesnapshot); do check_snapshot "$pvc"; done
  keep_copies
  made=$(field "configmap/$record" '{.metadata.creationTimestamp}')
  announce_rollback "$made"
}

step_restore() {
  note_pvcs
  check_copies
  note_unfinished "roll back" "Run the rollback again."
  show_step "3 of 4: restore the rollback copy"
  has_trials=yes
  stop_milvus
  for pvc in $(pvcs_with pvc) $(pvcs_with volumesnapshot); do until_empty users_of "$pvc"; done
  for pvc in $(pvcs_with volumesnapshot); do restore_snapshot "$pvc"; done
  for pvc in $(pvcs_with pvc); do restore_pvc "$pvc"; done
  check_stopped
  use_up_later_copies
  echo "Restored the PVCs from the rollback copy."
}
