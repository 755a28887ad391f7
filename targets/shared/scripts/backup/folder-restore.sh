# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- Restore

need_archive() {
  [ -f "$backup/$1.tar" ] || abort "The backup has no $1.tar. Build the program with the \`storage\` that it had then."
  unused=$(printf '%s\n' "$unused" | sed "/^$1\$/d")
}

check_backup() {
  is_complete "$backup" || abort "$backup is not a complete backup. The backups in $folder are:" "$(list)"
  (cd "$backup" && cksum -- *.tar | cmp -s - checksums) || abort "$backup is damaged: its checksums do not match."
  unused=$(sed 's/.* //; s/\.tar$//; /^data-check/d' "$backup/checksums")
  each_store need_archive
  [ -z "$unused" ] || abort "The backup has stores that this cluster lacks:" "$unused"
  made_by=$(cat "$backup/milvus-image")
  case $made_by in
    *:v"$milvus_line".*) ;;
    *:v[23].[0-9].*) abort "The backup is from $made_by, but this cluster has Milvus $milvus_line." \
      "Restore it with the version that it had, and upgrade afterwards." ;;
  esac
}

read_archive() {
  erase_store "$@" || return
  # A backup from a time without the data check has no record.
  [ -f "$backup/$1.tar" ] || return 0
  with_data_of "$2" rw tar --extract --numeric-owner --directory "$3" <"$backup/$1.tar" && compare_archive "$backup" "$@"
}

copy_in() { interruptible read_archive "$@" || abort "Cannot write the data of $2."; }

# Fails unless the archive fits in place of the store, beside what the other stores add to that disk.
check_store_room() {
  size=$(size_of "$@")
  disk=$(with_data_of "$2" ro df -Pk "$3")
  growth=$(echo "$growth" && echo "$disk" | awk -v kib=$(($(wc -c <"$backup/$1.tar") / 1024 - size)) 'END { print $1, kib, $4 }')
  echo "$growth" | awk '{ sum[$1] += $2 } END { exit (sum[$1] > $3) }' ||
    abort "The disk of $2 has no room for the backup. No data was changed."
}

check_stores() {
  each_store check_place
  find_filled
  [ -n "$replace" ] || [ -z "$filled" ] || abort "The project $project has data of its own in:$filled." "$refusal"
  growth=
  each_store check_store_room
}

pull_images() {
  for image in $(for service in $services; do image_of "$service"; done | sort -u); do
    engine image inspect "$image" >/dev/null 2>&1 || engine pull "$image" || abort "Cannot get the image $image. No data was changed."
  done
}

# Marks the record, or `milvusc apply` would take the data for that of the Milvus that ran last.
with_recorded_restore() { sed '/"isRestored":true/!s/^{/{"isRestored":true,/'; }

finish_restore() {
  read_job
  if [ -n "$is_unfinished" ] || [ -e "$unfinished" ]; then
    echo "The restore is unfinished. Do not start Milvus before this has succeeded: $finish" >&2
  elif [ "$status" != 0 ] && [ -n "$is_stopping" ]; then
    stop_cluster
    echo "To start Milvus, run this in $home: $up" >&2
  fi
}

restore() {
  replace=$is_check backup='' is_stopping=''
  for word; do
    case $word in
      --replace) replace=yes ;;
      -*) usage ;;
      *) [ -z "$backup" ] || usage; backup=$word ;;
    esac
  done
  [ -n "$backup" ] || abort "Name the backup to restore. The backups in $folder are:" "$(list)"
  case $backup in /*) ;; */*) backup=$PWD/$backup ;; esac
  finish="$run_script restore --replace $(shell_word "$backup")"
  replacing="sh $(shell_word "$0") restore --replace $(shell_word "$backup")"
  again="$run_script restore${replace:+ --replace} $(shell_word "$backup")"
  [ -z "$is_check" ] || again="$run_script check $(shell_word "$backup")"
  case $backup in /*) ;; *) backup=$folder/$backup ;; esac
  open_project restore
  ending=finish_restore read_start=$(date +%s)
  check_backup
  read_seconds=$(($(date +%s) - read_start + 1)) total=$(du -sk "$backup/" | cut -f 1)
  [ -z "$other_site" ] || check_site
  if ids=$(collections_at "$backup") && [ -z "$ids" ]; then
    echo "This backup has no collections. For others: sh $(shell_word "$0") list" >&2
  fi
  owner=$(basename -- "$backup" | sed -nE 's/_([0-9]{8}_[0-9]{6}|refused)$//p')
  [ "${owner:-$project}" = "$project" ] || echo "This is a backup of the project $owner, not of $project." >&2
  refusal="No data was changed. To DELETE the data of that project, and put the backup in its place: $replacing"
  [ -n "$replace" ] || [ -z "$(running)" ] || abort "The project $project is running." "$refusal"
  pull_images
  # The stores of a project without containers, or with another `storage`, can only be checked once they are created.
  has_containers=yes
  for name in $services; do [ -n "$(containers "$name")" ] || has_containers=; done
  [ -z "$has_containers" ] || check_stores
  check_no_writers
  # A restore reads the backup twice, and writes it once.
  [ -z "$is_check" ] || end_check $((4 * read_seconds))

  show_step "2 of 4: stop Milvus in the project $project"
  require_lock
  is_stopping=yes
  stop_cluster
  # shellcheck disable=SC2086 # One word for each service.
  compose up --no-start ${no_deps:+"$no_deps"} $services ||
    abort "Compose cannot create the containers. No data was changed."
  starts=$(last_starts)
  check_stopped
  check_stores
  [ -n "$has_containers" ] || check_no_writers

  enter_step "3 of 4: restore and compare the data"
  printf '%s\n' "$finish" >"$unfinished"
  each_store copy_in
  each_record copy_in
  enter_step "4 of 4: write the data to the disk"
  sync
  [ "$(last_starts)" = "$starts" ] || abort "Something started the stores while they were restored."
  edit_project_record with_recorded_restore
  rm "$unfinished"
  finish_job
  echo "Restored $backup into the project $project."
  echo "Users and passwords are those of the backup. If it is from before authentication, root's password is Milvus again."
  echo "Start it in $home: $up"
}
