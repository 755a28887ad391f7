# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- Docker or Podman

# Descriptor 9 locks the folder of this script. Podman would pass it on to the containers that it starts.
engine() { "$ENGINE" "$@" 9<&-; }
compose() (cd "$home" && eval "$compose"' "$@"' 9<&-)

# Compose has to run in the folder of this script, or in a parent whose Compose file includes ours.
find_home() {
  home=$here main_file=''
  while [ -z "$main_file" ] && includer=$(find_includer "$home"); do
    home=${includer%/*} main_file=$(name_for_compose "$includer")
  done
  # A file that only adds to the main one cannot be read alone.
  if [ -n "$main_file" ] && compose -f "$main_file" config >/dev/null 2>&1; then compose="$compose -f $(shell_word "$main_file")"; fi
}

# cron lacks the DOCKER_HOST that leads a user's shell to rootless Docker. So the user's socket counts as an engine.
list_engines() {
  if [ "${ENGINE:-docker}" = docker ] && command -v docker >/dev/null; then
    echo docker
    [ -n "${DOCKER_HOST:-}${DOCKER_CONTEXT:-}" ] || [ ! -S "$(user_socket)" ] || echo rootless
  fi
  if [ "${ENGINE:-podman}" = podman ] && command -v podman >/dev/null; then echo podman; fi
}

user_socket() { echo "${XDG_RUNTIME_DIR:-/run/user/$(id -u)}/docker.sock"; }

use_engine() {
  ENGINE=$1
  [ "$1" != rootless ] || { ENGINE=docker DOCKER_HOST=unix://$(user_socket) && export DOCKER_HOST; }
}

# has_project ENGINE WORDS...: whether that command lists anything of the project.
has_project() (
  use_engine "$1"
  shift
  read_project
  engine "$@" --quiet --filter "label=com.docker.compose.project=$project" | grep -q .
) >/dev/null 2>&1

# As `milvusc apply` does, takes the engine that has containers of the project, or its volumes, or else the first.
choose_engine() {
  # shellcheck disable=SC2046 # One word for each engine.
  set -- $(list_engines)
  [ $# -lt 2 ] || for listing in 'ps --all' 'volume ls'; do
    for candidate; do
      # shellcheck disable=SC2086 # The words of a command.
      if has_project "$candidate" $listing; then use_engine "$candidate" && return; fi
    done
  done
  ENGINE=${1:-${ENGINE:-docker}}
}

find_project() {
  choose_engine
  command -v "$ENGINE" >/dev/null || abort "Found neither \`docker compose\` nor podman. PATH is $PATH."
  read_project
}

read_project() {
  # Podman would name its provider of Compose on standard error, which cron sends by mail.
  export PODMAN_COMPOSE_WARNING_LOGS=false
  compose="$ENGINE compose" up='up -d --wait' no_deps=--no-deps
  # Podman before 4.7 has no command `compose`.
  if ! provider=$(engine compose version 2>/dev/null) && [ "$ENGINE" = podman ] && command -v podman-compose >/dev/null; then
    compose=podman-compose provider=podman-compose
  fi
  case $provider in *podman-compose*) up='up -d' no_deps='' ;; esac
  compose=$compose${profile:+ --profile $profile}
  if [ -n "${COMPOSE_FILE:-}" ]; then home=$PWD; else find_home; fi
  up="$compose $up"
  config=$(compose config) || abort "Compose cannot read the project in $home."
  project=$(printf '%s\n' "$config" | sed -n 's/^name: //p' | tr -d "\"'")
  project=${COMPOSE_PROJECT_NAME:-${project:-$(basename "$home")}}
}

# open_project JOB: takes the lock.
open_project() {
  job=$1
  find_project
  engine ps >/dev/null || abort "Cannot reach $ENGINE." "To use another engine, set ENGINE=podman or DOCKER_HOST."
  # The engine's lock does not protect the files of a backup. macOS has no flock.
  exec 9<"$here"
  if ! { if command -v flock >/dev/null; then flock -n 9; else perl -e 'exit !flock STDIN, 6' <&9; fi; }; then
    for other_lock in $(labelled lock); do describe_run "$other_lock" >&2; done
    abort "Another backup or restore is running in $here."
  fi
  container=$(containers "$milvus" | head -n 1)
  if [ -n "$container" ]; then helper_image=$(image_of_container "$container"); else helper_image=$(image_of "$milvus"); fi
  trap 'end_run $?' EXIT
  lock_project
  show_step "1 of 4: checks"
}

image_of() { printf '%s\n' "$config" | sed -n "/^  $1:/,/^  [^ ]/ s/^    image: //p" | tr -d "\"'"; }

# Prints the name of the image, or its ID if the name is gone. In containerd's image store, a rebuild drops the ID.
image_of_container() {
  image_name=$(inspect '{{.Config.Image}}' "$1") || return
  if engine image inspect "$image_name" >/dev/null 2>&1; then echo "$image_name"; else inspect '{{.Image}}' "$1"; fi
}

# show_step TEXT: prints it now, and every 15 seconds until the next step.
show_step() {
  end_progress
  progress_line "$1"
  (
    tick=0
    while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do [ $(((tick += 1) % 15)) != 0 ] || progress_line "$1"; done
  ) 9<&- &
  reporter=$!
}

progress_line() {
  elapsed=$(($(date +%s) - began)) amount=${total:+, $((total / 1024 + 1)) MiB}
  case $1 in *" the data"*) ;; *) amount= ;; esac
  [ -z "$amount" ] || [ ! -d "$partial" ] || amount=", $(du -sm "$partial" | cut -f 1) of${amount#,}"
  printf '[%d:%02d] Step %s%s\n' $((elapsed / 60)) $((elapsed % 60)) "$1" "$amount"
}

end_progress() { [ -z "$reporter" ] || kill "$reporter" 2>/dev/null || true; }

enter_step() {
  record_step "$1"
  show_step "$1"
}

# end_check SECONDS
end_check() {
  echo "The script stops no services but these: $services"
  echo "The checks have passed. There are $((total / 1024 + 1)) MiB to copy."
  printf 'Estimated downtime: %d:%02d minutes for the copy, and about one more for the stop and the start.\n' $(($1 / 60)) $(($1 % 60))
  echo "Milvus then loads its collections."
  exit
}

# end_run STATUS: runs at every exit. If the run still has the lock, it calls the function $ending.
end_run() {
  status=$1
  set +e
  trap '' HUP INT QUIT TERM PIPE
  [ -z "$ending" ] || if (remove_helpers); then "$ending"; else status=1; fi
  end_progress
  unlock_project
  [ "$status" = 0 ] || exec >&2
  if is_healthy "$(containers "$milvus" | head -n 1)" 2>/dev/null; then echo "Milvus is running."; else echo "Milvus is not running."; fi
  exit "$status"
}

# Prints the names of the containers of some services, except those of `compose run`. An image that Compose has built has
# the labels of its project and service too, but no number.
containers() {
  for service; do
    names=$(engine ps --all --format '{{.Names}}' --filter label=com.docker.compose.container-number \
      --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$service") || return
    echo "$names" | sed "/$service-run-/d; /^\$/d"
  done
}

inspect() { engine container inspect --format "$@"; }

# inspect_all FORMAT: prints the name of each container of the cluster, and that.
inspect_all() {
  # shellcheck disable=SC2086 # One word for each service.
  all=$(containers $services)
  for container in $all; do
    value=$(inspect "$1" "$container")
    echo "$container $value"
  done
}

running() {
  states=$(inspect_all '{{.State.Running}}')
  echo "$states" | sed -n 's/ true$//p'
}

last_starts() { inspect_all '{{.State.StartedAt}}'; }

check_stopped() {
  still_running=$(running)
  [ -z "$still_running" ] || abort "Cannot stop: $still_running"
}

# stop SECONDS SERVICE...: podman-compose does not pass stop_grace_period on to the container, so the time is given here.
stop() (
  seconds=$1
  shift
  for container in $(containers "$@"); do engine stop -t "$seconds" "$container" >/dev/null & done
  wait
)

# Starts those containers that ran before the backup, and waits up to ten minutes until they are healthy.
start() {
  started=$(containers "$@") || broken="$broken $*"
  started=$(echo "$started" | grep -Fx "$stopped") || return 0
  for container in $started; do engine start "$container" >/dev/null || broken="$broken $container"; done
  patience=600
  for container in $started; do
    while [ "$(health "$container")" = starting ] && [ $((patience -= 1)) -gt 0 ]; do sleep 1; done
    case $(health "$container") in healthy | '') ;; *) broken="$broken $container" ;; esac
  done
}

health() { inspect '{{if .State.Health}}{{.State.Health.Status}}{{end}}' "$1"; }

# Whether the newest verdict of the data check is against the stores. Takes the arguments of `docker logs`.
has_objection() {
  objection='Milvus is not started|Milvus is stopped|warning: the stores disagree'
  engine logs "$@" 2>&1 | grep -aoE "data check: (passed|not checked|$objection)" | tail -n 1 | grep -qE "$objection"
}

is_healthy() { [ "$(inspect '{{.State.Running}}' "$1")" = true ] && [ "$(health "$1")" = healthy ]; }

# Whether the data check keeps Milvus from running. The stores then do not belong together.
is_refused() {
  for service in $services; do
    for container in $(containers "$service"); do
      ! is_healthy "$container" && has_objection "$container" && return
    done
  done
  return 1
}

# A container keeps its mounts while it runs, also if their folder is renamed or deleted. It cannot start without them.
check_mounts() {
  inspect '{{range .Mounts}}{{if eq .Type "bind"}}{{println .Source}}{{end}}{{end}}' "$1" | while IFS= read -r path; do
    [ -n "$path" ] && [ ! -e "$path" ] || continue
    # The engine may see what this user cannot, for example on another machine.
    engine run --rm --mount "type=bind,\"source=$path\",target=/probe,readonly" --network none \
      --entrypoint true "$helper_image" </dev/null >/dev/null 2>&1 ||
      abort "Nothing was stopped: $1 could not start again, because it mounts $path, which is gone." \
        "If you moved or renamed the folder, run this in $home: $up" \
        "If you deleted the file, bring it back."
  done
}

# A backup stops nothing that it cannot start again.
check_restart() {
  for service in $services; do
    for container in $(containers "$service"); do
      check_mounts "$container"
      # The data check repeats its warning every five minutes.
      if is_healthy "$container" && has_objection --since 10m "$container"; then
        abort "Nothing was stopped: the stores disagree, so the data check would not let Milvus start again." \
          "The reason is in its log: $ENGINE logs $container 2>&1 | grep 'data check:'" \
          "To copy the stores aside all the same, run \`$compose stop\` in $home, and then this script."
      fi
    done
  done
}

# Runs a program with the volumes and folders of a service, as .env and override files have placed them.
# The image is that of Milvus, which is already pulled. $1 is the service, $2 is ro or rw.
with_data_of() {
  source=$(containers "$1" | head -n 1):$2 program=$3
  shift 3
  engine run --rm --interactive --label "milvusc.helper=$project" --volumes-from "$project_lock" --volumes-from "$source" \
    --user 0 --network none --security-opt label=disable --log-driver none --entrypoint "$program" "$helper_image" "$@"
}

# size_of NAME SERVICE PATH: prints the KiB of a store. While it runs, files vanish, and `du` fails although it prints.
size_of() { with_data_of "$2" ro du -sk "$3" 2>/dev/null | cut -f 1 | grep . || abort "Cannot measure the data of $2."; }

# compare_archive FOLDER NAME SERVICE PATH: compares each byte. Shared folders of Docker Desktop keep no owners or modes.
compare_archive() {
  differences=$(with_data_of "$3" ro tar --compare --numeric-owner --directory "$4" <"$1/$2.tar" 2>&1) ||
    ! printf '%s\n' "$differences" | grep -vE ': (Uid|Gid|Mode|Mod time) differs$' >&2
}

# The shell handles a signal at once only while it waits for a background job.
interruptible() {
  "$@" &
  wait $!
}

# Prints the source of the mount that a service has at a path.
place_of() {
  inspect "{{range .Mounts}}{{if eq .Destination \"$2\"}}{{.Source}}{{end}}{{end}}" "$(containers "$1" | head -n 1)"
}

check_place() {
  [ -n "$(containers "$2")" ] || abort "The project $project in $home has no container of $2." \
    "If the project is down, create the containers first: $compose up --no-start" \
    "If you start it with -f, -p or another engine, set COMPOSE_FILE, COMPOSE_PROJECT_NAME, ENGINE=podman or DOCKER_HOST."
  place=$(place_of "$2" "$3")
  [ -n "$place" ] || abort "The container of $2 has no volume at $3. Apply compose.yaml first: $compose up -d"
  for own in "$folder" "$here"; do
    case $own/ in "$place"/*) abort "$own is inside the data of $2, so a restore would delete it." ;; esac
  done
}

# check_unshared NAME SERVICE PATH: fails if another container runs, and can write there. One that only reads does no harm.
check_unshared() (
  container=$(containers "$2" | head -n 1)
  [ -n "$container" ] || return 0
  location=$(inspect "{{range .Mounts}}{{if eq .Destination \"$3\"}}{{or .Name .Source}}{{end}}{{end}}" "$container")
  [ -n "$location" ] || return 0

  users=$(engine ps --format '{{.Names}}' --filter "volume=$location")
  for user in $(echo "$users" | grep -vFx "$own_containers"); do
    writable=$(inspect '{{range .Mounts}}{{if .RW}}{{println (or .Name .Source)}}{{end}}{{end}}' "$user")
    ! printf '%s\n' "$writable" | grep -qFx -- "$location" ||
      abort "No data was changed: the container $user can write to $location, and the script does not touch it." \
        "Stop it yourself, and start it again afterwards: $ENGINE stop $user"
  done
)

check_no_writers() {
  # shellcheck disable=SC2086 # One word for each service.
  own_containers=$(containers $services)
  each_store check_unshared
  each_record check_unshared
}

note_if_filled() {
  file=$(with_data_of "$2" ro find "$3" -type f -print -quit) || abort "Cannot read the data of $2."
  [ -z "$file" ] || filled="$filled $1"
}

find_filled() {
  filled=
  each_store note_if_filled
}
