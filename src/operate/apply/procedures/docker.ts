/** Reads the markers of the jobs in src/operate/jobs/docker, and the containers of the project. */

import * as z from "zod/mini";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { serviceLabel } from "../../../ir/service-names.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { containerOf } from "../../cluster/docker/containers.ts";
import type { Engine } from "../../cluster/docker/engine.ts";
import { type Inspected, isOneOff, labelOf, projectLabel } from "../../cluster/docker/objects.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { parsed } from "../../cluster/output.ts";
import { readRootPassword } from "../../cluster/root-password.ts";
import { identityOf } from "../../cluster/system.ts";
import { isMilvus } from "../../scripts/kubernetes/workloads.ts";
import { findUnfinishedRename } from "../compose/checkouts.ts";
import { parseProjectLock } from "../compose/lock.ts";
import { readCopies } from "./docker-copies.ts";
import {
  findRoleNamed,
  type InstalledRole,
  type ProcedureReader,
  type ProcedureState,
  readImageVersion,
} from "./state.ts";

const diskUsage = z.object({ Volumes: z.array(z.object({ Name: z.string(), Size: z.string() })) });

/** Returns the reader for the project of `view`. */
export function readOnDocker(view: View, cluster: Project): ProcedureReader {
  const { engine } = cluster;
  const project = currentText(view.place.project);
  return {
    readCopies: () => readCopies(engine, project, () => findMilvusImage(view, engine, project)),
    readState: () => readState(view, cluster, project),
    openContainers: () => openContainers(engine, project),
    readRootPassword: () => readRootPassword(view),
    describeData: (side) => describeData(side, engine),
  };
}

/** Returns an image of the cluster's Milvus that the engine has, so that a plan pulls none. */
async function findMilvusImage(
  view: View,
  engine: Engine,
  project: string,
): Promise<string | undefined> {
  const containers = await engine.containers(`${projectLabel}=${project}`);
  const installed = containers.flatMap((container) => readRole(container, view)?.image ?? []);
  const wanted = view.workloads.filter(isMilvus).map(({ image }) => currentText(image));

  const images = [...new Set([...installed, ...wanted])];
  const missing = await engine.findMissingImages(images);
  return images.find((image) => !missing.includes(image));
}

async function openContainers(
  engine: Engine,
  project: string,
): ReturnType<ProcedureReader["openContainers"]> {
  const containers = await engine.containers(`${projectLabel}=${project}`);
  return {
    running: containers
      .filter((container) => !isOneOff(container))
      .map((container) => containerOf(container))
      .filter(({ state }) => state === "running"),
    exec: ({ name }, words, options) =>
      engine.tools.attempt([engine.program, "exec", "--interactive", name, ...words], {
        input: options?.input,
      }),
  };
}

async function readState(view: View, cluster: Project, project: string): Promise<ProcedureState> {
  const { engine } = cluster;
  const [markers, containers] = await Promise.all([
    engine.containers("milvusc.unfinished"),
    engine.containers(`${projectLabel}=${project}`),
  ]);
  // The lock of a rename stays with the old project.
  const rename = project === cluster.name ? findUnfinishedRename(cluster, markers) : undefined;
  const owner = rename?.project ?? project;
  const [lock] = await engine.containers(`milvusc.lock=${owner}`);
  const jobs = markers.filter(({ Config }) => Config?.Labels?.["milvusc.unfinished"] === owner);

  const roles = containers.flatMap((container) => readRole(container, view) ?? []);
  return {
    lock: parseProjectLock(lock, jobs, owner, engine.tools.environment),
    roles: uniqueBy(roles, ({ name, image }) => `${name} ${image}`),
    hasStoppedStores: false,
  };
}

/** An application may have a service named `proxy`, so a role that the files lack must also run Milvus. */
function readRole(container: Inspected, { workloads }: View): InstalledRole | undefined {
  const name = labelOf(container, "service");
  const image = container.Config?.Image;
  if (name === undefined || !image || isOneOff(container)) return undefined;

  const inFiles = workloads.find((workload) => workload.name === name && isMilvus(workload));
  const identity = identityOf(containerOf(container));
  const hasOwnName = container.Config?.Labels?.[serviceLabel] === name;
  const running = hasOwnName ? identity.component : findRoleNamed(name);
  const role = inFiles?.component ?? (identity.role === "milvus" ? running : undefined);
  return role === undefined ? undefined : { name, role, image, version: readImageVersion(image) };
}

/** The engine knows the size of volumes. Only the job's own checks, which start containers, measure folders. */
async function describeData(view: View, { tools, program }: Engine): Promise<string> {
  const disks = view.stores.flatMap((store) => store.disks);
  const sources = [...new Set(disks.map(({ source }) => currentText(source)))];
  if (sources.length === 0) return "external data stores";

  const ended = await tools.attempt([program, "system", "df", "--verbose", "--format={{json .}}"]);
  const volumes = diskUsage.safeParse(parsed(ended.output)).data?.Volumes;
  const sizes = sources.map((source) => {
    const size = volumes?.find(({ Name }) => Name === source)?.Size;
    return `${source} (${size ?? "size will be measured before Milvus stops"})`;
  });
  return listed(sizes);
}
