# shellcheck shell=sh
# -- The script's own containers. `--volumes` removes only anonymous volumes that no other container has.

remove_marker() { engine rm --volumes "$1" >/dev/null; }
remove_helper() { engine rm --force --volumes "$1" >/dev/null; }

# Removes the containers that this run, or an interrupted one, has started for itself.
remove_helpers() {
  for _ in 1 2 3 4 5; do
    helpers=$(labelled helper) || exit
    require_lock
    [ -n "$helpers" ] || return 0
    # The engine refuses this while it removes that container by itself.
    for helper in $helpers; do remove_helper "$helper" 2>/dev/null || sleep 1; done
  done
  abort "These containers of an earlier run cannot be removed:" "$helpers"
}
