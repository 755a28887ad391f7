# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The steps of an upgrade on Compose
#
# The volume PROJECT-VERSION has the copy and the state, so any checkout can go on:
#   complete/    a folder for each store
#   listings     a checksum of the names and sizes in each of these folders
#   fingerprint  shows whether the stores have run since the copy
#   files.tar    the old files, for a rollback from another checkout
#   state        `copied`, `changed VERSION`, `restoring` or `restored`. A restored copy is used up
#
# `milvusc apply` has no old files. It asks the containers where their data is, and starts the cluster itself.

# open_compose_upgrade STEP...: takes the lock.
open_compose_upgrade() {
  verb=$*
  begin_run "$started_in" advise_on_upgrade
  saved=$PWD/.milvus-$version
  if is_run_by_apply; then
    project=$MILVUSC_PROJECT
  else
    finish="$finish $*"
    [ -e "$saved" ] || { note_created file "$saved" && mkdir "$saved"; }
  fi
  lock_for_upgrade
  hand_over check
}

lock_for_upgrade() {
  job="upgrade from $version"
  if ! is_run_by_apply; then
    if grep -qs '^The .* is unfinished' compose.yaml; then project=$(project_of old); else project=$(project_of current); fi
  fi
  # `milvusc apply` also finds a copy that has an earlier name of the project.
  copy_volume=${MILVUSC_COPY:-$project-$version}
  job_volumes=$copy_volume
  lock_project
  open_copy
}

old_version() {
  if is_run_by_apply; then current --project-name "$project" "$@"; else compose_with "$saved/compose.yaml" "$@"; fi
}

# copy_volumes check|copy: `milvusc apply` runs all steps again after an interruption, so it keeps a valid copy.
copy_volumes() {
  verb=$1
  [ "${REHEARSE:-}" != 1 ] || verb=check
  if is_run_by_apply && [ -n "$is_unfinished" ]; then
    case $copy_state in
      changed*) return ;;
      copied)
        find_stores
        comparison=$(compare_fingerprints)
        [ "$comparison" != same ] || return 0
        ;;
    esac
  fi
  make_copy
}

# upgrade_project FROM TO [SERVICE...]: these services start first.
upgrade_project() {
  if is_run_by_apply; then
    install_version "$@"
  else
    verify_step "$1" "$2"
    build_files
    apply_version "$@"
  fi
}

# install_version FROM TO [SERVICE...]
install_version() {
  count_other_steps 3 0
  case $copy_state in changed*) ;; *) check_next_step "$1" "$2" ;; esac
  enter_step "2 of 3: write the files"
  set_state "changed $2"
  hand_over write
  enter_step "3 of 3: start Milvus $2"
  shift 2
  main_file=$(name_for_compose "$(find_includer "$PWD")")
  for first_service; do (cd "$MILVUSC_FOLDER" && current ${main_file:+--file "$main_file"} up -d "$first_service"); done
  hand_over install
  finish_job
}

roll_back_project() {
  # While the container of the newer Milvus exists, somebody may have started it on the restored data.
  if is_run_by_apply && [ "$is_unfinished:$copy_state" = yes:restored ]; then
    running=$(inspect_milvus '{{.Config.Image}}')
    last_step=$(container_label "$job_marker" step)
    case $last_step:$running in *"$helper_image"* | *:) ;; ?" of 4:"*) copy_state=restoring ;; esac
  fi
  roll_back
}

stop_for_upgrade() {
  if is_run_by_apply; then
    names=$(for service in $own_services; do ids=$(containers_of "$service") || exit; [ -z "$ids" ] || echo "$service"; done)
  else
    names=$(services_in old)
  fi
  stop_services "$names"
}

# store_location NAME SERVICE PATH: the job notes each location, in case somebody removes the containers.
store_location() (
  is_run_by_apply || { old_location "$2" "$3"; return; }
  ids=$(containers_of "$2")
  location=$(printf '%s\n' "$job_note" | sed -n "s/^$1 //p")
  for id in $ids; do location=$(mounted_at "$id" "$3"); done
  [ -n "$location" ] ||
    abort "Couldn't find the data of service $2, because none of its containers has a volume or folder at $3." \
    "Create the containers from the files that were last applied: docker compose up --no-start"
  printf '%s\n' "$location"
)
