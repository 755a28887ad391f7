/** Reads just enough of etcd and of the object store to tell whether one has lost its data. */
import type { Container, Etcd } from "../../doctor/observations.ts";
import { identityOf, storeOf } from "../../doctor/system.ts";
import { currentText } from "../../read/value.ts";
import { doubtsOf, type Store, settingOf, type View } from "../../read/view.ts";
import { uniqueBy } from "../../text/lists.ts";
import { filled, insideCommands } from "./commands.ts";
import type { Inside } from "./fetch.ts";
import { parsed } from "./session.ts";

/** A second Milvus in the files does not change where the first has its data. */
function isCertain(store: Store): boolean {
  return (
    doubtsOf({ ...store, unread: store.unread.filter(({ hides }) => hides !== "clusters") })
      .length === 0
  );
}

/** Who is registered, and the oldest collection with a segment and with a file. Empty if that is not certain. */
export async function readKeys(
  { exec }: Inside,
  etcd: Container,
  view: View | undefined,
): Promise<Pick<Etcd, "sessions" | "oldest">> {
  const store = storeOf(view, "metadata");
  if (view === undefined || store?.placement !== "deployed" || !isCertain(store)) return {};
  const root = `${currentText(store.names.prefix)}/`;
  const meta = `${root}${currentText(settingOf(view, "etcd.metaSubPath")) || "meta"}/`;
  const read = async (command: readonly string[], prefix: string): Promise<string | undefined> => {
    const { status, output } = await exec(etcd, filled(command, [prefix]));
    return status === 0 ? output.trim() : undefined;
  };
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

/** Fills in `collections` and `hasBuckets`. Only a MinIO with one drive has each object as a folder of its name. */
export async function listCollections(
  { exec, running }: Inside,
  view: View | undefined,
): Promise<void> {
  const store = storeOf(view, "objects");
  const [disk, another] = store?.disks ?? [];
  if (store?.product !== "minio" || store.members !== 1 || !isCertain(store)) return;
  const server = running.find((one) =>
    one.pod ? identityOf(one).product === "minio" : one.service === disk?.workload,
  );
  if (server === undefined || disk === undefined || another !== undefined) return;
  const [bucket = "", prefix] = [store.names.bucket, store.names.prefix].map(currentText);
  const folder = [disk.path, bucket, prefix, "insert_log"].join("/");
  const { output, errors } = await exec(server, filled(insideCommands.list, [disk.path, folder]));
  const [top = "", entries] = output.split(`${folder}:\n`);
  const names = top.split("\n").slice(1);
  // Without MinIO's own folder, the path is a wrong guess.
  if (!names.includes(".minio.sys")) return;
  server.hasBuckets = names.some((name) => /^[a-z\d][a-z\d.-]*$/.test(name));
  // With other buckets only, the image may have a bucket's name that no file shows.
  if (server.hasBuckets && !names.includes(bucket)) return;
  if (entries !== undefined || errors.includes("No such file"))
    server.collections = (entries?.match(/^\d+$/gm) ?? []).slice(0, 1000);
}
