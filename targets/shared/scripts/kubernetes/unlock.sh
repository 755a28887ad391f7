# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# delete_version API RESOURCES/NAME UID VERSION [PROPAGATION]: the server refuses this if the object has been replaced
# or changed. `kubectl delete` can say so only with --raw.
delete_version() (
  case $1 in */*) api=apis/$1 ;; *) api=api/$1 ;; esac
  path=$(raw_path "/$api/namespaces/$namespace/$2" "$3") || exit
  printf '{"preconditions": {"uid": "%s", "resourceVersion": "%s"}, "propagationPolicy": "%s"}' \
    "$3" "$4" "${5:-Background}" | kube delete --raw "$path" -f - >/dev/null
)

# Deletes the lock if this run holds it. The lock of an unfinished job stays, for the next run of that job.
release_lock() (
  [ -n "${run:-}" ] || return 0
  lock=$(read_lock '{.data.run}|{.metadata.uid}|{.metadata.resourceVersion}|{.data.unfinished}') || exit
  IFS='|' read -r holding uid version unfinished <<END
$lock
END
  [ "$holding" = "$run" ] || return 0
  if [ -n "$unfinished" ]; then
    write_lock "$version" run ''
  else
    delete_version v1 "configmaps/milvusc-lock-$instance" "$uid" "$version"
  fi
)
