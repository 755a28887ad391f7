/**
 * Keeps remedies from losing data. Each finding passes through `safeguarded`, which puts the step that secures the data
 * before a remedy that would lose it, or withholds that remedy.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import { isWithin, normalPath } from "../../base/text/posix-paths.ts";
import { pathWord, shellWord } from "../../base/text/shell.ts";
import { isStore, type Member, quoteName, type System } from "../cluster/system.ts";
import { changesOf } from "./changes.ts";
import { copyFolderOf } from "./evidence/copies.ts";
import { isDataMissing, isStartUnguarded, uncomparedStoresOf } from "./evidence/missing.ts";
import { unsafeLogMembersOf } from "./evidence/woodpecker.ts";
import { type Effect, editAndBuild, onEach, plainStep, type RemedyStep, tool } from "./remedies.ts";

interface Remedy {
  readonly help: string;
  readonly commands: readonly RemedyStep[];
}

/** A folder with data that does not outlast its container. */
interface Unkept {
  readonly member: Member;
  readonly path: string;
  /** It does not even outlast a stop, and `docker cp` cannot read it. */
  readonly isInMemory: boolean;
}

const milvusFolder = "/var/lib/milvus";

function unkeptOf({ running, file, members }: System): readonly Unkept[] {
  const started = members.filter(
    ({ startedAt, reason }) => startedAt !== undefined && reason !== "Evicted",
  );
  const hasOwnData = file?.stores.some((one) => one.placement === "inside" && one.disks.length > 0);
  const inPods = started
    .filter(({ pod, mounts }) => pod !== undefined && mounts.length === 0)
    .filter((one) =>
      isStore(one)
        ? !/broker|proxy|autorecovery/.test(one.component)
        : one.role === "milvus" && one.component === "standalone" && hasOwnData !== false,
    )
    .map((member) => ({ member, path: "", isInMemory: true }));
  const inContainers = (running?.stores ?? []).flatMap(({ disks, product }) =>
    disks
      .filter(({ kind }) => kind === "none")
      .flatMap(({ workload, path: written }) =>
        started
          .filter(({ service }) => service === workload)
          .flatMap((member) => {
            // Without `--data-dir`, etcd writes below its working folder.
            const path = written.startsWith("/")
              ? written
              : normalPath(`${member.workingFolder ?? ""}/${written}`);
            // The reader takes a read-only mount for no place of data, but it does outlast the container.
            if (member.mounts.some((one) => one.isReadOnly && isWithin(path, one.path))) return [];
            // A named volume that keeps no data is of the type tmpfs.
            const isInMemory = member.mounts.some(
              (one) => (one.isInMemory || one.kind === "volume") && isWithin(path, one.path),
            );
            // RocksMQ has a second folder beside its first.
            const own = product === "rocksmq" ? [path, `${path}_meta_kv`] : [path];
            const paths = isWithin(path, milvusFolder) ? [milvusFolder] : own;
            return paths.map((one) => ({ member, path: one, isInMemory }));
          }),
      ),
  );
  return [...inPods, ...uniqueBy(inContainers, ({ member, path }) => `${member.name} ${path}`)];
}

/** Whether the container has data of a store on a tmpfs that is mounted at `mountPath`. */
export function hasDataInMemory(system: System, member: Member, mountPath: string): boolean {
  return unkeptOf(system).some(
    (one) => one.member === member && one.isInMemory && isWithin(one.path, mountPath),
  );
}

/** Whether `up`, now or after an edit, could leave data behind or delete it with its container. */
export function isUpRisky(system: System): boolean {
  return unkeptOf(system).length > 0 || hasDrifted(system);
}

function hasDrifted(system: System): boolean {
  return changesOf(system).some(({ rank }) => rank === "data");
}

/** How to get data that has no volume out of its containers. Undefined if there is no such data. */
export function rescueOf(system: System): Remedy | undefined {
  const all = unkeptOf(system);
  if (all.length === 0) return undefined;
  const who = listed([...new Set(all.map(({ member }) => quoteName(member)))]);
  if (all.some(({ isInMemory }) => isInMemory))
    return {
      help:
        `First, export your collections, for example with milvus-backup. The data of ${who} isn't on a volume, ` +
        "so a restart will delete it.",
      commands: [],
    };
  const folderOf = ({ member, path }: Unkept): string => copyFolderOf(member, path);
  const mounts = all.map((one) => `${folderOf(one)} at ${one.path} in ${quoteName(one.member)}`);
  const mount = `mount ${listed(mounts)}`;
  // Milvus stops before its stores, so that all copies are from one moment.
  const running = system.members
    .filter((one) => one.role === "milvus" || isStore(one))
    .filter(({ state }) => state === "running" || state === "restarting")
    .sort((one, other) => Number(isStore(one)) - Number(isStore(other)));
  const verb = running.some(({ isRemovedAtStop }) => isRemovedAtStop) ? "pause" : "stop";
  return {
    help:
      "First, save Milvus's data: it isn't on a volume, so replacing a container will delete it. " +
      "Copy it to the host with " +
      `the commands below, and ${editAndBuild(system, mount, mount)}.`,
    commands: [
      ...onEach(system, verb, running),
      ...all.map((one) => {
        const [folder, { name, user = "" }] = [pathWord(folderOf(one)), one.member];
        const owner = /^[1-9]/.test(user) ? ` && sudo chown -R ${shellWord(user)} ${folder}` : "";
        const copy = `${tool(system)} cp ${shellWord(`${name}:${one.path}/.`)} ${folder}`;
        return plainStep(`mkdir ${folder} && ${copy}${owner}`);
      }),
    ],
  };
}

/** What a finding advises. `effect` is that of its help, which may ask for more than the steps do. */
interface Advice {
  readonly effect: Effect;
  readonly steps: readonly RemedyStep[];
}

function strongestEffectOf({ effect, steps }: Advice): Effect {
  if (effect === "compares") return effect;
  const all = [effect, ...steps.map((step) => step.effect)];
  return (["replaces", "starts"] as const).find((strong) => all.includes(strong)) ?? "none";
}

function replacementOf(help: string, effect: Effect, system: System): Remedy | undefined {
  if (effect === "none") return undefined;
  if (isDataMissing(system))
    return {
      help:
        "Don't start anything yet, because a data store is missing its data. Restore that data first, then run " +
        "`milvusc doctor` again.",
      commands: [],
    };
  const rescue = rescueOf(system);
  if (rescue && (effect === "replaces" || rescue.commands.length === 0))
    return {
      help: `${rescue.help} After that, fix the problem reported here. ${help}`,
      commands: rescue.commands,
    };
  if (effect === "replaces" && hasDrifted(system))
    return {
      help:
        "First, resolve the drifted-data error, so that your files point to the data that the running " +
        `containers use. After that, fix the problem reported here. ${help}`,
      commands: [],
    };
  if (isStartUnguarded(system) && system.members.some(({ etcd }) => etcd?.isUnfinished))
    return {
      help:
        "First, run `milvusc doctor` again, because it ran out of time before it could check that etcd matches " +
        `the object store. After that, fix the problem reported here. ${help}`,
      commands: [],
    };
  const stores = uncomparedStoresOf(system);
  if (stores.length > 0 && effect !== "compares")
    return {
      help:
        "First, start only the data stores and run `milvusc doctor` again, so that it can check that they " +
        `match. After that, fix the problem reported here. ${help}`,
      commands: onEach(system, "start", stores),
    };
  return undefined;
}

/** No step restarts such members in turn, but an edit or a restart that the help asks for could. */
function withLogCaution(help: string | undefined, system: System): string | undefined {
  const member = unsafeLogMembersOf(system).find(({ condition }) => condition === "ready");
  if (help === undefined || member === undefined) return help;
  return (
    `${help} If this restarts healthy ${member.component} servers, stop Milvus first, or it can lose rows (see ` +
    "the unsafe-woodpecker-store warning)."
  );
}

/** The finding with its commands, or with the remedy that must come before them. */
export function safeguarded(finding: Diagnostic, advice: Advice, system: System): Diagnostic {
  const help = advice.effect === "none" ? finding.help : withLogCaution(finding.help, system);
  const safe = replacementOf(help ?? "", strongestEffectOf(advice), system);
  return {
    ...finding,
    help: safe?.help ?? help,
    seen: finding.seen ?? [],
    commands: (safe?.commands ?? advice.steps).map(({ command }) => command),
  };
}
