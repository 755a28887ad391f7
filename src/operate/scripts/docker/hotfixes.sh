# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Hotfixes: what the containers have, and the files do not
#
# Each container is compared with one that Compose has just made from the files. Compose's own hash would not do: it
# misses `docker update`, and changes with the folder and with the version of Compose.

# find_hotfixes OLD [NEW]: both run Compose. Prints each setting that is neither as in the old file nor as in the new one.
find_hotfixes() (
  [ "${OVERWRITE:-}" != 1 ] && [ -z "$is_unfinished" ] || return 0
  [ -z "$edited" ] || echo "  ${edited#milvusc: }"

  names=$(services_in "$1")
  new_names=$([ -z "${2:-}" ] || services_in "$2")
  for service in $names; do
    ids=$(containers_of "$service")
    [ -n "$ids" ] || continue
    service_settings "$1" "$service" >"$work/old.settings"
    cp "$work/old.settings" "$work/new.settings"

    for id in $ids; do
      container_settings "$id" >"$work/running.settings"
      ! cmp -s "$work/running.settings" "$work/old.settings" || continue
      ! echo "$new_names" | grep -qFx "$service" || service_settings "$2" "$service" >"$work/new.settings"
      compare_settings "$service"
    done
  done
)

# refuse_hotfixes LINES
refuse_hotfixes() {
  [ -z "$1" ] ||
    abort "The running cluster differs from the generated files. The last step would undo these differences:" "$1" \
    "If they are hotfixes, add them to the cluster file, build, and generate the script or plan again." \
    "If the files are newer than the containers, apply them first. To continue anyway, run: export OVERWRITE=1"
}

# service_settings COMPOSE SERVICE: the container need not start, for example if its image has no `true`.
service_settings() (
  probe=$("$1" run -d --no-deps --label "milvusc.helper=$project" --entrypoint true "$2" </dev/null 2>"$work/errors") ||
    probe=$(labelled helper)
  probe=$(id_in "$probe")
  [ -n "$probe" ] || abort "$(cat "$work/errors")" "Docker couldn't create a container for service $2."
  container_settings "$probe"
  remove_helper "$probe"
)

# container_settings ID: prints `NAME=VALUE`. It leaves out the variables that depend on who runs Docker, and Podman's own.
container_settings() (
  settings=$(docker container inspect --format 'image={{.Config.Image}}
memory limit={{.HostConfig.Memory}}
memory reservation={{.HostConfig.MemoryReservation}}
CPU limit={{.HostConfig.NanoCpus}}
CPU quota={{.HostConfig.CpuQuota}}
{{range .Config.Env}}variable {{json .}}{{println}}{{end}}' "$1")
  printf '%s\n' "$settings" | sed 's/^variable "/variable /' | grep -viE '^variable ([a-z]*_proxy|home|hostname|term)=' | sort
)

# compare_settings SERVICE: shows no value of a variable, which may be a password.
compare_settings() {
  awk -F = -v service="$1" '
    function shown(name, value) {
      if (value == 0) return "not set"
      return name ~ /^memory/ ? value / 1048576 " MiB" : name == "CPU limit" ? value / 1e9 : value
    }
    { names[$1] = 1; values[side, $1] = substr($0, length($1) + 2) }
    END {
      for (name in names) {
        now = values["running", name]
        if (now == values["old", name] || now == values["new", name]) continue
        if (name ~ /^variable /) print "  " service ": " name " differs"
        else if (values["new", name] == 0) print "  " service ": " name " is " shown(name, now) ",",
          "but is not set in the files"
        else print "  " service ": " name " is " shown(name, now) ",",
          "but the files have " shown(name, values["new", name])
      }
    }' side=running "$work/running.settings" side=old "$work/old.settings" side=new "$work/new.settings" >"$work/hotfixes"
  sort "$work/hotfixes"
}
