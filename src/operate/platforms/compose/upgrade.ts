/** The steps of an upgrade. They call the functions of src/operate/scripts/docker/upgrade-steps.sh. */

import { listed } from "../../../base/text/lists.ts";
import { shellWord } from "../../../base/text/shell.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { UpgradeContext, UpgradeSetup, Upgrading } from "../../../review/changes/platform.ts";
import { projectVariables } from "../../../review/changes/procedures/compose-variables.ts";
import { findEdit } from "../../scripts/docker/edits.ts";
import { assignValues, defaultContext } from "../../scripts/upgrade/commands.ts";
import { externalStores } from "../../scripts/upgrade/notes.ts";
import { mountsOf, nameVariables, ownServices } from "./docker.ts";

export const upgrade: Upgrading = {
  needs: "as much free disk space as the data uses",
  starting: "one or two minutes",
  changesOwner: "A one-off container",
  affected: ({ running, later }) => ({
    byCopy: `It only stops these services: ${listed(ownServices(running, ...later))}.`,
    byRollback: "A rollback doesn't replace any other services either.",
  }),
  isDocumented: ({ coversComposeClusters }, { mode }) =>
    mode === "standalone" || coversComposeClusters === true,
  commands: {
    setUp,
    copy: (_, step) => ["is_run_by_apply || find_edit", `copy_volumes ${step}`],
    cancel: ["cancel_upgrade"],
    upgrade(before, after, first) {
      const services = after.workloads.filter(({ component }) => first.includes(component));
      const words = [before.milvus.text, after.milvus.text, ...services.map(({ name }) => name)];
      return [`upgrade_project ${words.map(shellWord).join(" ")}`];
    },
    rollBack: () => ["roll_back_project"],
    clean: ["delete_copy", "delete_saved_files"],
  },
};

function setUp({ running, later, folder, context }: UpgradeContext): UpgradeSetup {
  const hasData = running.stores.some(({ disks }) => disks.length > 0);
  const variables = assignValues({
    version: running.milvus.text,
    ...projectVariables(running),
    ...nameVariables(running, ...later),
    stores: hasData ? storeWords(running) : "",
    external: listed(externalStores(running)),
    own_services: ownServices(running, ...later),
    images: later.flatMap(imagesOf).filter((image) => !imagesOf(running).includes(image)),
    changing_services: changingServices([running, ...later]),
  });

  return {
    library: "compose",
    opening: 'open_compose_upgrade "$@"',
    variables: [...defaultContext("DOCKER_CONTEXT", context), ...variables],
    helpers: [
      { name: "old", commands: ['old_version "$@"'] },
      {
        name: "find_edit",
        commands: [`edited=$(${findEdit("build_files --check", folder)}) || true`],
      },
    ],
  };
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
