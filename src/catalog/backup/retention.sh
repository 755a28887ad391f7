# ---- Which backups `keep` may delete
#
# Backups that share a collection are of one history. A cluster that was emptied begins a new history,
# because a collection that is created again has another ID. `keep` counts within the present history.
# A backup whose collections cannot be read is never deleted.

# Sorts the other backups, newest first: `present` has those of the same history as the backup $1, `empty`
# those without collections, `earlier` those of other histories. Fails if $1 itself cannot be read.
sort_backups() {
  present='' empty='' earlier='' unreadable=''
  known=$(collections_in "$1") || return
  for other in $(newest_first | grep -Fxv "$1"); do
    if ! ids=$(collections_in "$other"); then
      unreadable="$unreadable $other"
    elif [ -z "$ids" ]; then
      empty="$empty $other"
    elif [ -z "$(printf '%s\n' "$known" "$ids" | sort | uniq -d)" ]; then
      earlier="$earlier $other"
    else
      present="$present $other"
      # A dropped collection would join two histories.
      may_name_dropped "$other" || known=$(printf '%s\n' "$known" "$ids" | sort -u)
    fi
  done
}

# Deletes all but the first of these backups, so that `keep` are left with the new one.
delete_surplus() {
  for old in $(echo "$1" | tr ' ' '\n' | grep . | tail -n "+$keep"); do delete_backup "$old"; done
}

# Applies `keep` after the backup $1 was made.
rotate() {
  if ! sort_backups "$1"; then
    echo "No backup was deleted, because the collections of $1 cannot be read." >&2
    return
  fi
  # Those without collections go first, so that they push out none with collections.
  delete_surplus "$present $empty"
  [ -z "$unreadable" ] || echo "Kept, because their collections cannot be read:$unreadable" >&2
  [ -n "$earlier" ] || return 0
  {
    [ -n "$known" ] || echo "The cluster has no collections."
    echo "Kept, because the cluster no longer has any of their collections:$earlier"
    advise_on_earlier
  } >&2
}
