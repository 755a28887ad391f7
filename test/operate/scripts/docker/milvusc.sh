#!/bin/sh
# Stands in for milvusc. $BUILT has the files of the new program, and $SCRIPTS those of --script.
for last; do :; done
case $* in
  import*--check) exit "${DATA_AT_RISK:-0}" ;;
  *--stage*) mkdir -p "$last" && cp -R "$BUILT/." "$last" ;;
  *--check*) ! grep -qs 'by hand' compose.yaml || echo 'milvusc: compose.yaml: it was edited after milvusc wrote it' >&2; exit 1 ;;
  *--script*) mkdir -p "$(dirname "$last")" && cp "$SCRIPTS/${last##*/}" "$last" && [ "$1" = upgrade ] ;;
  *) cp -R "$BUILT/." . ;;
esac
