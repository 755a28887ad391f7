# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- The switch to the new files after an import

advise_on_switch() {
  [ -n "$is_unfinished" ] || return 0
  echo "The switch is unfinished. To finish it: $run_script"
  echo "To start Milvus from your old file: $run_script back"
}
