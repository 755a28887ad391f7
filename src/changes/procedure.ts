/** Generates the commands that move a Compose project's data. They were tested as printed: see test/live/README.md. */
import { roleNames } from "../catalog/products.ts";
import { type Comparison, checksData, holdsData, type StoreChange } from "./comparison.ts";
import {
  type BuildOptions,
  buildCommand,
  type Commands,
  composeWord,
  mountSource,
  mountsOf,
  requireVariables,
  shellWord,
  toolImage,
  untilFailure,
} from "./shell.ts";
import type { View, Workload } from "./view.ts";

export interface Procedure {
  readonly title: string;
  readonly commands: Commands;
  /** The command that confirms the new data location. Milvus does not start until it has been run. */
  readonly accept?: string;
}

/** The arguments of the `milvusc build` that replaces the old files. */
export interface Rebuild {
  readonly files: readonly string[];
  readonly options: BuildOptions;
  readonly out: string;
}

const copying =
  "These commands make the change and keep the data. Count the rows of your collections before and after. Milvus is " +
  "down while the commands run. If one fails, go back to the old file, which they keep as compose.old.yaml:";
const restoring =
  "This data cannot be copied directly. Move the collections into a new cluster with a backup:";

/** Builds a single procedure for all stores, because Milvus must not start until all data has moved. */
export function procedureFor(comparison: Comparison, rebuild: Rebuild): Procedure {
  const accept = acceptance(comparison);
  const more = accept === undefined ? {} : { accept };
  const commands = copyAll(comparison, rebuild);
  if (commands !== undefined) return { title: copying, commands, ...more };
  const { cluster } = comparison.before.emitted;
  return {
    ...more,
    title: restoring,
    commands: [
      `# 1. Undo the change. If ${cluster} has no \`backup\`, add one and apply it: \`milvusc explain backup\`.`,
      '# 2. Stop all writes, and make a backup. The header of the built files has the command, after "Backup".',
      `# 3. Follow the steps after "Restore" there, and make your change only in the new cluster, ${cluster}-new.`,
    ],
  };
}

/** Returns undefined if any part of the data cannot be copied. */
function copyAll(comparison: Comparison, rebuild: Rebuild): Commands | undefined {
  const { before, after, stores, isElsewhere } = comparison;
  if (after.emitted.target !== "compose" || (isElsewhere && stores.length > 0)) return undefined;
  // Without the `Data:` line, it is unknown whether the stores stay the same.
  if (before.emitted.data === undefined) return undefined;
  // A store with `disk off` has no volume to copy to the new project.
  if (isElsewhere && before.emitted.data.includes("disk-off")) return undefined;
  const copies = [...stores.map((store) => copyStore(comparison, store)), copyVolumes(comparison)];
  if (copies.includes(undefined)) return undefined;
  return untilFailure([
    ...requireVariables(before, after),
    ...replaceFiles(comparison, rebuild),
    `P=${composeWord(before.place)}`,
    isElsewhere ? "docker compose -p $P stop" : `docker stop ${milvusContainers(before).join(" ")}`,
    ...copies.flatMap((lines) => lines ?? []),
    ...[acceptance(comparison) ?? []].flat(),
    "docker compose up -d --wait --remove-orphans",
    ...(isElsewhere ? ["docker compose -p $P down"] : []),
  ]);
}

/**
 * Commands that rebuild compose.yaml, after checking that the cluster runs from the old file and that no data would be
 * overwritten. Both checks fail if the new files were already started and `data-check` refused them.
 */
function replaceFiles({ before, after }: Comparison, { files, options, out }: Rebuild): Commands {
  const folderOf = ({ emitted }: View) =>
    out.replace(/\/?$/, "/").replace(/^\.\//, "") + emitted.folder;
  const enter = (view: View) => (folderOf(view) === "" ? [] : [`cd ${shellWord(folderOf(view))}`]);
  const file = shellWord(`${folderOf(before)}compose.yaml`);
  const kept = shellWord(`${folderOf(before)}compose.old.yaml`);
  const old = mountsOf(before).map(({ volume }) => volume);
  const fresh = mountsOf(after).flatMap(({ volume }) => (old.includes(volume) ? [] : volume));
  // A source such as `${DATA}` may be a volume or a folder, so it goes into both lists.
  const volumes = fresh.filter((name) => !/^[./~]/.test(name)).map(composeWord);
  const folders = fresh
    .filter((name) => /^[./~$]/.test(name))
    .map((name) => mountSource(name, before));
  const check = before.workloads.find(isDataCheck);
  const leftover =
    before.place === after.place
      ? `docker compose -f ${file} up -d --remove-orphans`
      : `docker compose -p ${composeWord(after.place)} down`;
  const refuseVolumes = [
    `left=$(docker volume ls --quiet | grep -x -e ${volumes.join(" -e ")}) &&`,
    `  { echo "These volumes exist. If nobody needs them, run: ${leftover}; docker volume rm" $left; exit 1; }`,
  ];
  const refuseFolders = [
    `(${[...enter(before), `for new in ${folders.join(" ")}`].join("; ")}; do`,
    '  [ ! -e "$new" ] || [ -z "$(ls -A "$new" 2>&1)" ] || { echo "$new is not empty."; exit 1; }',
    "done) || exit 1",
  ];
  return [
    ...(check === undefined ? [] : [`docker compose -f ${file} run --rm ${check.name}`]),
    ...(volumes.length === 0 ? [] : refuseVolumes),
    ...(folders.length === 0 ? [] : refuseFolders),
    `[ ! -e ${kept} ] || { echo Rename or delete ${kept} first.; exit 1; }`,
    `mv ${file} ${kept}`,
    buildCommand(files, { ...options, out: [out] }),
    ...enter(after),
  ];
}

function isDataCheck({ name }: Workload): boolean {
  return name.startsWith("data-check");
}

/** The command that resets `data-check`, so that it accepts the new data location. */
function acceptance({ before, after, stores }: Comparison): string | undefined {
  if (stores.length === 0 || !checksData(before)) return undefined;
  const check = after.workloads.find(isDataCheck);
  if (check !== undefined) return `docker compose run --rm ${check.name} 'rm -f /data/is'`;
  return `kubectl --namespace ${after.place} delete configmap data-check`;
}

function copyStore(comparison: Comparison, change: StoreChange): Commands | undefined {
  const { before: old, after: now } = change;
  // Copying only handles a change in member count, not a different product, bucket or prefix.
  if (old.product !== now.product || old.names !== now.names) return undefined;
  const of = ({ workloads }: View) =>
    workloads.filter(({ component, isTask }) => component === old.product && isTask !== true);
  const [from, to] = [of(comparison.before), of(comparison.after)];
  // The old and the new members run side by side. So each needs a service and a volume of its own.
  const names = [...from, ...to].flatMap(({ name, volumes }) => [
    `service ${name}`,
    Object.values(volumes)[0],
  ]);
  if (names.includes(undefined) || new Set(names).size < names.length) return undefined;
  const [first] = from;
  if (first === undefined || to.length === 0) return undefined;
  if (old.product === "etcd") return copyMetadata(first, to, comparison);
  return old.product === "minio" ? copyObjects(first, to) : undefined;
}

/** Copies the data of etcd: restores a snapshot in each new member. */
function copyMetadata(from: Workload, to: readonly Workload[], comparison: Comparison): Commands {
  const [path = "", volume = ""] = Object.entries(from.volumes)[0] ?? [];
  const host = (name: string) => (to.length > 1 ? name : "localhost");
  const cluster = to.map(({ name }) => `${name}=http://${host(name)}:2380`).join(",");
  return [
    `docker exec $P-${from.name}-1 etcdctl snapshot save ${path}/copy.db`,
    `for name in ${to.map(({ name }) => name).join(" ")}; do`,
    `  docker compose run --rm --no-deps -v ${mountSource(volume, comparison.after)}:/old:ro $name \\`,
    `    etcdutl snapshot restore /old/copy.db --data-dir=${path} --name=$name \\`,
    `    --initial-advertise-peer-urls=http://${host("$name")}:2380 \\`,
    `    --initial-cluster=${cluster}`,
    "done",
  ];
}

/** Copies all buckets with the client in MinIO's image. The old and the new MinIO have the same user and password. */
function copyObjects(from: Workload, to: readonly Workload[]): Commands {
  const names = to.map(({ name }) => name);
  const alias = (name: string, service: string | undefined) =>
    `  mc alias set ${name} http://$0-${service}-1:9000 "$MINIO_ROOT_USER" "$MINIO_ROOT_PASSWORD"`;
  return [
    `docker compose up -d --wait --no-deps ${names.join(" ")}`,
    `docker compose run --rm --no-deps --entrypoint sh ${names[0]} -ec '`,
    alias("old", from.name),
    alias("new", names[0]),
    "  mc mirror old new' $P",
  ];
}

/** Copies the volumes and folders whose location changed, except those that `copyStore` handles. */
function copyVolumes({ before, after, stores }: Comparison): Commands | undefined {
  const services = new Set<string>();
  const copies: string[] = [];
  for (const { service, component, path, volume } of mountsOf(before)) {
    if (stores.some((store) => store.before.product === component)) continue;
    const next = mountsOf(after).find((one) => one.service === service && one.path === path);
    if (next === undefined && holdsData(component, before)) return undefined;
    if (next === undefined || next.volume === volume) continue;
    // Give up if the destination is in use: if two stores swap volumes, the first copy would overwrite the other store.
    if (mountsOf(before).some((one) => one.volume === next.volume)) return undefined;
    services.add(`$P-${service}-1`);
    copies.push(`copy ${mountSource(volume, after)} ${mountSource(next.volume, after)}`);
  }
  if (copies.length === 0) return [];
  return [
    ...(before.place === after.place ? [`docker stop ${[...services].join(" ")}`] : []),
    "docker compose up --no-start",
    "copy() {",
    `  docker run --rm --user 0 -v "$1":/old:ro -v "$2":/new --entrypoint cp ${toolImage(after)} -a /old/. /new/`,
    "}",
    ...copies,
  ];
}

function milvusContainers({ workloads }: View): readonly string[] {
  return workloads
    .filter(({ component }) => roleNames.includes(component))
    .flatMap(({ name, count }) => Array.from({ length: count }, (_, at) => `$P-${name}-${at + 1}`));
}
