# shellcheck shell=sh
# ---- Progress and interruptions

# run_job VERB BACK FUNCTION...: runs each function, or only BACK if that is the verb.
run_job() {
  verb=$1
  case $verb in
    "" | check)
      command -v milvusc >/dev/null || { echo "This script needs milvusc on the PATH." >&2; exit 1; }
      shift 2
      for part; do supervise "$part"; done
      ;;
    back) supervise "$2" ;;
    *) echo "Usage: sh $0 [check | back]" >&2; exit 2 ;;
  esac
}

# supervise COMMAND...: runs it with the temporary folder $work, and shows its progress. It runs in the background,
# because a shell handles no signal while it waits for a command in the foreground.
supervise() {
  work=$(mktemp -d) began=$(date +%s)
  # Bash 3.2, the sh of macOS, skips the EXIT trap of a function that is itself the background job.
  { ("$@"; exit) <&3 3<&- & } 3<&0
  worker=$!
  trap interrupt_worker HUP INT TERM
  repeat_progress &
  reporter=$!
  while :; do
    wait "$worker" && status=0 || status=$?
    kill -0 "$worker" 2>/dev/null || break
  done
  # shellcheck disable=SC2046 # One word for each process.
  kill $(process_tree "$reporter") 2>/dev/null || true
  rm -rf "$work"
  trap - HUP INT TERM
  return "$status"
}

interrupt_worker() {
  processes=$(process_tree "$worker")
  # shellcheck disable=SC2086 # One word for each process.
  [ -e "$work/ending" ] || kill $processes 2>/dev/null || true
}

# process_tree PID: prints it, and all processes that it has started.
process_tree() {
  echo "$1"
  for child in $(cat "/proc/$1/task/$1/children" 2>/dev/null || pgrep -P "$1" 2>/dev/null); do
    process_tree "$child"
  done
}

# on_end FUNCTION: calls it with the exit status, however the supervised command ends. No signal interrupts it.
on_end() {
  ending=$1
  trap 'status=$?; trap "" HUP TERM PIPE; : >"$work/ending"; rm -f "$work/step"; "$ending" "$status"' EXIT
  trap 'exit 143' HUP TERM PIPE
}

# show_step TEXT, such as "2 of 5: stop Milvus".
show_step() {
  number_step "$1" >"$work/step"
  : >"$work/amount"
  show_progress
}

# count_other_steps EARLIER LATER: `milvusc apply` runs all parts of an upgrade at once, so their steps get one count.
count_other_steps() { [ -z "${MILVUSC_APPLY:-}" ] || echo "$1 $2" >"$work/other-steps"; }

number_step() (
  [ -e "$work/other-steps" ] || { echo "$1" && exit; }
  read -r earlier later <"$work/other-steps"
  count=${1%%:*}
  echo "$((${count%% *} + earlier)) of $((${count##* } + earlier + later)):${1#*:}"
)

# note_amount TEXT: what the next lines of progress add to the step, such as "20 of 300 MiB".
note_amount() { echo "${1:+, $1}" >"$work/amount"; }

show_progress() (
  { read -r step <"$work/step" && amount=$(cat "$work/amount"); } 2>/dev/null || return 0
  seconds=$(($(date +%s) - began))
  printf '[%d:%02d] Step %s%s\n' $((seconds / 60)) $((seconds % 60)) "$step" "$amount"
)

# After `kill -9` of the script, this also ends what the script has left running.
repeat_progress() {
  trap 'exit 0' TERM
  ticks=0
  while kill -0 $$ 2>/dev/null; do
    sleep 1 >/dev/null 2>&1 &
    wait $! 2>/dev/null || return 0
    [ $(((ticks += 1) % 15)) != 0 ] || show_progress
  done
  interrupt_worker
}
