/**
 * Copies a store whose files can't be copied as they are: to another number of members, or to another product. All
 * services are stopped before and after each copy.
 */

import { invariant } from "../../../base/diagnostics/diagnostic.ts";
import { productOf } from "../../../catalog/products.ts";
import { objectCopy } from "../../../catalog/stores/object-copy.ts";
import { failureOf } from "../../cluster/tools.ts";
import { clientImage, hasOwnName } from "../../platforms/compose/docker.ts";
import type { MemberMove, Members } from "../../platforms/compose/move.ts";
import type { ComposeFiles } from "./compose-files.ts";
import { askHelper, type PlannedCopy } from "./locations.ts";
import type { Site } from "./site.ts";

export interface Sides {
  readonly site: Site;
  readonly old: ComposeFiles;
  readonly now: ComposeFiles;
}

/** Returns how large each new member gets, in percent of an old one. etcd has all data in each member. */
export function sizePercent({ method, from, to }: MemberMove): number {
  return method === "snapshot" ? 100 : Math.ceil((100 * dataDrives(from)) / dataDrives(to));
}

/** Parity takes half of an erasure set, but at most 4 drives. For several sets, this assumes the worst. */
function dataDrives({ length }: Members): number {
  return length > 16 ? length / 2 : length - Math.min(4, Math.floor(length / 2));
}

/** etcd writes its snapshot next to its old data. */
const checkSnapshotRoom = `
(($(du -sk --exclude=wal /from | cut -f 1) < $(df -k --output=avail /from | tail -n 1))) ||
  fail "the etcd disk does not have enough free space for a snapshot."`;

/** Throws unless the store can be copied. `copies` has the locations of all stores. */
export async function checkMembers(
  site: Site,
  move: MemberMove,
  copies: readonly PlannedCopy[],
): Promise<void> {
  if (move.method === "mirror")
    await site.pullMissing([clientImage([move.to[0].workload, move.from[0].workload])]);
  else await askHelper(site, checkSnapshotRoom, { from: selectCopies(move, copies)[0].from });
}

export async function copyMembers(
  sides: Sides,
  move: MemberMove,
  copies: readonly PlannedCopy[],
): Promise<void> {
  const own = selectCopies(move, copies);
  await sides.site.lock.check();
  await sides.old.run(["up", "-d", "--wait", "--no-deps", ...servicesOf(move.from)]);
  if (move.method === "snapshot") await copyEtcd(sides, move, own[0].from);
  else await copyBuckets(sides, move, own);
}

/** Takes a snapshot, and restores it in each new member. */
async function copyEtcd(
  { site, old, now }: Sides,
  { from: [source], to }: MemberMove,
  location: string,
): Promise<void> {
  const save = ["etcdctl", "snapshot", "save", `${source.path}/copy.db`];
  await old.run(["exec", "-T", source.workload.name, ...save]);
  await site.stop();

  const urlOf = (name: string): string => `http://${to.length > 1 ? name : "localhost"}:2380`;
  const peers = servicesOf(to).map((name) => `${name}=${urlOf(name)}`);
  for (const name of servicesOf(to)) {
    await site.lock.check();
    await now.run([
      ...["run", "--rm", "-T", "--no-deps", site.lock.helperLabel, "-v", `${location}:/old:ro`],
      ...[name, "etcdutl", "snapshot", "restore", "/old/copy.db", `--data-dir=${to[0].path}`],
      ...[`--name=${name}`, `--initial-advertise-peer-urls=${urlOf(name)}`],
      `--initial-cluster=${peers.join(",")}`,
    ]);
    site.run.print(`${name}: restored snapshot.`);
  }
  await askHelper(site, "rm /to/copy.db", { to: location });
}

/** Mirrors all buckets with MinIO's client, and compares the objects. */
async function copyBuckets(
  sides: Sides,
  move: MemberMove,
  copies: readonly PlannedCopy[],
): Promise<void> {
  const { site } = sides;
  const { engine, lock, run } = site;
  const { tools, program } = engine;
  const [old, now] = [move.from[0].workload, move.to[0].workload];
  const oldId = String((await site.containers([old.name]))[0]?.Id);
  const helpers = await startNewStore(sides, servicesOf(move.to));
  const newId = String(helpers.at(-1));

  // On a shared network, the service's name could lead to another project's store. An ID is a host name too.
  const isShared = now.networks.some(({ key }) => key !== "backend" && key !== "frontend");
  const oldHost = isShared || hasOwnName(old) ? oldId.slice(0, 12) : old.name;
  const describe = async (side: string, members: Members, id: string, host: string) => {
    const server = productOf(members[0].workload.product ?? "")?.server;
    invariant(server !== undefined, "objects are copied between servers");
    const read = (name: string | undefined): Promise<string> =>
      tools.read([program, "exec", id, "sh", "-c", `printf %s "$${name}"`]);
    return {
      [`${side}_URL`]: `http://${host}:${server.port}`,
      [`${side}_USER`]: await read(server.login.user[0]),
      [`${side}_PASSWORD`]: await read(server.login.password[0]),
    };
  };
  const variables = {
    ...(await describe("OLD", move.from, oldId, oldHost)),
    ...(await describe("NEW", move.to, newId, "localhost")),
  };

  const ended = await tools.attemptLong(
    [
      ...[program, "run", "--rm", "--init", ...lock.fence, `--network=container:${newId}`],
      ...["NO_PROXY=*", ...Object.keys(variables)].flatMap((name) => ["-e", name]),
      ...["--entrypoint=sh", clientImage([now, old]), "-c", ["exec >&2", ...objectCopy].join("\n")],
    ],
    { variables, onError: (line) => run.print(line) },
  );
  if (ended.status !== 0) throw failureOf(["mc", "mirror"], { ...ended, errors: "" });

  await lock.check();
  await tools.change([program, "stop", ...helpers]);
  await lock.removeHelpers();
  await site.stop();
  // The copy must be on the disk before the cluster depends on it.
  for (const { to } of copies) await askHelper(site, "sync -f /to", { to });
}

/** None may answer to the name `minio`, or after an interruption the old Milvus would write to both stores. */
async function startNewStore(
  { site, now }: Sides,
  names: readonly string[],
): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const name of names) {
    const override = names.length > 1 ? undefined : { services: { [name]: { hostname: "copy" } } };
    await site.lock.check();
    ids.push(await now.startHelper(site, [name], override));
  }
  return ids;
}

function selectCopies(
  { to }: MemberMove,
  copies: readonly PlannedCopy[],
): readonly [PlannedCopy, ...PlannedCopy[]] {
  const [first, ...others] = copies.filter(
    ({ name, percent }) => percent !== undefined && servicesOf(to).includes(name),
  );
  invariant(first !== undefined, "each new member has a location");
  return [first, ...others];
}

function servicesOf(members: Members): readonly string[] {
  return members.map(({ workload }) => workload.name);
}
