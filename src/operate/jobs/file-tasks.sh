# shellcheck shell=bash
# These tasks run in a container, with the source at /from and the destination at /to.
set -euo pipefail
export LC_ALL=C

fail() {
  echo "$*"
  exit 1
}

# files FOLDER [TEST...]: `find`, without the folder that belongs to the file system.
files() { (cd "$1" && find . -ignore_readdir_race -mindepth 1 -path ./lost+found -prune -o "${@:2}"); }

# A checksum of all names and sizes.
listing() { files "$1" -type f -printf '%p %s\0' -o -printf '%p %y %l\0' | sort -z -S 32M | sha256sum | cut -c 1-32; }

# measure NAME: checks that /from can be read, and prints its KiB and its number of files. The store may be running,
# so files may vanish meanwhile.
measure() {
  local unreadable
  [[ -r /from && -x /from ]] || fail "user $(id -u) can't read $1."
  unreadable=$(files /from ! -type l ! -readable -exec test -e {} ';' -print -quit 2>/dev/null)
  [ -z "$unreadable" ] || fail "user $(id -u) can't read ${unreadable#./} in $1. Fix the file's owner."
  echo "$(du -sk /from 2>/dev/null | cut -f 1) $(files /from -printf . 2>/dev/null | wc -c)"
}

# fits NAME KIB FILES LIMIT: checks that this much fits into /to and into LIMIT KiB, with a tenth to spare.
fits() {
  local room inodes free_inodes
  type cp diff sort sha256sum tar >/dev/null
  touch /to/.trial || fail "user $(id -u) can't write to the new volume."
  rm /to/.trial
  read -r room inodes free_inodes < <(df -k --output=avail,itotal,iavail /to | tail -n 1)
  room=$((room < $4 ? room : $4))
  (($2 + $2 / 10 <= room)) ||
    fail "$1 needs $((($2 + $2 / 10) / 1024 + 1)) MiB, but the new volume only has $((room / 1024)) MiB free."
  [[ ! $inodes =~ ^[1-9] ]] || (($3 <= free_inodes)) ||
    fail "$1 has $3 files, but the new volume only has $free_inodes free inodes."
}

# Prints the microseconds that `copy` takes on /to for one MiB, and for one file.
copy_speed() (
  mkdir -p /to/.speed/{large,small,large.copy,small.copy}
  cd /to/.speed
  head -c 32M /dev/urandom >large/file
  head -c 1000K large/file | split -b 1K -a 3 - small/
  sync -f .
  for sample in large:32 small:1000; do
    start=$(date +%s%6N)
    copy_folder "$PWD/${sample%:*}" "$PWD/${sample%:*}.copy" >/dev/null
    echo $((($(date +%s%6N) - start) / ${sample#*:}))
  done | paste -s -d ' '
  cd ..
  rm -r .speed
)

# copy [as-store]: copies /from to /to, compares each byte and owner, and prints the listing. `as-store` says that this
# is the user of the store, who may become the owner of all files.
copy() {
  [ -z "$(files /to -print -quit)" ] || fail "the new volume is not empty."
  if [ -z "${1:-}" ] && ((EUID != 0)) && [ -n "$(files /from ! -uid "$EUID" -print -quit)" ]; then
    fail "user $EUID doesn't own all of the files, so the data store wouldn't be able to write to the copy."
  fi
  copy_folder /from /to "${1:-}"
}

# copy_folder FROM TO [as-store]
copy_folder() {
  local syncing
  files "$1" -prune -exec cp -a -t "$2" {} + >&2 &
  await_task $! copied "$@" || fail "copying the files failed."
  sync -f "$2" &
  syncing=$!
  diff -rq --no-dereference -x lost+found "$1" "$2" >&2 &
  await_task $! compared "$@" || fail "the copy differs from its source."
  if [ -z "${3:-}" ] || ((EUID == 0)); then
    [ "$(owners "$1")" = "$(owners "$2")" ] || fail "the copied files have different owners from the originals."
  fi
  wait "$syncing" || fail "couldn't write the copy to its disk."
  listing "$2"
}

owners() { files "$1" -printf '%p %U\0' | sort -z -S 32M | sha256sum; }

# await_task PID copied|compared FROM TO: waits for that process, and reports its progress on standard error.
await_task() {
  local status=0
  while (exec sleep 10 2>/dev/null); do
    total=${total:-$(du -sm "$3" | cut -f 1)}
    case $2 in
      copied) amount=$(du -sm "$4" | cut -f 1) ;;
      compared) read -r _ amount <"/proc/$1/io" && amount=$((amount >> 21)) ;; # It reads both sides.
    esac 2>/dev/null || continue
    echo "progress: $2 $amount of $total MiB" >&2
  done >/dev/null &
  wait "$1" || status=$?
  kill $! 2>/dev/null || true
  return "$status"
}

# pack PATTERN, unpack, digest FOLDER PATTERN: for a copy through a stream.
pack() { files /from -prune -name "$1" -print0 | tar -C /from --null -T - -cf -; }
unpack() { tar -C /to --no-same-owner -xf - && sync -f /to; }
digest() {
  { files "$1" -path "./$2" -printf '%p %y %l\n' && files "$1" -path "./$2" -type f -exec sha256sum {} +; } |
    sort -S 32M | sha256sum
}
