# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2154 # The parts of the script share variables.
# ---- The functions that DELETE
#
# No function outside this section deletes data, a backup or a container, except by calling one of these. Elsewhere,
# `rm` removes only the script's own notes, and the backup that it has not finished.

# -- The data of a store, in a restore

# erase_store NAME SERVICE PATH
erase_store() { with_data_of "$2" rw find "$3" -mindepth 1 -delete; }

# -- Backups

delete_old() {
  [ "$keep" != all ] || return 0
  if [ -f "$folder/$name/collections" ]; then rotate "$name"; else delete_copies; fi
}

# The new backup may be of an emptied cluster, so it only replaces backups with the same contents.
delete_copies() {
  copies='' others=''
  for other in $(newest_first | grep -Fxv "$name"); do
    if cmp -s "$folder/$other/checksums" "$folder/$name/checksums"; then copies="$copies $other"; else others=yes; fi
  done
  delete_surplus "$copies"
  [ -z "$others" ] || echo "Milvus did not run, or its etcd did not tell which collections it has." \
    "So backups with other contents are kept until the next backup of the running cluster." >&2
}

delete_backup() {
  # The new name comes first, so that a half-deleted backup does not stay for ever.
  mv "$folder/$1" "$partial"
  rm -rf "$partial"
  echo "Deleted $1."
}

delete_refused_copy() { rm -rf "${folder:?}/${project}_refused"; }
