/** `quick-start on` in a program from a host with a newer engine. */
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { minimumVersions } from "../../../catalog/minimum-versions.ts";
import { hasQuickStart } from "../../../ir/target-settings.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { isBefore, lacksStartInterval } from "../../cluster/docker/versions.ts";
import type { Refusal } from "../installer.ts";

const notice = defineNotices({
  "slow-start": {
    effect: "none",
    text: message`${"reason"}, so startup can take a minute longer. ${"remedy"}`,
  },
});

/** Older releases reject `start_interval` for an engine that lacks it (docker/compose pkg/compose/convert.go). */
const firstTolerantCompose = "5.1.0";

const remedy =
  "Remove `quick-start on` from the cluster file, or switch to a newer version of Docker.";

/** Returns a refusal if Compose would fail to create the containers. */
export async function refuseQuickStart(project: Project): Promise<readonly Refusal[]> {
  const { engine, hasDockerCompose } = project;
  const reason = describeMismatch(project);
  if (reason === undefined || !hasDockerCompose) return [];

  const version = await engine.tools.read([engine.program, "compose", "version"]);
  return isBefore(version, firstTolerantCompose)
    ? [{ code: "unsupported-quick-start", reason, remedy: [remedy] }]
    : [];
}

/** Returns a warning if the engine ignores `start_interval`. */
export function warnOfQuickStart(project: Project): readonly Notice[] {
  const reason = describeMismatch(project);
  return reason ? [notice("slow-start", { reason, remedy })] : [];
}

function describeMismatch({ built, info }: Project): string | undefined {
  if (!hasQuickStart(built.resolved.deployment)) return undefined;

  const version = info.ServerVersion ?? info.version?.Version;
  if (!lacksStartInterval(version)) return undefined;

  // On Podman's socket, `docker info` has Podman's version.
  const engine = isBefore(version, "10.0.0") ? "Podman" : "Docker";
  return (
    `\`quick-start on\` needs Docker ${minimumVersions.quickStartDocker} or later, but you're using ` +
    `${engine} ${version}`
  );
}
