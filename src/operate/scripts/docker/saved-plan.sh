# shellcheck shell=sh disable=SC2034,SC2154 # The script shares its variables with this part.
# This script looks after the data during an upgrade of Milvus on Compose. A plan of milvusc 0.9 or earlier runs it:
#
#   check            tries everything that `copy` needs, estimates the downtime, and stops nothing. So does `copy`
#                    with REHEARSE=1
#   copy             stops Milvus, and copies its data into the volume PROJECT-VERSION. It DELETES an earlier copy there,
#                    unless the upgrade has begun
#   start            starts the old Milvus again, if you cancel the upgrade. So does `cancel`
#   verify FROM TO   fails unless the copy is complete and current, and the step between these versions is the next one
#   apply FROM TO    starts Milvus from the new files. Further arguments are services that start first
#   restore          DELETES the data of the stores, puts the copy and the old files in their place, and starts Milvus.
#                    So does `rollback`
#   delete           DELETES the copy, if Milvus is running
#
# Each of them can be interrupted and run again. The file `variables` beside the script has what the plan knows of the
# cluster. If the new images have other names than there, export them as IMAGES. With OVERWRITE=1, the script goes
# on although that undoes a hotfix.

upgrade() {
  [ "$1 ${REHEARSE:-}" != "copy 1" ] || set -- check
  verb=$*
  begin_run "$PWD" advise_on_upgrade
  # The plan runs the script in a subshell, so the user may be in another folder.
  run_script=$finish again="$finish $*" finish="$finish $*"
  saved=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
  cd "$saved/.." || exit
  # shellcheck source=/dev/null
  . "$saved/variables"
  [ ! -e "$saved/edited" ] || edited=$(cat "$saved/edited")
  lock_for_upgrade
  [ -n "$own_services" ] || find_own_services
  case $1 in
    check | copy) make_copy ;;
    start | cancel) cancel_upgrade ;;
    verify) verify_step "$2" "$3" ;;
    apply) shift && apply_version "$@" ;;
    restore | rollback) roll_back ;;
    delete) delete_copy ;;
  esac
}

old() { compose_with "$saved/compose.yaml" "$@"; }

main() {
  case "$*" in
    check | copy | start | cancel | restore | rollback | delete | "verify "*" "* | "apply "*" "*) supervise upgrade "$@" ;;
    *) echo "Unknown command. The top of $0 lists the commands." >&2; exit 2 ;;
  esac
}
