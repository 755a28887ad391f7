# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Volume snapshots
#
# The snapshot of a PVC is named PVC-$suffix. Its annotation milvusc/pvc has the manifest that creates the PVC from it.

# Whether Kubernetes knows snapshots, and you may list them. Any other answer than those two ends the script.
has_snapshots() {
  answer=$(kube get volumesnapshots.snapshot.storage.k8s.io -o name 2>&1) && return 0
  case $answer in
    *"doesn't have a resource type"* | *"(NotFound)"* | *"(Forbidden)"*) return 1 ;;
    *) fail "$answer" ;;
  esac
}

# snapshot_obstacle PVC: prints why it cannot get a snapshot, or nothing if a trial snapshot has worked.
snapshot_obstacle() (
  decline() { echo "$1" && exit; }
  [ "${SNAPSHOTS:-}" != 0 ] || decline "SNAPSHOTS is 0"
  has_snapshots || decline "volume snapshots aren't available to you"
  # It sets the whole spec of this PVC at each round, and Kubernetes refuses that once the PVC has a data source.
  [ "$1" != "$operator-data" ] || decline "the operator can't manage a PVC that was restored from a snapshot"
  for verb in create patch delete; do
    kube auth can-i --quiet "$verb" volumesnapshots.snapshot.storage.k8s.io ||
      decline "you don't have permission to $verb volume snapshots"
  done
  class=$(snapshot_class "$1")
  [ "$class" != "<none>" ] || decline "its driver has no VolumeSnapshotClass, or has several but no default"

  # The trial stays until the real snapshot is ready, because most drivers then copy only what has changed.
  trial=$(create_snapshot "generateName: $1-trial-" "$1" "$class" trial) ||
    decline "Kubernetes rejected a test snapshot"
  deadline=$(($(date +%s) + ${WAIT:-300}))
  while :; do
    status=$(field "volumesnapshot/$trial" '{.status.creationTime}|{.status.error.message}')
    case $status in
      [0-9]*) break ;;
      *"the object has been modified"*) ;; # The controller tries that again.
      "|"?*) decline "a test snapshot failed: ${status#|}" ;;
    esac
    [ "$(date +%s)" -lt "$deadline" ] || decline "a test snapshot didn't start within ${WAIT:-300} seconds"
    sleep 1
  done
  until_ready "$trial" >&2
  needed=$(field "volumesnapshot/$trial" '{.status.restoreSize}')
  size=$(field "pvc/$1" '{.spec.resources.requests.storage}')
  [ "$(kibibytes "${needed:-0}")" -le "$(kibibytes "$size")" ] ||
    decline "its snapshot needs $needed, but the PVC only requests $size"
)

# snapshot_class PVC: prints the default or only class of its driver, or <none>. Without the right to list the classes,
# it prints nothing, which leaves the choice to Kubernetes.
snapshot_class() (
  kubectl auth can-i --quiet list volumesnapshotclasses.snapshot.storage.k8s.io --all-namespaces || return 0
  driver=$(field "pvc/$1" '{.metadata.annotations.volume\.kubernetes\.io/storage-provisioner}')
  all=$(kubectl get volumesnapshotclasses.snapshot.storage.k8s.io -o jsonpath='{range .items[*]}
{.driver} {.metadata.name} {.metadata.annotations.snapshot\.storage\.kubernetes\.io/is-default-class}{end}')
  echo "$all" | awk -v driver="$driver" 'NF && $1 == driver { count++; only = $2; if ($3 == "true") chosen = $2 }
    END { print (chosen ? chosen : (count == 1 ? only : "<none>")) }'
)

# create_snapshot NAMING PVC CLASS PURPOSE [ANNOTATIONS]: prints its name.
create_snapshot() {
  create_object "apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata:
  $1
  labels: {milvusc/spare: '$suffix', milvusc/instance: '$instance', milvusc/purpose: $4${own_labels:+, $own_labels}}
  annotations: ${5:-}
spec:
  source: {persistentVolumeClaimName: $2}
  ${3:+volumeSnapshotClassName: $3}" -o jsonpath='{.metadata.name}'
}

# until_ready SNAPSHOT: waits until it can be restored.
until_ready() {
  kube wait "volumesnapshot/$1" --for=jsonpath='{.status.readyToUse}'=true --timeout=1h
}

# save_snapshot PVC: its store must have stopped, because not each store has all its writes on the disk while it runs.
save_snapshot() (
  metadata=$(metadata_of "$1")
  spec=$(field "pvc/$1" '  accessModes: {.spec.accessModes}
  resources: {.spec.resources}
  storageClassName: {.spec.storageClassName}')
  restored="apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: $1
$metadata
spec:
$spec
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: $1-$suffix}"
  class=$(snapshot_class "$1")
  create_snapshot "name: $1-$suffix" "$1" "$class" copy "$(yaml_map milvusc/pvc "$restored")" >/dev/null
)

# pvc_from_snapshot PVC: prints its manifest, which milvusc 0.7 kept in a file. Fails unless the snapshot is ready.
pvc_from_snapshot() (
  ready=$(field "volumesnapshot/$1-$suffix" '{.status.readyToUse}{.metadata.deletionTimestamp}')
  [ "$ready" = true ] || fail "snapshot $1-$suffix isn't ready."
  manifest=$(field "volumesnapshot/$1-$suffix" '{.metadata.annotations.milvusc/pvc}')
  if [ -n "$manifest" ]; then printf '%s\n' "$manifest"; else cat "$folder/$1.pvc"; fi
)

check_snapshot() (
  manifest=$(pvc_from_snapshot "$1")
  try_creation "PVC $1 from its snapshot" create_object "$manifest"
)
