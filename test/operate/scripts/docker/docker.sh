#!/bin/sh
# Stands in for Docker with a cluster in it. Each volume is a folder in $VOLUMES with a file `rows`, and $VOLUMES/rows
# has all rows that clients wrote. The container of a service is the file $SERVICES/PROJECT.SERVICE, with its volume,
# state, image, last start and memory. The stand-in reads the lines `#= …` to which machine.ts reduces Compose files. The tasks of
# helpers really run, after the commands in $IN_HELPER. What would lose rows is written to $VOLUMES/lost.
# The override file is a list of further services. PROJECT.SERVICE+NAME is a container with only these two labels.
. "$STAND_INS/markers.sh"

lost() { echo "LOST: $*" >>"$VOLUMES/lost"; }
load() { read -r volume status image start memory <"$SERVICES/$1"; }

compose() {
  yaml= override=
  while :; do
    case $1:$2 in
      --file:*override*) override=$2 ;;
      --file:*) yaml=$2 ;;
      --project-*) ;;
      *) break ;;
    esac
    shift 2
  done
  [ -n "$yaml" ] || yaml=compose.yaml override=compose.override.yaml
  [ -e "$yaml" ] || exit 1
  services= mounted= names= added=
  [ ! -e "$override" ] || read -r added <"$override"
  while read -r mark key value; do
    case $mark$key in
      Therollback) exit 1 ;;
      '#=project') project=$value ;;
      '#=image') wanted=$value ;;
      '#=memory') limit=$value ;;
      '#=data') data=$value ;;
      '#='*) services="$services $key:$value" names="$names $key"; case " $* " in *" $key "*) mounted=$value ;; esac ;;
    esac
  done <"$yaml"
  chosen=
  for name in $names $added; do case " $* " in *" $name "*) chosen="$chosen $name" ;; esac; done
  chosen=${chosen:-$names $added}
  case $* in *--remove-orphans*) for id in "$SERVICES/$project".*; do case " $names $added " in *" ${id##*.} "*) ;; *) rm "$id" ;; esac; done ;; esac
  case $1 in up) for name in $added; do case " $chosen " in *" $name "*) echo "none running app $$" >"$SERVICES/$project.$name" ;; esac; done ;; esac
  case $* in
    config) echo "name: $project" ;;
    'config --images'*) echo "$wanted" ;;
    'config --services') printf '%s\n' $names $added ;;
    stop*) for name in $chosen; do stop "$project.$name"; done ;;
    'ps -q'*) for name in $chosen; do list "compose.project=$project" "compose.service=$name" oneoff=False; done ;;
    down*) for name in $chosen; do rm -f "$SERVICES/$project.$name"; done ;;
    *'rm -f /data/is') echo >"$VOLUMES/record" ;;
    run*data-check) check_record ;;
    run*--entrypoint*) mkdir -p "$VOLUMES/$mounted"; settings "$wanted" "$limit" >"$TMPDIR/probe"; echo "Recreate (data will be lost)?probe:$mounted" ;;
    exec*) cp "$VOLUMES/$mounted/rows" "$VOLUMES/snapshot" ;;
    run*etcdutl*) [ ! -e "$VOLUMES/$mounted/rows" ] && cp "$VOLUMES/snapshot" "$VOLUMES/$mounted/rows" ;;
    'run -d'*) : >"$VOLUMES/$mounted.started" ;;
    'up --no-start'*) create ;;
    'up -d --wait' | 'up -d --wait --no-recreate '*) check_record && echo "$data" >"$VOLUMES/record" && start ;;
    'up -d '*) ;;
    *) refuse "the stand-in lacks: compose $*" ;;
  esac
}

stop() { [ ! -e "$SERVICES/$1" ] || { load "$1"; echo "$volume exited $image $start $memory" >"$SERVICES/$1"; }; }
settings() { printf '%s\n' "image=$1" "memory limit=$2"; }

create() {
  for one in $services; do
    id=$project.${one%:*} volume=
    [ ! -e "$SERVICES/$id" ] || load "$id"
    [ "$volume $image $memory" = "${one#*:} $wanted $limit" ] || echo "${one#*:} created $wanted never $limit" >"$SERVICES/$id"
  done
}

check_record() {
  read -r record <"$VOLUMES/record"
  [ "${record:-$data}" = "$data" ]
}

# Each start looks for all rows, and then writes another one. A row is the minor version of the Milvus that wrote it.
start() {
  read -r rows <"$VOLUMES/rows"
  row=${wanted#*:v2.} row=${row%.*}
  # A rollback gives up the rows of the newer version, and only those.
  [ "$row" = 6 ] || rows=${rows%%6*}
  for one in $services; do
    at=${one#*:} has=
    [ ! -e "$VOLUMES/$at/rows" ] || read -r has <"$VOLUMES/$at/rows"
    [ "$has" = "$rows" ] || lost "$at has '$has', not '$rows'"
    [ -d "$VOLUMES/$at" ] || mkdir "$VOLUMES/$at"
    echo "$rows$row" >"$VOLUMES/$at/rows"
    echo "$at running $wanted $$ $limit" >"$SERVICES/$project.${one%:*}"
  done
  echo "$rows$row" >"$VOLUMES/rows"
}

list() {
  project='*' service='*' mounting='*' states=running lookalikes='+*'
  for word; do
    case $word in
      --all | -a*) states='*' ;;
      *compose.project=*) project=${word##*=} ;;
      *compose.service=*) service=${word##*=} ;;
      *oneoff=False | *container-number) lookalikes= ;;
      volume=*) mounting=${word#*=} ;;
    esac
  done
  cd "$SERVICES" || exit
  for id in $project.$service ${lookalikes:+$project.$service$lookalikes}; do
    case $id in *+*) [ -n "$lookalikes" ] || continue; labels=${id%.*}/ ;; *) labels="${id%.*}/False ${id#*.}" ;; esac
    [ -e "$id" ] && load "$id" || continue
    case $volume:$status in $mounting:$states) case $last in *Label*) echo "$id $labels" ;; *) echo "$id" ;; esac ;; esac
  done
}

helper() {
  paths=
  while [ $# -gt 1 ]; do
    case $1 in
      -e) export "$2" ;;
      -v)
        mount=${2%:ro} folder=$VOLUMES/${2%%:*}
        [ -d "$folder" ] || mkdir "$folder"
        paths="$paths s,${mount#*:}\\b,$folder,g;" ;;
    esac
    shift
  done
  exec bash --norc -c "sync() { :; }; ${IN_HELPER:-:}; $(printf '%s\n' "$1" | sed "$paths")"
}

case $* in
  compose*) shift; compose "$@" ;;
  ps*) list "$@" ;;
  container*image=*probe:*) cat "$TMPDIR/probe" ;;
  container*probe:*) echo "${last#probe:}" ;;
  container*)
    load "$last" || exit
    case $4 in image=*) settings "$image" "$memory" ;; *Mounts*) echo "$volume" ;; *Image*) echo "$image" ;; *StartedAt*) echo "$start" ;; *) echo "$status:healthy" ;; esac ;;
  run*'mc mirror'*) for one in "$VOLUMES"/*.started; do cp "$VOLUMES/snapshot" "${one%.started}/rows"; done ;;
  run*copy.db | rm*probe:* | 'network ls'*) ;;
  run*) helper "$@" ;;
  stop*) stop "$last" ;;
  rm*) rm "$SERVICES/$last" ;;
  'volume ls --quiet') ls "$VOLUMES" ;;
  'volume create'*) mkdir "$VOLUMES/$last"; printf '%s\n' "$@" >"$VOLUMES/$last/labels" ;;
  'volume inspect'*) label=${4#*\"}; sed -n "s/^${label%\"*}=//p" "$VOLUMES/$last/labels" ;;
  'volume ls --quiet --filter'*) cd "$VOLUMES" && grep -lsFx "${last#label=}" -- */labels | cut -d / -f 1 ;;
  'volume ls'*) cd "$VOLUMES" && for one in "${4##*=}"_*; do [ ! -d "$one" ] || echo "volume $one"; done ;;
  'volume rm'*)
    for one in "$MARKERS"/*/"volume=$last"; do [ ! -e "$one" ] || refuse "volume is in use"; done
    [ -z "$(list --all "volume=$last")" ] || refuse "volume is in use"
    rm -rf "${VOLUMES:?}/$last" ;;
  exec*) ;;
  *) refuse "the stand-in lacks: $*" ;;
esac
