# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Spare PVCs
#
# The spare of a PVC is named PVC-$suffix. spare_state tells from its annotations how far the script has come:
#   none        there is no spare
#   foreign     another PVC has its name
#   unfinished  the copy is not complete
#   verified    the copy is complete, and the original exists. A new run copies it again
#   only        the copy is complete, and the original is gone
#   kept        no script replaces the copy. You delete it

# noted PVC NAME: an annotation of its spare.
noted() { field "pvc/$1-$suffix" "{.metadata.annotations.milvusc/$2}"; }

# note PVC KEY VALUE...: annotates its spare.
note() (
  spare=pvc/$1-$suffix
  shift
  patch_object "$spare" "$(yaml_map "$@")"
)

# pvcs_of NAME...: the PVCs with such a name, or NAME-N of a StatefulSet. Also if only its spare is left.
pvcs_of() (
  all=$(kube get pvc -o name)
  for name; do
    numbered=$(owners_of "$name-0")
    echo "$all" | sed "s,.*/,,; s/-$suffix\$//" | sort -u | grep -Ex "$name${numbered:+-[0-9]+}" ||
      fail "there is no PVC $name${numbered:+-0} in namespace $namespace (context $context)."
  done
)

# The PVCs that have a complete copy.
saved_pvcs() (
  all=$(kube get pvc -l "milvusc/spare=$suffix,milvusc/instance=$instance" \
    -o jsonpath='{range .items[?(@.metadata.annotations.milvusc/state)]}{.metadata.name}{"\n"}{end}')
  echo "$all" | sed -n "s/-$suffix\$//p"
)

# create_pvc NAME METADATA MODES SIZE CLASS [OPTION...]: without a class, it gets the default one.
create_pvc() (
  manifest="apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: $1
$2
spec: {accessModes: $3, resources: {requests: {storage: $4}}${5:+", storageClassName: '$5'"}}"
  shift 5
  create_object "$manifest" "$@"
)

# The labels and annotations of a PVC, which Helm, Flux and Argo CD need. Not those that describe its volume.
metadata_of() (
  # shellcheck disable=SC2016 # These are variables of the template.
  entries='{{printf "    %q: %q\n" $key $value}}{{end}}' range='{{range $key, $value := .metadata'
  all=$(kube get "pvc/$1" -o go-template="  labels:
$range.labels}}$entries  annotations:
$range.annotations}}$entries")
  printf '%s\n' "$all" | grep -Ev '^ *"(pv|volume|volume\.beta|kubectl)\.kubernetes\.io/|"milvusc/run"'
)

# create_spare PVC MODES SIZE CLASS: replaces an unfinished or outdated one.
create_spare() (
  delete_spare "$1"
  create_pvc "$1-$suffix" "  labels: {milvusc/spare: '$suffix', milvusc/instance: '$instance'${own_labels:+, $own_labels}}" \
    "$2" "$3" "$4" >/dev/null
)

check_replaceable() (
  state=$(spare_state "$1")
  case $state in
    only) fail "PVC $1-$suffix contains the only copy of its data. Finish the script that created it." ;;
    kept) fail "PVC $1-$suffix contains a copy from an earlier run. Count your rows. Then, to DELETE that copy, run:" \
      "  kubectl --namespace $namespace delete pvc $1-$suffix" ;;
    foreign) fail "this script needs to create PVC $1-$suffix, but an unrelated PVC already has that name." ;;
  esac
)

# spare_state PVC
spare_state() (
  found=$(field "pvc/$1-$suffix" \
    '{.metadata.name}:{.metadata.labels.milvusc/spare}:{.metadata.annotations.milvusc/state}')
  case $found in
    "") echo none ;;
    *":$suffix:") echo unfinished ;;
    *":$suffix:kept") echo kept ;;
    *":$suffix:verified")
      sources=$(noted "$1" sources)
      before=$(noted "$1" identity)
      # shellcheck disable=SC2086 # One word for each object.
      now=$(identity_of $sources)
      if [ "$now" = "$before" ]; then echo verified; else echo only; fi
      ;;
    *) echo foreign ;;
  esac
)

# identity_of OBJECT...: prints a text that changes when one of them is deleted.
identity_of() { kube get "$@" --ignore-not-found -o jsonpath='{..metadata.uid} {..metadata.deletionTimestamp}'; }

# save_pvc PVC: copies it into its empty spare. Milvus and the store must have stopped.
save_pvc() (
  metadata=$(metadata_of "$1")
  note "$1" milvusc/metadata "$metadata"
  identity=$(identity_of "pvc/$1")
  copy_pvc "$1" "$1" "$1-$suffix"
  note_verified "$1" "pvc/$1" "$identity"
)

# note_verified NAME OBJECTS IDENTITY: notes that the spare of NAME has all data of these objects.
note_verified() {
  note "$1" milvusc/state verified milvusc/sources "$2" milvusc/identity "$3" milvusc/milvus "$stopped"
}

# copy_pvc NAME FROM TO: copies to or from the spare of NAME, and notes the listing of the files there.
copy_pvc() (
  echo "Copying PVC $2 to $3."
  settings=$(noted "$1" pod)
  case $settings in *runAsUser*) task="copy as-store" ;; *) task=copy ;; esac
  start_pod "$settings" "$2" "$3" "$task"
  listing=$(finish_pod "$2" "$3")
  check_listing "$1" "$listing"
  note "$1" milvusc/listing "$listing"
)

# check_listing NAME LISTING: compares it with the one of the first copy, which milvusc 0.7 noted with the whole log.
check_listing() (
  [ -n "$2" ] || fail "couldn't verify the copy of $1, because the pod's log has no checksum."
  expected=$(noted "$1" listing)
  printf '%s\n' "${expected:-$2}" | grep -qFx "$2" ||
    fail "the files in PVC $1-$suffix have changed since they were verified."
)

keep_spare() { note "$1" milvusc/state kept; }

# check_complete NAME: fails unless its spare has a complete copy, and is not being deleted.
check_complete() (
  state=$(field "pvc/$1-$suffix" '{.metadata.annotations.milvusc/state}{.metadata.deletionTimestamp}')
  case $state in verified | kept) ;; *) fail "there is no complete copy of PVC $1 in context $context." ;; esac
)

# check_spare PVC: fails unless its spare is complete, and still has all files.
check_spare() (
  check_complete "$1"
  settings=$(noted "$1" pod)
  start_pod "$settings" "$1-$suffix" "" "listing /from"
  listing=$(finish_pod)
  check_listing "$1" "$listing"
)
