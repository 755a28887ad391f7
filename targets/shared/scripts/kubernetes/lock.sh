# shellcheck shell=sh disable=SC2154 # The script sets $namespace and $instance, and defines kube and fail.
# ---- The lock
#
# One job at a time may change a cluster. It holds the ConfigMap milvusc-lock-$instance, which has these keys:
#   job, step       what is being done
#   holder, since   who has run it last
#   run, seen       the ID of that run, which is empty once it has ended, and the time of its last sign of life
#   unfinished      set from the first change of the cluster to the last. The lock then outlasts the run
#   finish          how to finish the job
#   changing        the object that the run has changed last, or is about to change
#
# So the lock is free (no ConfigMap), held (`run` is set), or kept for the next run of its job (only `unfinished` is set).

# lock_field KEY
lock_field() { read_lock "{.data.$1}"; }
read_lock() { kube get "configmap/milvusc-lock-$instance" --ignore-not-found -o jsonpath="$1"; }

# take_lock JOB FINISH [RUN]: fails if a run holds the lock, or if another job is unfinished. Sets $run.
take_lock() {
  run=${3:-$(random_id)}
  lock=$(read_lock '{.metadata.resourceVersion}|{.data.run}|{.data.unfinished}|{.data.changing}|{.data.job}')
  IFS='|' read -r lock_version lock_run lock_unfinished lock_changing lock_job <<END
$lock
END
  [ -z "$lock_unfinished" ] || [ "$lock_job" = "$1" ] || fail_locked "$1"
  [ -z "$lock_run" ] || [ "$lock_run" = "${TAKE_OVER:-}" ] || fail_locked "$1"
  if [ -z "$lock_unfinished" ]; then set -- job "$1" finish "$2" step checks; else set -- job "$1"; fi
  set -- "$@" run "$run" holder "${USER:-$(id -un 2>/dev/null || id -u)}@$(uname -n), process $$" since "$(utc_time)"
  write_lock "$lock_version" "$@" || fail_locked "$2"
  [ -n "$lock_changing" ] || return 0
  # The earlier run may still be alive. Its request names a version of this object, which is now out of date.
  lock_changing=$(kube get "$lock_changing" --ignore-not-found -o name)
  [ -z "$lock_changing" ] || kube annotate --overwrite "$lock_changing" "milvusc/run=$run" >/dev/null
}

# fail_locked JOB: says who has the lock, and how to go on. $again is the command that has started this run.
fail_locked() {
  lock=$(read_lock '{.data.run}|{.data.unfinished}|{.data.job}|{.data.finish}')
  IFS='|' read -r lock_run lock_unfinished lock_job lock_finish <<END
$lock
END
  if [ -z "$lock_job" ] || [ "$lock_run" = "$run" ]; then
    fail "the lock in namespace $namespace could not be taken. Check the context, and try again."
  fi
  lock=$(read_lock '  step: {.data.step}{"\n"}  run by {.data.holder}, since {.data.since}, last seen {.data.seen}')
  if [ -n "$lock_unfinished" ] && [ "$lock_job" != "$1" ]; then
    fail "$instance is locked by an unfinished $lock_job. Nothing was changed." "$lock" \
      "Wait for it, or finish it: $lock_finish"
  fi
  [ -n "$lock_run" ] || fail "another run has just ended. Nothing was changed. Try again."
  take_over="export TAKE_OVER=$lock_run"
  [ -z "${again:-}" ] || take_over="TAKE_OVER=$lock_run $again"
  fail "$instance is locked by a running $lock_job. Nothing was changed." "$lock" \
    "Wait for it. If it was killed, or its computer is lost, try again with:" "  $take_over"
}

# write_lock VERSION KEY VALUE...: the server refuses this unless the lock has that version, or is missing for "".
write_lock() (
  version=$1
  shift
  data=$(yaml_map "$@" seen "$(utc_time)")
  if [ -n "$version" ]; then
    kube patch "configmap/milvusc-lock-$instance" --type merge -p "metadata: {resourceVersion: '$version'}
data: $data" >/dev/null
  else
    printf '%s\n' "apiVersion: v1" "kind: ConfigMap" "data: $data" \
      "metadata: {name: milvusc-lock-$instance, labels: {milvusc/lock: '$instance'${own_labels:+, $own_labels}}}" |
      kube create -f - >/dev/null
  fi
)

# own_lock_version: fails if this run has lost the lock.
own_lock_version() (
  lock=$(read_lock '{.data.run} {.metadata.resourceVersion}') || exit
  [ "${lock% *}" = "$run" ] || fail "this run has lost the lock of $instance, and changes nothing more."
  echo "${lock#* }"
)

check_lock() { own_lock_version >/dev/null; }

# update_lock [KEY VALUE]...: fails if this run has lost the lock.
update_lock() (
  version=$(own_lock_version) || exit
  write_lock "$version" "$@"
)

# raw_path PATH UID: the address of a server behind a proxy such as Rancher has a path. Only since 1.34 does kubectl
# put it before that of --raw. So this asks whether the object is found if the script does so.
raw_path() (
  server=$(kube config view --minify -o jsonpath='{.clusters[0].cluster.server}') || exit
  proxy=$(echo "$server" | sed 's,^[a-z]*://,,; s,^[^/]*,,; s,/$,,')
  [ -z "$proxy" ] || kube get --raw "$proxy$1" 2>/dev/null | grep -F "\"$2\"" >/dev/null || proxy=
  echo "$proxy$1"
)

# yaml_map KEY VALUE...: prints them as one line of YAML.
yaml_map() {
  awk 'BEGIN {
    for (i = 1; i < ARGC; i += 2) {
      value = ARGV[i + 1]; gsub(/[\\"]/, "\\\\&", value); gsub(/\n/, "\\n", value)
      map = map (i > 1 ? ", " : "") ARGV[i] ": \"" value "\""
    }
    print "{" map "}"
  }' "$@"
}

random_id() { od -An -N4 -tx1 /dev/urandom | tr -d ' \n'; }
utc_time() { date -u +%Y-%m-%dT%H:%M:%SZ; }
