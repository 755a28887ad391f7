# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- The chart, with or without a Helm release

# fetch_chart VERSION: prints the path of its archive, so that nothing is downloaded while Milvus is down.
# A machine without internet has the archive beside the values. `milvusc apply` has pulled the one of its plan.
fetch_chart() (
  archive=milvus-$1.tgz downloads=${chart_folder:-$work}
  [ ! -e "${MILVUSC_PULLED:-$work}/$archive" ] || { echo "${MILVUSC_PULLED:-$work}/$archive" && return; }
  [ ! -e "$archive" ] || { echo "./$archive" && return; }
  if [ ! -e "$downloads/$archive" ]; then
    mkdir -p "$downloads"
    { helm repo update && helm pull milvus/milvus --version "$1" --destination "$downloads"; } >/dev/null 2>&1 ||
      helm pull milvus --repo https://zilliztech.github.io/milvus-helm --version "$1" \
        --destination "$downloads" >/dev/null ||
      fail "Helm couldn't download chart version $1." \
        "Add the chart repository as described in values.yaml, or put $archive next to that file."
  fi
  echo "$downloads/$archive"
)

# Prints `helm`, or `none` if the chart was only rendered and applied, as Argo CD does.
find_release() (
  if helm get values "$instance" --namespace "$namespace" >/dev/null 2>"$work/refusal"; then
    echo helm
  else
    grep -q 'release: not found' "$work/refusal" ||
      fail "Helm couldn't read release $instance:" "$(cat "$work/refusal")"
    echo none
  fi
)

# render_chart VERSION FOLDER: prints its objects, except the Jobs. These set up a new cluster, and cannot be changed.
render_chart() (
  archive=$(fetch_chart "$1")
  apis=$(kubectl api-versions)
  helm template "$instance" "$archive" --namespace "$namespace" --no-hooks \
    -f "$2/values.yaml" ${passwords:+-f "$passwords"} \
    --api-versions "$(echo "$apis" | tr '\n' ,)networking.k8s.io/v1/Ingress" >"$work/chart.yaml"
  if grep -qs '^# milvusc:gitops argo-cd' "$2/values.yaml"; then patch_chart "$2"; fi
  echo --- | cat "$work/chart.yaml" - | awk '
    /^kind: / { kind = $2 }
    { text = text $0 "\n" }
    /^---/ { if (kind && kind != "Job") printf "%s", text; text = kind = "" }'
)

# patch_chart FOLDER: gives the rendered chart the patches of the emitted kustomization, as Argo CD does.
patch_chart() (
  mkdir -p "$work/patched"
  cp "$work/chart.yaml" "$work/patched/"
  { echo 'resources: [chart.yaml]' && awk '/^patches:/, 0' "$1/kustomization.yaml"; } \
    >"$work/patched/kustomization.yaml"
  kubectl kustomize "$work/patched" >"$work/chart.yaml"
)

# apply_chart VERSION: in place of `helm upgrade`, which refuses the objects of a cluster without a release.
apply_chart() (
  render_chart "$1" . >"$work/objects.yaml"
  check_lock
  kube apply --validate=false -f "$work/objects.yaml"
)

# held_replicas SECTION ROLE DEPLOYMENT: prints the option with which `milvusc apply` keeps the count of an autoscaled
# role, if the release has it. Without it, Helm would scale the role to 1.
held_replicas() (
  helm get values "$instance" --namespace "$namespace" | grep -q "replicasHeldFor: $2\$" || return 0
  count=$(field "$3" '{.spec.replicas}')
  echo "--set=$1.replicas=${count:-1},$1.replicasHeldFor=$2"
)

await_milvus() (
  names=$(milvus_workloads)
  for name in $names; do kube rollout status "$name" --timeout=1h; done
)

# hand_back OBJECT: gives up the fields that the script has set. Otherwise Helm 4 refuses to change them later.
hand_back() {
  case $installer in helm | parent) change_object "$1" "" request_hand_back ;; esac
}

# The script's entry stays, with a field of its own. An object without any entry would conflict in all fields.
request_hand_back() {
  managers=$(field "$object" '{.metadata.managedFields[*].manager}') || return
  index=$(echo "$managers" | awk '{ for (i = 1; i <= NF; i++) if ($i == "milvusc-script") { print i - 1; exit } }')
  [ -z "$index" ] || kube patch "$object" --type json -p "
    - {op: replace, path: /metadata/resourceVersion, value: '$version'}
    - op: replace
      path: /metadata/managedFields/$index/fieldsV1
      value: {'f:metadata': {'f:annotations': {'f:milvusc/run': {}}}}"
}
