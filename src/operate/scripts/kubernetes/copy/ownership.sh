# shellcheck shell=sh disable=SC2154 # The script sets the variables.
# ---- Which workloads and pods belong to the cluster
#
# Only those that $own_milvus and $own_stores name, and those of the operator's resource. Labels are no proof.

# Prints a line for each workload of the namespace:
#   KIND/NAME|PART|UID:GENERATION|TEMPLATES OF PVCS|PVCS|STOPPED FOR|REPLICAS
# PART is `milvus`, `store`, `unnamed` for another one with the labels and the image of Milvus, or `foreign`.
workloads() (
  pod=.spec.template labels='.spec.template.metadata.labels.app\.kubernetes\.io'
  all=$(kube get deployments,statefulsets -o jsonpath="{range .items[*]}{.kind}/{.metadata.name}|\
milvus/{.metadata.ownerReferences[?(@.kind=='Milvus')].name}|{.metadata.uid}:{.metadata.generation}|\
{.spec.volumeClaimTemplates[*].metadata.name}|{$pod.spec.volumes[*].persistentVolumeClaim.claimName}|\
{.metadata.annotations.milvusc/stopped-for}|{.spec.replicas}|{$labels/instance}/{$labels/name}|\
{$pod.spec.containers[*].image}{'\n'}{end}") || exit
  repository=${image##*/}
  echo "$all" | awk -F '|' -v OFS='|' -v milvus=" $own_milvus " -v stores=" $own_stores " \
    -v labels="$instance/$app" -v repository="${repository%%[:@]*}" 'NF {
    name = " " tolower($1) " "
    if (index(milvus, name) || index(milvus, " " $2 " ")) part = "milvus"
    else if (index(stores, name)) part = "store"
    else part = $8 == labels && (" " $9) ~ ("[ /]" repository "[:@]") ? "unnamed" : "foreign"
    print $1, part, $3, $4, $5, $6, $7
  }'
)

# milvus_workloads [COLUMN]: the names, or another column.
milvus_workloads() (
  all=$(workloads)
  echo "$all" | awk -F '|' -v column="${1:-1}" '$2 == "milvus" { print $column }'
)

# mounters_of PVC: the lines of the workloads that mount it. Kubernetes names the PVCs of a StatefulSet TEMPLATE-NAME-N.
mounters_of() (
  all=$(workloads)
  echo "$all" | awk -F '|' -v pvc="$1" '{
    name = $1; sub(/.*\//, "", name)
    base = pvc; sub(/-[0-9]+$/, "", base)
    for (i = split($4, templates, " "); i > 0; i--) if (templates[i] "-" name == base) print
    if (index(" " $5 " ", " " pvc " ")) print
  }'
)

# owners_of PVC: the workloads of the cluster that mount it.
owners_of() (
  all=$(mounters_of "$1")
  echo "$all" | awk -F '|' '$2 == "milvus" || $2 == "store" { print $1 }'
)

# milvus_pods [FIELDS]: prints the name and these fields for each pod of Milvus, also if its workload is gone.
# shellcheck disable=SC2120
milvus_pods() (
  all=$(workloads) || exit
  others=$(echo "$all" | awk -F '|' '$2 != "milvus" { printf " %s", $1 }')
  owner='{.metadata.ownerReferences[*].kind}/{.metadata.ownerReferences[*].name}'
  pods=$(kube get pods -l "app.kubernetes.io/instance=$instance,app.kubernetes.io/name=$app" \
    --field-selector 'status.phase!=Succeeded,status.phase!=Failed' \
    -o jsonpath="{range .items[*]}$owner|{.metadata.name} ${1:-}{'\n'}{end}") || exit
  # A ReplicaSet has the name of its Deployment, and a hash.
  echo "$pods" | awk -F '|' -v others="$others " '{
    if (sub(/^ReplicaSet/, "Deployment", $1)) sub(/-[^-]*$/, "", $1)
    if ($1 ~ /^(Deployment|StatefulSet)\// && !index(others, " " $1 " ")) print $2
  }'
)

# Lists the workloads that the script may change. One more role of Milvus would write to the stores during the copy.
check_workloads() (
  all=$(workloads)
  unnamed=$(echo "$all" | awk -F '|' '$2 == "unnamed" && $7 != 0 { printf " %s", tolower($1) }')
  [ -z "$unnamed" ] || fail_foreign "has the Milvus labels and image" "$unnamed"
  echo "This script only stops or deletes these workloads:"
  echo "$all" | awk -F '|' '$2 == "milvus" || $2 == "store" { print "  " tolower($1) }'
)

# check_unshared PVC: fails if a foreign workload mounts it.
check_unshared() (
  all=$(mounters_of "$1")
  foreign=$(echo "$all" | awk -F '|' 'NF && $2 != "milvus" && $2 != "store" && $7 != 0 { printf " %s", tolower($1) }')
  [ -z "$foreign" ] || fail_foreign "mounts PVC $1" "$foreign"
)

# fail_foreign FACT NAMES
fail_foreign() {
  fail "a workload that isn't in the generated files $1. This script won't stop it for you." \
    "Stop it now, and start it again afterwards:" "  kubectl --namespace $namespace scale$2 --replicas=0"
}
