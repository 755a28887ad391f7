/** Opens a cluster on Compose for `status` and `logs`. */

import type { Host } from "../../../base/host/host.ts";
import { findProjectComponents } from "../../cluster/docker/components.ts";
import { isMilvus } from "../../cluster/docker/containers.ts";
import { labelOf } from "../../cluster/docker/objects.ts";
import { type Project, readLocation } from "../../cluster/docker/project.ts";
import { procedureInMarkers } from "../../cluster/procedures.ts";
import { Failure } from "../../cluster/tools.ts";
import { findUnfinishedRename } from "../compose/checkouts.ts";
import type { Refusal } from "../installer.ts";
import { mayTakeOver } from "../record/allows.ts";
import { ProjectRecords } from "../record/docker.ts";
import { refuseNamesake } from "../record/records.ts";
import { refuseForeignProject, refuseOtherRun } from "../record/renames.ts";
import type { ReadableCluster } from "./status.ts";

/**
 * Returns the project in which the files run, and throws if their project is somebody else's. `openAs` opens the same
 * files under another project name.
 */
export async function inspectProject(
  written: Project,
  host: Host,
  openAs: (name: string) => Promise<Project | undefined>,
): Promise<ReadableCluster> {
  const { location, containers, isFromHere } = await readLocation(written);
  if (location.kind === "foreign") fail(refuseForeignProject(written.name, location.origin));

  const named = containers.filter((container) => labelOf(container, "project") === written.name);
  if (location.kind === "own" && !isFromHere && named.some(isMilvus))
    await requireOwnCheckout(written, host);

  const project = (location.kind !== "own" && (await openAs(location.name))) || written;
  if (project !== written) {
    const { reason, remedy } = refuseOtherRun(
      written,
      project.name,
      await written.engine.volumeNames(),
    );
    written.engine.tools.environment.onWarning([`${reason}.`, ...remedy].join("\n  "));
  }

  return {
    view: project.built.view,
    subject: project.subject,
    tools: project.engine.tools,
    records: new ProjectRecords(project, host),
    readComponents: async () => findProjectComponents(project, containers),
    async readProcedure() {
      const markers = await project.engine.containers("milvusc.unfinished");
      // The markers of a rename stay with the old project.
      return procedureInMarkers(
        markers,
        findUnfinishedRename(project, markers)?.project ?? project.name,
      );
    },
  };
}

/** Another cluster file may generate files like ours. Telling it from a checkout of ours takes Git and the record. */
async function requireOwnCheckout(project: Project, host: Host): Promise<void> {
  const survey = await new ProjectRecords(project, host).survey();
  const [refusal] = mayTakeOver(project.built, survey) ? [] : refuseNamesake(survey);
  if (refusal) fail(refusal);
}

function fail({ reason, remedy }: Refusal): never {
  throw new Failure(reason, remedy);
}
