# shellcheck shell=sh disable=SC2034,SC2154 # The parts of the script share variables.
# ---- Checks of the upgrade

# The plan's own commands use the current context, so the script must not use another.
check_current_context() {
  (unset -f kubectl && command -v kubectl >/dev/null) || fail "this script needs kubectl on the PATH."
  context=$(command kubectl config current-context)
  [ "${CONTEXT:-$context}" = "$context" ] ||
    fail "the plan's commands use the current context, which is $context. Switch contexts first:" \
      "  kubectl config use-context $CONTEXT"
}

# Asks for the context, unless the upgrade has begun in this folder.
choose_context() {
  check_current_context
  if [ -e "$folder/context" ]; then
    first_context=$(cat "$folder/context")
    [ "${CONTEXT:-$first_context}" = "$context" ] ||
      fail "the upgrade began in context $first_context, but the current one is $context. Nothing was changed." \
        "If both are the same cluster, run: export CONTEXT=$context"
    CONTEXT=$context
  fi
  check_access ${charts:+helm}
}

# What the plan's own commands need, to apply the files and to roll back.
check_plan() {
  set -- create,delete:deployments ${operator:+create,delete:milvuses.milvus.io}
  for kind in $kinds; do set -- "$@" "get,patch:$kind"; done
  need_rights "$@"
  [ -z "$charts" ] || check_release
  for version in $charts; do fetch_chart "$version" >/dev/null; done
}

# A rolling upgrade is over once its commands have finished, and Milvus runs.
check_over() (
  [ "${GIVE_UP:-}" != 1 ] || return 0
  advice="If you've restored the backup into a new cluster and are abandoning this one, run: export GIVE_UP=1"
  [ -z "$unfinished" ] || fail "the upgrade is unfinished. Nothing was deleted." "$advice"
  state=$(milvus_state)
  [ "$state" = runs ] || fail "Milvus $state, so a rollback may need the old files. Nothing was deleted." "$advice"
)

# Compares only name and tag, because an admission controller may change the registry or add a digest.
check_old_version() (
  names=$(milvus_workloads)
  running=$(for name in $names; do field "$name" '{range .spec.template.spec.containers[*]}{.image}{"\n"}{end}'; done)
  tag=$(echo "$image" | sed 's,.*/,,; s,@.*,,')
  echo "$running" | sed 's,.*/,,; s,@.*,,' | grep -qFx "$tag" ||
    fail "this plan starts from $tag, but Milvus in context $context is running a different image:" \
      "$(echo "$running" | sort -u)"
)

# check_source PVC: fails unless it has data, and an earlier copy of it may be replaced.
check_source() (
  phase=$(field "pvc/$1" '{.status.phase}')
  [ "$phase" = Bound ] || fail "PVC $1 is ${phase:-missing}, so there is nothing to copy."
  state=$(noted "$1" state)
  [ "$state" = kept ] || ! has_snapshots ||
    state=$(field "volumesnapshot/$1-$suffix" '{.metadata.annotations.milvusc/state}')
  [ "$state" != kept ] ||
    fail "PVC $1 has a rollback copy from an earlier upgrade. Count your rows, and then delete it" \
      "with the plan's last step, or with: milvusc apply --delete-copy"
  check_replaceable "$1"
)

# try_image IMAGE: a node must be able to pull it, with the settings of Milvus' pods.
try_image() (
  echo "Checking that image $1 can be pulled."
  names=$(milvus_workloads)
  settings=$(pod_settings "$(echo "$names" | grep -Ev -e '-(attu|woodpecker)$' | head -n 1)")
  start_pod "${settings%image: *}image: $1" "" "" true
  finish_pod >/dev/null
)

# Another cluster may have copies of the same names, but not with the same UIDs.
check_copies() (
  generation=$(recorded generation)
  [ -n "$generation" ] || fail "there is no complete rollback copy in context $context. Nothing was changed."
  expected=$(recorded copies)
  uids=$(uids_of_copies)
  [ "$uids" = "$expected" ] ||
    fail "the rollback copy from this upgrade isn't in context $context. Nothing was changed."
)

# Milvus has run on the old data since these copies were made or used, so they lack rows that nobody has given up.
refuse_outdated_copy() {
  ! has_state copied || fail "the upgrade was cancelled, so its rollback copy is out of date. Nothing was changed."
  has_state restored || return 0
  check_old_version 2>/dev/null || fail "an earlier rollback already used this copy. Nothing was changed." \
    "If milvusc 0.7 started that rollback and didn't finish it, finish it with milvusc 0.18."
}

# A rollback must not leave a store with some old and some new PVCs.
check_same_pvcs() (
  # shellcheck disable=SC2086 # One word for each name.
  pvcs=$(pvcs_of $claims)
  for pvc in $pvcs; do
    echo "$methods" | grep -q "^$pvc " ||
      fail "PVC $pvc is newer than the rollback copy. First undo the migration that added it."
  done
)

# ---- The copies. $methods has a line for each PVC: its name, and the kind of its copy.

recorded() { field "configmap/$record" "{.data.$1}"; }

# Sets $methods, and gives the file `state` what the cluster says.
read_record() {
  found=$(field "configmap/$record" '{.metadata.name}:{.data.state}')
  methods=$(recorded methods)
  case $found in
    *:?*) echo "${found#*:}" >"$folder/state" ;;
    "") if [ -e "$folder/copies" ]; then record_files; else rm -f "$folder/state"; fi ;;
  esac
}

# Prints the versions to which a rollback can lead.
ready_versions() (
  all=$(kube get configmaps -l "milvusc/instance=$instance" \
    -o jsonpath='{range .items[*]}{.metadata.name} {.data.state}{"\n"}{end}') || exit
  echo "$all" | sed -nE "s/^milvusc-upgrade-$instance-([0-9]+)-([0-9]+)-([0-9]+) changed\$/\1.\2.\3/p"
)

# The copies of later upgrades have only data that this rollback gives up.
use_up_later_copies() (
  versions=$(ready_versions)
  for later in $(echo "$versions" | versions_after "$(echo "$suffix" | tr - .)" | tr . -); do
    write_record "milvusc-upgrade-$instance-$later" state restored
  done
)

# For a move. `milvusc apply` has decided this already.
refuse_ready_copies() (
  ! is_run_by_apply && [ -z "$unfinished" ] || return 0
  versions=$(ready_versions)
  for earlier in $versions; do
    fail "migrating now would prevent a rollback to Milvus $earlier. Nothing was changed." \
      "First delete the rollback copy, with the last step of that upgrade: sh upgrade.sh delete-copy"
  done
)

# The script of milvusc 0.7 kept its record in files.
record_files() {
  methods=$(cat "$folder/methods")
  write_record "$record" methods "$methods" copies "$(cat "$folder/copies")" \
    generation "$(cat "$folder/generation")" state "$(cat "$folder/state" 2>/dev/null)"
}

# pvcs_with pvc|volumesnapshot: the PVCs whose copy is of that kind.
pvcs_with() { echo "$methods" | awk -v kind="$1" '$2 == kind { print $1 }'; }

copies() { echo "$methods" | awk -v suffix="$suffix" 'NF { print $2 "/" $1 "-" suffix }'; }

uids_of_copies() {
  for copy in $(copies); do field "$copy" '{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp}{"\n"}'; done
}

keep_copies() {
  for copy in $(copies); do patch_object "$copy" "{milvusc/state: kept}"; done
}

# prepare_copy PVC: chooses the kind of its copy, and tries it.
prepare_copy() (
  delete_snapshot "$1"
  started=$(date +%s)
  obstacle=$(snapshot_obstacle "$1")
  if [ -z "$obstacle" ]; then
    size=$(field "pvc/$1" '{.spec.resources.requests.storage}')
    echo "PVC $1 ($size) will be copied with a volume snapshot."
    echo "$1 0 0 1 $(($(date +%s) - started)) 0 0" >>"$work/amounts"
    stoppable_owner "$1" >/dev/null
    delete_spare "$1"
    echo "$1 volumesnapshot" >>"$work/methods"
  else
    echo "PVC $1 will be copied to a spare PVC, because $obstacle."
    prepare_spare "$1" 1
    echo "$1 pvc" >>"$work/methods"
  fi
)
