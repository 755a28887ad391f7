import { shellWord, toolText } from "../../src/base/text/shell.ts";
import type { Artifact } from "../../src/compiler/artifact.ts";
import { startOrder } from "../../src/compiler/passes/order/stages.ts";
import { isMilvus, storeComponents } from "../../src/ir/queries.ts";
import { deletionVariable, manual } from "../../src/ir/schedule.ts";
import type { Component, Deployment, Site, Variable } from "../../src/ir/schema.ts";
import { defaultName, serviceNames, serviceOf } from "../../src/ir/service-names.ts";
import { profilesOf } from "../../src/ir/service-profiles.ts";
import { contextOf, dataPlacesOf } from "../../src/ir/target-settings.ts";
import { restoreLines } from "../shared/drill.ts";
import { type Archive, folderBackupScript, type Stage } from "../shared/scripts/backup/folder.ts";
import { finalStopSeconds } from "../shared/steps.ts";
import type { Layout } from "./layout.ts";
import { longestStop, stopSecondsOf } from "./shared.ts";
import { recordPlaces } from "./volume.ts";

const script = "backup.sh";

/** Returns the start of the command that runs a job of the project. */
export function printRun(deployment: Deployment): string {
  return `${toolText("docker", contextOf(deployment, "compose"))} compose run --rm`;
}

export function backupScript(layout: Layout): Artifact[] {
  const { deployment } = layout;
  const { folderBackup: backup, milvusVersion } = deployment;
  if (backup === undefined) return [];
  const milvus = deployment.components.find(isMilvus) as Component;
  const context = contextOf(deployment, "compose");
  const text = folderBackupScript({
    context: context && shellWord(context),
    folder: folderWord(backup.folder),
    keep: backup.keep ?? "all",
    deadlineSeconds: backup.deadlineSeconds,
    milvus: serviceOf(milvus.name, deployment),
    profile: profilesOf(milvus.name, deployment).find(Boolean),
    line: milvusVersion.replace(/\.\d+$/, ""),
    stores: storeArchives(deployment),
    // All roles mount the same record.
    records: [...recordPlaces(milvus, layout).keys()].map((path) => ({
      name: path.slice(1),
      service: serviceOf(milvus.name, deployment),
      path,
    })),
    pair: pairOf(deployment),
    stages: stagesOf(deployment),
  });
  const header = [
    `Back up:  sh ${script}                  Milvus is down while its stores are copied.`,
    `Rehearse: sh ${script} check [BACKUP]   Runs the checks of a backup, or of a restore, and stops nothing.`,
    `List:     sh ${script} list`,
    `Restore:  sh ${script} restore BACKUP   Add --replace to delete the data that the cluster has.`,
  ];
  return [{ kind: "text", path: script, header, comment: "#", text }];
}

/** The names of a cluster and of its other site, and a key of etcd that only each of them has. */
function pairOf({ name, replication }: Deployment): Readonly<Record<string, string>> | undefined {
  if (replication === undefined) return undefined;
  const { primary, standby } = replication;
  const [own, other] = primary.name === name ? [primary, standby] : [standby, primary];
  const keyOf = ({ channels }: Site) =>
    shellWord(`streamingcoord-meta/pchannel/${channels?.prefix ?? ""}0`);
  return { own: own.name, other: other.name, ownKey: keyOf(own), otherKey: keyOf(other) };
}

function folderWord(written: string): string {
  const folder = written.replace(/(?<=[^.~/])\/+$/, "");
  return folder.startsWith("~/") ? `"$HOME"${shellWord(folder.slice(1))}` : shellWord(folder);
}

function storeArchives(deployment: Deployment): readonly Archive[] {
  const stores = storeComponents(deployment);
  return dataPlacesOf(deployment)
    .filter(({ component }) => stores.includes(component))
    .map(({ name, component, member, volume }) => ({
      name,
      service: serviceOf(defaultName(component, member), deployment),
      path: volume.path,
    }));
}

/** The services of Milvus and its stores, in the order in which they start. Monitors and consoles keep running. */
function stagesOf(deployment: Deployment): readonly Stage[] {
  const stores = storeComponents(deployment);
  const stopped = deployment.components.filter((one) => isMilvus(one) || stores.includes(one));
  const storeSeconds = Math.max(longestStop, ...stores.map(stopSecondsOf));

  return startOrder(deployment)
    .map((names) => stopped.filter(({ name }) => names.includes(name)))
    .filter((components) => components.length > 0)
    .map((components) => ({
      services: components.flatMap((component) => serviceNames(component, deployment)),
      stopSeconds: components.every(isMilvus) ? finalStopSeconds : storeSeconds,
    }));
}

/** What the job for an object store has to know of Compose. */
export function backupVariables(
  { name, schedule }: Component,
  deployment: Deployment,
): readonly Variable[] {
  if (schedule === undefined) return [];
  const service = serviceOf(name, deployment);
  return [
    { name: deletionVariable, value: `${printRun(deployment)} -e DELETE=BACKUPS ${service}` },
  ];
}

/** Compose cannot run anything on a schedule, so the steps say how cron starts the backup. */
export function backupLines(deployment: Deployment): readonly string[] {
  const { folderBackup, components } = deployment;
  if (folderBackup !== undefined)
    return [
      ...startLines(folderBackup.schedule, `sh ${script}`, `sh FOLDER/${script} >/dev/null`),
      `Restore: sh ${script} restore BACKUP`,
    ];

  const run = printRun(deployment);
  return components.flatMap(({ name: component, schedule }) => {
    if (schedule === undefined) return [];
    const name = serviceOf(component, deployment);
    return [
      ...startLines(schedule, `${run} ${name}`, `cd FOLDER && ${run} -T ${name}`),
      ...restoreLines(deployment, "compose", (backup) => `${run} -e RESTORE=${backup} ${name}`),
    ];
  });
}

/** Returns the cron lines of the scheduled backups to an object store. `folder` and `tool` are words of a shell. */
export function printCronLines(
  deployment: Deployment,
  folder: string,
  tool: string,
): readonly string[] {
  return deployment.components
    .filter(({ schedule }) => schedule !== undefined && schedule !== manual)
    .map(({ name, schedule }) => {
      const command = `cd ${folder} && ${tool} compose run --rm -T ${serviceOf(name, deployment)}`;
      // cron takes `%` for the end of a line.
      return `${schedule} ${command.replaceAll("%", "\\%")}`;
    });
}

function startLines(
  schedule: string | undefined,
  byHand: string,
  byCron: string,
): readonly string[] {
  if (schedule === undefined || schedule === manual) return [`Backup: ${byHand}`];
  return [
    "Backup: to schedule backups, run `crontab -e` and add this line, replacing FOLDER with this file's folder:",
    `        ${schedule} ${byCron}`,
  ];
}
