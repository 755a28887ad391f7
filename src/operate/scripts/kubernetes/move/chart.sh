# shellcheck shell=sh disable=SC2034,SC2154 # The parts of the script share variables.
# ---- The chart's MinIO. `helm upgrade` would start Milvus beside the empty store, so the script creates the store first.

# use_chart WORKLOAD: checks that the chart renders the new store.
use_chart() {
  template=export create_store=create_from_chart
  chart=$(fetch_chart "$chart_version")
  render_store "$1" >/dev/null
  need_rights create,patch:services create,delete:deployments
}

# render_store WORKLOAD
render_store() (
  case $1 in statefulset/*) files=statefulset ;; *) files="pvc deployment" ;; esac
  for file in $files; do
    helm template "$instance" "$chart" --version "$chart_version" --namespace "$namespace" -f "$new/values.yaml" \
      ${passwords:+-f "$passwords"} --show-only "charts/minio/templates/$file.yaml"
  done
)

# create_from_chart WORKLOAD: with this label and these annotations, the upgrade of the release adopts the objects.
create_from_chart() (
  render_store "$1" >"$work/rendered"
  kube label --local -o json --overwrite -f "$work/rendered" app.kubernetes.io/managed-by=Helm >"$work/labelled"
  kube annotate --local -o json --overwrite -f "$work/labelled" \
    meta.helm.sh/release-name="$instance" meta.helm.sh/release-namespace="$namespace" >"$work/adoptable"
  kube apply --server-side --field-manager=helm -f "$work/adoptable"
)

# The policies of a single MinIO would keep the copying pod out. If the move does not begin, the old ones come back.
try_policies() {
  [ ! -e network-policies.yaml ] || tried_policies=yes
  apply_files network-policies.yaml
}
