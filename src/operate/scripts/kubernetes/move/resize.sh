# shellcheck shell=sh disable=SC2034,SC2154 # The parts of the script share variables.
# ---- Another storage class or size. A PVC keeps its name, so it is copied to its spare and back.

# plan_pvcs NAME SIZE CLASS [OLD_SIZE OLD_CLASS]: notes what they shall get. Fails if they have neither of the two.
plan_pvcs() {
  [ $# = 3 ] || expect_pvcs "$1" "$4" "$5" "$2" "$3"
  planned_pvcs="$planned_pvcs $1:$2:$3"
}

# each_planned FUNCTION: calls it with NAME SIZE CLASS of each plan_pvcs.
each_planned() {
  for entry in $planned_pvcs; do
    size_and_class=${entry#*:}
    "$1" "${entry%%:*}" "${size_and_class%:*}" "${size_and_class#*:}"
  done
}

# check_pvcs NAME SIZE CLASS: prepares the spare of each PVC that has another size or class.
check_pvcs() {
  case " ${renewed:-} " in *" $1 "*) return 0 ;; esac
  outdated=$(outdated_template "$@")
  [ -z "$outdated" ] || replaced="${replaced:-} ${outdated%% *}" retemplated="${retemplated:-} ${outdated%% *}"
  names=$(pvcs_of "$1")
  for pvc in $names; do
    state=$(spare_state "$pvc")
    size=$(field "pvc/$pvc" '{.spec.resources.requests.storage}')
    if [ "$state" = only ]; then
      check_unused "$pvc" "$pvc"
      handled="${handled:-} $pvc" replaced="${replaced:-} persistentvolumeclaim/$pvc"
      continue
    fi
    [ -n "$size" ] || continue
    class=$(field "pvc/$pvc" '{.spec.storageClassName}')
    wanted=$(class_for "$pvc" "$2" "$3")
    if [ "$(kibibytes "$size") $class" = "$(kibibytes "$2") $wanted" ]; then
      [ "$state" != unfinished ] || delete_spare "$pvc"
      continue
    fi
    echo "PVC $pvc will change from $size (class ${class:-none}) to $2 (class ${wanted:-none})."
    prepare_spare "$pvc" 2 "$2" "$wanted"
    need_pvcs -1 "$size" "$class"
    need_pvcs 1 "$2" "$wanted"
    handled="${handled:-} $pvc" replaced="${replaced:-} persistentvolumeclaim/$pvc"
  done
}

# class_for PVC SIZE CLASS: without a class, the PVC keeps its own. If the old files named one, it gets the default.
class_for() (
  if [ -n "$3" ]; then echo "$3" && return 0; fi
  owner=$(owners_of "$1")
  named=$(field "$(echo "$owner" | head -n 1)" '{.spec.volumeClaimTemplates[*].spec.storageClassName}')
  if [ -n "$named" ]; then
    create_pvc "$1-trial" "  labels: {$own_labels}" "[ReadWriteOnce]" "$2" "" \
      --dry-run=server -o jsonpath='{.spec.storageClassName}'
  else
    field "pvc/$1" '{.spec.storageClassName}'
  fi
)

# move_pvcs NAME SIZE CLASS: replaces the PVCs that check_pvcs has prepared.
move_pvcs() (
  case " ${renewed:-} " in *" $1 "*) return 0 ;; esac
  names=$(pvcs_of "$1")
  for pvc in $names; do
    case " ${handled:-} " in *" $pvc "*) ;; *) continue ;; esac
    state=$(spare_state "$pvc")
    stop_stores "$pvc"
    case $state in
      only) note "$pvc" milvusc/milvus "$stopped" ;;
      unfinished) save_pvc "$pvc" ;;
      *) fail "someone has changed or deleted PVC $pvc-$suffix." ;;
    esac
    restore_pvc "$pvc" "$2" ${3:+"$3"}
    keep_spare "$pvc"
  done
)

# outdated_template NAME SIZE CLASS: prints the StatefulSet and the index of its template, if that differs.
outdated_template() (
  found=$(template_of "$1")
  read -r owner index size class <<END
$found
END
  [ -z "$found" ] || [ "$(kibibytes "$size") $class" = "$(kibibytes "$2") $3" ] || echo "$owner $index"
)

# Of the fields that a StatefulSet cannot change, set_template sets only size and class. Follows try_objects.
check_fixed_fields() (
  [ -e "$work/replaced.yaml" ] || return 0
  templates='.spec.volumeClaimTemplates[*]'
  fields="{.kind}/{.metadata.name} {.spec.serviceName} {.spec.selector} {.spec.podManagementPolicy}\
 {$templates.metadata.name} {$templates.metadata.labels} {$templates.metadata.annotations}\
 {$templates.spec.accessModes}{'\n'}"
  all=$(kubectl patch --local -f "$work/replaced.yaml" --type merge -p '{}' -o jsonpath="$fields")
  without_defaults() { sed 's/OrderedReady//; s/ {}/ /g; s/ null/ /g; s/ <nil>/ /g' | tr -s ' '; }
  for owner in ${retemplated:-}; do
    running=$(field "$owner" "$fields")
    running=$(printf '%s\n' "$running" | without_defaults)
    wanted=$(printf '%s\n' "$all" | grep "^StatefulSet/${owner#*/} " | without_defaults)
    [ "$running" = "${wanted:-$running}" ] || fail_unexpected "$owner differs in fields that Kubernetes cannot change.
  the cluster has: ${running#* }
  the files have: ${wanted#* }"
  done
)

# set_template NAME SIZE CLASS: a StatefulSet cannot change the template of its PVCs, so it is created anew. It is not
# left to the next apply, because the operator fails for good if the StatefulSet of etcd is missing.
set_template() (
  outdated=$(outdated_template "$@")
  [ -n "$outdated" ] || return 0
  index=${outdated#* }
  kube get "${outdated% *}" -o json --show-managed-fields >"$work/statefulset.json"
  manifest=$(kubectl patch --local -f "$work/statefulset.json" -o json --show-managed-fields --type json -p "
    - {op: remove, path: /metadata/resourceVersion}
    - {op: add, path: /spec/volumeClaimTemplates/$index/spec/resources/requests/storage, value: $2}
    - {op: add, path: /spec/volumeClaimTemplates/$index/spec/storageClassName, value: ${3:+"'$3'"}}")
  update_lock statefulset "$(printf '%s\n' "$manifest" | sed 's/^ *//')"
  finish_templates
)
