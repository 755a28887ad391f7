# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Checks before Milvus stops, and before the data of its stores is copied into spare PVCs

# fail MESSAGE [LINE...]: ends the script.
fail() {
  printf 'error: %s\n' "$1" >&2
  shift
  [ $# = 0 ] || printf '%s\n' "$@" >&2
  exit 1
}

# All commands go to one context, also if you switch to another while the script runs.
# KUBERC=off ignores your preferences for kubectl, which could make `delete` ask for confirmation.
kubectl() { KUBERC=off command kubectl --context "$context" "$@"; }
kube() { kubectl --namespace "$namespace" "$@"; }

# field OBJECT JSONPATH: prints nothing if the object does not exist.
field() { kube get "$1" --ignore-not-found -o jsonpath="$2"; }

# list_if_allowed KIND OPTION...: without the right to list them, says so on standard error, and prints nothing.
list_if_allowed() {
  kube get "$@" 2>"$work/refusal" && return 0
  grep -q -e '(Forbidden)' -e "doesn't have a resource type" "$work/refusal" || fail "$(cat "$work/refusal")"
  echo "Not checked: $1 (you can't list them in this cluster)." >&2
}

# check_access [PROGRAM...]: chooses the context, and checks programs and rights.
check_access() {
  for program in kubectl awk "$@"; do
    (unset -f "$program" && command -v "$program" >/dev/null) || fail "this script needs $program on the PATH."
  done
  context=${CONTEXT:-$(command kubectl config current-context 2>/dev/null || true)}
  export HELM_KUBECONTEXT="$context"
  echo "Context: ${context:-none}. Namespace: $namespace."
  if [ -t 0 ] && [ -z "${CONTEXT:-}" ]; then
    printf 'Is that the right cluster? [y/N] '
    read -r answer
    case $answer in y | Y | yes) ;; *) fail "nothing was changed. Choose the cluster with CONTEXT=NAME." ;; esac
  fi
  kubectl version --request-timeout=30s >/dev/null ||
    fail "the Kubernetes cluster in context $context isn't responding."
  need_rights list,watch,create,delete:pods get:pods/log list,watch,create,patch,delete:persistentvolumeclaims \
    list,watch,patch:deployments list,watch,create,patch,delete:statefulsets get,create,patch,delete:configmaps \
    ${operator:+get,patch:milvuses.milvus.io}
}

# need_rights VERB,VERB:RESOURCE[/SUBRESOURCE]...
need_rights() (
  # An administrator needs one request, not dozens.
  if kube auth can-i --quiet '*' '*'; then return 0; fi
  missing=
  for right; do
    resource=${right#*:}
    case $resource in */*) part=${resource#*/} ;; *) part= ;; esac
    for verb in $(echo "${right%:*}" | tr , ' '); do
      kube auth can-i --quiet "$verb" "${resource%/*}" --subresource="$part" || missing="$missing, $verb $resource"
    done
  done
  [ -z "$missing" ] || fail "you need these permissions in namespace $namespace (context $context): ${missing#, }."
)

# Checks that Milvus is here, and that nothing would start it again. Sets $managers to what deploys it from Git.
check_milvus() {
  names=$(milvus_workloads)
  [ -n "$names" ] || fail "there is no Milvus cluster named $instance in namespace $namespace (context $context)." \
    "Choose the cluster with CONTEXT=NAME."
  check_workloads
  managers=$(managers_of_milvus)
  scalers=$(scalers_of_milvus)
  [ -z "$managers$scalers" ] || [ "${SUSPENDED:-}" = 1 ] ||
    fail "something would restart Milvus while the data is being copied. Suspend it:" \
      ${managers:+"$managers"} ${scalers:+"$scalers"} \
      "Then run the script again with SUSPENDED=1 set."
}

# Checks that no backup is running, and with a dry run that Milvus could start again.
check_restart() (
  names=$(milvus_workloads)
  # shellcheck disable=SC2086 # One word for each workload.
  try_restart $names
  pods=$(milvus_pods)
  [ -n "$pods" ] || return 0
  backups=$(list_if_allowed cronjobs -l "app.kubernetes.io/instance=$instance" \
    -o jsonpath='{range .items[*]}{.metadata.name} {.status.active[*].name}{"\n"}{end}')
  echo "$backups" | while read -r name jobs; do
    case " ${own_backups:-} " in *" $name "*) ;; *) continue ;; esac
    [ -z "$jobs" ] || fail "a backup is running, and stopping Milvus would make it fail. Wait for it, or cancel it:" \
      "  kubectl --namespace $namespace delete job $jobs"
    [ -z "$name" ] || echo "If CronJob $name starts a backup while Milvus is down, that backup will fail."
  done
)

# A helm that was killed leaves a lock, which fails each later `helm upgrade`.
check_release() (
  need_rights list,create,update:secrets
  lock=$(kube get secrets -o name -l "owner=helm,name=$instance,status in (pending-install,pending-upgrade,pending-rollback)")
  [ -z "$lock" ] || fail "another Helm command is changing release $instance. If none is running, remove its lock:" \
    "  kubectl --namespace $namespace delete $lock"
)

# Prints `yes` if a move has left workloads stopped. The scripts of milvusc 0.7 took no lock, so only this shows them.
has_stopped_move() (
  all=$(kube get deployments,statefulsets \
    -o jsonpath='{range .items[*]}{.spec.replicas} {.metadata.annotations.milvusc/stopped-for}{"\n"}{end}')
  echo "$all" | grep -qFx "0 $instance" || return 0
  spares=$(kube get pvc -l "milvusc/spare=spare,milvusc/instance=$instance" -o name)
  echo "${spares:+yes}"
)

# Prints how to suspend Flux or Argo CD, which put their names on what they deploy.
managers_of_milvus() (
  flux='toolkit\.fluxcd\.io'
  names=$(milvus_workloads)
  found=$(for name in $names ${operator:+"milvus/$operator"}; do
    field "$name" "kustomization {.metadata.labels.kustomize\.$flux/name} {.metadata.labels.kustomize\.$flux/namespace}
helmrelease {.metadata.labels.helm\.$flux/name} {.metadata.labels.helm\.$flux/namespace}
argo {.metadata.annotations.argocd\.argoproj\.io/tracking-id} {.metadata.labels.argocd\.argoproj\.io/instance}
sync {.metadata.managedFields[?(@.manager==\"argocd-controller\")].manager}
"
  done)
  echo "$found" | awk '
    $1 == "argo" { application = $2; sub(/:.*/, "", application); sub(/_/, "/", application) }
    NF == 1 { next }
    $1 == "kustomization" || $1 == "helmrelease" { print "  flux suspend " $1 " " $2 " --namespace " $3; next }
    { print "  argocd app set " (application ? application : "APPLICATION") " --sync-policy none" }' | sort -u
)

# An autoscaler of Kubernetes leaves a stopped workload alone. One of KEDA does not.
scalers_of_milvus() (
  kube auth can-i --quiet list horizontalpodautoscalers || return 0
  names=$(milvus_workloads)
  all=$(kube get horizontalpodautoscalers -o jsonpath='{range .items[*]}
{.spec.scaleTargetRef.kind}/{.spec.scaleTargetRef.name} {.metadata.labels.scaledobject\.keda\.sh/name}{end}')
  echo "$all" | while read -r target scaler; do
    [ -n "$scaler" ] || continue
    echo "$names" | grep -qFx "$target" || continue
    echo "  kubectl --namespace $namespace annotate scaledobject $scaler autoscaling.keda.sh/paused=true"
  done
)
