# shellcheck shell=sh disable=SC2034,SC2154 # The job sets $project, $helper_image and $milvus.
# ---- The switch to the new files after an import

engine() { docker "$@"; }

# run_job VERB BACK FUNCTION: runs the function, or BACK if that is the verb. It gets the temporary folder $work.
run_job() {
  verb=$1
  case $verb in
    "" | check) command -v milvusc >/dev/null || abort "This script needs milvusc on the PATH." ;;
    back) ;;
    *) echo "Usage: sh $0 [check | back]" >&2; exit 2 ;;
  esac
  work=$(mktemp -d) began=$(date +%s)
  if [ "$verb" = back ]; then "$2"; else "$3"; fi
}

# begin_run FOLDER: that is where the user has started the script.
begin_run() {
  export COMPOSE_IGNORE_ORPHANS=1
  run_script="sh $(shell_word "$0")"
  again=$run_script${verb:+ $verb}
  case $0 in /*) finish=$run_script ;; *) finish="sh $(shell_word "$1/${0#./}")" ;; esac
  trap 'end_run $?' EXIT
  trap 'exit 143' HUP INT TERM PIPE
}

# end_run STATUS: releases the lock, and says whether Milvus runs and how to go on. No signal interrupts it.
end_run() {
  set +e
  trap '' HUP INT TERM PIPE
  rm -rf "$work"
  [ "$1" = 0 ] || exec >&2
  # The engine may have carried out a request whose answer was lost, so the state is read again.
  unfinished=$([ -n "$project_lock" ] && labelled unfinished)
  unlock_project
  if state=$(project_state); then
    echo "Milvus is $state."
  else
    echo "Couldn't find out from Docker whether Milvus is running. When Docker responds again, run: $again"
  fi
  [ "$1" != 0 ] && [ -n "$unfinished" ] || return 0
  echo "The switch didn't finish. To finish it, run: $run_script"
  echo "To start Milvus from your old file instead, run: $run_script back"
}

project_state() (
  states=$(for service in $milvus; do
    ids=$(docker ps --all --quiet --filter "label=com.docker.compose.project=$project" \
      --filter label=com.docker.compose.oneoff=False --filter "label=com.docker.compose.service=$service") || exit
    for id in $ids; do
      docker container inspect --format \
        '{{.State.Status}}:{{if .State.Health}}{{.State.Health.Status}}{{else}}healthy{{end}}' "$id" || exit
    done
  done) || exit
  case $states in
    *running:healthy*) echo running ;;
    *running:* | *restarting:*) echo "started, but not healthy" ;;
    *) echo down ;;
  esac
)

# show_step TEXT, such as "2 of 3: write the new files".
show_step() (
  seconds=$(($(date +%s) - began))
  printf '[%d:%02d] Step %s\n' $((seconds / 60)) $((seconds % 60)) "$1"
)

# enter_step TEXT: a step that changes the cluster.
enter_step() {
  record_step "$1"
  show_step "$1"
}

# quietly COMMAND...: shows its output only if it fails.
quietly() { "$@" >"$work/output" 2>&1 || abort "$(cat "$work/output")"; }

# pull_missing IMAGES
pull_missing() (
  for wanted in $1; do
    docker image inspect "$wanted" >/dev/null 2>&1 || docker pull "$wanted" ||
      abort "Docker couldn't pull image $wanted. Fix its name, or load it manually."
  done
)
