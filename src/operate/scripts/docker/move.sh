# shellcheck shell=sh disable=SC2034,SC2154 # The script shares its variables with this part.
# ---- A move on Compose
#
# The old data is never deleted. Until the copy is complete, it is the valid data, and each run copies it anew. The job
# notes the file $work/copies, so that any checkout knows which locations hold only an unfinished copy. Once the copy is
# complete, it adds the line `copied HASH_OF_THE_NEW_FILE FINGERPRINT_OF_THE_OLD_DATA FINGERPRINT_OF_THE_COPY`.

has_hash() { grep -qs "milvusc:hash $2" "$1"; }

# A script from `milvusc diff OLD.mvs NEW.mvs` has not seen the old file, and takes any file but the new one for it.
is_old_file() { has_hash "$1" "$old_hash" && { [ -n "$old_hash" ] || ! has_hash "$1" "${new_hash:-none}"; }; }

lock_for_move() {
  job=move tab=$(printf '\t')
  # The lock stays with the old project, also if the new file has another name.
  if ! is_old_file "$old_folder/compose.yaml" && is_old_file "$old_folder/compose.old.yaml"; then
    project=$(cd "$old_folder" && project_of compose_with compose.old.yaml)
  else
    project=$(project_of old)
  fi
  [ ! -e compose.next.places ] ||
    abort "milvusc 0.7 started a migration in this folder, and didn't finish it. Nothing was changed." \
      "Finish it with its original script, or with a script from milvusc 0.18."
  lock_project
  read_copies
}

read_copies() { printf '%s\n' "$job_note" | sed '/^copied /d; /^$/d' >"$work/copies"; }
copied_line() { printf '%s\n' "$job_note" | grep '^copied '; }

need_old_file() {
  is_old_file "$old_folder/compose.yaml" ||
    abort "compose.yaml isn't the file that this migration starts from." \
      "Restore that file from compose.old.yaml or from Git, or generate the script again."
}

# Takes the lock, and sets $is_copied if an earlier run has made a copy that is still valid.
open_compose_move() {
  show_step "1 of 4: checks"
  lock_for_move
  is_copied=
  if copied=$(copied_line); then
    case $copied in
      "copied $new_hash "*) ;;
      *) abort "The data was already copied for a different change. Finish that migration with its own script." \
        "$(unlock_advice)" ;;
    esac
    now=$(fingerprints)
    case $copied in
      "copied $new_hash ${now% *} "*) is_copied=yes ;;
      *" ${now#* }") echo "Milvus has run on the old data since it was copied, so the data will be copied again." ;;
      *) abort "Milvus has run on both the old data and the copy. Keep the files for whichever has your rows." \
        "$(unlock_advice)" ;;
    esac
  elif [ -z "$is_unfinished" ] && has_hash compose.yaml "$new_hash"; then
    milvus_project=$(project_of current)
    echo "Nothing to do: compose.yaml is already the new file, and no migration is in progress."
    exit
  fi
  if [ -z "$is_copied" ] || ! has_hash compose.yaml "$new_hash"; then need_old_file; fi
  [ -n "$is_copied" ] || : >"$work/copies"
  prepare_new_file
}

prepare_new_file() {
  if [ "$old_folder" != . ] && ! has_hash compose.yaml "$new_hash"; then
    [ ! -e compose.yaml ] || abort "The new output folder already contains a different compose.yaml."
    for file in "$old_folder/.env" "$old_folder/secrets" "$old_folder"/*compose.override.y*ml; do provide_file "$file"; done
  fi
  # The new containers need a script to mount, but the old file keeps its own until it is replaced.
  provide_file "$staged/data-check.sh"
  for file in data-check.sh data-check.yaml; do
    [ ! -e "$staged/$file" ] || [ ! -e $file ] || has_hash $file '' ||
      abort "$file already exists, and milvusc didn't generate it. Rename it first."
  done
  for file in compose data-check; do
    [ -e "$staged/$file.yaml" ] || continue
    note_created file $file.next.yaml
    cp "$staged/$file.yaml" $file.next.yaml
  done
  new_project=$(project_of new)
  pull_own_images new
  project_objects >"$work/objects"
}

provide_file() {
  [ -e "$1" ] && [ ! -e "${1##*/}" ] || return 0
  note_created file "${1##*/}"
  cp -Rp "$1" .
}

project_objects() {
  for kind in volume network; do
    docker "$kind" ls --filter "label=com.docker.compose.project=$new_project" --format "$kind {{.Name}}"
  done
}

# Compose creates the volumes and networks of the new file when it first runs a container from it.
note_new_objects() (
  objects=$(project_objects)
  echo "$objects" | grep -vFxf "$work/objects" >>"$work/created" || true
)

# new_location SERVICE PATH
new_location() (
  location=$(find_location new "$@")
  note_new_objects
  if [ -n "$is_copied" ] && [ -n "$job_note" ]; then
    cut -f 3 "$work/copies" | grep -qFx -- "$location" ||
      abort "These files point to $location, but the data wasn't copied there." \
        "Use the same folder and .env file as when the migration started."
  fi
  printf '%s\n' "$location"
)

# plan_copy OLD_SERVICE OLD_PATH NEW_SERVICE NEW_PATH [PERCENT]: adds the line NEW_SERVICE FROM TO PERCENT to
# $work/copies. PERCENT says that the store's own tools copy it, and how large the copy gets.
plan_copy() (
  to=$(new_location "$3" "$4")
  [ -z "$is_copied" ] || return 0

  from=$(old_location "$1" "$2")
  printf '%s\t%s\t%s\t%s\n' "$3" "$from" "$to" "${5:-}" >>"$work/copies"
)

# each_copy FUNCTION: calls it with the fields of each of these lines, if the location changes.
each_copy() {
  while IFS=$tab read -r store from to percent <&4; do
    [ "$from" = "$to" ] || "$1" "$store" "$from" "$to" "$percent"
  done 4<"$work/copies"
}

fingerprint_old() { fingerprint "$2"; }
fingerprint_new() { fingerprint "$3"; }
fingerprints() (
  of_old=$(each_copy fingerprint_old)
  of_new=$(each_copy fingerprint_new)
  echo "$(echo "$of_old" | cksum | cut -d ' ' -f 1) $(echo "$of_new" | cksum | cut -d ' ' -f 1)"
)

check_not_mounted() (
  users=$(docker ps --all --filter "volume=$1" --filter label=com.docker.compose.oneoff=False --format '{{.Names}}')
  [ -z "$users" ] ||
    abort "The new location $1 may already contain the current data, because these containers use it:" "$users" \
    "If the data was already migrated, get the newer files from Git."
)

# Notes the command that would empty TO, if it has files that are not from an earlier run of this job.
check_destination() {
  check_no_writers "$2" "$own_services"
  check_not_mounted "$3"
  case $3/ in "$2"/*) abort "The new location $3 is inside the old location $2." ;; esac
  case $2/ in "$3"/*) abort "The old location $2 is inside the new location $3." ;; esac
  ! grep -qF -- "$tab$3/" "$work/copies" ||
    abort "Another data store's folder is inside $3. Give each data store a separate folder."
  [ "$(cut -f 2,3 "$work/copies" | tr '\t' '\n' | grep -cFx -- "$3")" = 1 ] ||
    abort "Two data stores would use the same location, $3."
  case $3 in /*) delete="sudo rm -r" ;; *) delete="docker volume rm" job_volumes="$job_volumes $3" ;; esac
  ask_helper '
    [ ! /from -ef /to ] || fail "the old and new locations are the same folder."
    files /to -name .speed -prune -o ! -type d ! -name .trial -print -quit' -v "$2:/from:ro" -v "$3:/to:ro"
  case $job_note in *"$tab$2$tab$3$tab"*) return ;; esac
  [ -z "$answer" ] || printf '  %s\n' "$delete $(shell_word "$3")" >>"$work/filled"
}

check_compose_move() {
  refuse_ready_volumes
  check_milvus_image
  answer='' job_volumes=''
  while [ -z "$answer" ] && IFS=$tab read -r _ from _ <&4; do
    ask_helper 'files /from ! -type d -print -quit' -v "$from:/from:ro"
  done 4<"$work/copies"
  # Under a wrong project name, Docker has just created them.
  [ -n "$answer" ] || abort "The old data locations are empty. Check the .env file and the project name."
  hotfixes=$(find_hotfixes old new)
  note_new_objects
  refuse_hotfixes "$hotfixes"
  each_copy check_destination
  [ -z "$data_check" ] || old run --rm -T --label "milvusc.helper=$project" "$data_check" </dev/null
  [ ! -e "$work/filled" ] ||
    abort "Nothing was changed, because a new location already contains files. If they are from an earlier migration," \
      "they are missing the newer rows. To DELETE them, run this command and then run the script again:" \
      "$(cat "$work/filled")" \
      "To start Milvus on those files instead, add allow data-left-behind to the cluster file and build again."
  : >"$work/amounts"
  each_copy check_disk
  list_own_services
  end_checks
}

stop_for_copy() {
  job_note=$(cat "$work/copies")
  enter_step "2 of 4: stop Milvus"
  stop_project
  enter_step "3 of 4: copy and compare the data"
  each_copy erase_copy
}

copy_plain_files() { [ -n "$4" ] || copy_location "$1" "$2" "$3"; }

note_complete_copy() {
  now=$(fingerprints)
  check_not_started
  job_note=$(cat "$work/copies" && echo "copied $new_hash $now")
}

start_on_copy() {
  [ "$verb" != check ] || { echo "The data was already copied. To finish the migration, run: $run_script" && exit; }
  [ -z "$job_note" ] || enter_step "4 of 4: start Milvus on the copy"
  replace_compose_files
  milvus_project=$new_project
  is_run_by_apply || record_project_move
  if is_run_by_apply; then install_on_copy; else start_project current; fi
  finish_job
  rm -f "$work/created"
  is_run_by_apply || echo "The data was migrated. Count your rows before you delete the old volumes or folders."
}

install_on_copy() {
  each_copy record_old_location
  hand_over install
}

# The labels of an empty volume tell `milvusc apply --delete-copy` where the old data is.
record_old_location() (
  now=$(fingerprint "$2")
  docker volume create --label "milvusc.moved=$new_project" --label "milvusc.location=$2" --label "milvusc.fingerprint=$now" \
    "$new_project-milvusc-moved-$(echo "$2 $now" | cksum | cut -d ' ' -f 1)" >/dev/null
)

# finish_copied_move HASH: for `milvusc apply` in a checkout that lacks the old file. HASH is that of the new one.
finish_copied_move() {
  job=move tab=$(printf '\t') project=$MILVUSC_PROJECT new_project=$MILVUSC_PROJECT
  lock_project
  read_copies
  now=$(fingerprints)
  case $(copied_line) in
    "copied $1 ${now% *} "*) ;;
    *) abort "The data hasn't been copied yet, and copying needs the compose.yaml that the migration started from." \
      "Restore that file from Git. Or revert your change, run milvusc build, and make the change again." ;;
  esac
  enter_step "4 of 4: start Milvus on the copy"
  install_on_copy
  finish_job
}

give_up_compose_move() {
  lock_for_move
  [ -n "$is_unfinished" ] || { echo "Project $project has no unfinished migration." && exit; }
  ! copied_line >/dev/null ||
    abort "Can't go back: the data was already copied, and Milvus may have written to the copy."
  need_old_file
  check_milvus_image
  for mount; do old_location "${mount%%:*}" "${mount#*:}" >/dev/null; done
  show_step "1 of 2: delete the unfinished copy"
  each_copy erase_copy
  show_step "2 of 2: start Milvus on the old data"
  start_project old
  finish_job
  rm -f compose.next.yaml data-check.next.yaml
  echo "The migration was abandoned. Now revert your change to the cluster file."
}

advise_on_compose_move() {
  if [ -z "$is_unfinished" ]; then
    echo "No migration is in progress. To try again, run: $again"
  else
    echo "The migration didn't finish, but the old data is intact. To finish it, run: $run_script"
    copied_line >/dev/null || ! is_old_file "$old_folder/compose.yaml" ||
      echo "To abandon it and start Milvus on the old data, run: $run_script back"
  fi
}
