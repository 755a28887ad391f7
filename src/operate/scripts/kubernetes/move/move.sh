# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The course of a move. Its state is in the cluster. The folder .move keeps the old files, and the context.

# begin_move CHANGE [PROGRAM...]: takes the lock. Sets $unfinished if an earlier run has begun the move.
begin_move() {
  job=move change=$1
  shift
  check_access "$@"
  [ -z "${before_lock:-}" ] || "$before_lock"
  [ ! -e .move/context ] || [ "$(cat .move/context)" = "$context" ] || [ -n "${CONTEXT:-}" ] ||
    fail "a migration was started in context $(cat .move/context). Choose the cluster with CONTEXT=NAME."
  case $0 in *[!A-Za-z0-9_./-]*) script="'$0'" ;; *) script=$0 ;; esac
  script="${CONTEXT:+CONTEXT=$CONTEXT }${SUSPENDED:+SUSPENDED=1 }sh $script"
  again=${MILVUSC_APPLY:-$script${verb:+ $verb}}
  take_lock "$job" "${MILVUSC_APPLY:-run \`sh ${0##*/}\`} in a checkout with this change: $change"
  remove_killed_release
  unfinished=$(lock_field unfinished)
  [ -n "$unfinished" ] || refuse_unlocked_move
  note_pvcs
}

# Fails if a migration is unfinished, but has no lock that says how far it got. milvusc 0.7 took no lock.
refuse_unlocked_move() (
  moving=$(has_stopped_move)
  if [ ! -e .move/locked ] && grep -qsFx "$context" .move/context; then moving=yes; fi
  [ -z "$moving" ] ||
    fail "an earlier migration is unfinished, and has no lock. Either milvusc 0.7 started it, or the lock was deleted." \
      "Nothing was changed. Finish that migration with a script from milvusc 0.18."
)

# leave_move CLEANUP STATUS: runs at each end. Cleans up, releases the lock, and says how to go on after a failure.
leave_move() {
  set +e
  if [ -z "${run:-}" ]; then
    echo "This run didn't stop Milvus." >&2
    return
  fi
  (set -e && check_lock && "$1") >"$work/cleanup" 2>&1
  cleaned=$?

  # This is `$run:yes` if the move is unfinished, and `$run:` if it is over or has not begun.
  lock=$(read_lock '{.data.run}:{.data.unfinished}' 2>/dev/null) || lock=unknown
  release_lock 2>/dev/null || release_lock 2>/dev/null || lock=unknown
  case $cleaned:$lock in
    [1-9]*:"$run":*) echo "Cleanup failed, and the next run will retry it: $(cat "$work/cleanup")" >&2 ;;
  esac

  [ "$2" = 0 ] || exec >&2
  state=$("${state_of_milvus:-milvus_state}" 2>/dev/null) || state="may be stopped, but Kubernetes isn't responding"
  if [ "$state" = runs ] && [ "$lock" = "$run:" ] && [ -z "$unfinished" ]; then
    state="is running, and wasn't stopped"
  fi
  [ "$state" != runs ] || state="is running"
  echo "Milvus $state."
  case $lock in
    unknown) echo "This run may still hold the lock. To continue, run: TAKE_OVER=$run $again" ;;
    "$run:yes") is_run_by_apply || advise_unfinished ;;
  esac
}

advise_unfinished() {
  if [ -e "$work/unsuited" ]; then finish=$(lock_field finish); else finish="run: $script"; fi
  echo "To finish the migration, $finish"

  # With `||` after it, `set -e` would not hold in this subshell.
  obstacle=$(set -e && obstacle_to_back 2>/dev/null)
  status=$?
  if [ "$status" = 0 ] && [ -z "$obstacle" ]; then echo "To abandon it, run: $script back"; fi
}

end_move() { leave_move delete_trials "$1"; }

# Ends the script if it only had to check.
finish_checks() {
  refuse_ready_copies
  show_estimate
  hand_over stop
  [ "$verb" = check ] || return 0
  echo "All checks passed. To migrate the data, run: $script"
  exit 0
}

# begin_downtime STEP: from here on, the lock stays until the move is finished or given up.
begin_downtime() {
  unfinished=yes
  begin_step "$1" unfinished yes target "${target:-}"
  mkdir -p .move
  : >.move/locked
  echo '*' >.move/.gitignore
  echo "$context" >.move/context
}

# end_if_moved [FILE...]: if the cluster needs no move, only this folder changes, as with replace_files.
# shellcheck disable=SC2120
end_if_moved() {
  [ -z "${handled:-}${replaced:-}$unfinished" ] || return 0
  echo "Nothing to migrate: the PVCs and replicas already match the cluster file. Nothing was applied."
  if [ "$verb" != check ] && [ "$target" != "$(files_id .)" ]; then
    replace_files "$@"
    close_move
    echo "This folder now has the new generated files. Apply them if they include other changes."
  fi
  exit 0
}

finish_move() {
  is_run_by_apply || edit_cluster_record with_recorded_move
  hand_over install
  write_record "milvusc-moves-$instance" finished "$finished $target"
  close_move
  [ -z "$managers" ] || echo "The new files haven't been applied yet. Push them before you resume Flux or Argo CD."
  [ -z "$scalers" ] || echo "To resume KEDA, remove the annotation autoscaling.keda.sh/paused."
  ! is_run_by_apply || return 0
  names=$(saved_pvcs)
  [ -n "$names" ] || { echo "The migration is finished. No data needed to be copied." && return; }
  echo "The data was migrated. Count your rows, and then DELETE the spare copies:"
  spares=$(for name in $names; do printf ' %s' "$name-$suffix"; done)
  echo "  kubectl ${CONTEXT:+--context $CONTEXT }--namespace $namespace delete pvc$spares"
}

# Prints why Milvus cannot start as it was, or nothing. $resized has the PVCs of stores that get other replicas.
obstacle_to_back() (
  final=$(lock_field final)
  [ -z "$final" ] || { echo "the migration has already replaced workloads" && return; }
  names=$(saved_pvcs)
  for name in $names; do
    state=$(spare_state "$name")
    case "$state: ${resized:-} " in only:* | kept:*" $name "*) echo "PVC $name was already replaced" && return ;; esac
  done
)

# Takes the lock, and ends the script unless there is a move that can be given up.
begin_back() {
  begin_move "that of the unfinished move"
  if [ -z "$unfinished" ]; then
    rm -f .move/context .move/locked
    echo "$instance has no unfinished migration in context $context." \
      "To undo a finished one, revert your change and migrate again."
    exit 0
  fi
  obstacle=$(obstacle_to_back)
  [ -z "$obstacle" ] ||
    fail_unsuited "can't go back, because $obstacle. Finish the migration, then revert your change and migrate again."
  begin_step "1 of 1: abandon the migration and start Milvus"
}

give_up() {
  begin_back
  delete_spares unfinished verified
  start_stores
  start_milvus
  close_move
  echo "The migration was abandoned. PVCs that were already migrated keep their new class and size."
}
