# The part of the stand-ins for Docker that has faults, and the containers of the lock. It is sourced with the arguments
# of a request, and exits if it has answered. Each container is a folder in $MARKERS, with a file for each label.
#
# The commands in $FAULT run once, before the request number $AT, or before the first one that matches the pattern $ON.
# `exit 1` refuses that request, and `lose=1` carries it out and loses its answer.
if [ -n "${FAULT:-}" ]; then
  count=0
  [ ! -e "$COUNTER" ] || read -r count <"$COUNTER"
  if [ "$count" != done ]; then
    echo $((count + 1)) >"$COUNTER"
    case "$*" in ${ON:-}) AT=$count ;; esac
    if [ "$count" = "${AT:-}" ]; then
      echo done >"$COUNTER"
      fault=$FAULT lose=
      unset FAULT AT ON
      eval "$fault" </dev/null >&2
      [ -z "$lose" ] || { "$0" "$@" >/dev/null; exit 1; }
    fi
  fi
fi

refuse() { echo "Error response from daemon: $*" >&2; exit 1; }

last= name=
for word; do
  case $last:$word in
    --volumes-from:c0*) [ -d "$MARKERS/$word" ] || refuse "No such container: $word" ;;
    --name:*) name=$word ;;
  esac
  last=$word
done

case $1:$last in
  create:*)
    for other in "$MARKERS"/*/"name=$name"; do [ ! -e "$other" ] || refuse "Conflict. The name $name is in use"; done
    id=$(printf c0%06x $$)ffff
    mkdir -p "$MARKERS/$id"
    cd "$MARKERS/$id" || exit
    : >"name=$name"
    for word; do
      case $word in milvusc.lock=* | milvusc.unfinished=*) : >"label=$word" ;; *:/kept/*) : >"volume=${word%%:*}" ;; esac
      case $word in milvusc.*) printf '%s\n' "${word#*=}" >"${word%%=*}" ;; esac
    done
    echo "$id"
    exit ;;
  ps:label=milvusc.*)
    for one in "$MARKERS"/*; do [ ! -e "$one/$last" ] || echo "${one##*/}"; done
    exit ;;
  container:c0*)
    [ -d "$MARKERS/$last" ] || refuse "No such container: $last"
    label=${4#*\"}
    cat "$MARKERS/$last/${label%\"*}" 2>/dev/null
    exit 0 ;;
  rm:c0*) exec rm -r "${MARKERS:?}/$last" ;;
  image:* | pull:*) case $last in ${MISSING_IMAGE:-}) refuse "manifest unknown" ;; esac; exit ;;
esac
