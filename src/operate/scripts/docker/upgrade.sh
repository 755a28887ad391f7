# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- An upgrade on Compose

make_copy() {
  count_other_steps 0 3
  show_step "1 of 3: checks"
  case $copy_state in changed* | restoring)
    abort "The upgrade has already begun, so its rollback copy can't be replaced." ;;
  esac
  is_run_by_apply || check_old_files
  find_stores
  pull_missing "${IMAGES-$images}"
  : >"$work/amounts"
  has_files=''
  each_store check_store
  # Under a wrong project name, Docker has just created them.
  [ -z "$stores" ] || [ -n "$has_files" ] || abort "The volumes are empty. Check the .env file and the project name."
  list_own_services
  end_checks

  # From the next step on, an earlier copy would pass for that of this upgrade.
  empty_copy_volume
  enter_step "2 of 3: stop Milvus"
  stop_for_upgrade
  enter_step "3 of 3: copy and compare the data"
  : >"$work/listings"
  each_store save_store
  each_store fingerprint_store >"$work/fingerprint"
  wait_for_user "Copy the Milvus data in"
  check_not_started
  mkdir "$work/files"
  is_run_by_apply || copy_own_files "$saved" "$work/files"
  tar -cf "$work/files.tar" -C "$work/files" .
  for name in listings fingerprint files.tar; do ask_helper "cat >/to/$name" -i -v "$copy_volume:/to" <"$work/$name"; done
  ask_helper 'cd /to; mkdir -p partial; echo copied >state; sync -f .; mv partial complete; sync -f .' -v "$copy_volume:/to"
  copy_state=copied
  is_run_by_apply || finish="continue with the plan, or cancel it with: $run_script cancel"
  record_step "the copy is complete"
  echo "The rollback copy is complete."
  is_run_by_apply || echo "Continue with the next step of the plan."
}

check_old_files() {
  is_file_of "$version" || abort "This plan starts from Milvus $version, but compose.yaml is for a different version."
  [ "$copy_state" != copied ] || [ -n "$is_unfinished" ] || [ -n "$had_files" ] ||
    abort "An earlier rollback copy still exists. To delete it, run the last step of the plan."
  copy_own_files . "$saved"
  check_milvus_image
  hotfixes=$(find_hotfixes old)
  refuse_hotfixes "$hotfixes"
}

cancel_upgrade() {
  case $copy_state in changed* | restoring)
    abort "Can't cancel: the upgrade has already begun, so the old version may not be able to read the data." ;;
  esac
  [ -n "$is_unfinished" ] || { echo "Project $project has no unfinished upgrade." && exit; }
  if ! is_run_by_apply; then
    if is_file_of "$version"; then copy_own_files . "$saved"; fi
    check_milvus_image
    find_stores
  fi
  show_step "1 of 1: start Milvus $version"
  start_old_version
}

start_old_version() {
  require_lock
  if is_run_by_apply; then
    hand_over write
    hand_over install
  else
    if ! is_file_of "$version" || grep -q '^The .* is unfinished' compose.yaml; then copy_own_files "$saved" .; fi
    record_project_version "$version"
    start_project current
  fi
  finish_job
}

# verify_step FROM TO: between two steps of a plan, Milvus runs, and may get a hotfix.
verify_step() {
  check_next_step "$1" "$2"
  [ "$1" != "$2" ] && [ "$copy_state" = "changed $1" ] && is_file_of "$1" || return 0
  hotfixes=$(find_hotfixes current)
  refuse_hotfixes "$hotfixes"
}

# check_next_step FROM TO
check_next_step() {
  show_step "1 of 3: verify the copy"
  case $copy_state in
    '' | restored) abort "There is no rollback copy yet. Run the copy step first." ;;
    restoring) abort "A rollback is unfinished. Finish it first." ;;
    copied) [ "$1" = "$version" ] || abort "The cluster is on Milvus $version. Run the plan's steps in order." ;;
    changed | "changed $1" | "changed $2") ;;
    *) abort "The cluster is on Milvus ${copy_state#* }. Run the plan's steps in order." ;;
  esac
  find_stores
  [ "$copy_state" = copied ] || return 0
  comparison=$(compare_fingerprints)
  [ "$comparison" = same ] ||
    abort "Milvus was started after the rollback copy was made, so the copy may be missing rows." \
      "To copy the data again, run: ${MILVUSC_APPLY:-$run_script copy}"
  each_store check_saved_listing
}

# Prints `same` if no store has run since the copy.
compare_fingerprints() (
  now=$(each_store fingerprint_store)
  ask_helper '[ ! -e /from/fingerprint ] || cat /from/fingerprint' -v "$copy_volume:/from:ro"
  [ "$now" != "$answer" ] || echo same
)

# apply_version FROM TO [SERVICE...]
apply_version() {
  check_next_step "$1" "$2"
  is_file_of "$2" || abort "compose.yaml isn't for Milvus $2. Edit the cluster file as the plan shows, and build it."
  pull_own_images current
  enter_step "2 of 3: stop Milvus"
  set_state "changed $2"
  stop_in current
  remove_other_services current
  enter_step "3 of 3: start Milvus $2"
  record_project_version "$2"
  shift 2
  start_project current "$@"
  finish_job
}

roll_back() {
  show_step "1 of 4: checks"
  [ -n "$copy_state" ] || abort "There is no complete rollback copy. Nothing was changed."
  [ -n "$is_unfinished" ] || refuse_outdated_volume
  is_run_by_apply || pull_own_images old
  find_stores
  if [ "$copy_state" != restored ]; then
    each_store check_saved_listing
    ask_helper 'date -u -r /from/complete +%Y-%m-%dT%H:%M:%SZ' -v "$copy_volume:/from:ro"
    announce_rollback "$answer"
    hand_over stop
    enter_step "2 of 4: stop Milvus"
    set_state restoring
    # This line makes the file invalid, so that nothing starts from it while the data is half restored.
    is_run_by_apply || echo 'The rollback is unfinished. Run it again.' >>compose.yaml
    is_run_by_apply || remove_other_services old
    stop_for_upgrade
    enter_step "3 of 4: restore and compare the data"
    LC_ALL=C sort -k 2 -o "$work/stores" "$work/stores"
    each_store erase_store
    each_store restore_store
    wait_for_user "Restore your own copy of"
    check_not_started
    is_run_by_apply || remove_services "$milvus"
    use_up_later_volumes
    set_state restored
  fi
  is_run_by_apply || check_milvus_image
  enter_step "4 of 4: start Milvus $version"
  start_old_version
}

# Milvus has run on the old data since these copies were made or used, so they lack rows that nobody has given up.
refuse_outdated_volume() (
  [ "$copy_state" != copied ] ||
    abort "The upgrade was cancelled, so its rollback copy is out of date. Nothing was changed."
  [ "$copy_state" = restored ] || return 0
  running=$(inspect_milvus '{{.Config.Image}}')
  echo "$running" | grep -qE ":v?$version(\$|[-@])" || echo "$running" | grep -qFx "$helper_image" ||
    abort "An earlier rollback already used this copy. Nothing was changed."
)

advise_on_upgrade() {
  [ -n "$is_unfinished" ] || return 0
  read_state
  case $copy_state:$(container_label "$job_marker" finish) in
    restoring:* | restored:*restore | restored:*rollback)
      echo "The rollback didn't finish. To finish it, run: $run_script rollback" ;;
    changed*) printf '%s\n' "To continue, repeat the step that upgrades Milvus." \
      "To roll back, run: $run_script rollback" ;;
    *) printf '%s\n' "The data hasn't been changed. To continue, run the step again." \
      "To cancel the upgrade and start Milvus, run: $run_script cancel" ;;
  esac
}

# ---- The copy and its state

# Sets $copy_state, and fetches the old files if this checkout lacks them.
open_copy() {
  volumes=$(docker volume ls --quiet)
  echo "$volumes" | grep -qFx "$copy_volume" || note_created volume "$copy_volume"
  read_state
  ! is_run_by_apply || return 0
  had_files=yes
  [ ! -e "$saved/compose.yaml" ] || return 0
  had_files=
  [ -n "$copy_state" ] || return 0
  in_helper '[ ! -e /from/files.tar ] || cat /from/files.tar' -v "$copy_volume:/from:ro" >"$work/files.tar"
  note_created file "$saved/compose.yaml"
  [ ! -s "$work/files.tar" ] || tar -xf "$work/files.tar" -C "$saved"
}

read_state() {
  ask_helper 'cd /from; if [ ! -d complete ]; then :; elif [ -e state ]; then cat state; else echo unknown; fi' -v "$copy_volume:/from:ro"
  copy_state=$answer
  [ "$copy_state" = unknown ] || return 0
  # A plan of milvusc 0.7 has kept the state in the checkout.
  copy_state=$(cat "$saved/state" 2>/dev/null || echo changed)
  ! grep -qs '^The .* is unfinished' compose.yaml || copy_state=restoring
}

set_state() {
  ask_helper "cd /to; echo $1 >next; sync -f .; mv next state; sync -f ." -v "$copy_volume:/to"
  copy_state=$1
}

copied_versions() (
  volumes=$(docker volume ls --quiet) || exit
  echo "$volumes" | sed -nE "s/^$project-([0-9]+\.[0-9]+\.[0-9]+)\$/\1/p"
)

# The copies of later upgrades have only data that this rollback gives up.
use_up_later_volumes() (
  versions=$(copied_versions)
  for later in $(echo "$versions" | versions_after "$version"); do
    copy_volume=$project-$later
    read_state
    [ -z "$copy_state" ] || set_state restored
  done
)

# For a move. `milvusc apply` has decided this already.
refuse_ready_volumes() (
  ! is_run_by_apply && [ -z "$is_unfinished" ] || return 0
  versions=$(copied_versions)
  for earlier in $versions; do
    copy_volume=$project-$earlier saved=.milvus-$earlier
    read_state
    case $copy_state in changed*)
      abort "Migrating now would prevent a rollback to Milvus $earlier. Nothing was changed." \
        "First delete the rollback copy, with the last step of that upgrade: sh upgrade.sh delete-copy" ;;
    esac
  done
)

is_file_of() { grep 'Generated by milvusc' compose.yaml | grep -qF "Milvus $1."; }

# copy_own_files FROM TO: a file without a hash is the user's own.
copy_own_files() {
  for name in .env.example backup.sh data-check.sh data-check.yaml compose.yaml; do
    ! grep -qs milvusc:hash "$1/$name" || cp "$1/$name" "$2"
  done
}

wait_for_user() { [ -z "$external" ] || ask_user "$1 $external"; }

# ---- The stores

# Each word of $stores is NAME:SERVICE:PATH.
find_stores() {
  for store in $stores; do
    mount=${store#*:}
    location=$(store_location "${store%%:*}" "${mount%%:*}" "${mount#*:}")
    check_no_writers "$location" "$own_services"
    printf '%s\n' "${store%%:*} $location"
  done >"$work/stores"
  job_note=$(cat "$work/stores")
}

# each_store FUNCTION: calls it with the name and the location of each store.
each_store() { while read -r store location <&4; do "$1" "$store" "$location"; done 4<"$work/stores"; }

check_store() {
  ask_helper 'files /from -type f -print -quit' -v "$2:/from:ro"
  has_files=$has_files$answer
  check_disk "$1" "$2" "$copy_volume"
}

save_store() {
  copy_location "$1" "$2" "$copy_volume" "" "/partial/$1"
  echo "$1 $answer" >>"$work/listings"
}

# A copy of milvusc 0.7 has no listings.
# shellcheck disable=SC2016 # The container expands it.
check_saved_listing() {
  ask_helper '
    [ -d "/from/complete/$NAME" ] || fail "the rollback copy is missing $NAME."
    [ ! -e /from/listings ] || grep -qFx "$NAME $(listing "/from/complete/$NAME")" /from/listings ||
      fail "the copy of $NAME has changed since it was made."' -e "NAME=$1" -v "$copy_volume:/from:ro"
}

fingerprint_store() { fingerprint "$2"; }

# The folder of one store may be inside that of another. The outer one comes first, and its copy has both.
restore_store() {
  case $2 in /*) erase_store "$@" ;; esac
  copy_location "$1" "$copy_volume" "$2" "/complete/$1"
}
