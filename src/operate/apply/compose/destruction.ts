/** Plans `stop` and `destroy` on Docker and Podman. All data stays. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { textAt } from "../../../view/node.ts";
import { placeOf } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { createKeeper, removeKeepers } from "../../cluster/docker/keepers.ts";
import { hasComposeName, isProvablyOurs } from "../../cluster/docker/ownership.ts";
import {
  type EngineContainer,
  type Inventory,
  isActive,
  listServices,
  nameServices,
  type Project,
  takeInventory,
} from "../../cluster/docker/project.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Destruction, OwnData, Refusal, StopCommand } from "../installer.ts";
import { commandStep } from "../steps/step.ts";
import { describeTakeOver, refuseOtherProject } from "./checkouts.ts";
import { findOrphans, readRunning } from "./comparison.ts";
import { describeContainer, findServicesWithoutDisk, sortLeftovers } from "./leftovers.ts";
import { sortLeftoverNetworks } from "./networks.ts";
import { writeRunningFile } from "./running-file.ts";
import { removeContainers, removeNetworks, stopContainers } from "./steps.ts";
import { boundFolderOf } from "./volumes.ts";

const notice = defineNotices({
  "dependent-service": {
    effect: "none",
    text: message`service "${"service"}" depends on Milvus and won't be removed. The next time you start it with
      \`up\`, Compose will start Milvus too.`,
  },
});

/** Returns what the command stops or removes, and what it leaves. */
export async function planDestruction(
  project: Project,
  recorded: OwnData,
  command?: StopCommand,
): Promise<Destruction> {
  const { name, whole, emitted, engine, built } = project;
  const [inventory, volumeNames] = await Promise.all([
    takeInventory(project),
    engine.volumeNames(),
  ]);
  const orphans = findOrphans(project, inventory);
  const named = inventory.containers.filter(({ service }) => emitted.includes(service));
  const hasWrittenName = (container: EngineContainer): boolean =>
    textAt(whole.root, "services", container.service, "container_name") === container.name;
  const ours = [
    ...named.filter((container) => hasComposeName(container) || hasWrittenName(container)),
    ...orphans.filter(isProvablyOurs),
  ];
  const doubtful = [...named, ...orphans].filter((container) => !ours.includes(container));

  const application = listServices(whole).filter((service) => !emitted.includes(service.name));
  const networks = sortLeftoverNetworks(name, inventory, ours, application, true);
  const { view: running } = await readRunning(
    project,
    writeRunningFile(project, built.view, ours, inventory),
  );
  const volumes = findVolumes(project, inventory, ours, recorded).filter((volume) =>
    volumeNames.includes(volume),
  );
  const folders = findFolders(project, inventory, ours, running, recorded);

  const dependents = application.filter(({ waitsFor }) =>
    waitsFor?.some(({ workload }) => nameServices(ours).includes(workload)),
  );
  const ofProject = refuseOtherProject(project, inventory);

  // `docker volume prune` spares the volumes of a stopped container. But a reboot would start one with `always`,
  // so a keeper takes the place of those.
  const startsAtBoot = ours.some(({ restartPolicy }) => restartPolicy === "always");
  const keepsContainers = command === "stop" && !startsAtBoot;
  const active = ours.filter(isActive);
  const [image] = ours.map(({ raw }) => raw.Image);
  const needsKeeper = image !== undefined && volumes.length > 0 && inventory.keepers.length === 0;
  const ofKeeper =
    command === "stop"
      ? needsKeeper
        ? [createKeeper(engine, name, volumes, image)]
        : []
      : removeKeepers(engine, inventory.keepers);
  const action = keepsContainers
    ? {
        removed: [],
        stopped: active.map(describeContainer),
        steps: stopContainers(project, active, "final"),
      }
    : {
        removed: [
          ...ours.map(describeContainer),
          ...networks.removed.map((network) => `Network ${network.name}`),
        ],
        steps: [
          ...ofKeeper.map((words) => commandStep(words)),
          ...removeContainers(project, ours, "final"),
          ...removeNetworks(project, networks.removed),
        ],
      };
  return {
    refusals: [...ofProject, ...refuseDataLoss(running, ours)],
    warnings: [
      ...(ofProject.length > 0 ? [] : describeTakeOver(project, ours, [])),
      ...dependents.map((service) => notice("dependent-service", { service: service.name })),
    ],
    unchecked: [],
    ...action,
    kept: [
      ...volumes.map((volume) => `Volume ${volume}: contains data`),
      ...folders.map((folder) => `Folder ${folder}: contains data`),
      ...sortLeftovers(doubtful, { prunes: true, mode: undefined, withoutDisk: [] }).kept,
      ...networks.kept,
    ],
    data: { volumes, folders },
    dataDeletions: [
      ...(volumes.length > 0 ? [commandStep([engine.program, "volume", "rm", ...volumes])] : []),
      ...(folders.length > 0
        ? [
            {
              ...commandStep(["sudo", "rm", "-rf", ...folders]),
              comment: "on the host where the containers run",
            },
          ]
        : []),
    ],
  };
}

function refuseDataLoss(
  running: View | undefined,
  ours: readonly EngineContainer[],
): readonly Refusal[] {
  const withoutDisk = findServicesWithoutDisk(running, ours);
  const services = nameServices(ours).filter((service) => withoutDisk.includes(service));
  if (services.length === 0) return [];
  return [
    {
      code: "unkept-data",
      reason:
        `this command is meant to keep your data, but the data of ${listed(services)} isn't on a ` +
        "volume, so it could be lost with the containers",
      remedy: [
        "To keep the data, migrate it to a volume first. See `milvusc explain moving-data`.",
      ],
    },
  ];
}

function listForeignMounts(
  { containers, outsiders }: Inventory,
  ours: readonly EngineContainer[],
): readonly string[] {
  const others = [...containers, ...outsiders].filter((container) => !ours.includes(container));
  return others.flatMap(({ mounts }) => mounts).map(({ source }) => source);
}

/** A volume that the user has brought, or that anything else mounts, is not ours to offer for deletion. */
function findVolumes(
  { whole, emitted, name }: Project,
  inventory: Inventory,
  ours: readonly EngineContainer[],
  { volumes = [] }: OwnData,
): readonly string[] {
  const written = listServices(whole).flatMap((service) =>
    service.mounts
      .filter(({ kind }) => kind === "volume")
      .map(({ source, isExternal }) => ({
        volume: currentText(source),
        isOurs: emitted.includes(service.name) && !isExternal,
      })),
  );
  const mounted = ours
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, source }) => kind === "volume" && source.startsWith(`${name}_`));
  const foreign = [
    ...listForeignMounts(inventory, ours),
    ...written.filter(({ isOurs }) => !isOurs).map(({ volume }) => volume),
  ];

  const all = new Set([
    ...written.map(({ volume }) => volume),
    ...volumes,
    ...mounted.map(({ source }) => source),
  ]);
  return [...all].filter((volume) => !foreign.includes(volume)).sort();
}

/** Only the folders of the stores and of the data check count. Others may hold backups, or files of the user. */
function findFolders(
  { files }: Project,
  inventory: Inventory,
  ours: readonly EngineContainer[],
  running: View | undefined,
  { folders = [] }: OwnData,
): readonly string[] {
  const stored = (running?.stores ?? [])
    .filter(({ placement }) => placement !== "external")
    .flatMap(({ disks }) => disks.map(placeOf))
    .flatMap(({ kind, source }) => (kind === "folder" && resolvedOf(source)) || []);
  const records = ours
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, path }) => kind === "folder" && path === "/data-check-names");
  const foreign = listForeignMounts(inventory, ours);
  const bound = inventory.volumes
    .filter(({ Name }) => foreign.includes(Name))
    .flatMap((volume) => boundFolderOf(volume) ?? []);
  const needed = [files.folder, ...foreign, ...bound];

  const all = new Set([
    ...stored.map((path) => absolutePath(path, files.folder)),
    ...folders,
    ...records.map(({ source }) => source),
  ]);
  return [...all].filter((folder) => !needed.some((path) => isWithin(path, folder))).sort();
}
