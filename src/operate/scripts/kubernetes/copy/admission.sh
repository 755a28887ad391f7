# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Whether Kubernetes will accept the later requests

# try_objects OBJECTS [REPLACED...]: applies this YAML, or this output of Helm, as a dry run. The script deletes the
# REPLACED objects first, such as statefulset/etcd or statefulset/*, so those are tried as new ones.
try_objects() (
  objects=$1 option=
  shift
  if printf '%s\n' "$objects" | grep -x MANIFEST: >/dev/null; then
    objects=$(printf '%s\n' "$objects" | sed '1,/^MANIFEST:$/d; /^NOTES:$/,$d')
  fi
  # Not all objects of the chart name their namespace.
  [ "$installer" != helm ] || option=--namespace=$namespace
  printf '%s\n---\n' "$objects" | awk -v replaced=" $* " -v folder="$work" '
    /^[a-z]/ { section = $1 }
    /^kind: / { kind = tolower($2) }
    /^  name: / && section == "metadata:" { name = $2; gsub(/["\047]/, "", name) }
    { text = text $0 "\n" }
    /^---/ {
      isNew = index(replaced, " " kind "/" name " ") || index(replaced, " " kind "/* ")
      if (kind) printf "%s", text > (folder (isNew ? "/replaced.yaml" : "/applied.yaml"))
      text = kind = ""
    }'
  [ ! -e "$work/applied.yaml" ] ||
    errors=$(kubectl apply ${option:+"$option"} --dry-run=server --validate=false \
      -f "$work/applied.yaml" 2>&1 >/dev/null) ||
    # kubectl prints each refused patch before the reason.
    fail "Kubernetes would reject the generated files:" \
      "$(printf '%s\n' "$errors" | sed '/error when applying patch:$/,/^Name: /d; /^Warning:/d')" \
      "If they are older than the cluster, update this checkout. If they include another change, apply that first."
  [ ! -e "$work/replaced.yaml" ] || try_creation "the new objects" kube create --validate=false -f "$work/replaced.yaml"
)

# try_creation WHAT COMMAND...: a dry run for objects that replace others, which still take up their names and quota.
try_creation() (
  what=$1
  shift
  errors=$("$@" --dry-run=server 2>&1 >/dev/null) && return 0
  # The lines of a login helper come before kubectl's first error.
  answer=$(printf '%s\n' "$errors" | awk '/^(Error from server|error[: ]|The .* (invalid|refused)|Unable to connect)/, 0')
  others=$(printf '%s\n' "${answer:-${errors:-no answer}}" | sed '/^Warning:/d; /(AlreadyExists)/d; /: exceeded quota: /d')
  [ -z "$others" ] || fail "Kubernetes would reject $what:" "$others"
)

# try_restart WORKLOAD...: a LimitRange or a policy may be newer than their pods, and refuse the next ones.
try_restart() (
  for workload; do
    field "$workload" 'apiVersion: v1
kind: Pod
metadata:
  generateName: {.metadata.name}-
  labels: {.spec.template.metadata.labels}
  annotations: {.spec.template.metadata.annotations}
  ownerReferences:
  - apiVersion: apps/v1
    kind: {.kind}
    name: {.metadata.name}
    uid: {.metadata.uid}
    controller: true
spec: {.spec.template.spec}' >"$work/pod.yaml"
    volumes=$(field "$workload" '{range .spec.volumeClaimTemplates[*]}name: {.metadata.name}, {end}')
    pod=$(kubectl patch --local -f "$work/pod.yaml" -o json -p "spec: {${volumes:+volumes: [$volumes]}}")
    try_creation "the next pod of $workload, so it couldn't start again" create_object "$pod" --validate=false
  done
)

# need_pvcs COUNT SIZE CLASS: notes for check_quota that so many will be created, or deleted if COUNT is negative.
need_pvcs() {
  for scope in "" "$3.storageclass.storage.k8s.io/"; do
    printf '%s\n' "${scope}persistentvolumeclaims $1 1" "${scope}requests.storage $1 $2"
  done >>"$work/needs"
}

# need_pods COUNT POD: the same for pods like this one.
need_pods() (
  echo "pods $1 1" >>"$work/needs"
  lines=$(for key in requests.cpu requests.memory requests.ephemeral-storage limits.cpu limits.memory \
    limits.ephemeral-storage; do printf '%s' "$key $1 {.resources.$key}{'\n'}"; done)
  field "pod/$2" "{range .spec.containers[*]}$lines{end}" >>"$work/needs"
)

# A dry run tries one object at a time, so the script adds up what all need.
check_quota() (
  [ -e "$work/needs" ] || return 0
  # shellcheck disable=SC2016 # These are variables of the template.
  quotas=$(list_if_allowed resourcequotas -o go-template='{{range $q := .items}}
{{if not (or .spec.scopes .spec.scopeSelector)}}
{{range $key, $hard := .status.hard}}quota {{$q.metadata.name}} {{$key}} {{$hard}} {{index $q.status.used $key}}
{{end}}{{end}}{{end}}')
  lacking=$(echo "$quotas" | cat "$work/needs" - | awk "$(quantity_function)"'
    $1 != "quota" { sum[$1] += $2 * quantity($3); if (sum[$1] > peak[$1]) peak[$1] = sum[$1]; next }
    { key = $3; sub(/^count\//, "", key); more = peak[key] + peak["requests." key] }
    more > 0 && more > quantity($4) - quantity($5) + 0.0001 {
      if (more > 1048576) more = sprintf("%.0fMi", more / 1048576)
      print "  ResourceQuota " $2 " allows " $4 " of " $3 ".",
        "Including the spare PVCs, " $5 " is in use, and this step needs " more " more."
    }')
  [ -z "$lacking" ] || fail "a quota in namespace $namespace is too small. Raise it:" "$lacking"
)

# A function of awk, for quantities such as 10Gi and 500m.
quantity_function() {
  echo 'function quantity(text) {
    power = match(text, /[numkKMGTPE]i?$/) ? index("num KMGTPE", substr(text, RSTART, 1)) - 4 : 0
    if (text ~ /k$/) power = 1
    value = (power ? substr(text, 1, RSTART - 1) : text) + 0
    for (; power < 0; power++) value /= 1000
    for (; power > 0; power--) value *= (text ~ /i$/ ? 1024 : 1000)
    return value
  }'
}

kibibytes() { echo "$1" | awk "$(quantity_function)"' { printf "%.0f\n", quantity($0) / 1024 }'; }
