/** The commands of an upgrade. They call src/operations/docker/upgrade.sh, which `milvusc upgrade --script` writes. */
import type { UpgradeContext, Upgrading } from "../../../src/changes/platform.ts";
import { type Commands, refuse } from "../../../src/changes/shell.ts";
import { findEdit } from "../../../src/operations/docker/edits.ts";
import { projectVariables } from "../../../src/operations/docker/variables.ts";
import { buildInFolder, inFolder } from "../../../src/operations/upgrade/commands.ts";
import { externalStores } from "../../../src/operations/upgrade/notes.ts";
import type { View } from "../../../src/read/view.ts";
import { listed } from "../../../src/text/lists.ts";
import { shellWord } from "../../../src/text/shell.ts";
import { mountsOf, ownServices } from "./docker.ts";

export const upgrade: Upgrading = {
  needs:
    "as much free disk space as the data uses. The script checks that and the new images before it stops Milvus",
  copying:
    "For an estimate that stops nothing, paste the commands after `export REHEARSE=1`, and then unset it.",
  starting: "one or two minutes",
  changesOwner: "A container that runs once",
  affected: ({ running, later }) => ({
    byCopy: `It stops no services but ${listed(ownServices(running))}.`,
    byRollback: `The commands replace no services but ${listed(ownServices(running, ...later))}.`,
  }),
  isDocumented: ({ coversComposeClusters }, { mode }) =>
    mode === "standalone" || coversComposeClusters === true,
  commands: {
    copy: (context) =>
      inFolder(context, [...writeScript(context), noteEdit(context), call(context, "copy")]),
    cancel: (context) => inFolder(context, [call(context, "start")]),
    upgrade(context, before, after, first) {
      const versions = [before.milvus.text, after.milvus.text];
      const services = after.workloads.filter(({ component }) => first.includes(component));
      return inFolder(context, [
        `[ -e ${scriptOf(context)} ] || ${refuse("Copy the data first.")}`,
        call(context, "verify", ...versions),
        buildInFolder(context),
        call(context, "apply", ...versions, ...services.map(({ name }) => name)),
      ]);
    },
    rollBack: (context) => inFolder(context, [call(context, "restore")]),
    clean: (context) =>
      inFolder(context, [call(context, "delete"), `rm -rf ${context.copy.folder}`]),
  },
};

function scriptOf({ copy }: UpgradeContext): string {
  return `${copy.folder}/upgrade.sh`;
}

function call(context: UpgradeContext, ...words: readonly string[]): string {
  return `sh ${scriptOf(context)} ${words.map(shellWord).join(" ")}`;
}

function noteEdit(context: UpgradeContext): string {
  const checkCommand = buildInFolder(context).replace(/\)?$/, " --check$&");
  return `${findEdit(checkCommand, context.folder)} >${context.copy.folder}/edited || true`;
}

/**
 * A script that is there already stays, so that a newer milvusc does not change an upgrade that has begun. Only a
 * script of milvusc 0.8 or earlier is replaced, because it stops all services of the project.
 */
function writeScript(context: UpgradeContext): Commands {
  const { running, later, copy, hasData } = context;
  const script = scriptOf(context);
  const newImages = later.flatMap(imagesOf).filter((image) => !imagesOf(running).includes(image));
  const lines = [
    { version: copy.name, ...projectVariables(running) },
    { stores: hasData ? storeWords(running) : "", external: listed(externalStores(running)) },
    { own_services: ownServices(running, ...later).join(" ") },
    {
      images: [...new Set(newImages)].join(" "),
      changing_services: changingServices([running, ...later]),
    },
  ].map((variables) => shellWord(Object.entries(variables).flatMap(assignment).join(" ")));
  return [
    `grep -qs own_services ${script} || milvusc upgrade --target compose --script ${script}`,
    ...`echo ${lines.join(" \\\n  ")} >${copy.folder}/variables`.split("\n"),
  ];
}

/** In double quotes if that is safe, because they read better inside single ones. */
function assignment([name, value]: readonly [string, string]): Commands {
  if (value === "") return [];
  return [`${name}=${/^[\w.:/@-]+ [\w.:/@ -]+$/.test(value) ? `"${value}"` : shellWord(value)}`];
}

/** The images that `up` starts. One whose name depends on `.env` is pulled only in the step that needs it. */
function imagesOf({ workloads }: View): readonly string[] {
  return workloads.flatMap(({ image, count }) =>
    count > 0 && image?.kind === "known" ? image.text : [],
  );
}

/** Only Milvus and its stores: backups and metrics do not go back in time. */
function storeWords(running: View): string {
  const stores = running.stores.flatMap(({ workloads }) => workloads);
  return mountsOf(running)
    .filter(({ workload: { name, product } }) => product === "milvus" || stores.includes(name))
    .map(({ key, workload, path }) => `${key}:${workload.name}:${path}`)
    .join(" ");
}

/** The services that some of the versions lack. */
function changingServices(versions: readonly View[]): string {
  const names = versions.map(({ workloads }) => workloads.map(({ name }) => name));
  return [...new Set(names.flat())]
    .filter((name) => names.some((all) => !all.includes(name)))
    .join(" ");
}
