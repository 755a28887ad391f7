/** Copies a store whose files cannot be copied as they are: to another number of members, or to another product. */
import { hasMinioClient } from "../../../src/catalog/image-traits.ts";
import { imageOf } from "../../../src/catalog/images.ts";
import { productOf } from "../../../src/catalog/products.ts";
import { objectCopy } from "../../../src/catalog/stores/object-copy.ts";
import { lineName, stableVersion } from "../../../src/catalog/version.ts";
import { type Commands, indented } from "../../../src/changes/shell.ts";
import { invariant } from "../../../src/diagnostics/diagnostic.ts";
import type { ContentCopy } from "../../../src/operations/contents.ts";
import { currentText } from "../../../src/read/value.ts";
import type { Workload } from "../../../src/read/view.ts";
import { shellWord } from "../../../src/text/shell.ts";
import { helperLabel, type Mounted, mountSourceVariable } from "./docker.ts";

export type Members = readonly [Mounted, ...Mounted[]];

/** Everything is stopped before and after the commands. */
export type MemberCopy = (from: Members, to: Members) => Commands;

export const memberCopies: Readonly<Record<ContentCopy, MemberCopy>> = {
  snapshot: copyMetadata,
  mirror: copyObjects,
};

/** How large each new member gets, in percent of an old one. etcd has all data in each member. */
export function sizePercent(product: string, from: Members, to: Members): number {
  return product === "etcd" ? 100 : Math.ceil((100 * dataDrives(from)) / dataDrives(to));
}

/** Parity takes half of an erasure set, but at most 4 drives. For several sets, this assumes the worst. */
function dataDrives({ length }: Members): number {
  return length > 16 ? length / 2 : length - Math.min(4, Math.floor(length / 2));
}

function servicesOf(members: readonly Mounted[]): string {
  return members.map(({ workload }) => shellWord(workload.name)).join(" ");
}

function copyMetadata(from: Members, to: Members): Commands {
  const [first] = from;
  const url = (name: string) => `http://${to.length > 1 ? name : "localhost"}:2380`;
  const cluster = to.map(({ workload: { name } }) => `${name}=${url(name)}`).join(",");
  return [
    "# etcd gets other members: take a snapshot, and restore it in each of them.",
    `old up -d --wait --no-deps ${servicesOf(from)}`,
    `old exec -T ${servicesOf([first])} etcdctl snapshot save ${shellWord(`${first.path}/copy.db`)}`,
    "on_own_services old stop",
    ...(to.length === 1 ? ["# shellcheck disable=SC2043 # There is only one member."] : []),
    `for name in ${servicesOf(to)}; do`,
    `  new run --rm -T --no-deps --label ${helperLabel} -v ${mountSourceVariable("old", first)}:/old:ro $name \\`,
    `    etcdutl snapshot restore /old/copy.db --data-dir=${to[0].path} --name=$name \\`,
    `    --initial-advertise-peer-urls=${url('"$name"')} \\`,
    `    --initial-cluster=${cluster}`,
    "done",
    `in_helper 'rm /old/copy.db' -v ${mountSourceVariable("old", first)}:/old`,
  ];
}

/**
 * The new members must not answer to the name `minio`: after an interruption, the old Milvus would write to both
 * stores. `run` gives them no alias.
 */
function copyObjects(from: Members, to: Members): Commands {
  const [old, now] = [from[0].workload, to[0].workload];
  const [source, target] = [old, now].map(({ product = "" }) => productOf(product)?.server);
  invariant(source !== undefined && target !== undefined, "objects are copied between servers");
  const run = `run -d --no-deps --label ${helperLabel}`;
  const sides = [
    [
      "OLD",
      `${hostOf(old, now)}:${source.port}`,
      `old exec -T ${shellWord(old.name)}`,
      source.login,
    ],
    ["NEW", `localhost:${target.port}`, 'docker exec "$member"', target.login],
  ] as const;
  const names = sides.flatMap(([side]) => [`${side}_URL`, `${side}_USER`, `${side}_PASSWORD`]);
  return [
    "# Start both object stores, copy all buckets with MinIO's client, and compare the objects.",
    `old up -d --wait --no-deps ${servicesOf(from)}`,
    to.length > 1
      ? `for name in ${servicesOf(to)}; do member=$(new ${run} $name); done`
      : `member=$(echo 'services: {${servicesOf(to)}: {hostname: copy}}' | new -f - ${run} ${servicesOf(to)})`,
    ...sides.flatMap(([side, address, exec, { user, password }]) => [
      `${side}_URL=http://${address}`,
      `${side}_USER=$(${exec} sh -c "printf %s \\"\\$${user[0]}\\"")`,
      `${side}_PASSWORD=$(${exec} sh -c "printf %s \\"\\$${password[0]}\\"")`,
    ]),
    `export ${names.join(" ")}`,
    `docker run --rm --init --label ${helperLabel} --volumes-from "$project_lock" \\`,
    `  --network container:"$member" -e NO_PROXY='*' \\`,
    `  ${names.map((name) => `-e ${name}`).join(" ")} \\`,
    `  --entrypoint sh ${shellWord(clientImage([now, old]))} -c '`,
    ...indented(objectCopy),
    "'",
    "members=$(labelled helper)",
    "require_lock",
    'for member in $members; do docker stop "$member" >/dev/null; done',
    "remove_helpers",
    "on_own_services old stop",
    "# The copy must be on the disk before the cluster depends on it.",
    ...to.map((one) => `in_helper 'sync -f /new' -v ${mountSourceVariable("new", one)}:/new`),
  ];
}

/**
 * The host name of `server` for `caller`, as a word for the shell. On a shared network, the name of the service could
 * lead to another project's store. The ID of a container is a host name too.
 */
function hostOf(server: Workload, caller: Workload): string {
  const name = shellWord(server.name);
  const isShared = caller.networks.some(({ key }) => key !== "backend" && key !== "frontend");
  return isShared ? `$(old ps -q ${name} | cut -c-12)` : name;
}

/** An image with MinIO's client: if possible one that the cluster has pulled anyway. */
export function clientImage(servers: readonly Workload[]): string {
  const images = servers.map(({ image }) => currentText(image));
  return images.find(hasMinioClient) ?? imageOf("minio", lineName(stableVersion));
}
