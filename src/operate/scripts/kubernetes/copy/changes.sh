# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- Changes under the lock

# change_object OBJECT UID REQUEST...: makes the request for the present $version of the object, if it
# exists. UID may be "".
# The lock names the object first. Whoever takes the lock over touches it, and the server then refuses this request.
change_object() (
  object=$1 expected=$2
  shift 2
  for _ in 1 2 3 4 5 6 7 8; do
    found=$(field "$object" '{.metadata.uid} {.metadata.resourceVersion} {.apiVersion} {.kind}')
    [ -n "$found" ] || return 0
    read -r uid version api kind <<END
$found
END
    update_lock changing "$object"
    [ "$uid" = "${expected:=$uid}" ] ||
      fail "$object was replaced after this script checked it, so the script didn't change it."
    refusal=$("$@" 2>&1) && return 0
    case $refusal in *"(Conflict)"*) ;; *) break ;; esac
  done
  fail "couldn't change $object:" "$refusal"
)

# patch_object OBJECT ANNOTATIONS [FIELD]: both are YAML.
patch_object() { change_object "$1" "" request_patch "$2" "${3:-}"; }
request_patch() {
  kube patch "$object" --field-manager=milvusc-script --type merge \
    -p "metadata: {resourceVersion: '$version', annotations: $1}
$2"
}

# Notes the PVCs that this run is about to check. delete_checked_pvc deletes no other.
note_pvcs() { kube get pvc -o jsonpath='{range .items[*]}{.metadata.name} {.metadata.uid}{"\n"}{end}' >"$work/pvcs"; }

# create_object MANIFEST [OPTION...]
create_object() (
  manifest=$1
  shift
  check_lock || exit
  printf '%s\n' "$manifest" | kube create -f - "$@" --field-manager=milvusc-script
)

# apply_selected SELECTOR: applies these manifests. `milvusc apply` decides itself whether the Namespace is ours.
apply_selected() (
  if is_run_by_apply; then
    objects=$(kubectl kustomize .)
    printf '%s\n---\n' "$objects" | awk '
      /^kind: / { kind = $2 }
      { text = text $0 "\n" }
      /^---/ { if (kind != "Namespace") printf "%s", text; text = "" }' | kubectl apply -f - -l "$1"
  else
    kubectl apply -k . -l "$1"
  fi
)

# write_record NAME KEY VALUE...: keeps them in a ConfigMap, for later runs from any checkout.
write_record() (
  name=$1
  shift
  data="data: $(yaml_map "$@")"
  found=$(field "configmap/$name" '{.metadata.name}')
  if [ -n "$found" ]; then
    patch_object "configmap/$name" {} "$data"
  else
    create_object "apiVersion: v1
kind: ConfigMap
metadata: {name: $name, labels: {milvusc/instance: '$instance'${own_labels:+, $own_labels}}}
$data" >/dev/null
  fi
)

# begin_step TEXT [KEY VALUE]...: shows the step, and notes it in the lock.
begin_step() {
  update_lock step "$@"
  show_step "$1"
}
