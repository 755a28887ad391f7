# shellcheck shell=sh
# ---- The Compose file of an application that includes ours

# find_includer FOLDER: prints the nearest file that includes FOLDER/compose.yaml, or fails. One folder up, it may have
# any name.
find_includer() (
  own=$1 parent=$1
  while [ -n "$parent" ]; do
    parent=${parent%/*}
    set -- "$parent"/compose.y*ml "$parent"/docker-compose.y*ml "$parent"/*compose.override.y*ml
    [ "$parent" != "${own%/*}" ] || set -- "$@" "$parent"/*.y*ml
    for file; do
      { [ -f "$file" ] && grep -qsE '^[^#]*include"?:' "$file"; } || continue
      case $(sed 's/^#.*//; s/ #.*//' "$file" | tr "\"'[," '    ' | sed 's| \./| |g') in
        *" ${own#"$parent"/}/compose.yaml"*) printf '%s\n' "$file" && exit ;;
      esac
    done
  done
  exit 1
)

# name_for_compose FILE: prints its name, unless Compose reads it without --file.
name_for_compose() {
  case ${1##*/} in
    '' | compose.y*ml | docker-compose.y*ml | *compose.override.y*ml) ;;
    *) grep -qs "^[^#]*COMPOSE_FILE=.*${1##*/}" "${1%/*}/.env" || printf '%s\n' "${1##*/}" ;;
  esac
}
