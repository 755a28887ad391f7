# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Filling the PVCs of a new StatefulSet
#
# The StatefulSet is created with an init container `receive` that waits. So Kubernetes places each pod and its PVC
# as it would for the store, and the store does not start. The name of that container ends with the ID of the run,
# so that an earlier run cannot write to it.

# apply_files PATTERN...: applies those of the new files.
apply_files() (
  check_lock
  for pattern; do
    for file in "$new"/$pattern; do
      [ ! -e "$file" ] || kubectl apply -f "$file" >>"$work/applied"
    done
  done
)

# create_receivers NAME REPLICAS [FLAG...]: with the flags of etcd, two more init containers restore a snapshot.
create_receivers() (
  name=$1 replicas=$2 file=$new/statefulset-$1.yaml
  shift 2
  container() { kubectl patch --local -f "$file" -p '{}' -o jsonpath="{.spec.template.spec.containers[0].$1}"; }
  security=$(container securityContext)
  own_image=$(container image)
  resources=$(copy_resources 256Mi)
  shared="securityContext: $security, resources: $resources,
        volumeMounts: [{name: data, mountPath: /to}, {name: receive, mountPath: /tmp}]"
  waiting="image: '$image', env: [{name: LD_PRELOAD, value: ''}], $shared,
        command: [bash, -c, 'trap \"exit 1\" TERM; until rm /tmp/go 2>/dev/null; do sleep 1; done']"
  restoring="
      - {name: restore, image: '$own_image', env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],
        command: [etcdutl, snapshot, restore, /to/snapshot.db, --data-dir=/to/restored$(printf ", '%s'" "$@")], $shared}
      - {name: finish-$run, $waiting}"
  # SeaweedFS only finds the received files after its own init container has moved them into a subfolder.
  preparing=$(kubectl patch --local -f "$file" -p '{}' \
    -o jsonpath="{.spec.template.spec.initContainers[?(@.name=='prepare-data-folder')]}")
  manifest=$(kubectl patch --local -f "$file" -o json -p "
metadata: {annotations: {milvusc/receiving: 'true'}}
spec:
  podManagementPolicy: Parallel
  template:
    metadata: {annotations: {karpenter.sh/do-not-disrupt: 'true'}}
    spec:
      volumes: [{name: receive, emptyDir: {}}]
      initContainers:
      - {\$patch: replace}
      - {name: receive-$run, $waiting}${1:+"$restoring"}${preparing:+"
      - $preparing"}")
  create_object "$manifest" >/dev/null
  for pod in $(pods_of "$name" "$replicas"); do until_container "$pod" receive; done
)

# pods_of NAME REPLICAS
pods_of() { awk -v name="$1" -v count="$2" 'BEGIN { for (i = 0; i < count; i++) print name "-" i }'; }

# until_container POD NAME: waits until that init container runs.
until_container() (
  deadline=$(($(date +%s) + ${WAIT:-300}))
  while :; do
    check_lock
    check_stopped
    state=$(field "pod/$1" "{.status.initContainerStatuses[?(@.name==\"$2-$run\")].state.running}")
    [ -z "$state" ] || return 0
    [ "$(date +%s)" -lt "$deadline" ] || {
      kube logs "$1" -c restore --tail=5 2>/dev/null || true
      fail_pending "$1"
    }
    sleep 2
  done
)

# in_receiver POD TASK [OPTION...]: runs a task of file_tasks in that pod.
in_receiver() (
  pod=$1 task=$2
  shift 2
  kube exec "$@" "$pod" -c "receive-$run" -- bash -c "$(file_tasks && echo "$task")"
)

# send POD PATTERN READER...: copies files into the PVC of that pod. READER runs a task where the files are at /from.
# A stream through kubectl can break off without an error, so both sides compute a checksum.
send() (
  pod=$1 pattern=$2
  shift 2
  echo "Copying to PVC data-$pod."
  "$@" "pack '$pattern'" | in_receiver "$pod" unpack -i &
  sending=$! seconds=0
  while kill -0 "$sending" 2>/dev/null; do
    sleep 1
    [ $(((seconds += 1) % 10)) != 0 ] ||
      note_amount "copied $(in_receiver "$pod" 'du -sm /to | cut -f 1' 2>/dev/null) MiB"
  done
  wait "$sending"
  update_lock
  sent=$("$@" "digest /from '$pattern'")
  received=$(in_receiver "$pod" "digest /to '$pattern'")
  [ "$received" = "${sent:-nothing}" ] || fail "the copy in PVC data-$pod differs from its source."
)

# restore_etcd NAME REPLICAS READER...: restores snapshot.db in each member. etcd checks the checksum of the snapshot.
restore_etcd() (
  pods=$(pods_of "$1" "$2")
  shift 2
  for pod in $pods; do
    send "$pod" snapshot.db "$@"
    in_receiver "$pod" 'touch /tmp/go'
  done
  for pod in $pods; do
    until_container "$pod" finish
    kube exec "$pod" -c "finish-$run" -- bash -ec 'cd /to; mv restored/member .; rm -r restored snapshot.db; sync -f .'
  done
)

# pvc_name WORKLOAD: the name of its PVCs, without the number. The PVC of the chart's Deployment has its name.
pvc_name() { case $1 in statefulset/*) echo "${template:-data}-${1#*/}" ;; *) echo "${1#*/}" ;; esac; }
first_pvc() { case $1 in statefulset/*) echo "$(pvc_name "$1")-0" ;; *) pvc_name "$1" ;; esac; }

# member_pvcs WORKLOAD: its PVCs, also if it does not exist.
member_pvcs() (
  all=$(kube get pvc -o name)
  pattern=$(first_pvc "$1" | sed 's/-0$/-[0-9]+/')
  echo "$all" | sed 's,.*/,,' | grep -Ex "$pattern" || true
)
