#!/bin/sh
# Git on Windows may have changed the line ends of this file to CRLF.
if grep -qs "$(printf '\r')" "$0"; then exec sh -c "$(tr -d '\r' <"$0" | sed '/runs it with LF/d')" "$0" "$@"; fi # runs it with LF
set -eu
# shellcheck disable=SC3040 # Without this, bash ignores `set -e` inside $(...).
[ -z "${BASH_VERSION:-}" ] || set -o posix
# With a kuberc, `kubectl delete` may ask, and wait for ever.
export KUBERC=off

namespace=@namespace@
instance=@instance@
cronjob=@cronjob@
own_labels=@labels@
context=''

usage() {
  echo "usage: sh $0 CLUSTER/BACKUP [COLLECTION]" >&2
  exit 2
}

main() {
  backup=${1:-} collection=${2:-}
  case $#:$backup in [12]:[!-]*) ;; *) usage ;; esac
  echo "Restoring $backup into the namespace $namespace of the context $(kubectl config current-context 2>/dev/null)."
  again=$(printf '%s\n' sh "$0" "$@" | sed "/[^A-Za-z0-9_./-]/ { s/'/'\\\\''/g; s/.*/'&'/; }" | paste -s -d ' ' -)
  trap end_run EXIT
  trap 'fail "Milvus was not stopped, and a restore that has begun goes on. To follow it, run: $again"' HUP INT TERM
  take_lock restore "$again"
  start_or_join
  wait_for_start
  wait_for_end
  echo "Restored $backup${collection:+: the collection is ${collection}_restored}."
}
