/** Reads, copies and erases the volumes and folders of a project, in helper containers. A "location" is either. */

import { counted } from "../../../base/text/lists.ts";
import { type Inspected, labelOf } from "../../cluster/docker/objects.ts";
import { whyOf } from "../../cluster/output.ts";
import { type Command, Failure } from "../../cluster/tools.ts";
import { cksum } from "../cksum.ts";
import { withFileTasks } from "../file-tasks.ts";
import { formatMinutes } from "../runner.ts";
import type { Site } from "./site.ts";

export interface HelperOptions {
  /** It also runs after Ctrl-C, with the time limit of a short command. */
  readonly isCleanUp?: boolean;
  /** It's mounted read-only at /from. */
  readonly from?: string;
  /** It's mounted at /to. */
  readonly to?: string;
  readonly variables?: Readonly<Record<string, string | number>>;
}

/** Returns the command that runs `task` in bash, after the functions of file-tasks.sh. */
export function helperCommand(
  { engine, lock, helperImage }: Site,
  task: string,
  { from, to, variables = {} }: HelperOptions,
): Command {
  return [
    ...[engine.program, "run", "--rm", "--init", "--user=0", "--network=none"],
    ...["--log-driver=none", "--security-opt=label=disable", ...lock.fence],
    ...Object.entries(variables).flatMap(([name, value]) => ["-e", `${name}=${value}`]),
    ...(from === undefined ? [] : ["-v", `${from}:/from:ro`]),
    ...(to === undefined ? [] : ["-v", `${to}:/to`]),
    ...["--entrypoint=bash", helperImage, "-c", withFileTasks(task)],
  ];
}

/** Returns what a task prints. If it fails, that is the reason. */
export async function askHelper(site: Site, task: string, options: HelperOptions): Promise<string> {
  const { engine, run } = site;
  const name = options.variables?.NAME;
  const command = helperCommand(site, task, options);
  const onError = (line: string): void => {
    if (line.startsWith("progress: ")) run.showAmount(line.replace("progress", String(name)));
  };
  const ended = await (options.isCleanUp && engine.tools.environment.user.interruption.aborted
    ? engine.tools.attempt(command)
    : engine.tools.attemptLong(command, { onError }));
  const answer = ended.output.trimEnd();
  if (ended.status === 0) return answer;

  await site.lock.check();
  const errors = ended.errors.split("\n").filter((line) => line && !line.startsWith("progress: "));
  const why = answer || (errors.length > 0 ? "" : whyOf(engine.program, ended));
  const reason = why && `: ${why.replace(/\.$/, "")}`;
  throw new Failure(`a helper container failed${reason}`, errors.slice(-12));
}

export function isFolder(location: string): boolean {
  return location.startsWith("/");
}

/** Returns the locations that a container mounts. */
export function listMounts({ Mounts }: Inspected): readonly {
  readonly location: string;
  readonly path: string | undefined;
  readonly isWritable: boolean;
}[] {
  return (Mounts ?? []).map(({ Name, Source, Destination, RW }) => ({
    location: Name || String(Source),
    path: Destination,
    isWritable: RW === true,
  }));
}

export function mountedAt(container: Inspected, path: string): string | undefined {
  return listMounts(container).find((mount) => mount.path === path)?.location;
}

export function nameOf({ Name, Id }: Inspected): string {
  return Name?.replace(/^\//, "") ?? Id;
}

/**
 * Throws if a container runs and can write there, unless it's of the project's `services`. One that only reads, such as
 * a collector of log files, does no harm.
 */
export async function requireNoWriters(
  { engine, project }: Site,
  location: string,
  services: readonly string[] = [],
): Promise<void> {
  const isOwn = (container: Inspected): boolean =>
    labelOf(container, "project") === project &&
    labelOf(container, "oneoff") === "False" &&
    services.includes(String(labelOf(container, "service")));
  const writer = (await engine.containers()).find(
    (container) =>
      ["running", "restarting", "paused"].includes(String(container.State?.Status)) &&
      !isOwn(container) &&
      listMounts(container).some((mount) => mount.isWritable && mount.location === location),
  );
  if (writer)
    throw new Failure(
      `container "${nameOf(writer)}" can write to ${location}, and milvusc won't stop it for you`,
      [`Stop it now, and start it again afterwards: docker stop ${nameOf(writer)}`],
    );
}

/** Returns a text that changes whenever a store runs there. */
export function fingerprintOf(site: Site, from: string): Promise<string> {
  const task = 'files /from -type f -printf "%p %s %T@\\0" | sort -z -S 32M | cksum';
  return askHelper(site, task, { from });
}

/** Throws unless one of the locations has a file. Under a wrong project name, Docker has just created them. */
export async function requireData(site: Site, locations: readonly string[]): Promise<void> {
  for (const location of locations) if (await hasFiles(site, location)) return;
  throw new Failure("the cluster's volumes and folders are empty", [
    "Check the .env file and the project name.",
  ]);
}

export async function hasFiles(site: Site, from: string): Promise<boolean> {
  return (await askHelper(site, "files /from ! -type d -print -quit", { from })) !== "";
}

export interface PlannedCopy {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  /** How large the copy gets, if the store's own tools make it. */
  readonly percent?: number | undefined;
}

/** What /to holds now counts as free. It prints the disk, the KiB, the files and the seconds. */
const checkDisk = `
amount=$(measure "$NAME") || fail "$amount"
read -r size count <<<"$amount"
size=$((size * PERCENT / 100)) disk=$(stat -c %d /to)
all_size=$((size - $(du -sk /to | cut -f 1))) all_count=$count
while read -r other kib number _; do
  [ "$other" != "$disk" ] || all_size=$((all_size + kib)) all_count=$((all_count + number))
done <<<"$EARLIER"
fits "the copy of $NAME, together with the other copies on that disk," "$all_size" "$all_count" $((1 << 60))
rm -rf /to/.speed
read -r per_mib per_file <<<"$(copy_speed)"
echo "$disk $size $count $(((size * per_mib / 1024 + count * per_file) / 1000000))"`;

/** Throws unless the copies fit on their disks together. Prints their size, and how long they'll take. */
export async function checkRoom(site: Site, copies: readonly PlannedCopy[]): Promise<void> {
  const amounts: string[] = [];
  for (const { name, from, to, percent = 100 } of copies) {
    const variables = { NAME: name, PERCENT: percent, EARLIER: amounts.join("\n") };
    amounts.push(await askHelper(site, checkDisk, { from, to, variables }));
  }

  const sum = (column: number): number =>
    amounts.reduce((total, line) => total + Number(line.split(" ")[column]), 0);
  const minutes = formatMinutes(sum(3) + 2 * amounts.length);
  const { run, services } = site;
  run.print(`milvusc only stops or deletes these services: ${services.join(" ")}`);
  run.print(
    `All checks passed. There are ${Math.ceil(sum(1) / 1024)} MiB to copy, in ${counted(sum(2), "file", "files")}.`,
  );
  run.print(
    `Estimated downtime: ${minutes} minutes to copy, plus about a minute to stop and start Milvus. ` +
      "Loading the collections takes extra time.",
  );
}

const copyFiles = `
mkdir -p "/to$TO"
[ -z "$(files "/to$TO" -print -quit)" ] || fail "the new location of $NAME is not empty."
chown --reference="/from$FROM" "/to$TO"
chmod --reference="/from$FROM" "/to$TO"
copy_folder "/from$FROM" "/to$TO"
du -sm "/to$TO" | cut -f 1`;

/** Copies into an empty folder, and compares each byte and owner. Returns the checksum of the names and sizes. */
export async function copyLocation(
  site: Site,
  { name, from, to }: PlannedCopy,
  subfolders: { readonly FROM?: string; readonly TO?: string } = {},
): Promise<string> {
  site.run.showAmount(name);
  const variables = { NAME: name, FROM: "", TO: "", ...subfolders };
  const [listing, size] = (await askHelper(site, copyFiles, { from, to, variables })).split("\n");
  site.run.print(`${name}: copied and compared ${size} MiB.`);
  return String(listing);
}

/** DELETES all files in a location. */
export async function eraseLocation(site: Site, to: string): Promise<void> {
  await requireNoWriters(site, to);
  await askHelper(site, "files /to -prune -exec rm -rf {} +", { to });
}

/** Tells `apply` where the old data of `project` is, in the labels of an empty volume. */
export async function recordOldLocation(
  site: Site,
  project: string,
  location: string,
): Promise<void> {
  const { tools, program } = site.engine;
  const fingerprint = await fingerprintOf(site, location);
  await tools.read([
    ...[program, "volume", "create", `--label=milvusc.moved=${project}`],
    ...[`--label=milvusc.location=${location}`, `--label=milvusc.fingerprint=${fingerprint}`],
    `${project}-milvusc-moved-${cksum(`${location} ${fingerprint}\n`)}`,
  ]);
}
