/** What a rootless engine or Podman needs of its host, beyond the emitted files. */

import { printCronLines } from "../../../../targets/compose/backup.ts";
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import type { Host } from "../../../base/host/host.ts";
import { shellWord, toolText } from "../../../base/text/shell.ts";
import { isPodman, runsAsUser, runsOn } from "../../cluster/docker/info.ts";
import type { Project } from "../../cluster/docker/project.ts";

const notice = defineNotices({
  "missing-podman-socket": {
    effect: "none",
    text: message`Docker Compose needs the Podman socket, but ${"socket"} doesn't exist. Run \`${"systemctl"}
      enable --now podman.socket\`.`,
  },
});

/** Returns a warning if Docker Compose would find no socket of Podman. A dry run does not need it. */
export function warnOfMissingSocket(
  { engine, info, hasDockerCompose }: Project,
  host: Host,
): readonly Notice[] {
  const { machine } = engine.tools.environment;
  const socket = info.host?.remoteSocket?.path?.replace(/^unix:\/\//, "");
  const isLocal = runsOn(info, machine.name) && !info.host?.serviceIsRemote;
  if (!isPodman(info) || !hasDockerCompose || !isLocal || host.variable("DOCKER_HOST")) return [];
  if (socket === undefined || machine.statusOf(socket) !== null) return [];

  const systemctl = runsAsUser(info) ? "systemctl --user" : "sudo systemctl";
  return [notice("missing-podman-socket", { socket, systemctl })];
}

/** Returns the cron line of a backup to an object store, if the line in the file would miss the engine. */
export function adviseOnCron(project: Project, host: Host): readonly string[] {
  const { engine, paths, built, folder } = project;
  const { context } = engine.tools.environment;
  const socket = context === undefined ? host.variable("DOCKER_HOST") : undefined;
  if (engine.program === "docker" && !socket) return [];

  // Docker's script for rootless engines installs into ~/bin.
  const variables = socket ? `PATH="$PATH:$HOME/bin" DOCKER_HOST=${shellWord(socket)} ` : "";
  const tool = variables + toolText(engine.program, context);
  const lines = printCronLines(built.resolved.deployment, shellWord(paths.resolve(folder)), tool);
  return lines.map(
    (line) =>
      `To schedule backups with this Docker or Podman setup, add this line with \`crontab -e\`:\n  ${line}`,
  );
}
