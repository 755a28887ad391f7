# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Hotfixes: what the cluster has, and the files do not

# check_drift OLD NEW: both are folders of files. Fails if applying NEW would change a field that is not as in OLD.
check_drift() (
  [ "${OVERWRITE:-}" != 1 ] && [ "$installer" != parent ] || return 0
  release=none
  [ "$installer" != helm ] || release=$(find_release)
  drift=$([ "$release" = none ] || changed_values "$1" "$2"; changed_objects "$1" "$2" "$release")
  [ -z "$drift" ] ||
    fail "the running cluster differs from the generated files. Applying them would undo these differences:" "$drift" \
    "If they are hotfixes, add them to the cluster file, build, and generate the script or plan again." \
    "If the files are newer than the cluster, apply them first. To continue anyway, run: export OVERWRITE=1"
)

# changed_values OLD NEW: finds `helm upgrade --set`, or a colleague's files.
changed_values() (
  helm get values "$instance" --namespace "$namespace" -o json >"$work/values.json"
  grep -q '{' "$work/values.json" || echo '{}' >"$work/values.json"
  values_in "$work/values.json" >"$work/installed.fields"
  values_in "$1/values.yaml" ${passwords:+"$passwords"} >"$work/old.fields"
  values_in "$2/values.yaml" ${passwords:+"$passwords"} >"$work/new.fields"
  compare_fields "$work/installed.fields"
)

# values_in FILE...: merges them as Helm does, and prints their fields.
values_in() (
  values='{"apiVersion": "v1", "kind": "values"}'
  for file; do
    values=$(printf '%s\n' "$values" | kubectl patch --local -f - --type merge --patch-file "$file" -o json)
  done
  printf '%s\n' "$values" | fields_of_json
)

# changed_objects OLD NEW RELEASE: finds `kubectl edit`, `scale` and `set`, or a colleague's `kubectl apply`.
changed_objects() (
  objects_in "$1" "$3" >"$work/old.yaml"
  objects_in "$2" none >"$work/new.yaml"
  fields_in "$work/old.yaml" >"$work/old.fields"
  fields_in "$work/new.yaml" >"$work/new.fields"
  names=$(cut -d ' ' -f 1 "$work/old.fields" | sort -u)
  # shellcheck disable=SC2086 # One word for each object.
  kube get $names --ignore-not-found -o json >"$work/installed.json"
  fields_in "$work/installed.json" >"$work/installed.fields"
  # kubectl removes the fields that its last apply has set, if the files lack them.
  in_format "$work/installed.json" \
    'jsonpath={.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}' >"$work/applied.json"
  fields_in "$work/applied.json" >"$work/applied.fields"
  compare_fields "$work/applied.fields"
)

# objects_in FOLDER RELEASE: with a release, the chart's objects are those that Helm has installed.
objects_in() (
  case $installer:$2 in
    manifests:*) kubectl kustomize "$1"; return ;;
    operator:*)
      echo '{}' >"$work/no-passwords"
      kubectl patch --local -f "$1/milvus.yaml" --type merge --patch-file "${passwords:-$work/no-passwords}" -o yaml
      ;;
    helm:none) render_chart "$chart_version" "$1" ;;
    *) helm get manifest "$instance" --namespace "$namespace" ;;
  esac
  for file in "$1/network-policies.yaml" "$1/services.yaml" "$1/start-script.yaml"; do
    [ ! -e "$file" ] || { echo --- && cat "$file"; }
  done
)

# in_format FILE FORMAT
in_format() { [ ! -s "$1" ] || kubectl patch --local -f "$1" --type merge -p '{}' -o "$2"; }

fields_in() (
  json=$(in_format "$1" json)
  printf '%s\n' "$json" | fields_of_json
)

# Reads kubectl's JSON, and prints `OBJECT FIELD<tab>VALUE`. An item of a list goes by its name, if it has one.
fields_of_json() {
  awk '
    function add(field, value) { fields[++n] = field; values[n] = value }
    function print_object(i) {
      compared = "values|Deployment|StatefulSet|Milvus|ConfigMap|Service|CronJob|NetworkPolicy|HorizontalPodAutoscaler"
      if (kind !~ ("^(" compared ")$")) return
      for (i = 1; i <= n; i++)
        if (kind == "values" || fields[i] ~ /^\.(spec|data)\./)
          print tolower(kind) (kind == "values" ? "" : "/" name) " " substr(fields[i], 2) "\t" values[i]
    }
    { line = $0; sub(/^ +/, "", line); sub(/,$/, "", line) }
    line == "" { next }
    line == "}" || line == "]" {
      # Only the named lists of built-in kinds are merged. All others are replaced, so an added item would be lost.
      if (isList[depth] && (!hasNames[depth] || kind == "Milvus")) add(path[depth] ".length", count[depth])
      if (isList[depth - 1] && names[depth] != "") {
        hasNames[depth - 1] = 1
        for (i = first[depth]; i <= n; i++)
          fields[i] = path[depth - 1] "[" names[depth] "]" substr(fields[i], length(path[depth]) + 1)
      }
      if (--depth == 0) { print_object(); n = 0 }
      next
    }
    depth == 0 { field = ""; value = line }
    depth > 0 && isList[depth] { field = path[depth] "[" (count[depth]++) "]"; value = line }
    depth > 0 && !isList[depth] {
      at = index(line, "\": "); key = substr(line, 2, at - 2); field = path[depth] "." key; value = substr(line, at + 3)
    }
    value == "{" || value == "[" {
      path[++depth] = field; isList[depth] = value == "["; first[depth] = n + 1
      count[depth] = hasNames[depth] = 0; names[depth] = ""
      next
    }
    value == "null" || value == "{}" || value == "[]" { next }
    {
      gsub(/^"|"$/, "", value)
      if (field == ".kind") kind = value
      if (field == ".metadata.name") name = value
      if (field == path[depth] ".name") names[depth] = value
      if (value != "" || kind == "values") add(field, value)
    }'
}

# compare_fields APPLIED: prints each field that is neither as in the old files nor as in the new ones.
# Other checks compare sizes and classes of PVCs. Values are shown only for fields that are never passwords.
compare_fields() {
  awk -F '\t' "$(quantity_function)"'
    function normal(field, value) {
      if (field ~ /(cpu|memory|storage|sizeLimit|averageValue)$/ && value ~ /^[0-9.]+[mkKMGTP]?i?$/)
        return sprintf("%.3f", quantity(value))
      # Kubernetes leaves these out of its objects.
      return field !~ /^values / && (value == "false" || value == "0") ? "" : value ""
    }
    # If only the new files set such a field, its present value may be that of Kubernetes or of the operator.
    function mayHaveDefault(field) {
      return field ~ / spec\.dependencies\./ || field !~ /\.resources\.|\.env\[| data\./
    }
    function shown(value) { return value == "" ? "not set" : value }
    { object = $1; sub(/ .*/, "", object); owner[$1] = object }
    side == "installed" { installed[$1] = $2; exists[object] = 1; next }
    side == "old" { old[$1] = $2 }
    side == "new" { new[$1] = $2 }
    side == "new" && mayHaveDefault($1) { next }
    { fields[$1] = 1 }
    END {
      for (field in fields) {
        if (!exists[owner[field]] || field ~ /^configmap\/data-check |annotations\.checksum\//) continue
        if (field ~ /(persistence|volumes|volumeClaimTemplates).*(size|storage|storageClass(Name)?)$/) continue
        # An autoscaler owns these counts: see held_replicas.
        if (field ~ /\.replicasHeldFor$/ || (field ~ /^values .*\.replicas$/ && installed[field "HeldFor"] != "")) continue
        if (field ~ / spec\.replicas$/ && new[field] == "" && old[field] != "") continue
        now = normal(field, installed[field])
        if (now == normal(field, old[field]) || now == normal(field, new[field])) continue
        isHarmless = field ~ /\.(cpu|memory|image|tag|replicas|m..Replicas|replicaCount|enabled|type|length)$/
        if (!isHarmless) print "  " field " differs"
        else if (new[field] == "") print "  " field " is " shown(installed[field]) ", but is not set in the files"
        else print "  " field " is " shown(installed[field]) ", but the files have " new[field]
      }
    }' side=installed "$work/installed.fields" side=applied "$1" \
    side=old "$work/old.fields" side=new "$work/new.fields" >"$work/drift"
  sort "$work/drift"
}
