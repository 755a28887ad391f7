# shellcheck shell=sh disable=SC2034,SC2154 # The script shares its variables.
# ---- Volumes and folders

# in_helper TASK OPTION...: runs it after file_tasks in Milvus' image, which has bash and is already pulled.
in_helper() (
  task=$(file_tasks && printf '%s\n' "$1")
  shift
  docker run --rm --init --user 0 --network none --log-driver none --security-opt label=disable \
    --label "milvusc.helper=$project" --volumes-from "$project_lock" --entrypoint bash "$@" "$helper_image" -c "$task"
)

# ask_helper TASK OPTION...: sets $answer to what the task prints, or fails with that.
ask_helper() { answer=$(in_helper "$@") || abort "A helper container failed${answer:+: }${answer:-.}"; }

# mounted_at CONTAINER PATH
mounted_at() {
  docker container inspect --format "{{range .Mounts}}{{if eq .Destination \"$2\"}}{{or .Name .Source}}{{end}}{{end}}" "$1"
}

# find_location old|new SERVICE PATH: prints the volume or folder that this file mounts at PATH. It asks Docker, because
# the answer depends on .env, the override file and the name of the project.
find_location() (
  # The image of etcd has no `true`.
  case $(component_of "$2") in etcd*) program=etcdctl ;; *) program=true ;; esac
  id=$("$1" run -d --no-deps --label "milvusc.helper=$project" --entrypoint "$program" "$2" </dev/null 2>"$work/errors") ||
    abort "$(cat "$work/errors")" "Docker couldn't start a container for service $2."
  id=$(id_in "$id")
  location=$(mounted_at "$id" "$3")
  remove_helper "$id"
  [ -n "$location" ] || abort "Service $2 has no volume or folder at $3."
  printf '%s\n' "$location"
)

# old_location SERVICE PATH: the same for the old file. Fails unless the project runs on that data.
old_location() (
  location=$(find_location old "$@")
  ids=$(containers_of "$1")
  for id in $ids; do
    mounted=$(mounted_at "$id" "$2")
    [ "$mounted" = "$location" ] ||
      abort "The $1 container stores its data in ${mounted:-no volume}, but these files point to $location." \
        "Use the folder, Compose files and .env file that the cluster was started from."
  done
  printf '%s\n' "$location"
)

# check_no_writers LOCATION [SERVICES]: fails if a container runs and can write there, unless it is of these services of
# the project. One that only reads, such as a collector of log files, does no harm.
check_no_writers() (
  label='.Label "com.docker.compose'
  users=$(docker ps --filter "volume=$1" --format "{{.Names}} {{$label.project\"}}/{{$label.oneoff\"}} {{$label.service\"}}")
  others=$(echo "$users" | awk -v own="$project/False" -v services=" ${2:-} " '$2 != own || !index(services, " " $3 " ") { print $1 }')
  for user in $others; do
    writable=$(docker container inspect --format '{{range .Mounts}}{{if .RW}}{{println (or .Name .Source)}}{{end}}{{end}}' "$user")
    ! printf '%s\n' "$writable" | grep -qFx -- "$1" ||
      abort "Container $user can write to $1, and this script won't stop it for you." \
        "Stop it now, and start it again afterwards: docker stop $user"
  done
)

# mounts_inside FOLDER: prints the mounts of the containers that use one of its subfolders.
mounts_inside() (
  mounts=$(docker ps --all --no-trunc --format '{{.Mounts}}') || exit
  printf '%s\n' "$mounts" | grep -F -- "$1/" || true
)

# fingerprint LOCATION: prints a text that changes whenever a store runs there.
fingerprint() { in_helper 'files /from -type f -printf "%p %s %T@\0" | sort -z -S 32M | cksum' -v "$1:/from:ro"; }

# check_disk NAME FROM TO [PERCENT]: checks that so much of FROM fits into TO, beside the other copies on that disk.
# What TO holds now counts as free. Adds a line to $work/amounts: disk, KiB, files, seconds.
# shellcheck disable=SC2016 # The container expands it.
check_disk() {
  ask_helper '
    amount=$(measure "$NAME") || fail "$amount"
    read -r size count <<<"$amount"
    size=$((size * PERCENT / 100)) disk=$(stat -c %d /to) per_mib=0 per_file=0
    all_size=$((size - $(du -sk /to | cut -f 1))) all_count=$count
    while read -r other kib number _; do
      [ "$other" != "$disk" ] || all_size=$((all_size + kib)) all_count=$((all_count + number))
    done <<<"$EARLIER"
    fits "the copy of $NAME, together with the other copies on that disk," "$all_size" "$all_count" $((1 << 60))
    rm -rf /to/.speed
    [ -z "$ESTIMATES" ] || read -r per_mib per_file <<<"$(copy_speed)"
    echo "$disk $size $count $(((size * per_mib / 1024 + count * per_file) / 1000000))"' \
    -e "NAME=$1" -e "PERCENT=${4:-100}" -e "ESTIMATES=$(wants_estimate)" -e "EARLIER=$(cat "$work/amounts")" -v "$2:/from:ro" -v "$3:/to"
  echo "$answer" >>"$work/amounts"
}

wants_estimate() { if [ "$verb" = check ] || is_run_by_apply; then echo yes; fi; }

# Prints the size of the copy, and the estimate if one is wanted. For `check`, it ends the run.
end_checks() {
  awk -v estimates="$(wants_estimate)" '{ kib += $2; count += $3; seconds += $4 + 2 } END {
    printf "All checks passed. There are %d MiB to copy, in %d files.\n", (kib + 1023) / 1024, count
    if (!estimates) exit
    printf "Estimated downtime: %d:%02d minutes to copy, plus about a minute to stop and start Milvus. ",
      seconds / 60, seconds % 60
    print "Loading the collections takes extra time."
  }' "$work/amounts"
  [ "$verb" != check ] || exit 0
  hand_over stop
}

# copy_location NAME FROM TO [SUBFOLDER_OF_FROM SUBFOLDER_OF_TO]: copies into an empty folder, and compares each byte and
# owner. Sets $answer to the listing.
# shellcheck disable=SC2016 # The container expands it.
copy_location() {
  note_amount "$1"
  ask_helper '
    mkdir -p "/to$TO"
    [ -z "$(files "/to$TO" -print -quit)" ] || fail "the new location of $NAME is not empty."
    chown --reference="/from$FROM" "/to$TO"
    chmod --reference="/from$FROM" "/to$TO"
    copy_folder "/from$FROM" "/to$TO"
    echo "$NAME: copied and compared $(du -sm "/to$TO" | cut -f 1) MiB." >&2' \
    -e "NAME=$1" -e "FROM=${4:-}" -e "TO=${5:-}" -v "$2:/from:ro" -v "$3:/to"
}
