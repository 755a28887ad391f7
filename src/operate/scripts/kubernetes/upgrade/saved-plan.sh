# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# This script looks after the data during an upgrade of Milvus. A plan of milvusc 0.9 or earlier runs it:
#
#   check    tries everything that the upgrade needs, estimates the downtime, stops nothing, and cleans up
#   copy     makes the same checks, stops Milvus, and copies each PVC of the stores, by a snapshot or into a spare PVC.
#            It DELETES an earlier copy, unless the upgrade has begun with that one
#   stop     stops Milvus
#   start    starts Milvus again, if you cancel the upgrade
#   keep     fails unless the copy is complete and current, and protects it from `copy`
#   verify   fails unless a rollback can use the copy
#   remove   DELETES the workloads that its arguments name as KIND/NAME, but not their PVCs
#   restore  DELETES each PVC of the stores, and creates it anew from its copy
#   delete   DELETES the copy
#
# Each takes the lock of the cluster. With these, the plan holds it over its own commands too:
#
#   id       prints a value for MILVUSC_RUN. All calls with that environment variable are one run
#   lock     takes the lock
#   try      asks Kubernetes whether it would accept the objects on standard input
#   mark     notes how far the upgrade has come
#   roll     notes that a rolling upgrade is replacing the roles
#   finish   notes that Milvus runs again, so that other jobs may follow
#   unlock   ends the run, and says whether Milvus runs
#
# The plan also calls these functions, which are described where they are defined:
#
#   check_drift, check_over, fetch_chart, find_release, render_chart, apply_chart, await_milvus
#
# Each of them can be interrupted and run again. Export these environment variables before you paste the
# plan's commands:
#
#   SNAPSHOTS=0  copies into spare PVCs, although the cluster could make snapshots
#   SUSPENDED=1  confirms that you have suspended Flux, Argo CD or KEDA
#   OVERWRITE=1  goes on, although applying the files undoes changes that were made in the cluster
#   IMAGES=...   the new images of Milvus, if they have other names than in the plan
#   CONTEXT=...  confirms the current context of kubectl, so that the script does not ask
#   WAIT=300     the seconds in which a pod or a snapshot must start
#   TAKE_OVER=ID takes the lock from a run that was killed
#
# The file `variables` beside the script has what the plan knows of the cluster. The state of the upgrade is in the
# ConfigMap $record, so any checkout can go on.

run_step() {
  verb=$1 run=${MILVUSC_RUN:-}
  shift
  on_end end_step
  if [ -z "$run" ] || [ "$verb" = lock ]; then
    choose_context
    take_lock "$job" "follow the plan of \`milvusc upgrade\` for the program with ${image##*/}" "$run"
  else
    check_current_context
    check_lock
  fi
  read_upgrade
  case $verb in
    lock) ;;
    *_*) "$verb" "$@" ;;
    *) "step_$verb" "$@" ;;
  esac
}

main() {
  folder=$(dirname -- "$0")
  job=upgrade chart_folder=$folder
  # shellcheck source=/dev/null
  . "$folder/variables"
  record=milvusc-upgrade-$instance-$suffix

  [ -n "$own_milvus" ] ||
    fail "this plan is from an earlier milvusc, and does not name the workloads. Nothing was changed." \
      "Undo the plan's edits in the program, write the plan again, redo the edits, and go on with the same step."
  case ${1:-} in
    id) random_id ;;
    unlock) step_unlock "${2:-0}" ;;
    check | copy | stop | start | keep | verify | remove | restore | delete | lock | try | mark | roll | finish | \
      check_drift | check_over | fetch_chart | find_release | render_chart | apply_chart | await_milvus)
      supervise run_step "$@"
      ;;
    *) fail "unknown command. The top of $0 lists the commands." ;;
  esac
}
