# ---- Backups in the bucket

list_backups() { milvus_backup list | grep -x 'backup_[0-9_]*' | sort -r >/tmp/backups; }
newest_first() { cat /tmp/backups; }

# Prints what milvus-backup knows of a backup, as a line for each field of its JSON, however that is indented.
fields_of() {
  milvus_backup get --name "$1" >/tmp/info || return
  tr -d ' \t\r\n' </tmp/info | tr '{},' '\n'
}

# Prints the IDs of the collections in a backup. To count as empty, it must have its name, no bytes and no
# field about collections. Anything else may be a format that this script does not know.
collections_in() {
  fields_of "$1" >/tmp/fields || return
  sed -n 's/^"collection_id":"*\([0-9][0-9]*\)"*$/\1/p' /tmp/fields | sort -u | grep . && return
  grep -qxF "\"name\":\"$1\"" /tmp/fields && grep -qx '"size":0' /tmp/fields &&
    ! grep -vE ':(null|\[\])$' /tmp/fields | grep -qiE '^"[a-z_]*collection[a-z_]*":|^"size":[1-9]'
}

may_name_dropped() { false; }

delete_backup() {
  milvus_backup delete --name "$1"
  left=$(sed "/^$1\$/d" /tmp/backups)
  echo "$left" >/tmp/backups
}

advise_on_earlier() {
  bytes=0
  for old in $earlier; do
    # The largest size is that of the whole backup.
    size=$(fields_of "$old" | sed -n 's/^"size":\([0-9]*\)$/\1/p' | sort -n | tail -n 1)
    bytes=$((bytes + ${size:-0}))
  done
  echo "If you miss that data: milvusc explain backups"
  echo "If not, this frees $((bytes / 1048576)) MiB: $COMMAND_TO_DELETE" |
    sed "s/BACKUPS/$(echo "${earlier# }" | tr ' ' ,)/"
}

back_up() {
  limit="timeout $deadline"
  new=backup_$(date -u +%Y%m%d_%H%M%S)
  milvus_backup create --name "$new" --format binlog ${has_users:+--rbac}
  list_backups
  if [ "$keep" != all ]; then
    # A backup that milvus-backup itself cannot open has failed.
    fields_of "$new" >/dev/null
    rotate "$new"
  fi
  newest_first
}

# ---- Restore

# `--filter` succeeds if nothing matches. So this looks first.
need_collection() {
  awk -F'"' '$2 == "db_name" { db = $4 } $2 == "collection_name" { print db "." $4 }' /tmp/fields | sort -u >/tmp/names
  if ! grep -qxF -e "$COLLECTION" -e "default.$COLLECTION" /tmp/names; then
    echo "$name has no collection $COLLECTION, but these:"
    cat /tmp/names
    exit 1
  fi
}

# Milvus 3 refuses to import the segments that hold recent deletes and upserts, after it has imported the deleted
# rows. So the restore uses a copy of the backup, in which `l0compact` has moved each delete to its rows.
fold_deletes() {
  milvus_backup l0compact --name "$name" --output "$copy" --force && return
  echo "Nothing was restored. The job must be able to write a copy of the backup: $cluster/$copy"
  exit 1
}

delete_copy() {
  milvus_backup delete --name "$copy" || echo "Delete the copy $cluster/$copy from the bucket." >&2
}

refuse_name() {
  list_backups
  echo "Cannot read $cluster/$name. These backups of $cluster were found:"
  while read -r one; do echo "$cluster/$one"; done </tmp/backups | grep . || echo none
  echo "For a backup of another cluster, write the name of that cluster first: CLUSTER/BACKUP"
  exit 1
}

# $1 is CLUSTER/BACKUP, or BACKUP for one of this cluster.
restore() {
  name=${1##*/}
  # The same restore gets the same name, so it replaces the copy that a killed run has left.
  copy=restoring_$(echo "$cluster $name $COLLECTION" | md5sum | cut -c 1-12)
  case $1 in */*) cluster=${1%/*} ;; esac

  fields_of "$name" >/tmp/fields || refuse_name
  [ -z "$COLLECTION" ] || need_collection

  if [ -n "$must_fold_deletes" ] && ! grep -qx '"format":"snapshot"' /tmp/fields; then
    fold_deletes
    trap delete_copy EXIT
    name=$copy
  fi

  if [ -n "$COLLECTION" ]; then
    # `--filter` takes the name after the suffix.
    milvus_backup restore --name "$name" --rebuild_index --suffix _restored --filter "$COLLECTION"_restored
    echo "Not restored: its aliases. Load the collection before you use it."
  else
    milvus_backup restore --name "$name" --rebuild_index ${has_users:+--rbac}
    echo "Not restored: aliases, the properties of databases, and resource groups. Create them again."
    [ -n "$has_users" ] || echo "Not restored: users and roles."
    echo "No collection is loaded yet."
  fi
}

# ---- Main

set -e
if [ $# -gt 0 ]; then
  milvus_backup "$@"
elif [ -n "$RESTORE" ]; then
  restore "${RESTORE%/}"
elif [ -n "$DELETE" ]; then
  for old in $(echo "$DELETE" | tr , ' '); do milvus_backup delete --name "$old"; done
else
  back_up
fi
