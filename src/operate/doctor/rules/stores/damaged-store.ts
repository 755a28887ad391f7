import { shellWord } from "../../../../base/text/shell.ts";
import { damagedWal } from "../../../../catalog/signatures.ts";
import { type Member, milvusOf, type System, storeOf } from "../../../cluster/system.ts";
import { isCurrent, loggedByUnready, type Sighting, sightings } from "../../evidence/evidence.ts";
import { servesRequests } from "../../evidence/requests.ts";
import { chained, onEach, plainStep, type RemedyStep, tool } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

const neverEmpty =
  "Never start Milvus with an empty etcd, because Milvus will then delete its data files from the object store.";

const etcdHelp =
  "First, stop the cluster and make a copy of all its data. Then restore a backup or, if etcd has several " +
  `members, replace the damaged one. ${neverEmpty} For other repairs, run \`milvusc explain damaged-store\`.`;

/** An earlier repair may have left a directory of the same name, which then gets a number. */
const moveAside = "mv -T --backup=numbered";

/** A repair that moves the damaged files aside and deletes nothing. Undefined if none is known. */
function repairOf(
  { member, signature }: Sighting,
  system: System,
): { readonly help: string; readonly commands: readonly RemedyStep[] } | undefined {
  const isQueue = signature.text.startsWith("Corruption");
  const store = storeOf(system.running, isQueue ? "queue" : "metadata");
  const [disk, another] = store?.disks ?? [];
  const milvus = milvusOf(system);
  if (disk === undefined || another !== undefined || milvus[0] === undefined) return undefined;
  const all = [...new Set([member, ...milvus])];
  const run = (image: string, program: string, words: string): string =>
    `${tool(system)} run --rm --network none --volumes-from ${shellWord(member.name)} --user ` +
    `${shellWord(member.user ?? "0")} --entrypoint ${program} ${shellWord(image)} ${words}`;
  // The image of etcd has no shell.
  const shell = (script: string): string =>
    run(milvus[0]?.image ?? "", "sh", `-ec ${shellWord(script)}`);
  const path = shellWord(disk.path);
  const steps = (...own: readonly string[]): readonly RemedyStep[] =>
    chained([
      ...onEach(system, "stop", all.toReversed()),
      ...own.map(plainStep),
      ...onEach(system, "start", all),
    ]);
  if (isQueue && store?.product === "rocksmq")
    return {
      help:
        "Restore a backup, or move the directories of RocksMQ (the built-in message queue) aside with the " +
        "commands below. That keeps all flushed rows, but you'll lose any that weren't flushed yet.",
      commands: steps(
        shell(`for dir in ${path} ${path}_meta_kv; do ${moveAside} "$dir" "$dir.damaged"; done`),
      ),
    };

  const isWalDamaged = Object.values<string>(damagedWal).includes(signature.text);
  if (!isWalDamaged || member.role !== "metadata") return undefined;
  return {
    help:
      "Restore a backup, or rebuild etcd from its database file with the commands below. Rebuilding may lose " +
      `etcd's most recent changes. ${neverEmpty}`,
    commands: steps(
      run(
        member.image,
        "etcdutl",
        `snapshot restore ${path}/member/snap/db --skip-hash-check --data-dir ${path}/rebuilt`,
      ),
      shell(
        `cd ${path}; ${moveAside} member member.damaged; mv rebuilt/member member; rmdir rebuilt`,
      ),
    ),
  };
}

const hostFault =
  /permission denied|not permitted|read-only file system|no space left|too many open files|cannot allocate memory/i;

/** etcd says the same of a sound file that its host does not let it open. */
function isOnlyUnopened({ member, signature }: Sighting, system: System): boolean {
  if (signature.text !== "failed to open database") return false;
  return (member.log ?? []).some(
    (entry) => hostFault.test(entry.text) && isCurrent(entry, member, system),
  );
}

/** etcd retries revoking each expired lease every few seconds, so a lasting fault soon has this many timeouts. */
const fewestTimeouts = 10;

/**
 * etcd takes a damaged length for a torn write, cuts its WAL off there, and names the original at every start. That is
 * harmless unless the WAL now ends before the database. Then etcd passes its health check, but applies no write.
 */
function findTruncatedWals(system: System): readonly Sighting[] {
  if (servesRequests(system)) return [];

  const appliesNoWrites = (member: Member): boolean =>
    member.condition === "ready" &&
    (member.log ?? []).some(
      (entry) =>
        entry.text.includes("etcdserver: request timed out") &&
        entry.count >= fewestTimeouts &&
        isCurrent(entry, member, system),
    );
  return sightings(system, "damaged-store").filter(
    ({ member, entry, signature }) =>
      signature.text === damagedWal.length &&
      entry.last >= (member.startedAt ?? 0) - 1 &&
      appliesNoWrites(member),
  );
}

export const damagedStore = defineSystemRule({
  code: "damaged-store",
  severity: "error",
  effect: "replaces",
  summary: "etcd or RocksMQ has corrupted data files",
  symptoms: [
    "a container exits every time it starts, after a power failure or a full disk",
    "`snapshot file doesn't exist`",
    "etcd is healthy after it has repaired its write-ahead log, but every write times out",
  ],
  why: "The data store can't read its own files.",
  help:
    "First, stop the cluster and make a copy of all its data. Then restore a backup or, if etcd has several " +
    "members, replace the damaged one. If only etcd's write-ahead log is damaged, you can rebuild it with " +
    "`etcdutl snapshot restore member/snap/db --skip-hash-check`. If RocksMQ is damaged, move its `rdb_data*` " +
    `directories aside, and Milvus will keep all flushed rows. ${neverEmpty}`,
  source: "etcd-io/etcd#11220, etcd-io/etcd#14569, milvus-io/milvus#26303",
  messages: { damaged: message`the data files of ${"who"} are corrupted` },
  check(system, report) {
    const fatal = loggedByUnready(system, "damaged-store").filter(
      (sighting) =>
        sighting.signature.text !== damagedWal.length && !isOnlyUnopened(sighting, system),
    );
    const found = [...fatal, ...findTruncatedWals(system)];
    if (found[0] !== undefined)
      report("damaged", {
        ...findingOf(found, system),
        ...(found.every(({ member }) => member.role === "metadata") && { help: etcdHelp }),
        ...repairOf(found[0], system),
      });
  },
});
