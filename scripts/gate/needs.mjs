/**
 * The tools and rights that the gate cannot install. `check` is a shell command, and `jobs` selects by name. With
 * `isForSomeTests`, those jobs run their other tests if it is excused.
 */
import { spawnSync } from "node:child_process";

export const withDocker = /^live\/|lifetime|apply\/docker/;
const onNode = /^live\/(?:k8s|helm|gitops|prod|kubernetes-moves)$|lifetime\/(?:k8s|helm)/;
const withChart =
  /helm$|gitops|charts\/(?!controller)|apply\/(?:guest|kubernetes)|first-steps|import\/|passes|scheduler/;
const fetched = "Run .ci/fetch-upstream, or set";

export const needs = [
  {
    name: "docker",
    jobs: withDocker,
    check: "docker info && docker compose version",
    remedy: "Start a Docker engine that this user may use, and install Compose as its plugin.",
  },
  {
    name: "programs",
    jobs: /./,
    check: "for name in git openssl perl pgrep setsid timeout; do command -v $name || exit; done",
    remedy: "Install git, openssl, perl, pgrep, setsid and timeout.",
  },
  {
    name: "python",
    jobs: /./,
    check: "python3 -c 'import ensurepip'",
    remedy: "Install Python with venv. The clients of Milvus 2.2 and 2.3 need Python 3.11.",
  },
  {
    name: "micromamba",
    jobs: /^oracles\/|^live\/(?:helm|gitops)$/,
    check: "command -v micromamba",
    remedy: "Install micromamba, which gets Compose, Kubernetes and Helm.",
  },
  {
    name: "apt",
    jobs: /^oracles\/|^live\/(?:helm|gitops)$/,
    check: `command -v apt-get && { [ "$(id -u)" = 0 ] || sudo -n true ||
      { command -v original-awk && command -v chromium chromium-browser google-chrome; }; }`,
    remedy:
      "Use Debian or Ubuntu. Allow sudo without a password, or install chromium and original-awk.",
  },
  {
    name: "go",
    jobs: /^oracles\/|^live\/(?:helm|gitops)$/,
    check: "go version",
    remedy: "Install Go.",
  },
  {
    name: "cc",
    jobs: /tree-sitter/,
    check: "cc --version",
    remedy: "Install a C compiler.",
  },
  {
    name: "last-release",
    jobs: /^live\/(?:compose|k8s|helm|prod)$/,
    check: '[ -f "$MILVUSC_LAST_RELEASE" ] || git cat-file -e "$MILVUSC_LAST_COMMIT"',
    remedy:
      "Fetch the whole history, or set MILVUSC_LAST_RELEASE to that release's dist/milvusc.js.",
  },
  {
    name: "kubernetes-node",
    jobs: onNode,
    check: `export KUBECONFIG="\${MILVUSC_NODE_KUBECONFIG:?}"
      kubectl --request-timeout=20s auth can-i '*' '*' && kubectl get storageclass standard &&
      [ "$MILVUSC_NODE_LOAD" ] && [ -z "$MILVUSC_LIVE_PREPARE" -o "$MILVUSC_NODE_PREPARE" ]`,
    remedy:
      "Install kubectl, and create a node for tests with the storage class `standard`, as `kind create cluster` does. " +
      "Set MILVUSC_NODE_KUBECONFIG to its administrator's file, and MILVUSC_NODE_LOAD, such as to " +
      "`kind load docker-image`. With stand-ins, also set MILVUSC_NODE_PREPARE.",
  },
  {
    name: "chart",
    jobs: withChart,
    check: `grep -q '^version: "*5.0.19' "$MILVUSC_HELM_CHART/Chart.yaml"`,
    remedy: `${fetched} MILVUSC_HELM_CHART to the folder of the Milvus chart 5.0.19.`,
  },
  {
    name: "other-charts",
    jobs: /^oracles\/(?:helm|charts\/(?:deployed|ranks|steps))$/,
    isForSomeTests: true,
    check: '[ -d "$MILVUSC_OTHER_CHARTS/5.0.38" ]',
    remedy: `${fetched} MILVUSC_OTHER_CHARTS to a folder with the versions of the chart that it lists.`,
  },
  {
    name: "operator",
    jobs: /oracles\/operator$|check\/refusals|charts\/controller/,
    check: 'IFS=:; ls $MILVUSC_OPERATOR_CRD && [ "$MILVUSC_OPERATOR_CRD" ]',
    remedy: `${fetched} MILVUSC_OPERATOR_CRD to the operator's definitions.`,
  },
  {
    name: "silo",
    jobs: /charts\/silo/,
    check: '[ -d "$MILVUSC_SILO_CHART" ]',
    remedy: `${fetched} MILVUSC_SILO_CHART to Silo's chart.`,
  },
  {
    name: "flux",
    jobs: /charts\/flux/,
    check: 'command -v flux && [ "$MILVUSC_CRDS" ]',
    remedy: `Install flux. ${fetched} MILVUSC_CRDS to a folder with its definitions.`,
  },
  {
    name: "argo-cd",
    jobs: /charts\/argo-cd/,
    check: '[ -f "$MILVUSC_ARGOCD_KUBECONFIG" ] && [ "$MILVUSC_ARGOCD_CHARTS" ]',
    remedy: "Set up Argo CD as test/oracles/charts/argo-cd.test.ts describes.",
  },
  {
    name: "operator-controller",
    jobs: /charts\/controller/,
    check: '[ -x "$MILVUSC_OPERATOR" ]',
    remedy: "Set MILVUSC_OPERATOR to the operator's program.",
  },
  {
    name: "milvus-backup",
    jobs: /oracles\/backup$/,
    check: '[ -x "$MILVUSC_MILVUS_BACKUP" ]',
    remedy: "Set MILVUSC_MILVUS_BACKUP to milvus-backup 0.6.0 or later.",
  },
];

/** Returns what these jobs need, and this machine lacks. */
export function findMissing(jobs) {
  return needs
    .filter((need) => jobs.some(({ name }) => need.jobs.test(name)))
    .filter(({ check }) => spawnSync("bash", ["-c", check], { stdio: "ignore" }).status !== 0);
}
