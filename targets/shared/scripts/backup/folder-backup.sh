# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The folder

# A backup is complete if it has all files that `checksums` lists, in full length.
is_complete() {
  [ -s "$1/checksums" ] || return 1
  while read -r _ bytes file; do
    [ -f "$1/$file" ] && [ "$(wc -c <"$1/$file")" -eq "$bytes" ] || return 1
  done <"$1/checksums"
}

# Prints the complete backups of one project, or of all, oldest first.
list() {
  for one in "$folder"/*_2[0-9][0-9][0-9][01][0-9][0-3][0-9]_[0-2][0-9][0-5][0-9][0-6][0-9]; do
    one=${one##*/}
    [ $# = 0 ] || [ "${one%_*_*}" = "$1" ] || continue
    if is_complete "$folder/$one"; then echo "${one#"${one%_*_*}"} $one"; fi
  done | sort | cut -d ' ' -f 2-
}

# Several projects may share the folder. Scripts restore the last line, so it is never another project's backup.
list_own() {
  project=$(find_project 2>/dev/null && echo "$project") || project=
  if [ -z "$project" ]; then
    echo "Compose cannot read the project, so these are the backups of all projects." >&2
    list
    return
  fi
  list "$project"
  newest=$(list "$project" | tail -n 1)
  [ -z "$newest" ] || remark_on_newest "$newest" >&2
  [ "$(list "$project")" = "$(list)" ] ||
    echo "The folder has backups of other projects than $project. To see them: sh $(shell_word "$0") list --all" >&2
}

# ---- Backup

# A pipe hides the failure of its first command, so that command has to remove a file to report success.
write_archive() {
  : >"$partial/unread"
  left=$((ends - $(date +%s)))
  [ "$left" -gt 0 ] || return 1
  {
    with_data_of "$2" ro timeout "$left" tar --create --numeric-owner --sparse --directory "$3" . &&
      rm "$partial/unread"
  } | cat >"$partial/$1.tar" && [ ! -e "$partial/unread" ] && compare_archive "$partial" "$@"
}

add_size() {
  size=$(size_of "$@")
  total=$((${total:-0} + size))
}

check_room() {
  each_store add_size
  room=$(df -Pk "$folder" | awk 'END { print $4 }')
  [ $((total + total / 10)) -le "$room" ] ||
    abort "Nothing was stopped: the backup needs $((total * 11 / 10240 + 1)) MiB, but $folder has room for $((room / 1024)) MiB."
}

# Copies a store for up to five seconds, and adds the time for all of it to $estimate. The comparison reads it again.
time_sample() {
  size=$(size_of "$@") sample_start=$(date +%s)
  with_data_of "$2" ro timeout 5 tar --create --directory "$3" . >"$partial/sample.tar" 2>/dev/null || true
  sample=$(($(wc -c <"$partial/sample.tar") / 1024 + 1))
  estimate=$((estimate + 1 + 2 * ($(date +%s) - sample_start) * (size > sample ? size : sample) / sample))
}

copy_out() {
  interruptible write_archive "$@" && return
  [ "$(date +%s)" -lt "$ends" ] || abort "The backup has reached its deadline of $deadline seconds."
  abort "Cannot copy $1 to $folder."
}

# A container that was made without the data check has no record.
copy_record() { [ -z "$(place_of "$2" "$3")" ] || copy_out "$@"; }

start_again() {
  [ -z "$stopped" ] || start_cluster
  stopped=
  rm -f "$partial/stopped"
}

finish_backup() {
  # Frees the disk, which the stores may share.
  rm -f "$partial"/*.tar
  [ -z "$is_check" ] || { rmdir "$partial" 2>/dev/null; return; }
  # Starting has no effect on a container that is still stopping.
  [ -z "$is_stopping" ] || stop_cluster
  start_again
  rm -rf "$partial"
  (find_job && finish_job)
  [ -d "$folder/$name" ] || echo "The backup has failed. No earlier backup was changed." >&2
  [ -n "$broken" ] || return 0
  echo "These containers did not become healthy:$broken. See \`$compose logs\` in $home, and start them: $up" >&2
  status=1
}

back_up() {
  finish=$run_script again=$run_script${is_check:+ check}
  # Copies of half-restored stores would push the good backups out.
  [ ! -e "$unfinished" ] || abort "A restore is unfinished. Run it again, or delete $unfinished."
  open_project backup
  ends=$(($(date +%s) + deadline))
  partial=$folder/.$project.partial
  # After `kill -9` or a power cut, the job still names the containers that it stopped. milvusc 0.7 used a file.
  stopped=$(cat "$partial/stopped" 2>/dev/null || echo "$job_note")
  [ -z "$is_unfinished" ] || echo "The last backup was killed, and may have left Milvus stopped. The end of a backup starts it." >&2
  broken='' is_stopping=''
  while name=${project}_$(date -u +%Y%m%d_%H%M%S) && [ -e "$folder/$name" ]; do sleep 1; done
  ending=finish_backup
  each_store check_place
  check_no_writers
  check_restart
  find_filled
  [ -n "$filled" ] || abort "The stores of the project $project are empty, so there is nothing to back up."
  # Backups hold all data, so only their owner may read them.
  umask 077
  [ -d "$folder" ] || { mkdir -p "$folder" && echo '*' >"$folder/.gitignore"; }
  rm -f "$partial"/*.tar "$partial/checksums"
  mkdir -p "$partial"
  check_room
  if [ -n "$is_check" ]; then
    estimate=0
    each_store time_sample
    end_check "$estimate"
  fi
  inspect '{{.Config.Image}}' "$(containers "$milvus" | head -n 1)" >"$partial/milvus-image"
  ask_collections >"$partial/collections" 2>/dev/null || rm "$partial/collections"
  job_note=$(running; echo "$stopped")
  stopped=$job_note

  enter_step "2 of 4: stop Milvus in the project $project"
  is_stopping=yes
  stop_cluster
  is_stopping=
  starts=$(last_starts)
  check_stopped
  enter_step "3 of 4: copy and compare the data"
  each_store copy_out
  each_record copy_record
  [ "$(last_starts)" = "$starts" ] || abort "Something started the stores while they were copied."
  enter_step "4 of 4: start Milvus"
  start_again

  (cd "$partial" && cksum -- *.tar >checksums && sync -- * .)
  require_lock
  # `list` and `keep` do not see this name, so such a copy never takes the place of a good backup.
  if is_refused; then name=${project}_refused && delete_refused_copy; fi
  mv "$partial" "$folder/$name"
  sync "$folder"
  echo "Wrote $folder/$name."
  [ "$name" != "${project}_refused" ] ||
    abort "The data check refuses these stores, so this copy does not count as a backup. No backup was deleted." \
      "The reason is in the log of Milvus. See \`$compose logs\` in $home."
  [ -n "$broken" ] || delete_old
}
