/** Changes that cut a neighbour off from its data. A neighbour is another service in Milvus' Compose project. */

import { listed } from "../../../base/text/lists.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import { type Level, printPath } from "../../../compiler/syntax/edit.ts";
import { onlySleeps } from "../../../view/cluster/commands.ts";
import { get, type YamlFile } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { dataOf } from "../subject.ts";
import { mayLocateData } from "../unread-parts.ts";

type ViewInFolder = View & { readonly folder: string };

const causes = [["targets", "compose", "project"], []] as const;

function dataMountsOf({ mounts }: Workload): readonly Mount[] {
  return mounts.filter(
    ({ kind, isReadOnly }) => (kind === "volume" || kind === "folder") && !isReadOnly,
  );
}

function describeMount({ kind, source }: Mount, folder = ""): string {
  const text = currentText(source);
  return `the ${kind} "${kind === "folder" && text.startsWith(".") ? normalPath(folder + text) : text}"`;
}

/**
 * Finds the volumes and folders of neighbours that get another name. `keep` has the statements of a program that would
 * keep the old names.
 */
export function relocatedNeighbourData(
  before: ViewInFolder,
  after: ViewInFolder,
  keep: readonly (readonly Level[])[],
): readonly FoundChange[] {
  const [from, to] = [before, after].map(({ place }) => currentText(place.project));
  const statements = listed(keep.map((path) => `\`${printPath(path)}\``));
  const helpForProgram =
    `Keep the old project name with ${statements}. If the service already runs in project ` +
    `"${to}", add \`name: ${to}\` to the override file instead. That also renames the volumes in other checkouts.`;
  return before.neighbours.flatMap((old) => {
    const now = after.neighbours.find(({ name }) => name === old.name);
    return dataMountsOf(old).flatMap((mount) => {
      const other = now?.mounts.find(({ path }) => path === mount.path);
      const [one, next] = [
        describeMount(mount, before.folder),
        other && describeMount(other, after.folder),
      ];
      if (next === undefined || one === next) return [];
      const message = `your service "${old.name}" will use ${next} instead of ${one}`;
      return {
        subjects: dataOf(old.name),
        message,
        causes,
        ...(from !== to && { helpForProgram }),
      };
    });
  });
}

/** The services with data that Compose no longer starts, because the emitted file replaces or hides their file. */
export function orphanedNeighbourData(
  before: View,
  after: View,
  fate: "replaced" | "hidden",
): readonly FoundChange[] {
  return before.neighbours.flatMap((one) => {
    const [mount] = dataMountsOf(one);
    const stays = after.neighbours.some(({ name, image }) => name === one.name && image);
    if (mount === undefined || stays) return [];
    return {
      subjects: dataOf(one.name),
      message:
        `${before.files[0]?.source.name} will be ` +
        `${fate === "hidden" ? "ignored in favor of the generated file" : "overwritten"}, ` +
        `so nothing will use ${describeMount(mount)}`,
      why: `Compose will no longer start your service "${one.name}", which keeps its data there.`,
      help:
        before.mode === undefined
          ? "Add Milvus to your application as shown below."
          : "First move your application's services to compose.override.yaml.",
      causes: [[]],
    };
  });
}

/** Whether only the application's files define this service. `merged` is what they and the emitted files deploy. */
function isOnlyIn(application: View, { name }: Workload, merged: View): boolean {
  const isApplicationFile = (file: YamlFile) =>
    application.files.some(({ source }) => source.text === file.source.text);
  const defines = ({ documents }: YamlFile) => get(documents[0], "services", name) !== undefined;
  const defining = merged.files.filter(defines);
  return defining.length > 0 && defining.every(isApplicationFile);
}

/** The application's services and volumes whose name the cluster now uses too. */
export function clashesWithApplication(
  application: View,
  before: View | undefined,
  after: View,
): readonly FoundChange[] {
  const oldWorkloads = before?.workloads ?? [];
  const volumesOf = (all: readonly Workload[]) =>
    all
      .flatMap(dataMountsOf)
      .flatMap(({ kind, source }) => (kind === "volume" ? currentText(source) : []));
  // `after` also lists the application's stores that Milvus connects to. Those cannot clash with themselves.
  const own = after.workloads.filter((one) => !isOnlyIn(application, one, after));
  const added = volumesOf(own).filter((name) => !volumesOf(oldWorkloads).includes(name));
  const has = (all: readonly Workload[], name: string) => all.some((one) => one.name === name);
  const isNew = (name: string) => has(own, name) && !has(oldWorkloads, name);
  return application.neighbours
    .filter((one) => one.image !== undefined && dataMountsOf(one).length > 0)
    .flatMap((one) => {
      const volume = volumesOf([one]).find((name) => added.includes(name));
      if (!isNew(one.name) && volume === undefined) return [];
      return {
        subjects: dataOf(one.name),
        message:
          "your application and the cluster will both have " +
          `${isNew(one.name) ? `a service named "${one.name}"` : `a volume named "${volume}"`}`,
        why:
          "Because they're in the same project, Compose will treat the two as one, " +
          `which puts the data of "${one.name}" at risk.`,
        help:
          volume === undefined
            ? "Rename the cluster's service with `service-name` in `target compose`."
            : "Give Milvus its own Compose project, and connect it to your application's network with `join`.",
        causes,
      };
    });
}

/** A further Milvus that sleeps or is switched off is no cluster of the files. But a profile may start it. */
function findMovedIdleMilvus(before: View, after: View): readonly FoundChange[] {
  return before.neighbours
    .filter((other) => other.product === "milvus" && (other.count === 0 || onlySleeps(other)))
    .flatMap((old) => {
      const now = [...after.neighbours, ...after.workloads].find(({ name }) => name === old.name);
      if (now === undefined) return [];

      const [from, to] = [locationsOf(old), locationsOf(now)];
      const changed = [...new Set([...from.keys(), ...to.keys()])].filter(
        (key) => from.get(key) !== to.get(key),
      );
      if (changed.length === 0) return [];
      return {
        subjects: dataOf(old.name),
        message:
          `the Milvus service "${old.name}" will look for its data elsewhere, ` +
          `because of a change to ${listed(changed)}`,
        why: "This Milvus instance doesn't seem to be running now. If it has ever run, it may not find its data again.",
        help: "Revert the change.",
        at: now.at,
        causes: [],
      };
    });
}

/** Returns what tells a Milvus where its data is, by a name for messages. */
function locationsOf(milvus: Workload): ReadonlyMap<string, string> {
  const mounts = milvus.mounts
    .filter(
      ({ path, isReadOnly }) => !isReadOnly && /^\/(?:var\/lib\/milvus|milvus\/data)/.test(path),
    )
    .map(({ path, source }) => [`the mount at ${path}`, currentText(source)] as const);
  const variables = [...milvus.variables]
    .filter(([name]) => mayLocateData(milvus, name))
    .map(([name, { value }]) => [name, currentText(value)] as const);
  return new Map([...mounts, ...variables]);
}

const exampleProject = (name: string): string =>
  `{ name: ${name}, services: { milvus: { image: milvusdb/milvus:v2.6.27, volumes: [./m:/var/lib/milvus] }, ` +
  "db: { image: postgres, volumes: [pg:/var/lib/postgresql] } } }";

export const movedNeighbour = defineChange({
  code: "moved-neighbour",
  rank: "data",
  summary: "another service of the project loses its volume",
  why: "The service will start empty, and its data will stay in the old location.",
  help: "Keep the old project name and folder, or give the service a volume with a fixed `name` or an absolute path.",
  source: "docs.docker.com/compose/how-tos/project-name",
  example: { target: "compose", before: exampleProject("a"), after: exampleProject("b") },
  // Only a new project or folder is reported. Any other change of an application's volume was written on purpose.
  find({ before, after, isOtherInstallation }, platform) {
    if (!isOtherInstallation && before.folder === after.folder)
      return findMovedIdleMilvus(before, after);
    return before.place.project === undefined
      ? []
      : relocatedNeighbourData(before, after, platform.keepPlace(before));
  },
});
