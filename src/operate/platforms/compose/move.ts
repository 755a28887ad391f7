/** Decides what a change of a Compose project must copy, and whether one run of commands can do that. */

import { groupBy, listed } from "../../../base/text/lists.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { isWithin } from "../../../compiler/read/paths.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Store } from "../../../compiler/read/view.ts";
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
import { contentCopyFor } from "../../scripts/contents.ts";
import { hasOwnName, type Mounted, mountsOf, ownServices } from "./docker.ts";
import { type Members, memberCopies } from "./members.ts";
import { type Moves, moveScript } from "./move-commands.ts";

const title =
  "These commands write a script that makes the change and keeps the data, and run it. Milvus is down meanwhile. " +
  "The old data stays, and so does the old file, as compose.old.yaml:";

export function move(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle {
  const renames = findRenames(comparison.before, comparison.after);
  if (renames.some(({ old, now }) => [old, now].some(hasOwnName)))
    return inSteps("A move cannot also rename a service.", [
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
    script: moveScript(comparison, moves, rebuild),
  };
}

/**
 * The build fails because it refuses the change, so its exit code does not tell whether it has written move.sh. That
 * file runs only if it builds the same program and folder. The script itself refuses if it is of another edit.
 */
function writeAndRun({ files, options, out }: Rebuild): Commands {
  const build = buildCommand(files, { ...options, out: [out], script: ["move.sh"] });
  const staging = `${buildCommand(files, { ...options, out: [out] })} --stage`;
  return untilFailure([`${build} || true`, `grep -qF ${shellWord(staging)} move.sh`, "sh move.sh"]);
}

function summaryOf({ before, after }: Comparison, { files, members }: Moves): readonly string[] {
  const names = (all: Members) => all.map(({ workload }) => workload.name).join(", ");
  const copies = [
    ...members.map(({ product, from, to }) => `${product}: from ${names(from)} to ${names(to)}`),
    ...files
      .filter(({ from, to }) => from.place !== to.place)
      .map(({ from, to }) => `${from.workload.name}: from ${from.place} to ${to.place}`),
  ];
  return [
    `It stops Milvus, and copies the data${copies.length === 0 ? " to its new places." : ":"}`,
    ...copies.map((line) => `  ${line}`),
    "It compares the copy with the original. Then it replaces compose.yaml, and starts Milvus again.",
    "The old data stays where it is, and the old file is kept as compose.old.yaml.",
    `It stops and replaces no services but ${listed(ownServices(before, after))}.`,
    "It deletes no data but an unfinished copy that it has made itself.",
  ];
}

function movesOf({ before, after, changedStores, kept }: Comparison): Moves | ProcedureObstacle {
  const [old, now] = [mountsOf(before), mountsOf(after)];
  const of = (mounts: readonly Mounted[], { workloads }: Store) =>
    mounts.filter(({ workload }) => workloads.includes(workload.name));
  const members = changedStores.flatMap((store) => {
    const { before: one, after: other } = store;
    const [[from, ...moreOld], [to, ...moreNew]] = [of(old, one), of(now, other)];
    const { product } = one;
    const way = contentCopyFor(store);
    if (!way || !from || !to) return [];
    const copy = memberCopies[way];
    return { product, copy, from: [from, ...moreOld] as const, to: [to, ...moreNew] as const };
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
      reason: `${rearranged.before.product} would keep its files in another service or path`,
    };
  const uncopied = changedStores.find(
    (store) => !members.some(({ product }) => product === store.before.product),
  );
  if (uncopied)
    return { reason: `milvusc has no script for this change of ${uncopied.before.product}` };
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
      `The old and the new location of ${renamed.to.workload.name} are both ${renamed.to.place}.`,
      [
        `Move the other data, while ${renamed.to.workload.name} keeps ${renamed.from.source}.`,
        "Make the remaining change, which moves no data.",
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
  const settings = [...groupBy(mountsOf(view), ({ workload }) => workload.component)]
    .filter(([, volumes]) => volumes.some(isRebound))
    .map(([component, volumes]) => {
      const ofData = volumes.filter((volume) => keyOf(volume)?.startsWith("log-files") === false);
      return `# Write \`data ${component} key ${ofData.map(newKeyOf).join(" ")}\` in \`target compose\`.`;
    });
  const renames = rebound
    .filter(({ mount }) => mount.backing !== "local")
    .map(
      (volume) =>
        `# Change \`volume-options "${keyOf(volume)}"\` to \`volume-options ${newKeyOf(volume)}\`.`,
    );
  const folders = rebound
    .filter(({ mount }) => mount.folder)
    .map(({ place }) => `# Create the folder ${place}, which Docker does not do for a volume.`);

  return {
    isEdit: true,
    title: "A volume cannot be copied onto itself, so the new one needs another key:",
    commands: [...settings, ...renames, ...folders, "# Then run this command again."],
  };
}

/** The steps for a change that cannot be made at once. */
function detour(comparison: Comparison, { files, members }: Moves): Step | undefined {
  const grown = members.find(({ from, to }) => from.length > 1 && to.length > 1);
  if (grown !== undefined)
    return inSteps(`The old and the new replicas of ${grown.product} have the same names.`, [
      `Go to one replica: \`storage ${grown.product}\`. Check your rows, then delete the volumes of the old replicas.`,
      `Go to \`storage ${grown.product}(${grown.to.length})\`.`,
    ]);
  const networksOf = ([{ workload }]: Members) => workload.networks.map(({ name }) => name.text);
  const mirrored = members.find(({ product }) => product !== "etcd");
  if (mirrored && !networksOf(mirrored.from).some((one) => networksOf(mirrored.to).includes(one)))
    return inSteps("The old and the new object store would have no network in common.", [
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
    inSteps(`The new location of ${taken.workload.name} overlaps with one that is in use.`, [
      "Move the data to locations that nothing uses. Check your rows, then empty the old ones.",
      "Make the change that you want.",
    ])
  );
}
