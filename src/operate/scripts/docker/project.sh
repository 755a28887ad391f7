# shellcheck shell=sh disable=SC2034,SC2154 # The script shares its variables with this part, and defines `old`.
# ---- The Compose project
#
# It may also have an application, from the override file or from one that includes ours. So each call of Compose that
# stops or replaces containers names its services, which are those in $own_services.

engine() { docker "$@"; }

# Runs Compose in this folder. An application that includes compose.yaml names the project, and its variables win.
current() (
  [ -z "$profiles" ] || export COMPOSE_PROFILES="$profiles"
  if includer=$(find_includer "$PWD"); then
    COMPOSE_PROJECT_NAME=$(project_of compose_of_includer "$includer") || exit
    export COMPOSE_PROJECT_NAME COMPOSE_FILE=compose.yaml
    for file in "${includer%/*}/.env" .env; do [ ! -e "$file" ] || set -- --env-file "$file" "$@"; done
  fi
  # Compose may offer to delete a volume whose options have changed. Without input, it keeps the volume.
  case " $* " in *" -f - "*) docker compose "$@" ;; *) docker compose "$@" </dev/null ;; esac
)

# compose_of_includer FILE ARGUMENT...: while our file is being replaced, Compose gets only the `name` of that project.
compose_of_includer() (
  cd "${1%/*}/" || exit
  file=$(name_for_compose "$1")
  shift
  docker compose ${file:+--file "$file"} "$@" 2>/dev/null && exit

  if [ -n "$file" ]; then
    name=$(read_name "$file")
  else
    for file in compose.y*ml docker-compose.y*ml; do [ ! -e "$file" ] || break; done
    name=$(read_name "$file" ./*compose.override.y*ml)
  fi
  printf '%s\nservices: {none: {image: none}}\n' "$name" | docker compose --project-directory . --file - "$@"
)

# read_name FILE...: prints the last line `name:`. A byte order mark may precede it.
read_name() { grep -hs '^[^ #[:alnum:]]*name:' "$@" | tail -n 1; }

# id_in OUTPUT: before the ID, `run -d` may print its question about a volume whose options have changed.
id_in() { printf '%s\n' "${1##*[?[:space:]]}"; }

# component_of SERVICE
component_of() (
  for pair in $own_names; do [ "${pair%=*}" != "$1" ] || { echo "${pair#*=}" && exit; }; done
  echo "$1"
)

# quietly COMMAND...: shows its output only if it fails.
quietly() { "$@" >"$work/output" 2>&1 || abort "$(cat "$work/output")"; }

# compose_with FILE ARGUMENT...: Compose reads the override file by itself only if no file is named.
compose_with() (
  file=$1
  shift
  # A copy of compose.yaml extends the copy of data-check.yaml that was made with it.
  extended=${file%compose*}data-check${file##*compose}
  if [ -e "$extended" ]; then
    sed "s|file: data-check.yaml|file: ${extended#"$PWD"/}|" "$file" >"$work/${file##*/}"
    file=$work/${file##*/}
  fi
  for name in compose.override.y*ml docker-compose.override.y*ml; do [ ! -e "$name" ] || set -- --file "$name" "$@"; done
  current --project-directory . --file "$file" "$@"
)

# project_of COMPOSE...: asks Compose for the name of the project, which .env can change.
project_of() (
  config=$("$@" config)
  printf '%s\n' "$config" | sed -n 's/^name: //p' | tr -d '"' | grep .
)

# services_in COMPOSE: prints those of $own_services that this file starts.
services_in() (
  defined=$("$1" config --services) || exit
  echo "$own_services" | tr ' ' '\n' | grep -Fx "$defined" ||
    abort "Compose couldn't find any of these services: $own_services"
)

# on_own_services COMPOSE ARGUMENT...
on_own_services() (
  names=$(services_in "$1") || exit
  # shellcheck disable=SC2086 # One word for each service.
  "$@" $names
)

list_own_services() { echo "This script only stops or deletes these services: $own_services"; }

# containers_of SERVICE [PROJECT]: an image that Compose has built has the other labels too, but not `oneoff`.
containers_of() {
  docker ps --all --quiet --filter "label=com.docker.compose.project=${2:-$project}" \
    --filter label=com.docker.compose.oneoff=False --filter "label=com.docker.compose.service=$1"
}

# pull_missing IMAGES
pull_missing() (
  for wanted in $1; do
    docker image inspect "$wanted" >/dev/null 2>&1 || docker pull "$wanted" ||
      abort "Docker couldn't pull image $wanted. Fix its name, or load it manually."
  done
)

# pull_own_images COMPOSE
pull_own_images() (
  names=$(on_own_services "$1" config --images)
  pull_missing "$names"
)

# inspect_milvus FORMAT: for each container of the services in $milvus, to which clients connect.
inspect_milvus() (
  ids=$(for service in $milvus; do containers_of "$service" "${milvus_project:-}" || exit; done) || exit
  for id in $ids; do docker container inspect --format "$1" "$id" || exit; done
)

project_state() (
  states=$(inspect_milvus '{{.State.Status}}:{{if .State.Health}}{{.State.Health.Status}}{{else}}healthy{{end}}') || exit
  case $states in
    *running:healthy*) echo running ;;
    *running:* | *restarting:*) echo "started, but not healthy" ;;
    *) echo down ;;
  esac
)

# The same for all that a search needs: a proxy is healthy without a query node.
state_of_roles() (
  state=$(project_state) || exit
  for role in mixcoord querynode streamingnode; do
    milvus=$(echo "$own_services $own_names" | tr ' ' '\n' | grep -E "(^|=)$role" | cut -d = -f 1 | grep .) || continue
    ids=$(inspect_milvus '{{.Id}}') || exit
    # The other version of an upgrade may lack the role.
    [ -n "$ids" ] || [ $role = querynode ] || continue
    [ "$state" != running ] || state=$(project_state) || exit
  done
  echo "$state"
)

# An edit may have been built and not applied, or this checkout may be an old one.
check_milvus_image() (
  wanted=$(old config --images)
  running=$(inspect_milvus '{{.Config.Image}}')
  for name in $running; do
    printf '%s\n' "$wanted" | grep -qFx "$name" ||
      abort "Milvus in project $project is running image $name, which isn't in these files." \
        "Use the files that the cluster was started from, or apply these files first."
  done
)

stop_project() {
  names=$(services_in old)
  stop_services "$names"
}

# stop_services NAMES
stop_services() {
  stopping_services=$1
  [ -z "$1" ] || finish_stop
  stopping_services=
  last_start=$(inspect_milvus '{{.State.StartedAt}}')
}

finish_stop() { stop_in old "$stopping_services"; }

# stop_in COMPOSE [NAMES]: stops these services, or all of the cluster. Milvus gets 15 seconds, since a loaded node would
# wait for a successor until its stop timeout ends. Each acknowledged row is in the queue, so the kill loses none.
# shellcheck disable=SC2086 # One word for each service.
stop_in() (
  names=${2:-$(services_in "$1")} || exit
  roles=$(for name in $names; do
    case $(component_of "$name") in standalone* | proxy* | *coord* | *node*) echo "$name" ;; esac
  done)
  [ -z "$roles" ] || "$1" stop -t 15 $roles || exit
  "$1" stop $names
)

# start_project COMPOSE [FIRST_SERVICE...]: another service on which Milvus depends is started too, but never replaced.
start_project() {
  starter=$1
  shift
  require_lock
  on_own_services "$starter" up --no-start --no-deps
  for first_service; do "$starter" up -d --no-recreate "$first_service"; done

  # A Milvus that was killed at its stop leaves its sessions in etcd. The next one can exit while it waits for them to
  # expire, and Docker then starts it again.
  on_own_services "$starter" up -d --wait --no-recreate && return
  echo "Milvus didn't start. Trying once more."
  sleep 3
  require_lock
  on_own_services "$starter" up -d --wait --no-recreate
}

check_not_started() (
  start=$(inspect_milvus '{{.State.StartedAt}}')
  state=$(project_state)
  [ "$state $start" = "down $last_start" ] || abort "Something started Milvus while its data was being copied."
)

# ---- The start and the end of a run

# begin_run FOLDER ADVICE: FOLDER is where the user has started the script. ADVICE prints how to go on after a failure.
begin_run() {
  export COMPOSE_IGNORE_ORPHANS=1
  project='' project_lock='' stopping_services='' advise=$2
  run_script="sh $(shell_word "$0")"
  again=$run_script${verb:+ $verb}
  case $0 in /*) finish=$run_script ;; *) finish="sh $(shell_word "$1/${0#./}")" ;; esac
  if is_run_by_apply; then finish=$MILVUSC_APPLY again=$MILVUSC_APPLY; fi
  on_end end_project_run
}

# enter_step TEXT: a step that changes the cluster.
enter_step() {
  record_step "$1"
  rm -f "$work/created"
  show_step "$1"
}

# note_created volume|network|file NAME: it is removed again if the run ends before it has changed the cluster.
note_created() { printf '%s\n' "$*" >>"$work/created"; }

# end_project_run STATUS
end_project_run() {
  set +e
  [ "$1" = 0 ] || exec >&2
  [ -n "$project" ] || { echo "Nothing was changed, and Milvus wasn't stopped." && return; }
  way_on=
  if [ -n "$project_lock" ] && (remove_helpers); then
    # Docker goes on with a stop that was interrupted, and ignores a start until that is over.
    [ -z "$stopping_services" ] || finish_stop
    remove_created
    # The engine may have carried out a request whose answer was lost, so the state is read again.
    [ "$1" = 0 ] || is_run_by_apply || way_on=$(read_job 2>/dev/null && "$advise")
  fi
  unlock_project
  if state=$(project_state); then
    echo "Milvus is $state."
  else
    echo "Couldn't find out from Docker whether Milvus is running. When Docker responds again, run: $again"
  fi
  [ -z "$way_on" ] || printf '%s\n' "$way_on"
}
