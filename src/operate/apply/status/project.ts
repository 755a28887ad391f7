/** Opens a cluster on Compose for `status` and `logs`. */

import type { Host } from "../../../base/host/host.ts";
import { findProjectComponents } from "../../cluster/docker/components.ts";
import { type Project, readLocation } from "../../cluster/docker/project.ts";
import { Failure } from "../../cluster/tools.ts";
import { ProjectRecords } from "../record/docker.ts";
import { refuseForeignProject, refuseOtherName } from "../record/renames.ts";
import type { Inspected } from "./status.ts";

/**
 * Returns the project in which the files run, and throws if their project is somebody else's. `openAs` opens the same
 * files under another project name.
 */
export async function inspectProject(
  written: Project,
  host: Host,
  openAs: (name: string) => Promise<Project | undefined>,
): Promise<Inspected> {
  const { location, containers } = await readLocation(written);
  if (location.kind === "foreign") {
    const { reason, remedy } = refuseForeignProject(written.name, location.origin);
    throw new Failure(reason, remedy);
  }

  const project = (location.kind !== "own" && (await openAs(location.name))) || written;
  if (project !== written) {
    const { reason, remedy } = refuseOtherName(written, project.name);
    written.engine.tools.environment.onWarning([`${reason}.`, ...remedy].join("\n  "));
  }

  return {
    view: project.built.view,
    subject: project.subject,
    tools: project.engine.tools,
    records: new ProjectRecords(project, host),
    readComponents: async () => findProjectComponents(project, containers),
  };
}
