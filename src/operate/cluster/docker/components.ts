/** Reads the containers of a Compose project for `status` and `logs`. */

import { addressOf } from "../address.ts";
import { type Running, toReplica, type Workload } from "../components.ts";
import type { Container } from "../observations/observations.ts";
import { identityOf, systemOf } from "../system.ts";
import { containerOf } from "./containers.ts";
import { listLogCommands } from "./logs.ts";
import { type Inspected, labelOf } from "./objects.ts";
import { isProvablyOurs } from "./ownership.ts";
import type { Project } from "./project.ts";

/** Returns the cluster's own containers. The project may also have those of an application. */
export function findProjectComponents(project: Project, listed: readonly Inspected[]): Running {
  const { engine, name, emitted, built, paths, folder } = project;
  const containers = listed
    .filter((raw) => labelOf(raw, "project") === name)
    .map((raw) => ({ ...containerOf(raw), raw }))
    .filter((container) => emitted.includes(container.service) || isProvablyOurs(container));

  const { machine } = engine.tools.environment;
  const now = machine.now();
  const platform = { tool: engine.program };
  const system = systemOf(
    { observationsVersion: 2, at: now, platform, containers, notLookedAt: [] },
    built.view,
    undefined,
  );

  const ownFolder = machine.realPath(paths.resolve(folder)).replaceAll("\\", "/");
  const origin = containers.find((container) => identityOf(container).role === "milvus")?.folder;
  const isOwnFolder = origin === undefined || machine.realPath(origin) === ownFolder;

  const services = Map.groupBy(containers, ({ service }) => service);
  return {
    workloads: [...services.values()].flatMap((replicas) => toWorkload(replicas, now)),
    at: now,
    address: addressOf(system),
    otherFolder: isOwnFolder ? undefined : origin,
    listLogCommands: (chosen, options) => listLogCommands(project, containers, chosen, options),
  };
}

function toWorkload(containers: readonly Container[], now: number): readonly Workload[] {
  return containers.slice(0, 1).map((first) => ({
    ...identityOf(first),
    name: first.service,
    replicas: containers.map((container) => toReplica(container, now)),
  }));
}
