# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Whether this is the cluster that the script was written for

# check_files HASH...: `--stage` has no guard, so an old script would apply whatever the program says by now.
check_files() {
  for hash; do
    grep -q "milvusc:hash $hash" "$new"/* ||
      fail "the cluster file or milvusc has changed since this script was generated. Generate it again."
  done
}

# An interrupted move may have left a StatefulSet deleted, so that comes back first.
check_cluster() {
  finish_templates
  check_milvus
  check_version
  check_history
}

# fail_unsuited MESSAGE [LINE...]: running this script again would not help.
fail_unsuited() {
  : >"$work/unsuited"
  fail "$@"
}

fail_unexpected() {
  fail_unsuited "the cluster isn't in the state that this script was generated for: $1" \
    "If this checkout is older than the cluster, update it and generate the script again." \
    "If an earlier change was built but never applied, revert the later change, then regenerate and run the script." \
    "After that, make the later change again."
}

# The files may have been built, but not applied. A move must not be an upgrade too.
check_version() (
  names=$(milvus_workloads)
  images=$(for name in $names; do field "$name" '{..image} '; done)
  case " $images" in *"${image##*/}"[@\ ]*) return 0 ;; esac
  fail_unsuited "the generated files have ${image##*/}, but Milvus in context $context runs these images: $images" \
    "Choose the cluster with CONTEXT=NAME, or migrate the data with the version that is running."
)

# expect_pvcs NAME [SIZE CLASS]...: fails unless they, or their template, have one of these sizes with its class.
expect_pvcs() (
  name=$1
  shift
  found=$(template_of "$name")
  if [ -z "$found" ]; then
    owner=$(owners_of "$name")
    [ -n "$owner" ] || fail_unexpected "nothing mounts PVC $name."
    found=$(field "pvc/$name" 'none 0 {.spec.resources.requests.storage} {.spec.storageClassName}')
    [ -n "$found" ] || return 0
  fi
  read -r statefulset _ size class <<END
$found
END
  difference="PVC $name is $size (${class:-the default class}), but $1 (${2:-the default class}) was expected."
  while [ $# -gt 0 ]; do
    # Kubernetes writes the default class into a PVC, but not into a template.
    if [ "$statefulset" = none ]; then wanted=${2:-$class}; else wanted=$2; fi
    [ "$(kibibytes "$size") $class" != "$(kibibytes "$1") $wanted" ] || return 0
    shift 2
  done
  fail_unexpected "$difference"
)

# template_of NAME: if a StatefulSet creates the PVCs NAME-N, prints it, and the index, size and class of
# their template.
template_of() (
  owner=$(owners_of "$1-0")
  [ -n "$owner" ] || return 0
  all=$(field "$owner" \
    '{range .spec.volumeClaimTemplates[*]}{.metadata.name} {..storage} {..storageClassName}{"\n"}{end}')
  echo "$all" | awk -v name="$1" -v set="${owner#*/}" '$1 "-" set == name { print "statefulset/" set, NR - 1, $2, $3 }'
)

# expect_replicas NAME COUNT...: for the StatefulSet of the PVCs NAME-N, if there is one.
expect_replicas() (
  owner=$(owners_of "$1-0")
  [ -n "$owner" ] || return 0
  shift
  replicas=$(replicas_of "$owner")
  case " 0 $* " in *" $replicas "*) return 0 ;; esac
  fail_unexpected "$owner has $replicas replicas, not $1."
)

# files_id FOLDER: prints a number that stands for the emitted files there.
files_id() { cat "$1"/*.yaml | awk '$2 == "milvusc:hash" { print $3 }' | LC_ALL=C sort | cksum | cut -d ' ' -f 1; }

# The cluster lists the files of its finished moves, so that the script of an old checkout does not undo a later move.
check_history() {
  target=$(files_id "$new")
  finished=$(field "configmap/milvusc-moves-$instance" '{.data.finished}')
  case "$finished " in *" $target "*) ;; *) return 0 ;; esac
  latest=$(lock_field target)
  case ${latest:-${finished##* }} in "$target" | "$(files_id .)") return 0 ;; esac
  [ "${AGAIN:-}" = 1 ] ||
    fail_unsuited "this migration was already done, and a later one followed it. Update this checkout." \
    "If you do want to undo the later migration, run the command with AGAIN=1 set."
}

# An unfinished move may have begun with another edit. $handled has the names of what this script moves.
check_covered() (
  names=$(saved_pvcs)
  for name in $names; do
    case " ${handled:-} " in *" $name "*) continue ;; esac
    state=$(spare_state "$name")
    [ "$state" != only ] ||
      fail_unsuited "PVC $name-$suffix has the only copy of the data from $name, and this script doesn't migrate it."
  done
)

# check_secrets NAME...
check_secrets() (
  kube auth can-i --quiet get secrets || return 0
  for name; do
    found=$(field "secret/$name" '{.metadata.name}')
    [ -n "$found" ] ||
      fail "Secret $name doesn't exist. The comments at the top of the generated files show how to create it."
  done
)

# check_unused NAME PVC...: the spare of NAME has the only copy, so these PVCs will be deleted. If Milvus has run on
# them, only you can tell whether they have newer rows.
check_unused() (
  name=$1
  shift
  before=$(noted "$name" milvus)
  now=$(milvus_generation)
  [ "$now" != "$before" ] || return 0
  all=$(for pvc; do field "pvc/$pvc" '{.metadata.name} {.metadata.deletionTimestamp}{"\n"}'; done)
  used=$(echo "$all" | awk 'NF == 1 { printf " %s", $1 }')
  [ -n "$used" ] || return 0
  fail "Milvus was started while PVC $name was being replaced. PVC $name-$suffix has the earlier data." \
    "If Milvus has all of its rows, keep the current data:" \
    "  kubectl --namespace $namespace annotate --overwrite pvc $name-$suffix milvusc/state=kept" \
    "If it doesn't, DELETE what was written since then:" \
    "  kubectl --namespace $namespace delete --wait=false pvc$used" \
    "Then run the script again."
)
