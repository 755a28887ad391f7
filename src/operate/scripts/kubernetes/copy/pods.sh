# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- The pod that copies

# pod_settings WORKLOAD: the start of a pod's spec, with the user and the nodes of that workload, and Milvus' image.
pod_settings() {
  field "$1" "$(for name in $(inherited_pod_fields); do echo "$name: {.spec.template.spec.$name}"; done)
affinity:
  nodeAffinity: {.spec.template.spec.affinity.nodeAffinity}
containers:
- securityContext: {.spec.template.spec.containers[0].securityContext}
  image: $image"
}

# on_node NODE: changes the settings on standard input, so that the pod runs on that node.
on_node() {
  term="{matchFields: [{key: metadata.name, operator: In, values: ['$1']}]}"
  rule="{requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [$term]}}"
  sed "s/^  nodeAffinity:.*/  nodeAffinity: $rule/"
}

# copy_resources MEMORY: those of a container that copies. It asks for little, so that it fits beside the store.
copy_resources() (
  ratios=$(list_if_allowed limitranges -o jsonpath='{.items[*].spec.limits[*].maxLimitRequestRatio}')
  if [ -z "$ratios${COPY_CPU:-}${COPY_MEMORY:-}" ]; then
    echo "{requests: {cpu: 10m, memory: 64Mi, ephemeral-storage: 16Mi}," \
      "limits: {cpu: 1, memory: $1, ephemeral-storage: 1Gi}}"
  else
    both="{cpu: '${COPY_CPU:-500m}', memory: '${COPY_MEMORY:-$1}', ephemeral-storage: 1Gi}"
    echo "{requests: $both, limits: $both}"
  fi
)

# start_pod SETTINGS FROM TO TASK: runs a task, with the PVC FROM at /from and TO at /to. Either may be "".
# FROM is writable, because the kubelet gives a read-only volume no SELinux label. So its store must have stopped.
start_pod() (
  delete_pod
  resources=$(copy_resources "${pod_memory:-256Mi}")
  # The log may have other lines than those of the task, so these get a mark.
  [ -n "${pod_tasks:-}" ] || set -- "$1" "$2" "$3" "{ $4; } | sed 's/^/result: /'"
  command=$(quoted_tasks "${pod_tasks:-file_tasks}" "$4")
  from="- {name: from, persistentVolumeClaim: {claimName: $2}}" from_mount="- {name: from, mountPath: /from}"
  to="- {name: to, persistentVolumeClaim: {claimName: $3}}" to_mount="- {name: to, mountPath: /to}"
  variables="[{name: LD_PRELOAD, value: ''}]"
  refusal=$(create_object "apiVersion: v1
kind: Pod
metadata:
  name: $instance-copy
  labels: {milvusc/copy: '$instance'${own_pod_labels:+, $own_pod_labels}${pod_labels:+, $pod_labels}}
  annotations: {karpenter.sh/do-not-disrupt: 'true'}
spec:
$(printf '%s\n' "$1" | sed 's/^/  /')
    name: copy
    command: [${pod_shell:-bash}, -c, $command]
    env: ${pod_variables:-$variables}
    resources: $resources
    volumeMounts:
    - {name: tmp, mountPath: /tmp}
    ${2:+$from_mount}
    ${3:+$to_mount}
  volumes:
  - {name: tmp, emptyDir: {}}
  ${2:+$from}
  ${3:+$to}
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 1" 2>&1) && return 0
  case $refusal in *cpu* | *memory*) refusal="$refusal
To choose its requests and limits, run for example: export COPY_CPU=250m COPY_MEMORY=${pod_memory:-256Mi}" ;; esac
  fail "couldn't create the pod that copies the data:" "$refusal"
)

# quoted_tasks FUNCTION TASK: the functions that FUNCTION prints and the call of one of them, as one string of YAML.
quoted_tasks() {
  { "$1" && printf '%s\n' "$2"; } | awk '{ gsub(/[\\"]/, "\\\\&"); text = text $0 "\\n" } END { print "\"" text "\"" }'
}

# until_pod running|terminated [PVC...]: waits for the pod. Fails if it does not start, or if Milvus or a store does.
until_pod() (
  wanted=$1 rounds=0
  shift
  deadline=$(($(date +%s) + ${WAIT:-300}))
  while :; do
    status=$(kube get "pod/$instance-copy" \
      -o jsonpath='{.status.phase} {.status.containerStatuses[?(@.name=="copy")].state}')
    check_stopped "$@"
    case $status in
      Failed* | *'{"terminated"'* | *"{\"$wanted\""*) return 0 ;;
      *'{"running"'*) [ $(((rounds += 1) % 3)) != 0 ] || note_pod_progress ;;
      *) [ "$(date +%s)" -lt "$deadline" ] || fail_pending "$instance-copy" ;;
    esac
    sleep 2
  done
)

note_pod_progress() (
  update_lock
  line=$(kube logs "$instance-copy" -c copy --tail=1 2>/dev/null) || return 0
  case $line in progress:*) note_amount "${line#* }" ;; esac
)

# fail_pending NAME: says why this pod, or a pod of this workload, has not started.
fail_pending() {
  pending=$(kube get pvc | awk '$2 == "Pending"')
  events=$(kube events --types Warning | grep -E "(Pod|Set)/${1%-[0-9]*}[- ]|PersistentVolumeClaim/" | tail -n 5)
  fail "$1 didn't start within ${WAIT:-300} seconds." ${events:+"$events"} \
    ${pending:+"Check the storage class of these PVCs:"} ${pending:+"$pending"} \
    "To wait longer, run the script with WAIT=SECONDS set."
}

# finish_pod [PVC...]: waits for the end of the task, and prints its result. Fails if the task has.
# shellcheck disable=SC2120
finish_pod() (
  until_pod terminated "$@"
  log=$(kube logs "$instance-copy" -c copy --tail=20)
  reason=$(field "pod/$instance-copy" '{..containerStatuses[?(@.name=="copy")].state.terminated.reason}')
  delete_pod
  note_amount ""
  result=$(printf '%s\n' "$log" | sed -n 's/^result: //p')
  others=$(printf '%s\n' "$log" | sed '/^result: /d; /^progress: /d')
  [ "$reason" = Completed ] ||
    fail "${result:-the pod that copies the data ended: ${reason:-evicted}}" ${others:+"$others"}
  printf '%s\n' "$result"
)
