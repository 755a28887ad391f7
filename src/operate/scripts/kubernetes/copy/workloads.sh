# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Stopping and starting

# Prints a text that changes whenever Milvus is scaled or deployed.
milvus_generation() (
  all=$(milvus_workloads 3)
  echo "$all" | cksum
)

# users_of PVC: prints POD NODE for each pod that mounts it, except for those of this script.
users_of() (
  all=$(kube get pods -l '!milvusc/copy' --field-selector 'status.phase!=Succeeded,status.phase!=Failed' \
    -o jsonpath='{range .items[*]}{.metadata.name} {.spec.nodeName}| {..claimName} {"\n"}{end}')
  echo "$all" | awk -F '|' -v pvc=" $1 " 'index($2, pvc) { print $1 }'
)

# replicas_of WORKLOAD: also if the script has stopped it.
replicas_of() (
  counts=$(field "$1" '{.spec.replicas} {.metadata.annotations.milvusc/replicas}')
  echo "$counts" | awk '{ print ($1 == 0 && NF > 1 ? $2 : $1) }'
)

# Prints `runs`, `is not ready` or `is stopped`. The chart gives Attu and Woodpecker the name of Milvus,
# so roles decide.
milvus_state() (
  role='{.metadata.labels.component},{.metadata.labels.app\.kubernetes\.io/component}'
  ready='{.metadata.deletionTimestamp}:{.status.conditions[?(@.type=="Ready")].status}'
  pods=$(milvus_pods "$role $ready") || exit
  echo "$pods" | awk '
    $3 ~ /^:/ && match($2, /standalone|proxy|mixcoord|rootcoord|querynode/) {
      started = 1
      if ($3 == ":True") ready[substr($2, RSTART, RLENGTH)] = 1
    }
    END {
      has_coordinator = ready["mixcoord"] || ready["rootcoord"]
      if (ready["standalone"] || (ready["proxy"] && has_coordinator && ready["querynode"])) print "runs"
      else print (started ? "is not ready" : "is stopped")
    }'
)

# Scales a workload to zero, and notes its replicas on it.
stop_workload() (
  replicas=$(field "$1" '{.spec.replicas}')
  [ "${replicas:-0}" = 0 ] ||
    patch_object "$1" "{milvusc/replicas: '$replicas', milvusc/stopped-for: '$instance'}" "spec: {replicas: 0}"
)

start_workload() (
  stopped_for=$(field "$1" '{.metadata.annotations.milvusc/stopped-for}')
  [ -n "$stopped_for" ] || return 0
  replicas=$(replicas_of "$1")
  patch_object "$1" "{milvusc/replicas: null, milvusc/stopped-for: null}" "spec: {replicas: $replicas}"
  hand_back "$1"
)

stop_milvus() {
  pause_operator "'true'"
  names=$(milvus_workloads)
  for name in $names; do stop_workload "$name"; done
  stopped=$(milvus_generation)
  until_empty end_pods_after $(($(date +%s) + 15))
}

# end_pods_after TIME: lists the pods of Milvus, and from then on also ends them. A loaded node would wait for a
# successor until its stop timeout ends, but exits at a second signal. Each acknowledged row is in the queue by then.
# Without the right to create pods/exec, the pods take their time.
end_pods_after() (
  pods=$(milvus_pods) || exit
  echo "$pods"
  [ "$(date +%s)" -ge "$1" ] || exit 0
  for pod in $pods; do
    kube exec "$pod" -- sh -c 'xargs -0 </proc/1/cmdline | grep -q "milvus run" && kill 1' >/dev/null 2>&1 || :
  done
)

# stop_stores PVC...: stops the workloads that mount them.
stop_stores() (
  for pvc; do
    names=$(owners_of "$pvc")
    for name in $names; do stop_workload "$name"; done
  done
  for pvc; do until_empty users_of "$pvc"; done
)

# until_empty COMMAND...: waits until it lists no pod.
until_empty() (
  deadline=$(($(date +%s) + 3600))
  while :; do
    check_stopped
    pods=$("$@")
    [ -n "$pods" ] || return 0
    [ "$(date +%s)" -lt "$deadline" ] || fail "these pods didn't stop within an hour:" "$pods"
    sleep 2
  done
)

# check_stopped [PVC...]: fails if Milvus has been started since stop_milvus, or if a pod uses one of the PVCs.
check_stopped() (
  [ -n "${stopped:-}" ] || return 0
  advice="Suspend whatever started it, such as Flux, Argo CD or an autoscaler, and run the script again."
  now=$(milvus_generation)
  [ "$now" = "$stopped" ] || { check_lock && fail "something started Milvus again." "$advice"; } || exit
  for pvc; do
    pods=$(users_of "$pvc")
    [ -z "$pods" ] || fail "something started pod ${pods%% *}, which uses PVC $pvc." "$advice"
  done
)

# Starts what the script has stopped, except Milvus.
start_stores() (
  all=$(workloads)
  names=$(echo "$all" | awk -F '|' -v own="$instance" '$6 == own && $2 != "milvus" { print $1 }')
  for name in $names; do start_workload "$name"; done
)

start_milvus() {
  stopped=
  names=$(milvus_workloads)
  for name in $names; do start_workload "$name"; done
  pause_operator null
  await_milvus
}

# Waits until the operator has started Milvus. It first waits for the stores, and calls a stopped Milvus ready.
await_operator() (
  deadline=$(($(date +%s) + 3600))
  while :; do
    state=$(milvus_state)
    [ "$state" != runs ] || break
    [ "$(date +%s)" -lt "$deadline" ] || fail "the operator didn't start Milvus within an hour."
    sleep 2
  done
  # The operator keeps a second Deployment without pods for some roles, which must not look stopped.
  forget_stop
)

forget_stop() (
  names=$(milvus_workloads)
  for name in $names; do patch_object "$name" "{milvusc/replicas: null, milvusc/stopped-for: null}"; done
)

# pause_operator VALUE: with 'true', the operator leaves this Milvus alone.
pause_operator() { [ -z "$operator" ] || patch_object "milvus/$operator" "{milvus.io/pause-reconcile: $1}"; }
