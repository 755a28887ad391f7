/** Decides what a change of a Compose project must copy, and whether one run of commands can do that. */

import { listed } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { declarationsOf } from "../../../review/changes/kinds/compose-volumes.ts";
import type { ClusterView, Comparison } from "../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../review/changes/platform.ts";
import { inSteps } from "../../../review/changes/procedures/procedure.ts";
import { findRenames } from "../../../review/changes/renames.ts";
import {
  buildCommand,
  type Commands,
  type Rebuild,
  untilFailure,
} from "../../../review/changes/shell.ts";
import type { Step } from "../../../review/changes/step.ts";
import { describeMissingMigration } from "../../../review/changes/stores.ts";
import { currentText } from "../../../view/value.ts";
import type { Store } from "../../../view/view.ts";
import { type ContentCopy, contentCopyFor } from "../../scripts/contents.ts";
import { applyCall } from "../../scripts/launchers.ts";
import { hasOwnName, type Mounted, mountsOf, ownServices } from "./docker.ts";

export type Members = readonly [Mounted, ...Mounted[]];

/** A store whose own tools copy its contents. */
export interface MemberMove {
  readonly product: string;
  readonly method: ContentCopy;
  readonly from: Members;
  readonly to: Members;
}

export interface Moves {
  /** Volumes and folders that are copied as they are, if Docker says that their place differs. */
  readonly files: readonly { readonly from: Mounted; readonly to: Mounted }[];
  readonly members: readonly MemberMove[];
}

const title =
  "To make this change and keep the data, generate a migration script and run it. Milvus will be down while " +
  "it runs. The old data will be kept, and the old file will be saved as compose.old.yaml:";

export function move(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle {
  const renames = findRenames(comparison.before, comparison.after);
  if (renames.some(({ old, now }) => [old, now].some(hasOwnName)))
    return inSteps(comparison.after, "A service can't be renamed during a migration.", [
      "Change only `service-name`.",
      "Make the other changes.",
    ]);

  const moves = movesOf(comparison);
  if ("reason" in moves) return moves;
  const steps = refuseOnePlace(comparison, moves) ?? detour(comparison, moves);
  if (steps !== undefined) return steps;
  return {
    title,
    commands: writeAndRun(rebuild),
    summary: summaryOf(comparison, moves),
    script: { comparison, rebuild },
  };
}

/**
 * The build fails because it refuses the change, so its exit code does not tell whether it has written move.sh. That
 * file runs only if it builds the same program and folder. The script itself refuses if it is of another edit.
 */
function writeAndRun({ files, options, out }: Rebuild): Commands {
  const build = buildCommand(files, { ...options, out: [out], script: ["move.sh"] });
  const call = applyCall({ files, options, out }, "compose");
  return untilFailure([`${build} || true`, `grep -qF ${shellWord(call)} move.sh`, "sh move.sh"]);
}

function summaryOf({ before, after }: Comparison, { files, members }: Moves): readonly string[] {
  const names = (all: Members) => all.map(({ workload }) => workload.name).join(", ");
  const copies = [
    ...members.map(({ from, to }) => `from ${names(from)} to ${names(to)}`),
    ...files
      .filter(({ from, to }) => from.place !== to.place)
      .map(({ from, to }) => `${from.workload.name}: from ${from.place} to ${to.place}`),
  ];
  return [
    `The migration stops Milvus and copies the data${copies.length === 0 ? " to the new locations." : ":"}`,
    ...copies.map((line) => `  ${line}`),
    "Then it verifies the copy, replaces compose.yaml and starts Milvus again.",
    "Your original data stays where it is, and your current compose.yaml is saved as compose.old.yaml.",
    `Only these services are stopped or replaced: ${listed(ownServices(before, after))}.`,
    "If an earlier attempt left an unfinished copy, that copy is deleted. No other data is deleted.",
  ];
}

/** Returns what a migration copies, or why it can't. */
export function movesOf({
  before,
  after,
  changedStores,
  kept,
}: Comparison): Moves | ProcedureObstacle {
  const [old, now] = [mountsOf(before), mountsOf(after)];
  const of = (mounts: readonly Mounted[], { workloads }: Store) =>
    mounts.filter(({ workload }) => workloads.includes(workload.name));
  const members = changedStores.flatMap((store) => {
    const { before: one, after: other } = store;
    const [[from, ...moreOld], [to, ...moreNew]] = [of(old, one), of(now, other)];
    const { product } = one;
    const method = contentCopyFor(store);
    if (!method || !from || !to) return [];
    return { product, method, from: [from, ...moreOld] as const, to: [to, ...moreNew] as const };
  });
  const files = old.flatMap((from) => {
    const to = now.find(
      (one) => one.workload.name === from.workload.name && one.path === from.path,
    );
    return to === undefined || members.some((one) => one.from.includes(from)) ? [] : { from, to };
  });
  const rearranged = kept.find(
    ({ before: one, after: other }) =>
      !one.disks.every(
        ({ workload, path, below }) =>
          files.some(({ from }) => from.workload.name === workload) &&
          other.disks.some((disk) => disk.path === path && disk.below === below),
      ),
  );
  if (rearranged)
    return {
      reason: `${rearranged.before.product} would store its files in a different service or path`,
    };
  const uncopied = changedStores.find(
    (store) => !members.some(({ product }) => product === store.before.product),
  );
  if (uncopied) return { reason: describeMissingMigration(uncopied.before, uncopied.after) };
  return { files, members };
}

/** Returns the edit that works, if both ends of a copy are one volume, or one folder under two names. */
function refuseOnePlace({ after }: Comparison, { files }: Moves): Step | undefined {
  const rebound = files.filter(({ from, to }) => {
    const [old, now] = [from.mount.backing, to.mount.backing];
    return from.source === to.source && old !== undefined && now !== undefined && old !== now;
  });
  if (rebound.length > 0)
    return adviseNewKeys(
      after,
      rebound.map(({ to }) => to),
    );

  const renamed = files.find(
    ({ from, to }) => from.source !== to.source && from.place === to.place,
  );
  return (
    renamed &&
    inSteps(
      after,
      `The old and new locations of ${renamed.to.workload.name} are both ${renamed.to.place}.`,
      [
        `Migrate the other data, and leave ${renamed.to.workload.name} on ${renamed.from.source}.`,
        "Make the remaining change, which doesn't move any data.",
      ],
    )
  );
}

function adviseNewKeys(view: ClusterView, rebound: readonly Mounted[]): Step {
  const declarations = declarationsOf(view);
  const keyOf = ({ mount }: Mounted) => declarations.get(currentText(mount.source))?.key;
  const isRebound = ({ source }: Mounted) => rebound.some((other) => other.source === source);
  const newKeyOf = (volume: Mounted) => `"${keyOf(volume)}${isRebound(volume) ? "-new" : ""}"`;

  // `data` takes one key for each volume of a component.
  const settings = [...Map.groupBy(mountsOf(view), ({ workload }) => workload.component)]
    .filter(([, volumes]) => volumes.some(isRebound))
    .map(([component, volumes]) => {
      const ofData = volumes.filter((volume) => keyOf(volume)?.startsWith("log-files") === false);
      return `# Add \`data ${component} key ${ofData.map(newKeyOf).join(" ")}\` to \`target compose\`.`;
    });
  const renames = rebound
    .filter(({ mount }) => mount.backing !== "local")
    .map(
      (volume) =>
        `# Change \`volume-options "${keyOf(volume)}"\` to \`volume-options ${newKeyOf(volume)}\`.`,
    );
  const folders = rebound
    .filter(({ mount }) => mount.folder)
    .map(
      ({ place }) => `# Create the folder ${place}, because Docker won't create it for a volume.`,
    );

  return {
    isEdit: true,
    title: "A volume can't be copied onto itself, so give the new volume a different key:",
    commands: [...settings, ...renames, ...folders, "# Then run this command again."],
  };
}

/** The steps for a change that cannot be made at once. */
function detour(comparison: Comparison, { files, members }: Moves): Step | undefined {
  const grown = members.find(({ from, to }) => from.length > 1 && to.length > 1);
  if (grown !== undefined)
    return inSteps(
      comparison.after,
      `The old and new ${grown.product} replicas would have the same names.`,
      [
        `Migrate to one replica, with \`storage ${grown.product}\`. Check your rows, then delete the ` +
          "old replicas' volumes.",
        `Migrate to \`storage ${grown.product}(${grown.to.length})\`.`,
      ],
    );
  const networksOf = ([{ workload }]: Members) => workload.networks.map(({ name }) => name.text);
  const mirrored = members.find(({ product }) => product !== "etcd");
  if (mirrored && !networksOf(mirrored.from).some((one) => networksOf(mirrored.to).includes(one)))
    return inSteps(comparison.after, "The old and new object stores wouldn't share a network.", [
      "Change only the object store.",
      "Make the other changes.",
    ]);
  const destinations = [
    ...files.flatMap(({ from, to }) => (from.source === to.source ? [] : to)),
    ...members.flatMap(({ to }) => to),
  ];
  const isInside = (one: Mounted, other: Mounted) => isWithin(one.place, other.place);
  const used = mountsOf(comparison.before);
  const taken = destinations.find((to) =>
    used.some((one) => isInside(to, one) || isInside(one, to)),
  );
  return (
    taken &&
    inSteps(
      comparison.after,
      `The new location of ${taken.workload.name} overlaps with a location that is in use.`,
      [
        "Migrate the data to unused locations. Check your rows, then empty the old locations.",
        "Make the change that you originally wanted.",
      ],
    )
  );
}
