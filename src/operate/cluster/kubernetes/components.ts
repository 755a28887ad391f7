/** Reads the pods of a cluster for `status` and `logs`. It needs no more than the `view` role of the namespace. */

import type { View } from "../../../compiler/read/view.ts";
import {
  type LogCommand,
  type LogOptions,
  listComponents,
  type Running,
  type Workload,
} from "../components.ts";
import type { Container } from "../observations/observations.ts";
import { identityOf } from "../system.ts";
import { type Workload as Controller, kinds, type Pod } from "./kinds.ts";
import { isMember } from "./members.ts";
import type { Namespace } from "./namespace.ts";
import { isWorkload, type KubeObject } from "./objects.ts";
import { containersOf, ownerOf } from "./pods.ts";
import { routesOf, writtenFirst } from "./services.ts";

/** Returns the cluster's workloads with their pods. */
export function findComponents(
  objects: readonly KubeObject[],
  namespace: Namespace,
  view: View,
): Running {
  const ofKind = (name: string) => objects.filter(({ kind }) => kind === name);
  const allPods = ofKind("Pod")
    .map((object) => kinds.pod.parse(object))
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase !== "Failed");
  const services = ofKind("Service").map((object) => kinds.service.parse(object));

  const isOurs = (pod: Pod): boolean => isMember(pod, namespace.instance);
  const pods = allPods.filter(isOurs);
  const controllers = objects
    .filter(isWorkload)
    .map((object) => kinds.workload.parse(object))
    .filter((controller) => isOurs(templateOf(controller)));

  const now = namespace.tools.environment.machine.now();
  const workloads = controllers.flatMap((controller) => toWorkload(controller, pods, now));
  const routes = routesOf(writtenFirst(services, view), pods, allPods, namespace.name);
  return {
    components: listComponents(workloads, now),
    address: routes.find((route) => route.pods > 0)?.address,
    listLogCommands: (containers, options) =>
      containers.map((container) => createLogCommand(namespace, container, options)),
  };
}

function templateOf({ metadata, spec }: Controller): Pod {
  return { metadata, spec: spec?.template?.spec };
}

function toWorkload(controller: Controller, all: readonly Pod[], now: number): readonly Workload[] {
  const main = findMainContainer(templateOf(controller), now);
  if (main === undefined) return [];

  const pods = all.filter(({ metadata }) => {
    const owner = ownerOf(metadata);
    return owner.kind === controller.kind && owner.name === controller.metadata.name;
  });
  const containers = pods.flatMap((pod) => {
    const init = containersOf(pod, now).find((container) => container.pod?.isInit);
    return init ?? findMainContainer(pod, now) ?? [];
  });

  // The operator keeps a second, empty Deployment of query nodes, whose image is not in use.
  const images = pods.flatMap((pod) => findMainContainer(pod, now)?.image ?? []);
  return [{ ...identityOf(main), replicas: controller.spec?.replicas ?? 1, containers, images }];
}

/** A service mesh may put its own container first. */
function findMainContainer(pod: Pod, now: number): Container | undefined {
  const containers = containersOf(pod, now).filter((container) => !container.pod?.isInit);
  return containers.find((container) => identityOf(container).product) ?? containers[0];
}

function createLogCommand(
  namespace: Namespace,
  { name, pod, state }: Container,
  { follows, isPrevious, tail, since }: LogOptions,
): LogCommand {
  const start = typeof since === "number" ? `--since=${since}s` : `--since-time=${since}`;
  const options = [
    ...(pod ? [`--container=${pod.container}`] : []),
    ...(follows ? ["--follow"] : []),
    // Until a container runs again, its plain log is that of the run that has just ended.
    ...(isPrevious && state === "running" ? ["--previous"] : []),
    ...(tail === undefined ? [] : [`--tail=${tail}`]),
    ...(since === undefined ? [] : [start]),
  ];
  return { command: namespace.kubectl("logs", name, "--prefix", ...options) };
}
