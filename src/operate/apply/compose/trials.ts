/** Lets the engine try what only it can tell: the images, the ports of its host, and the files that it sees. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { isActive, type Project } from "../../cluster/docker/project.ts";
import { whyOf } from "../../cluster/output.ts";
import { hasSignature } from "../../doctor/evidence/evidence.ts";
import type { Findings } from "../installer.ts";
import {
  adviseOnMounts,
  findNewPorts,
  findRemoteMounts,
  findStarting,
  type HostPort,
  portRemedy,
} from "./checks.ts";
import type { ProjectComparison } from "./comparison.ts";
import { listImages, pullMissingImages } from "./images.ts";

const notice = defineNotices({
  "untried-ports": {
    effect: "none",
    text: message`whether the new ports and mounts work on the container host`,
    why: message`${"error"}`,
  },
});

const passed: Findings = { refusals: [], warnings: [], unchecked: [] };

/** Returns what the trials have found. They leave the pulled images behind, and nothing else. */
export async function tryOnEngine(
  project: Project,
  comparison: ProjectComparison,
): Promise<Findings> {
  const { engine } = project;
  const starting = findStarting(comparison);
  const refusals = await pullMissingImages(engine, starting);
  if (refusals.length > 0) return { ...passed, refusals };

  // Where nothing runs, `up` itself is the trial of the ports.
  const ports = comparison.inventory.containers.some(isActive) ? findNewPorts(comparison) : [];
  const mounted = findRemoteMounts(project, starting);
  const [image] = listImages([
    ...starting.filter(({ product }) => product === "milvus"),
    ...starting,
  ]);
  if (image === undefined || ports.length + mounted.length === 0) return passed;

  const ended = await engine.tools.attempt([
    ...[engine.program, "run", "--rm", "--cap-drop=ALL", "--entrypoint=sh"],
    ...ports.map(publishOption),
    ...mounted.map((path, index) => mountOption(findWitness(project, path), index)),
    ...[image, "-c", ":"],
  ]);
  // The engine binds the ports and finds the files before it looks for the shell, which an image may lack.
  if (ended.status === 0 || ended.status === 127) return passed;

  const error =
    ended.errors.split("\n").find((line) => /error/i.test(line)) ?? whyOf(engine.program, ended);
  if (/bind source path does not exist|statfs /.test(error)) {
    const reason = `the host where the containers run doesn't have ${listed(mounted)}`;
    return {
      ...passed,
      refusals: [{ code: "remote-mount", reason, remedy: [adviseOnMounts(mounted)] }],
    };
  }
  if (
    hasSignature(error, "occupied-host-port", "engine") ||
    /\bbind: |failed to bind|privileged port/i.test(error)
  ) {
    const reason = "a new port couldn't be published on the host";
    return {
      ...passed,
      refusals: [{ code: "occupied-host-port", reason, remedy: [error, portRemedy] }],
    };
  }
  return { ...passed, unchecked: [notice("untried-ports", { error })] };
}

function publishOption({ address, port }: HostPort): string {
  const host = address?.includes(":") ? `[${address}]` : address;
  return `--publish=${host === undefined ? "" : `${host}:`}${port}:${port}`;
}

/** The value is a line of CSV. */
function mountOption(path: string, index: number): string {
  return `--mount=type=bind,readonly,target=/trial/${index},"source=${path.replaceAll('"', '""')}"`;
}

/** For a file that is not written yet, the program shows whether the engine sees this checkout. */
function findWitness({ engine, paths, built }: Project, path: string): string {
  const isWritten = engine.tools.environment.machine.statusOf(path) !== null;
  return isWritten ? path : paths.resolve(built.resolved.origins.placeOf([]).source.name);
}
