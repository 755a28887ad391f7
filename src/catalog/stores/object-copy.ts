/** Copies the objects of one deployed store to another, whose disks have another format. */

/**
 * Lines of sh for a container of an image that has MinIO's client. They read OLD_URL, OLD_USER and OLD_PASSWORD, and
 * the same with NEW. They have no single quotes, and need only coreutils: MinIO's image has no grep, diff or xargs.
 */
export const objectCopy: readonly string[] = String.raw`set -e
export HOME=/tmp
reach() { printf "%s\n" "$3" "$4" | mc alias set "$1" "$2" >/dev/null && mc ls "$1" >/dev/null; }
tries=0
until reach old "$OLD_URL" "$OLD_USER" "$OLD_PASSWORD" && reach new "$NEW_URL" "$NEW_USER" "$NEW_PASSWORD"; do
  tries=$((tries + 1)); [ $tries -lt 60 ]; sleep 2
done
# MinIO answers before all of its members have joined, and would then keep the first objects on too few of them.
lacks_member() {
  case $(mc admin info "$1" 2>&1) in *", 0 drives offline"*) false ;; *" offline"*) true ;; *) false ;; esac
}
tries=0
while [ $tries -lt 60 ] && { lacks_member old || lacks_member new; }; do tries=$((tries + 1)); sleep 2; done
# A store that has just started may answer before it takes writes.
mc mirror --overwrite old new || { sleep 20; mc mirror --overwrite old new; }
# Read each object back from both stores, 200 at a time.
sum() {
  side=$1; shift
  for key; do shift; set -- "$@" "$side/$key"; done
  { mc cat "$@" </dev/null || echo "$side has failed"; } | sha256sum
}
compare() {
  [ $# = 0 ] || [ "$(sum old "$@")" = "$(sum new "$@")" ] ||
    { echo "The copy differs from the original, at $1 or one of the next objects." >&2; exit 1; }
}
mc find old >/tmp/paths
cut -d/ -f2- /tmp/paths >/tmp/keys
count=0; set --
while IFS= read -r key; do
  case $key in */) continue ;; */*) ;; *) continue ;; esac
  count=$((count + 1)); set -- "$@" "$key"
  [ $# -lt 200 ] || { compare "$@"; set --; }
done </tmp/keys
compare "$@"
echo "All $count objects have the same content in both stores."`.split("\n");
