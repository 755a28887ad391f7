#!/bin/bash
# Stands in for kubectl: hands its call to the test that listens on $STAND_IN_PORT, and prints the answer.
input=
case " $* " in *" -f - "* | *" -i "*"unpack ") input=$(cat) ;; esac
exec 3<>"/dev/tcp/127.0.0.1/$STAND_IN_PORT"
printf '%s\0' "$PWD" "$input" "$@" "end of call" >&3
read -r status size <&3 || exit
LC_ALL=C read -r -N "$size" answer <&3
printf %s "$answer" >&$((status + 1))
exit "$status"
