# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The course of an upgrade
#
# The ConfigMap $record has its state, so any checkout can go on: `copied`, `changed`, `restoring` or `restored`. The
# old files are not in the cluster, because they may contain passwords. `milvusc apply` needs none: it compares the
# program with the cluster itself.

# Takes the lock.
open_upgrade() {
  folder=.milvus-$(echo "$suffix" | tr - .) record=milvusc-upgrade-$instance-$suffix
  if is_run_by_apply; then folder=$work/old again=$MILVUSC_APPLY; fi
  chart_folder=$folder

  # After the first step, the folder has the context. Nobody is asked again while that is the current one.
  if [ -z "${CONTEXT:-}" ] && [ -e "$folder/context" ]; then choose_context; else check_access ${charts:+helm}; fi
  mkdir -p "$folder"
  on_end end_step
  take_lock "$job" "${MILVUSC_APPLY:-follow the plan from \`milvusc upgrade\` for the cluster file with ${image##*/}}"
  read_upgrade
  remove_killed_release
  hand_over check
}

# Sets $unfinished and what read_record sets. Fails if another job must be finished first.
read_upgrade() {
  unfinished=$(lock_field unfinished)
  [ "${unfinished:-$suffix}" = "$suffix" ] || fail "another upgrade is unfinished. To finish it, $(lock_field finish)."
  moving=$(has_stopped_move)
  read_record
  [ -z "$moving" ] || [ -n "$unfinished" ] || [ -e "$folder/context" ] ||
    fail "an unfinished migration has stopped Milvus. Run its script again first."
}

# has_state PATTERN
has_state() { grep -qsEx "$1" "$folder/state"; }

# copy_pvcs check|copy: `milvusc apply` runs all steps again after an interruption, so it keeps a valid copy.
copy_pvcs() {
  if is_run_by_apply && [ -n "$unfinished" ]; then
    ! has_state changed || return 0
    now=$(milvus_generation)
    before=$(recorded generation)
    if has_state copied && [ "$now" = "$before" ]; then return 0; fi
  fi
  refuse_begun
  is_run_by_apply || try_old_files .
  if [ "$1" = check ] || [ -n "${REHEARSE:-}" ]; then
    step_check
    exit
  fi

  if [ -z "$unfinished" ] && has_state restored; then
    check_old_version
    step_delete
  fi
  step_copy
  end_trials
  save_old_files
  [ -z "$external" ] || ask_user "Copy the Milvus data in $external"
  step_mark copied
}

need_current_copy() {
  has_state 'copied|changed' || fail "there is no rollback copy yet. Run the copy step first."
  step_keep
}

# begin_version VERSION: always stops Milvus, because somebody may have started it since the previous step.
begin_version() {
  count_other_steps 3 0
  step_mark changed
  write_new_files "$1"
  show_step "1 of 2: stop Milvus"
  stop_milvus
  show_step "2 of 2: start Milvus $1"
}

finish_version() {
  hand_over install
  step_finish
}

cancel_copy() {
  step_start
  hand_over write
  hand_over install
}

# Brings back the data and the old files.
bring_back_copy() {
  [ -e "$folder/state" ] || fail "there is no complete rollback copy. Nothing was changed."
  rebuild_old_files
  step_verify
  end_trials
  try_old_files "$folder" 'statefulset/*' 'deployment/*' 'persistentvolumeclaim/*' 'milvus/*'

  if ! has_state restored; then
    hand_over stop
    step_mark restoring
    show_step "2 of 4: remove Milvus and its data stores"
    # This line makes the main file invalid, so that nobody applies it to half-restored data.
    is_run_by_apply || echo 'The rollback is unfinished. Run it again.' >>"${old_files%% *}"
    delete_own_workloads
    step_restore
    end_trials
    [ -z "$external" ] || ask_user "Restore your own copy of $external"
    step_mark restored
  fi
  put_back_old_files
  show_step "4 of 4: start the old Milvus"
}

# -- The files

# write_new_files VERSION
write_new_files() {
  if is_run_by_apply; then hand_over write; else build_files; fi
  grep -qF "Milvus $1." "${old_files%% *}" ||
    fail "the generated files aren't for Milvus $1. Edit the cluster file as the plan shows."
  is_run_by_apply || record_cluster_version "$1"
}

record_cluster_version() { edit_cluster_record with_recorded_version "$1"; }

# edit_cluster_record FILTER...: replaces the record of `milvusc apply`, if there is one, with what the filter makes of it.
edit_cluster_record() (
  content=$(field "configmap/milvusc-record-$instance" '{.data.record}')
  [ -n "$content" ] || return 0
  write_record "milvusc-record-$instance" record "$(printf '%s\n' "$content" | "$@")"
)

save_old_files() {
  ! is_run_by_apply || return 0
  # shellcheck disable=SC2086 # One word for each file.
  cp $old_files "$folder"
  copy_restore_script . "$folder"
}

# copy_restore_script FROM TO: a file without a hash is the user's own.
copy_restore_script() { ! grep -qs milvusc:hash "$1/restore-backup.sh" || cp "$1/restore-backup.sh" "$2"; }

# Another checkout lacks the old files. They are staged, because `build` refuses a downgrade.
rebuild_old_files() {
  [ ! -e "$folder/${old_files%% *}" ] || return 0
  build_files --stage "$work/stage" >"$work/output" 2>&1 ||
    fail "couldn't build the cluster file:" "$(cat "$work/output")"
  grep -qF "Milvus $(echo "$suffix" | tr - .)." "$work/stage/$subfolder${old_files%% *}" ||
    fail "revert your changes to the cluster file first."
  cp "$work/stage/$subfolder"* "$folder"
}

# -- A rolling upgrade. The file $folder/rolling has its state: `saved` or `begun`.

has_begun_rolling() { [ -n "$unfinished" ] || grep -qs begun "$folder/rolling"; }

begin_backup() {
  count_other_steps 0 1
  ! has_begun_rolling || fail "the upgrade has already begun. Continue with the next step."
  is_run_by_apply || check_drift . .
  : >"$folder/rolling"
  save_old_files
  show_step "1 of 1: make a backup"
}

note_backup() { echo saved >"$folder/rolling"; }

# begin_rolling VERSION: from here on, two versions may be running, so the cluster stays locked for other jobs.
begin_rolling() {
  count_other_steps 1 0
  if ! has_begun_rolling; then
    [ -s "$folder/rolling" ] || fail "run the backup step first."
    is_run_by_apply || check_drift "$folder" "$folder"
  fi
  echo begun >"$folder/rolling"
  write_new_files "$1"
  step_roll
  show_step "1 of 1: replace the roles"
}

begin_rolling_back() {
  has_begun_rolling || fail "the upgrade hasn't begun, so there is nothing to cancel. Nothing was changed."
  rebuild_old_files
  put_back_old_files
  step_roll
  show_step "1 of 1: return the roles to the old image"
}
