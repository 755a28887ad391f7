# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Another number of members, or another product. All services are stopped before and after each copy.
#
# OLD and NEW are lists of services.

# planned 2|3 NEW_SERVICE: prints the old or the new location that plan_copy has found for this member.
planned() { awk -F '\t' -v column="$1" -v service="$2" '$1 == service && $4 != "" { print $column }' "$work/copies"; }

# check_snapshot_room NEW_SERVICE: etcd writes its snapshot beside its old data.
# shellcheck disable=SC2016 # The container expands it.
check_snapshot_room() {
  ask_helper '(($(du -sk --exclude=wal /from | cut -f 1) < $(df -k --output=avail /from | tail -n 1))) ||
    fail "the etcd disk does not have enough free space for a snapshot."' -v "$(planned 2 "$1"):/from:ro"
}

# copy_etcd OLD OLD_PATH NEW NEW_PATH PEERS: takes a snapshot, and restores it in each new member.
# PEERS is etcd's --initial-cluster.
copy_etcd() (
  # shellcheck disable=SC2086 # One word for each service.
  old up -d --wait --no-deps $1
  old exec -T "${1%% *}" etcdctl snapshot save "$2/copy.db"
  stop_in old

  location=$(planned 2 "${3%% *}")
  for peer in $(echo "$5" | tr , ' '); do
    new run --rm -T --no-deps --label "milvusc.helper=$project" -v "$location:/old:ro" "${peer%%=*}" \
      etcdutl snapshot restore /old/copy.db --data-dir="$4" --name="${peer%%=*}" \
      --initial-advertise-peer-urls="${peer#*=}" --initial-cluster="$5"
  done
  delete_etcd_snapshot "$location"
)

# start_old_store OLD PORT USER_VARIABLE PASSWORD_VARIABLE [shared]: notes its address and login for copy_buckets.
# On a shared network, the name of the service could lead to another project's store. An ID is a host name too.
start_old_store() {
  # shellcheck disable=SC2086 # One word for each service.
  old up -d --wait --no-deps $1

  host=${1%% *}
  [ -z "${5:-}" ] || host=$(old ps -q "$host" | cut -c-12)
  old_url=http://$host:$2
  old_user=$(old exec -T "${1%% *}" sh -c "printf %s \"\$$3\"")
  old_password=$(old exec -T "${1%% *}" sh -c "printf %s \"\$$4\"")
}

# copy_buckets NEW PORT USER_VARIABLE PASSWORD_VARIABLE IMAGE: mirrors them with that image's `mc`, and compares them.
copy_buckets() (
  member=$(start_new_store "$1")
  NEW_USER=$(docker exec "$member" sh -c "printf %s \"\$$3\"")
  NEW_PASSWORD=$(docker exec "$member" sh -c "printf %s \"\$$4\"")
  export OLD_URL="$old_url" OLD_USER="$old_user" OLD_PASSWORD="$old_password"
  export NEW_URL="http://localhost:$2" NEW_USER NEW_PASSWORD

  docker run --rm --init --label "milvusc.helper=$project" --volumes-from "$project_lock" \
    --network "container:$member" -e NO_PROXY='*' \
    -e OLD_URL -e OLD_USER -e OLD_PASSWORD -e NEW_URL -e NEW_USER -e NEW_PASSWORD \
    --entrypoint sh "$5" -c "$(copy_objects)"

  members=$(labelled helper)
  require_lock
  for member in $members; do docker stop "$member" >/dev/null; done
  remove_helpers
  stop_in old

  # The copy must be on the disk before the cluster depends on it.
  for name in $1; do in_helper 'sync -f /new' -v "$(planned 3 "$name"):/new"; done
)

# start_new_store NEW: prints the container of one member. None may answer to the name `minio`, or after an interruption
# the old Milvus would write to both stores. `run` gives them no alias.
start_new_store() (
  label=milvusc.helper=$project
  case $1 in
    *" "*) for name in $1; do member=$(new run -d --no-deps --label "$label" "$name"); done ;;
    *) member=$(echo "services: {$1: {hostname: copy}}" | new -f - run -d --no-deps --label "$label" "$1") ;;
  esac
  id_in "$member"
)
