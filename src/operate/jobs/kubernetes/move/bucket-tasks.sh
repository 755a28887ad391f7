# shellcheck shell=sh
# These tasks run in MinIO's image. Each takes the URL of a store, and the names of the variables with its credentials.
set -e
# mc starts workers by the number of CPUs of the node, and would run out of memory on a large one.
export HOME=/tmp GOMAXPROCS=2

reach_store() { printenv "$2" "$3" | mc alias set store "$1" >/dev/null; }

# Only buckets are copied, and the old store is replaced.
check_users() {
  reach_store "$@"
  users=$(mc admin user list store)
  [ -z "$users" ] || { printf '%s\n' "MinIO has additional users, which the migration would lose:" "$users" && exit 1; }
}

to_spare() {
  OLD_URL=$1 OLD_USER=$(printenv "$2") OLD_PASSWORD=$(printenv "$3")
  NEW_URL=http://127.0.0.1:9100 NEW_USER=$OLD_USER NEW_PASSWORD=$OLD_PASSWORD
  with_spare "$NEW_USER" "$NEW_PASSWORD"
}

from_spare() {
  NEW_URL=$1 NEW_USER=$(printenv "$2") NEW_PASSWORD=$(printenv "$3")
  OLD_URL=http://127.0.0.1:9100 OLD_USER=spare OLD_PASSWORD=only-inside-this-pod
  with_spare "$OLD_USER" "$OLD_PASSWORD"
}

with_spare() {
  export OLD_URL OLD_USER OLD_PASSWORD NEW_URL NEW_USER NEW_PASSWORD
  env -i HOME=/tmp GOMAXPROCS=2 PATH="$PATH" MINIO_ROOT_USER="$1" MINIO_ROOT_PASSWORD="$2" MINIO_BROWSER=off \
    "$(command -v minio || command -v silo)" server /to/buckets --address 127.0.0.1:9100 >/tmp/server.log 2>&1 &
  server=$!
  while sleep 10 && { read -r _ && read -r _ bytes; } <"/proc/$server/io"; do
    echo "progress: copied or compared $((bytes / 1048576)) MiB"
  done 2>/dev/null &
  sh -c "$(copy_objects)" >/tmp/copy.log 2>&1 || { tail -n 5 /tmp/server.log /tmp/copy.log && exit 1; }
  kill "$server"
  wait "$server" || true
  sync -f /to
  echo "result: $(tail -n 1 /tmp/copy.log)"
}
