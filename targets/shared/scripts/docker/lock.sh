# shellcheck shell=sh disable=SC2034,SC2154 # The script sets $project, $helper_image, $job, $finish and $again, and defines engine.
# ---- The lock of the project
#
# One job at a time may change a project. Two containers that never start show which, in their labels:
#   PROJECT-milvusc-lock    exists while a script runs. The engine refuses a second container of that name
#   PROJECT-milvusc-job-N   exists from the job's first change to its last, so it outlasts a run that is interrupted
# Whatever deletes data runs with `--volumes-from` and the ID of the lock. The engine refuses that once the lock is gone.

abort() {
  printf '%s\n' "$@" >&2
  exit 1
}

shell_word() { printf '%s\n' "$1" | sed "/[^A-Za-z0-9_./-]/ { s/'/'\\\\''/g; s/.*/'&'/; }"; }

# labelled lock|unfinished|helper: prints the IDs of the project's containers of that kind.
labelled() { engine ps --all --quiet --no-trunc --filter "label=milvusc.$1=$project"; }

# container_label ID NAME
container_label() { engine container inspect --format "{{index .Config.Labels \"milvusc.$2\"}}" "$1"; }

# Fails if a run holds the lock, or if another job is unfinished. Sets $project_lock, and what read_job sets.
lock_project() {
  lock_holder=$(id -un 2>/dev/null || id -u)@$(uname -n) lock_time=$(date -u +%Y-%m-%dT%H:%M:%SZ)
  other_lock=$(labelled lock)
  if [ -n "$other_lock" ]; then
    other_run=$(printf %.8s "$other_lock")
    [ "${TAKE_OVER:-}" = "$other_run" ] || has_ended "$other_lock" ||
      abort "$(describe_run "$other_lock")" "Wait for it. If it was killed, or its computer is lost, try again with:" \
        "  TAKE_OVER=$other_run $again"
    read_job
    remove_marker "$other_lock"
  fi
  project_lock=$(create_marker lock --label "milvusc.lock=$project" --label milvusc.step=checks \
    --label "milvusc.process=$$ $(process_start $$)") || {
    for other_lock in $(labelled lock); do abort "$(describe_run "$other_lock")"; done
    abort "The lock of $project could not be taken. Nothing was changed."
  }
  read_job
  remove_helpers
}

# create_marker NAME OPTION...
create_marker() (
  marker_name=$project-milvusc-$1
  shift
  engine create --name "$marker_name" --label "milvusc.job=$job" --label "milvusc.finish=$finish" \
    --label "milvusc.holder=$lock_holder" --label "milvusc.since=$lock_time" "$@" \
    --network none --entrypoint true "$helper_image" marker
)

# has_ended LOCK: whether its run is known to be over, which only its own user on its own computer can see.
has_ended() (
  holder=$(container_label "$1" holder) && process=$(container_label "$1" process) || exit
  # The `apply` of milvusc 0.10 has noted only its number.
  [ -n "$process" ] || process="$(container_label "$1" apply) " || exit
  [ "$holder" = "$lock_holder" ] && [ -n "${process%% *}" ] && [ -n "$(process_start $$)" ] || exit
  start=$(process_start "${process%% *}")
  [ -z "$start" ] || { [ -n "${process#* }" ] && [ "$start" != "${process#* }" ]; }
)

# Prints when a living process began, because another one may have its number after a reboot.
process_start() {
  if [ -e /proc/self/stat ]; then
    sed 's/.*) //' "/proc/$1/stat" | awk '$1 != "Z" { print $20 }'
  else
    TZ=UTC LC_ALL=C ps -o lstart= -p "$1" || true
  fi 2>/dev/null
}

# Sets $job_marker to the newest marker of an unfinished job, and $job_number to its N.
find_job() {
  job_marker='' job_number=0
  job_markers=$(labelled unfinished) || return
  for marker in $job_markers; do
    marker_number=$(container_label "$marker" number) || return
    [ "$marker_number" -lt "$job_number" ] || job_marker=$marker job_number=$marker_number
  done
}

# Fails if another job is unfinished. Sets $is_unfinished if this one is, and $job_note to what it has noted.
read_job() {
  is_unfinished='' job_note=''
  find_job
  [ -n "$job_marker" ] || return 0
  other_job=$(container_label "$job_marker" job)
  if [ "$other_job" = "$job" ]; then
    is_unfinished=yes
    job_note=$(container_label "$job_marker" note)
  elif [ "$other_job" != backup ]; then # A backup changes no data, so it need not be finished.
    abort "$project is locked by an unfinished $other_job. Nothing was changed." "$(describe_marker "$job_marker")" \
      "To finish it: $(container_label "$job_marker" finish)" "$(unlock_advice)"
  fi
}

unlock_advice() { echo "Only if you have finished it by hand: ${ENGINE:-docker} rm $project-milvusc-job-$job_number"; }

describe_run() {
  find_job
  echo "$project is locked by a running $(container_label "$1" job). Nothing was changed."
  describe_marker "$1"
}

describe_marker() {
  echo "  step: $(container_label "${job_marker:-$1}" step)"
  echo "  run by $(container_label "$1" holder), since $(container_label "$1" since)"
}

require_lock() {
  current_lock=$(labelled lock) || exit
  [ "$current_lock" = "$project_lock" ] || abort "This run has lost the lock of $project, and changes nothing more."
}

# record_step TEXT: marks the job as unfinished, with $job_note. The engine then refuses to remove $job_volumes.
record_step() {
  set -- --label "milvusc.step=$1" --label "milvusc.note=$job_note" --volumes-from "$project_lock"
  for volume in ${job_volumes:-}; do set -- "$@" --volume "$volume:/kept/$volume:ro"; done
  job_number=$((job_number + 1))
  job_marker=$(create_marker "job-$job_number" --label "milvusc.unfinished=$project" --label "milvusc.number=$job_number" "$@")
  for marker in $job_markers; do remove_marker "$marker"; done
  is_unfinished=yes job_markers=$job_marker
}

finish_job() {
  require_lock
  for marker in $job_markers; do remove_marker "$marker"; done
  is_unfinished='' job_markers=''
}

unlock_project() { [ -z "${project_lock:-}" ] || remove_marker "$project_lock" 2>/dev/null || true; }
