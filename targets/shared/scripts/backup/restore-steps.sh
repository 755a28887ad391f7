# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The Job that restores

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

kube() { kubectl --namespace "$namespace" "$@"; }
of_job() { kube get job restore --ignore-not-found -o "jsonpath=$1"; }

# The Job is the backup's, with other environment variables. It has no deadline, because it builds indexes.
# Karpenter must not evict its pod, because a restore cannot go on where it has stopped.
create_job() {
  job=$(kube create job restore --from="cronjob/$cronjob" --dry-run=client -o yaml) ||
    fail "Nothing was restored. Check the context, and apply the files beside this script first."
  job=$(printf '%s\n' "$job" | kubectl set env --local -f - -o yaml "RESTORE=$backup" "COLLECTION=$collection")
  job=$(printf '%s\n' "$job" | kubectl patch --local -f - -o yaml -p 'spec: {activeDeadlineSeconds: null,
    template: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}')
  delete_job
  update_lock unfinished yes finish "$again" step "the Job restores $backup"
  printf '%s\n' "$job" | kube create -f -
}

# Joins a restore of the same backup that still runs or whose end nobody has seen, so this script can be run again after an interruption.
start_or_join() {
  variables='{.spec.template.spec.containers[0].env'
  running=$(of_job "${variables}[?(@.name=='RESTORE')].value} ${variables}[?(@.name=='COLLECTION')].value}")
  ended=$(of_job '{.status.succeeded}{.status.failed}')
  if [ "$running" = ' ' ]; then
    fail "Nothing was restored: the namespace $namespace has a Job named restore that this script did not create." \
      "Have its owner delete or rename it."
  elif [ -n "$lock_unfinished" ] && [ "$running" = "$backup $collection" ]; then
    echo "Following the restore that an earlier run has begun."
  elif [ -z "$running" ] || [ -n "$ended" ]; then
    create_job
  elif [ "$running" != "$backup $collection" ]; then
    fail "Another restore is running: $running" "Wait for it, or stop it: kubectl ${context:+--context $context }--namespace $namespace delete job restore"
  fi
}

# A pod that cannot start would otherwise begin its restore at some later time, when nobody expects it.
wait_for_start() {
  patience=300
  while :; do
    state=$(kube get pods -l job-name=restore -o jsonpath='{.items[*].status.phase} {..waiting.reason} {..waiting.message}')
    ended=$(of_job '{.status.succeeded}{.status.failed}')
    case $ended:$state in
      [0-9]* | :Running*) return ;;
      *ConfigError* | *BackOff* | *ErrImageNeverPull* | *InvalidImageName*) break ;;
    esac
    [ $((patience -= 1)) -gt 0 ] || break
    sleep 2
  done
  kube get events --field-selector type=Warning 2>&1 | grep -E '(job|pod)/restore' >&2 || true
  delete_job
  fail "Nothing was restored, because the pod of the Job did not start: $state"
}

wait_for_end() {
  kube logs --follow job/restore || echo "The log has broken off. Waiting for the Job." >&2
  while :; do
    state=$(of_job '{.metadata.name} {.status.succeeded}/{.status.failed}')
    case $state in
      'restore 1/'*) return ;;
      'restore /') sleep 2 ;;
      *) fail "The restore has failed. If it has created collections, drop them before you try again." ;;
    esac
  done
}

# The Job goes on without this script, so the cluster stays locked until a run has seen its end.
end_run() {
  set +e
  state=$(of_job '{.metadata.name} {.status.succeeded}/{.status.failed}') && [ "$state" != 'restore /' ] &&
    update_lock unfinished '' 2>/dev/null
  release_lock
}
