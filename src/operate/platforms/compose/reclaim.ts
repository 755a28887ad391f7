/**
 * Copies what Milvus wrote to another project's store into its own. The commands find all containers by their labels,
 * so they work in any folder, and with the old files as with the new. They overwrite and delete nothing.
 */

import { shellWord, toolText } from "../../../base/text/shell.ts";
import { productOf } from "../../../catalog/products.ts";
import type { ForeignStore } from "../../../review/changes/platform.ts";
import { type Commands, indented, refuse, untilFailure } from "../../../review/changes/shell.ts";
import { currentText } from "../../../view/value.ts";
import { storeOf, type View } from "../../../view/view.ts";
import { clientImage } from "./docker.ts";

/** `docker` is the engine's command with its options. There are no commands for a queue. */
export function reclaim(
  view: View,
  stores: readonly ForeignStore[],
  docker = toolText("docker", view.context),
): Commands {
  // Metadata comes first: if both stores have some, the other one may belong to another Milvus.
  const copied = (["metadata", "objects"] as const).flatMap((kind) =>
    stores.filter(({ store }) => store.kind === kind),
  );
  if (copied.length === 0) return [];

  const project = shellWord(currentText(view.place.project));
  const roles = view.workloads.filter(({ product }) => product === "milvus");
  const label = "--filter label=com.docker.compose";

  return untilFailure([
    `running() { ${docker} ps -q ${label}.container-number ${label}.project="$1" ${label}.service="$2"; }`,
    ...copied.flatMap((foreign) => findServers(foreign, project, docker)),
    `for role in ${roles.map(({ name }) => shellWord(name)).join(" ")}; do`,
    `  for id in $(running ${project} "$role"); do ${docker} stop "$id"; done`,
    "done",
    ...copied.flatMap((foreign) =>
      foreign.store.kind === "metadata"
        ? copyMetadata(foreign, view, docker)
        : copyObjects(foreign, docker),
    ),
  ]);
}

/** Sets `own_KIND` and `other_KIND` to IDs of containers, which are also host names. */
function findServers(foreign: ForeignStore, project: string, docker: string): Commands {
  const { store, server, other } = foreign;
  const [own, theirs] = [`own_${store.kind}`, `other_${store.kind}`];
  const otherIds =
    other.project === undefined
      ? `${docker} ps -q --filter ${shellWord(`name=^/?${other.name}$`)}`
      : `running ${shellWord(other.project)} ${shellWord(other.name)}`;
  const owner = other.project ?? "the application";
  const advice = `First start ${server.name} in this cluster, and ${other.name} in ${owner}.`;

  return [
    `${own}=$(running ${project} ${shellWord(server.name)} | head -n 1)`,
    `${theirs}=$(${otherIds} | head -n 1)`,
    `[ -n "$${own}" ] && [ -n "$${theirs}" ] || ${refuse(advice)}`,
  ];
}

interface Helper {
  readonly image: string;
  readonly shell: string;
  readonly script: string;
  /** Words for the shell. The script gets them after the hosts of the other store and of the own one. */
  readonly operands: readonly string[];
  readonly variables?: readonly string[];
}

/** Runs a script in a container that is on the networks of both stores. */
function inHelper(foreign: ForeignStore, docker: string, helper: Helper): Commands {
  const { store, server, network } = foreign;
  const { image, shell, script, operands, variables = [] } = helper;
  const home = currentText(server.networks[0]?.name);
  const options = variables.map((name) => `-e ${name} `).join("");

  return [
    `helper=$(${docker} create --rm --network ${shellWord(network)} -e NO_PROXY='*' ${options}\\`,
    `  --entrypoint ${shell} ${shellWord(image)} -c '`,
    ...indented(script.split("\n")),
    `' copy "$other_${store.kind}" "$own_${store.kind}" ${operands.join(" ")})`,
    ...(home === network ? [] : [`${docker} network connect ${shellWord(home)} "$helper"`]),
    `${docker} start -a "$helper"`,
  ];
}

/** Keys with a lease belong to processes that have ended. A copy that was interrupted goes on where it stopped. */
const metadataScript = String.raw`set -e -o pipefail; other=$1 own=$2; shift 2; cd /tmp
ask() { curl -fsS --noproxy "*" "$1:2379/v3/kv/$2" -d @-; }
entries() {
  host=$1; shift
  for prefix; do
    from=$(printf %s "$prefix/" | base64 -w0) to=$(printf %s "$prefix"0 | base64 -w0)
    echo "{\"key\":\"$from\",\"range_end\":\"$to\"}" | ask "$host" range && echo || return
  done | tr "{" "\n" |
    sed -nE "/\"lease\"/d; s/,\"(\w+_revision|version)\":\"[0-9]+\"//g; s/^(\"key\"[^}]*).*/{\1}/p" | sort
}
entries "$other" "$@" >other; entries "$own" "$@" >own
[ -s other ] || { echo "The other etcd contains no Milvus metadata."; exit; }
[ -z "$(comm -13 other own)" ] ||
  { echo "Both etcd instances contain metadata, and it cannot be merged. Nothing was copied." >&2; exit 1; }
comm -23 other own | while read -r entry; do echo "$entry" | ask "$own" put >/dev/null; done
entries "$own" "$@" | cmp - other
echo "All $(wc -l <other) keys from the other etcd are now in this cluster."`;

function copyMetadata(foreign: ForeignStore, view: View, docker: string): Commands {
  const milvus = view.workloads.find(({ product }) => product === "milvus");
  // Up to Milvus 2.6.11, Woodpecker keeps its keys outside the root path.
  const hasLogKeys = storeOf(view, "queue")?.product === "woodpecker";
  const root = currentText(foreign.store.names.prefix).replace(/\/$/, "");

  return inHelper(foreign, docker, {
    image: currentText(milvus?.image),
    shell: "bash",
    script: metadataScript,
    operands: [shellWord(root), ...(hasLogKeys ? ["woodpecker"] : [])],
  });
}

/** In the output of `mc diff`, `<` marks an object that only the first store has, and `!` one that differs. */
const objectScript = String.raw`set -e; export HOME=/tmp; port=$3 bucket=$4 path=$5 entries=
reach() { printf "%s\n" "$STORE_USER" "$STORE_PASSWORD" | mc alias set "$1" "http://$2:$port" >/dev/null; }
reach other "$1"; reach own "$2"
buckets=$(mc ls other)
case $buckets in *" $bucket/"*) entries=$(mc ls "other/$path/") ;; esac
[ -n "$entries" ] || { echo "The other object store has nothing in $path."; exit; }
mc mb --ignore-existing "own/$bucket"
mc mirror --quiet "other/$path" "own/$path" >/dev/null || true
mc diff --no-color "other/$path" "own/$path" >/tmp/differences
while read -r sign object; do
  [ "$sign" != "<" ] || { echo "$object was not copied. Run these commands again." >&2; exit 1; }
  [ "$sign" != "!" ] || echo "Kept the version of $object in this cluster, which differs from the other one."
done </tmp/differences
echo "All objects in $path are now in this cluster."`;

/** Milvus has one login, so the other store has accepted that of the own one. */
function copyObjects(foreign: ForeignStore, docker: string): Commands {
  const { store, server } = foreign;
  const product = productOf(server.product ?? "")?.server;
  const loginOf = (names: readonly string[] = []): string => {
    const value = names.reduceRight((fallback, name) => `\${${name}:-${fallback}}`, "minioadmin");
    return `$(${docker} exec "$own_objects" sh -c 'printf %s "${value}"')`;
  };
  const [bucket = "", prefix = ""] = [store.names.bucket, store.names.prefix].map(currentText);
  const path = [bucket, ...prefix.split("/")].filter(Boolean).join("/");

  return [
    `STORE_USER=${loginOf(product?.login.user)}`,
    `STORE_PASSWORD=${loginOf(product?.login.password)}`,
    "export STORE_USER STORE_PASSWORD",
    ...inHelper(foreign, docker, {
      image: clientImage([server]),
      shell: "sh",
      script: objectScript,
      operands: [String(product?.port ?? 9000), shellWord(bucket), shellWord(path)],
      variables: ["STORE_USER", "STORE_PASSWORD"],
    }),
  ];
}
