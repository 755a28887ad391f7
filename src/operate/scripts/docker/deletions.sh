# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The functions that DELETE
#
# No function outside this section deletes data, a volume or a container, except by calling one of these. Elsewhere,
# `rm` removes only the script's own notes and trial files, and `compose up` replaces the containers of $own_services.

# -- The data of a store, in a rollback

erase_store() { erase_location "$2"; }

# erase_location LOCATION: DELETES all files in it.
erase_location() (
  check_no_writers "$1"
  ask_helper 'files /to -prune -exec rm -rf {} +' -v "$1:/to"
)

# -- Copies of the data

erase_copy() {
  check_not_mounted "$3"
  erase_location "$3"
}

delete_copy() {
  [ "$copy_state" != restoring ] ||
    abort "Can't delete the rollback copy, because a rollback is unfinished. Nothing was deleted."
  state=$(state_of_roles)
  [ "$state" = running ] || [ -z "$copy_state$is_unfinished" ] ||
    abort "Milvus isn't running, so the rollback copy may be the only copy of your data. Nothing was deleted."
  finish_job
  empty_copy_volume
  docker volume rm "$copy_volume" >/dev/null
  echo "Deleted the rollback copy."
}

# delete_copy_volume VERSION VOLUME
delete_copy_volume() {
  copy_volume=$2 saved=$PWD/.milvus-$1
  read_state
  delete_copy
  delete_saved_files
}

# DELETES the old data that record_old_location has noted, unless something has used it since.
delete_moved_data() (
  state=$(state_of_roles)
  [ "$state" = running ] ||
    abort "Milvus isn't running, so the old data may be the only copy you have. Nothing was deleted."
  records=$(docker volume ls --quiet --filter "label=milvusc.moved=$project")
  is_kept=
  for record in $records; do
    location=$(docker volume inspect --format '{{index .Labels "milvusc.location"}}' "$record")
    at_move=$(docker volume inspect --format '{{index .Labels "milvusc.fingerprint"}}' "$record")
    users=$(docker ps --all --quiet --filter "volume=$location")
    case $location in /*) users=$users$(mounts_inside "$location") ;; esac
    now=$(fingerprint "$location")
    ask_helper 'files /from -type f -print -quit' -v "$location:/from:ro"
    if [ -z "$users" ] && { [ "$now" = "$at_move" ] || [ -z "$answer" ]; }; then
      erase_location "$location"
      case $location in /*) ;; *) docker volume rm "$location" >/dev/null ;; esac
      docker volume rm "$record" >/dev/null
      echo "Deleted the old data in $location."
    else
      echo "Kept $location, because it has changed since the migration or a container mounts it."
      is_kept=yes
    fi
  done
  [ -z "$is_kept" ] ||
    abort "Some old data was kept. If you don't need its rows, delete it yourself and run this command again."
)

# The new name comes first, so that a half-deleted copy does not pass for a complete one.
empty_copy_volume() {
  ask_helper '
    cd /to
    ! ls | grep -qvEx "complete|partial|outdated|listings|fingerprint|files.tar|state|next|lost.found" ||
      fail "the volume for the rollback copy contains files that are not from an upgrade. Nothing was deleted."
    [ ! -e complete ] || mv complete outdated
    rm -rf ./*' -v "$copy_volume:/to"
}

# delete_etcd_snapshot LOCATION
delete_etcd_snapshot() { in_helper 'rm /old/copy.db' -v "$1:/old"; }

remove_created() {
  [ ! -e "$work/created" ] || while read -r kind name; do
    if [ "$kind" = file ]; then rm -rf "$name"; else docker "$kind" rm "$name"; fi
  done <"$work/created" >/dev/null 2>&1
}

# -- Containers of the cluster, without their data

# remove_services SERVICE...: removes their containers, but no named volume or folder.
remove_services() (
  for service; do
    ids=$(containers_of "$service")
    require_lock
    for id in $ids; do
      docker stop "$id"
      docker rm --volumes "$id"
    done >/dev/null
  done
)

# Removes the containers of the old file, but no volume. Its networks stay if the project has other containers.
remove_project() (
  names=$(services_in old)
  for name in $names; do remove_services "$name"; done

  others=$(docker ps --all --filter "label=com.docker.compose.project=$project" --format '{{.Names}}')
  if [ -z "$others" ]; then
    old --project-name "$project" --file compose.yaml down
  else
    printf '%s\n' "Milvus was removed from project $project, but these other containers remain:" "$others"
  fi
)

# remove_other_services COMPOSE...: removes the roles of other versions, which that file does not have.
remove_other_services() (
  wanted=$("$@" config --services)
  for service in $changing_services; do echo "$wanted" | grep -qFx "$service" || remove_services "$service"; done
)

# -- Records, and the files of this folder

# forget_locations SERVICE: that of the data check. It still compares the markers, which have moved with the data.
forget_locations() { new run --rm -T --label "milvusc.helper=$project" "$1" 'rm -f /data/is' </dev/null; }

record_project_version() { edit_project_record with_recorded_version "$1"; }

record_project_move() (
  records=$(data_records)
  [ -z "$records" ] || each_copy record_old_location
  edit_project_record with_recorded_move
)

delete_saved_files() { rm -rf "$saved"; }

replace_compose_files() {
  if is_old_file "$old_folder/compose.yaml" && [ "$old_folder $old_hash" != ". $new_hash" ]; then
    kept=$old_folder/compose.old
    [ ! -e "$kept.yaml" ] || cmp -s "$old_folder/compose.yaml" "$kept.yaml" || mv "$kept.yaml" "$kept.$(date +%s).yaml"
    cp "$old_folder/compose.yaml" "$kept.yaml"
    ! has_hash "$old_folder/data-check.yaml" '' || cp "$old_folder/data-check.yaml" "$old_folder/data-check.old.yaml"
  fi
  if has_hash compose.yaml "$new_hash"; then rm compose.next.yaml; else mv compose.next.yaml compose.yaml; fi
  [ ! -e data-check.next.yaml ] || mv data-check.next.yaml data-check.yaml
  if [ "$old_folder" != . ] && is_old_file "$old_folder/compose.yaml"; then
    rm -f "$old_folder/compose.yaml" "$old_folder/.env.example"
  fi
  for file in data-check.sh .env.example backup.sh; do
    # A file without a hash is your own.
    if [ -e "$staged/$file" ] && { [ ! -e $file ] || has_hash $file ''; }; then cp -p "$staged/$file" .; fi
  done
}
