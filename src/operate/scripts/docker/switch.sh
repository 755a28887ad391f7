# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- The switch to the new files after an import

advise_on_switch() {
  [ -n "$is_unfinished" ] || return 0
  echo "The switch didn't finish. To finish it, run: $run_script"
  echo "To start Milvus from your old file instead, run: $run_script back"
}
