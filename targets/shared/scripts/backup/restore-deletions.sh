# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The functions that DELETE: the Job of an earlier restore, and the lock

delete_job() {
  found=$(of_job '{.metadata.uid} {.metadata.resourceVersion}')
  check_lock
  [ -n "$found" ] || return 0
  delete_version batch/v1 jobs/restore "${found% *}" "${found#* }" Foreground
  while [ -n "$found" ]; do
    found=$(of_job '{.metadata.uid}')
    [ -z "$found" ] || sleep 1
  done
}
