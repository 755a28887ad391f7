#!/bin/sh
# Stands in for `docker` and `podman`, for test/operate/scripts/backup/folder-backup.test.ts. A container is the folder $ENGINE_STATE/NAME,
# with the file `running` while it runs and its mounts below `root`. Each call is added to $ENGINE_STATE/log.
# The file `binds` has the host paths that a container mounts, and $ENGINE_STATE/collections what Milvus has.
# A container with the file `writes` mounts that volume. PROJECT-SERVICE+NAME has no labels but these two.
# $BEFORE_COPY, $BEFORE_COMPARE and $BEFORE_EXTRACT are commands that disturb a backup and a restore.
# $LOST_IMAGE is a name or an ID that the engine no longer knows.
state=$ENGINE_STATE
echo "${0##*/} $*" >>"$state/log"
case " $* " in *" ${LOST_IMAGE:-no image} "*) echo "No such image" >&2; exit 1 ;; esac
. "$STAND_INS/markers.sh"
case $1 in
  compose)
    echo "$PWD" >"$state/home"
    case $2 in
      config) printf '%s\n' "name: ${PROJECT:-shop}" services: "  standalone:" "    image: milvus" ;;
      stop | down) rm -f "$state/${PROJECT:-shop}"-*/running ;;
      up) cp -Rn "$state/new/." "$state" ;;
    esac ;;
  ps)
    case $last in volume=*)
      for one in "$state"/*/running; do ! grep -qsFx "${last#*=}" "${one%/*}/writes" || basename "${one%/*}"; done
      exit ;;
    esac
    service=${last##*=}
    case $* in *container-number*) ;; *) for one in "$state/${PROJECT:-shop}-$service"+*; do [ ! -d "$one" ] || echo "${one##*/}"; done ;; esac
    for one in "$state/${PROJECT:-shop}-$service"-[0-9]; do [ ! -d "$one" ] || echo "${one##*/}"; done ;;
  logs) cat "$state/$last/log" 2>/dev/null ;;
  exec) [ -e "$state/$3/running" ] && cat "$state/collections" ;;
  stop) rm -f "$state/$last/running" ;;
  start) : >"$state/$2/running"; echo x >>"$state/$2/starts" ;;
  container)
    case $4 in
      *Running*) [ -e "$state/$last/running" ] && echo true || echo false ;;
      *StartedAt*) cat "$state/$last/starts" 2>/dev/null || echo never ;;
      *Health*) echo "${HEALTH:-healthy}" ;;
      *.RW*) cat "$state/$last/writes" ;;
      *bind*) cat "$state/$last/binds" 2>/dev/null || true ;;
      *Mounts*) path=${4#*\"}; path=$state/$last/root${path%\"*}; [ ! -d "$path" ] || echo "$path" ;;
      '{{.Image}}') echo sha256:1 ;;
      *Image*) echo "${IMAGE:-milvusdb/milvus:v2.6.27}" ;;
    esac ;;
  run)
    [ "$3" != --mount ] || { [ -n "${ENGINE_HAS_PATHS:-}" ]; exit; }
    while [ "$1" != --entrypoint ]; do [ "$1" != --volumes-from ] || container=${2%:*}; shift; done
    program=$2
    shift 3
    [ "$1" != --extract ] || eval "${BEFORE_EXTRACT:-}"
    [ "$1" != --compare ] || eval "${BEFORE_COMPARE:-}"
    # Not every system has `timeout`.
    [ "$program" != timeout ] || { program=tar; shift 2; eval "${BEFORE_COPY:-}"; }
    for word; do
      shift
      case $word in /*) set -- "$@" "$state/$container/root$word" ;; --sparse) ;; *) set -- "$@" "$word" ;; esac
    done
    exec "$program" "$@" ;;
esac
