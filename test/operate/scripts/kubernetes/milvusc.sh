#!/bin/bash
# Stands in for `milvusc apply`: the test that listens on $STAND_IN_PORT runs it, and answers with its exit code.
[ "$1" = apply ] && shift || exit 2
exec 3<>"/dev/tcp/127.0.0.1/$STAND_IN_PORT"
printf '%s\0' "$PWD" "$(env)" milvusc "$@" "end of call" >&3
read -r status _ <&3 || exit
exit "$status"
