/** Copies a store whose files cannot be copied as they are: to another number of members, or to another product. */

import { invariant } from "../../../base/diagnostics/diagnostic.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { hasMinioClient } from "../../../compiler/catalog/image-traits.ts";
import { imageOf } from "../../../compiler/catalog/images.ts";
import { productOf } from "../../../compiler/catalog/products.ts";
import { lineName, stableVersion } from "../../../compiler/catalog/version.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Workload } from "../../../compiler/read/view.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import type { ContentCopy } from "../../scripts/contents.ts";
import { hasOwnName, type Mounted } from "./docker.ts";

export type Members = readonly [Mounted, ...Mounted[]];

/** Calls the functions of src/operate/scripts/docker/members.sh. */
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

/** As one word for the shell. */
function servicesOf(members: Members): string {
  return shellWord(members.map(({ workload }) => workload.name).join(" "));
}

function copyMetadata(from: Members, to: Members): Commands {
  const peers = to.map(
    ({ workload: { name } }) => `${name}=http://${to.length > 1 ? name : "localhost"}:2380`,
  );
  const sides = [from, to].map((members) => `${servicesOf(members)} ${shellWord(members[0].path)}`);

  return [
    "# The etcd members are changing, so take a snapshot and restore it in each new member.",
    `copy_etcd ${sides.join(" ")} ${shellWord(peers.join(","))}`,
  ];
}

function copyObjects(from: Members, to: Members): Commands {
  const [old, now] = [from[0].workload, to[0].workload];
  const isShared = now.networks.some(({ key }) => key !== "backend" && key !== "frontend");

  return [
    "# Start both object stores, copy all buckets with MinIO's client, and compare the objects.",
    `start_old_store ${serverWords(from)}${isShared || hasOwnName(old) ? " shared" : ""}`,
    `copy_buckets ${serverWords(to)} ${shellWord(clientImage([now, old]))}`,
  ];
}

/** The services of an object store, its port, and the variables with its login. */
function serverWords(members: Members): string {
  const server = productOf(members[0].workload.product ?? "")?.server;
  invariant(server !== undefined, "objects are copied between servers");

  const { port, login } = server;
  return `${servicesOf(members)} ${port} ${login.user[0]} ${login.password[0]}`;
}

/** An image with MinIO's client: if possible one that the cluster has pulled anyway. */
export function clientImage(servers: readonly Workload[]): string {
  const images = servers.map(({ image }) => currentText(image));
  return images.find(hasMinioClient) ?? imageOf("minio", lineName(stableVersion));
}
