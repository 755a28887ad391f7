/** Reads just enough of etcd and of the object store to tell whether one has lost its data, or is an older copy. */

import { compareText, uniqueBy } from "../../../../base/text/lists.ts";
import { isLikeMinio } from "../../../../catalog/products.ts";
import { currentText } from "../../../../view/value.ts";
import type { View } from "../../../../view/view.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import { isCertain, type Keys, keysOf } from "../../../cluster/inside/etcd-keys.ts";
import type { Exec, Inside } from "../../../cluster/inside/fetch.ts";
import type { Container, Etcd } from "../../../cluster/observations/observations.ts";
import { skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../../cluster/output.ts";
import { divergenceOf } from "../../../cluster/settings.ts";
import { identityOf, isCoordinator, storeOf } from "../../../cluster/system.ts";

/** Returns what is known of `etcd`, and fills in `collections` and `hasBuckets` of the object store. */
export async function compareContents(
  inside: Inside,
  etcd: Container | undefined,
  view: View | undefined,
): Promise<Etcd> {
  let isUnfinished: true | undefined;
  const exec: Exec = async (container, words) => {
    const ended = await inside.exec(container, words);
    if (ended.status === "late") isUnfinished = true;
    return ended;
  };
  const found = await compare({ ...inside, exec }, etcd, view);
  if (isUnfinished)
    inside.session.gaps.push(skipped(subject("store-contents"), "they didn't respond in time"));
  return { ...found, isUnfinished };
}

async function compare(
  inside: Inside,
  etcd: Container | undefined,
  view: View | undefined,
): Promise<Etcd> {
  // Nothing tells which of the roles has the names of the data.
  if (divergenceOf(inside.running, view) !== undefined) return {};
  const keys = etcd && keysOf(inside, etcd, view);
  const [known, objects] = await Promise.all([
    keys && readKeys(keys),
    listCollections(inside, view),
  ]);
  const newest = objects?.collections.at(-1);
  if (!keys || !known?.oldest || objects === undefined || newest === undefined) return known ?? {};
  const isUnknown = async (path: string): Promise<boolean> =>
    (await keys.read(insideCommands.firstKey, `${keys.meta}datacoord-meta/s/${path}`)) === "";
  // A coordinator that runs renews etcd's time, so no file can be newer.
  const isInUse = inside.running.map(identityOf).some(isCoordinator);
  const segment = isInUse ? undefined : await newestSegment(inside, objects);
  const unknownCollection = (await isUnknown(`${newest}/`)) ? newest : undefined;
  const unknownSegment = segment && (await isUnknown(segment.path)) ? segment : undefined;

  const knowsAll =
    objects.collections[0] === known.oldest.segment && !unknownCollection && !unknownSegment;
  return knowsAll
    ? known
    : { ...known, unknownCollection, unknownSegment, ...(await readTimes(keys)) };
}

/** Who is registered, and the oldest collection with a segment and with a file. */
async function readKeys({ root, meta, read }: Keys): Promise<Etcd> {
  const first = (prefix: string): Promise<string | undefined> =>
    read(insideCommands.firstKey, prefix);
  const [registered, segment, file] = await Promise.all([
    read(insideCommands.values, `${meta}session/`),
    first(`${meta}datacoord-meta/s/`),
    first(`${meta}datacoord-meta/binlog/`),
  ]);
  if (registered === undefined || segment === undefined || file === undefined) return {};
  // If etcd has keys only elsewhere, the image may have a root path that no file shows.
  if (registered === "" && !(await first(root)) && (await first("")) !== "") return {};
  const sessions = registered.split("\n").flatMap((line) => {
    const { Address, HostName } = parsed<{ Address?: unknown; HostName?: unknown }>(line) ?? {};
    return Address
      ? { address: String(Address).replace(/:\d+$/, ""), host: String(HostName ?? "") }
      : [];
  });
  const collectionIn = (key: string): string => /datacoord-meta\/\w+\/(\d+)/.exec(key)?.[1] ?? "";
  return {
    sessions: uniqueBy(sessions, ({ address }) => address),
    oldest: { segment: collectionIn(segment), file: collectionIn(file) },
  };
}

/** When Milvus used this etcd first and last. That tells whether a file which etcd does not know is a fault. */
async function readTimes({ meta, kv, read }: Keys): Promise<Etcd> {
  const [database, clock] = await Promise.all([
    read(insideCommands.binaryValue, `${meta}root-coord/database/db-info/1`),
    read(insideCommands.binaryValue, `${kv}gid/timestamp`),
  ]);
  return { createdAt: creationTimeIn(bytesIn(database)), usedAt: clockIn(bytesIn(clock)) };
}

function bytesIn(output = ""): Buffer {
  const value = parsed<{ kvs?: { value?: string }[] }>(output)?.kvs?.[0]?.value;
  return Buffer.from(value ?? "", "base64");
}

/** The coordinator saves its clock every three seconds, in nanoseconds (milvus-io/milvus internal/tso/tso.go). */
function clockIn(bytes: Buffer): number | undefined {
  return bytes.length === 8 ? Number(bytes.readBigUInt64BE()) / 1e9 : undefined;
}

/**
 * Milvus creates the default database at its first start. Field 5 of its `DatabaseInfo` (etcd_meta.proto) has the time
 * in nanoseconds: the tag 0x28, then nine bytes with seven bits each, the lowest first.
 */
function creationTimeIn(bytes: Buffer): number | undefined {
  const start = bytes.indexOf(0x28) + 1;
  const digits = [...bytes.subarray(start, start + 9)];
  const isWhole = digits.findIndex((byte) => byte < 0x80) === 8;
  if (start === 0 || !isWhole) return undefined;
  return digits.reduceRight((sum, byte) => sum * 0x80 + (byte & 0x7f), 0) / 1e9;
}

/** The folder `insert_log` of a MinIO, which has a folder COLLECTION/PARTITION/SEGMENT for each segment. */
interface Objects {
  readonly server: Container;
  readonly folder: string;
  /** From the oldest to the newest. */
  readonly collections: readonly string[];
}

/** One drive of a MinIO. Each object on it is a folder of its name, also if the drive has only a part of it. */
interface Drive extends Objects {
  readonly buckets: readonly string[];
}

const mostDrives = 16;

/** Fills in `collections` and `hasBuckets` of one server, for all of them. */
async function listCollections(
  inside: Inside,
  view: View | undefined,
): Promise<Objects | undefined> {
  const store = storeOf(view, "objects");
  if (!store || !isLikeMinio(store.product) || !isCertain(store)) return undefined;
  const [bucket = "", prefix = ""] = [store.names.bucket, store.names.prefix].map(currentText);

  const places = store.disks.flatMap((disk) =>
    inside.running
      .filter((one) =>
        one.pod ? isLikeMinio(identityOf(one).product) : one.service === disk.workload,
      )
      .map((server) => ({ server, path: disk.path })),
  );
  if (places.length > mostDrives) return undefined;
  const listings = places.map(({ server, path }) =>
    listDrive(inside, server, path, `${bucket}/${prefix}`),
  );
  const drives = (await Promise.all(listings)).flatMap((drive) => drive ?? []);

  // One drive may be down or new, and one that was down still has what has been deleted since.
  const total = Math.max(store.members, store.disks.length, places.length);
  const leastCopies = Math.min(total, 2);
  const [fullest] = drives.toSorted((a, b) => b.collections.length - a.collections.length);
  if (fullest === undefined || drives.length < Math.max(leastCopies, total - 1)) return undefined;

  const buckets = drives.flatMap((drive) => drive.buckets);
  fullest.server.hasBuckets = buckets.length > 0;
  // With other buckets only, the image may have a bucket's name that no file shows.
  if (buckets.length > 0 && !buckets.includes(bucket)) return undefined;

  const copies = Map.groupBy(
    drives.flatMap((drive) => drive.collections),
    (id) => id,
  );
  const collections = [...copies]
    .flatMap(([id, { length }]) => (length >= leastCopies ? id : []))
    .sort(compareText);
  fullest.server.collections = collections.slice(0, 1000);
  return { ...fullest, collections };
}

async function listDrive(
  { exec }: Inside,
  server: Container,
  path: string,
  root: string,
): Promise<Drive | undefined> {
  const folder = `${path}/${root}/insert_log`;
  const { output, errors } = await exec(server, filled(insideCommands.list, [[path, folder]]));
  const [top = "", entries] = output.split(`${folder}:\n`);
  const names = top.split("\n").slice(1);

  // Without MinIO's own folder, the path is a wrong guess.
  if (!names.includes(".minio.sys")) return undefined;
  if (entries === undefined && !errors.includes("No such file")) return undefined;
  const buckets = names.filter((name) => /^[a-z\d][a-z\d.-]*$/.test(name));
  return { server, folder, buckets, collections: entries?.match(/^\d+$/gm) ?? [] };
}

/** So many paths fit into one command line, also on Windows. */
const mostFolders = 200;

/** Looks into the newest collections and their newest partitions. */
async function newestSegment(
  { exec }: Inside,
  { server, folder, collections }: Objects,
): Promise<Etcd["unknownSegment"]> {
  /** The entries of some folders, sorted by their own ID. */
  const entriesOf = async (parents: readonly string[]): Promise<Entry[]> => {
    const paths = parents.slice(-mostFolders).map((parent) => `${folder}/${parent}`);
    // With a second path, `ls` prints the name of each folder before its entries.
    const { output } = await exec(
      server,
      filled(insideCommands.listWithTimes, [[folder, ...paths]]),
    );
    const entries = output.split("\n\n").flatMap((block) => {
      if (!block.startsWith(`${folder}/`)) return [];
      const parent = block.slice(folder.length + 1, block.indexOf(":\n"));
      const rows = [...block.matchAll(/ (\d+) (\d+)$/gm)];
      return rows.map(([, time, id = ""]) => ({
        id,
        path: `${parent}/${id}`,
        changedAt: Number(time),
      }));
    });
    return entries.sort((one, other) => compareText(one.id, other.id));
  };
  const partitions = await entriesOf(collections);
  const segment = (await entriesOf(partitions.map(({ path }) => path))).at(-1);
  return segment && { path: segment.path, changedAt: segment.changedAt };
}

interface Entry {
  readonly id: string;
  /** Below `insert_log`. */
  readonly path: string;
  readonly changedAt: number;
}
