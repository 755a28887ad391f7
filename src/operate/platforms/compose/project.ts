/** The commands that add a cluster to the project of an application, or remove one whose file is gone. */

import { pathWord, shellWord, toolText } from "../../../base/text/shell.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { buildCommand, folderIn } from "../../../review/changes/shell.ts";
import { placeOf } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { isRecord, removeFrom } from "./docker.ts";

export const addTo: NonNullable<Platform["addTo"]> = (application, cluster, rebuild) => {
  const file = application.files[0]?.source.name;
  const member = cluster.mode === "standalone" ? "standalone" : "proxy";
  const project = quoted(currentText(application.place.project));
  return {
    title: `${file} is an application's Compose file. To add Milvus to it (see \`milvusc explain application\`):`,
    commands: [
      "# 1. In the cluster file, use the application's project and join its network:",
      `#      target compose { project ${project}; network default { members ${member} } }`,
      "# 2. Build into a subfolder. If the cluster file has `out`, set it to that folder:",
      `#      ${buildCommand(rebuild.files, { ...rebuild.options, out: [folderIn(rebuild, "milvus/")] })}`,
      `# 3. Add this line at the top of ${file}:`,
      "#      include: [milvus/compose.yaml]",
    ],
  };
};

export const remove: Platform["remove"] = (view, { isShared, others, rebuild }) => {
  const project = shellWord(currentText(view.place.project));
  const docker = toolText("docker", view.context);
  const sourcesOf = (all: readonly Workload[], kind: "volume" | "folder") =>
    all
      .flatMap(({ mounts }) => mounts)
      .filter((one) => one.kind === kind && !one.isExternal)
      .flatMap(({ source }) => resolvedOf(source) ?? []);
  const free = (sources: readonly string[], kind: "volume" | "folder") =>
    [...new Set(sources)].filter(
      (one) => !sourcesOf(others, kind).some((used) => `${used}/`.startsWith(`${one}/`)),
    );
  const volumes = free(sourcesOf(view.workloads, "volume"), "volume");
  // Other folders may hold backups, or files of the user.
  const data = [
    ...view.stores.flatMap(({ disks }) => disks.map(placeOf)),
    ...view.workloads.flatMap(({ mounts }) => mounts).filter(({ path }) => isRecord(path)),
  ].flatMap(({ kind, source }) => (kind === "folder" && resolvedOf(source)) || []);
  const folders = free(data, "folder").map((one) =>
    one.startsWith(".") ? folderIn(rebuild, one.replace(/^\.\//, "")) : one,
  );
  return {
    stop: isShared
      ? removeFrom(project, view.workloads.map(({ name }) => shellWord(name)).join(" "), docker)
      : [`${docker} compose --project-name ${project} down`],
    erase: [
      ...(volumes.length === 0
        ? []
        : [`${docker} volume rm --force ${volumes.map(shellWord).join(" ")}`]),
      ...(folders.length === 0 ? [] : [`sudo rm -rf ${folders.map(pathWord).join(" ")}`]),
    ],
  };
};
