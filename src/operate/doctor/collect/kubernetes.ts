/** Collects observations of one namespace. It goes by pods, so the installer makes no difference. */

import type * as z from "zod/mini";
import { readUsers } from "../../../ir/users.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { kubernetesCommands } from "../../cluster/commands.ts";
import type { Exec } from "../../cluster/inside/fetch.ts";
import {
  type Event,
  kinds,
  type Node,
  type Pod,
  type Workload,
} from "../../cluster/kubernetes/kinds.ts";
import { selectMembers } from "../../cluster/kubernetes/members.ts";
import { nameUnreadyNodes, selectedNodeKey } from "../../cluster/kubernetes/nodes.ts";
import { kubeObject } from "../../cluster/kubernetes/objects.ts";
import {
  containersOf,
  hasEnded,
  hasOnlyData,
  instanceNameOf,
  instanceOf,
  isHistory,
  isStoppingMilvus,
  milvusRoleOf,
  selectClaims,
} from "../../cluster/kubernetes/pods.ts";
import { oneOrList } from "../../cluster/kubernetes/reader.ts";
import { routesOf, serviceAt, writtenFirst } from "../../cluster/kubernetes/services.ts";
import type {
  Container,
  Files,
  Objects,
  Observations,
} from "../../cluster/observations/observations.ts";
import { skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../cluster/output.ts";
import { procedureInNamespace } from "../../cluster/procedures.ts";
import { type RootPassword, readRootPassword } from "../../cluster/root-password.ts";
import { limits, type ReadSession, timeOf } from "../../cluster/session.ts";
import { identityOf, nameOf, systemOf } from "../../cluster/system.ts";
import type { LogChoice } from "../diagnosis.ts";
import { createDigest, linesFor } from "../logs.ts";
import { observeApplicationPods } from "./application-pods.ts";
import { type Collected, lookInside } from "./inside/inside.ts";
import { isFromProgram } from "./inside/login.ts";
import { observeIsolation } from "./isolation.ts";
import { givesDoubt, selectFailing, splitLogs } from "./needed-logs.ts";
import {
  describeUnreadyNode,
  locatePod,
  readBudgets,
  readVolumes,
  selectMovableClaims,
} from "./nodes.ts";
import { findDriftedPolicies, listWrittenPolicies } from "./policies.ts";

export interface Request {
  readonly platform: Observations["platform"];
  readonly namespace: string;
  /** The Helm release, the operator's resource or the cluster. Without it, every Milvus of the namespace counts. */
  readonly release: string | undefined;
  readonly files: Files | undefined;
  readonly view: View | undefined;
  readonly token: string | undefined;
  /** The root password in the file that `passwords` names. */
  readonly filePassword?: RootPassword | undefined;
  readonly logs?: LogChoice | undefined;
}

export async function observeKubernetes(
  session: ReadSession,
  { platform, namespace, release, files, view, token, filePassword, logs = "all" }: Request,
): Promise<Collected> {
  const list = <T>(
    kind: z.ZodMiniType<T>,
    resource: string,
    code: "workloads" | "related-objects" = "related-objects",
  ) =>
    session.read(oneOrList(kind), subject(code, { resource }), kubernetesCommands.get, [resource]);
  const events = subject("related-objects", { resource: "events" });
  const writtenPolicies = listWrittenPolicies(view, namespace);
  const [
    allPods,
    deployments,
    sets,
    claims = [],
    services,
    warnings = [],
    locks = [],
    policies,
    nodes,
  ] = await Promise.all([
    list(kinds.pod, "pods", "workloads"),
    list(kinds.workload, "deployments", "workloads"),
    list(kinds.workload, "statefulsets", "workloads"),
    list(kinds.claim, "persistentvolumeclaims"),
    list(kinds.service, "services"),
    session.read(oneOrList(kinds.event), events, kubernetesCommands.warnings),
    session.read(oneOrList(kinds.configMap), subject("lock"), kubernetesCommands.locks),
    writtenPolicies.length > 0 || view === undefined
      ? list(kubeObject, "networkpolicies")
      : undefined,
    list(kinds.node, "nodes"),
  ]);
  const at = session.machine.now();
  const allWorkloads = [...(deployments ?? []), ...(sets ?? [])];
  const asPod = ({ metadata, spec }: Workload): Pod => ({
    metadata,
    spec: spec?.template?.spec ?? {},
  });
  const isOurs = selectMembers([...(allPods ?? []), ...allWorkloads.map(asPod)], release, files);
  // `evicted-pod` still has something to say about a pod that was replaced.
  const clusterPods = (allPods ?? [])
    .filter(isOurs)
    .filter((pod) => !isHistory(pod) || pod.status?.reason === "Evicted");
  const pods = clusterPods.filter(({ metadata }) => !metadata.deletionTimestamp);
  const unreadyNodes = nameUnreadyNodes(nodes ?? [], allPods ?? []);
  const isReachable = ({ spec }: Pod): boolean =>
    !unreadyNodes.some((name) => name === spec?.nodeName);
  const stopping = clusterPods
    .filter((pod) => (pods.length === 0 ? !hasEnded(pod) : isStoppingMilvus(pod)))
    .filter(isReachable);
  const containers = pods
    .filter(isReachable)
    .flatMap((pod) => placedContainersOf(pod, nodes, at))
    .filter((one) => !isPastTask(one, at));
  const installed = allWorkloads.filter((one) => isOurs(asPod(one)));
  const isListed = Boolean(allPods && deployments && sets);
  const instance = release ?? (view && instanceNameOf(view));
  const isStopped = isListed && pods.length === 0 && hasOnlyData(installed, claims, instance);
  const workloads = isStopped ? [] : installed;
  if (isListed && !isStopped && pods.length + workloads.length === 0)
    session.gaps.push(
      skipped(
        subject("deployment", { name: release ?? "Milvus" }),
        `namespace "${namespace}" has no pods, Deployments or StatefulSets that belong to it`,
      ),
    );
  const living = (allPods ?? []).filter(({ metadata }) => !metadata.deletionTimestamp);
  const routes =
    services && allPods && routesOf(writtenFirst(services, view), pods, living, namespace);
  const objects: Objects = {
    workloads: workloads.map(({ kind = "", metadata, spec, status }) => ({
      kind,
      name: metadata.name,
      milvusRole: milvusRoleOf(asPod({ metadata, ...(spec && { spec }) })),
      wanted: spec?.replicas ?? 1,
      ready: status?.readyReplicas ?? 0,
      createdAt: timeOf(metadata.creationTimestamp) ?? at,
    })),
    claims: claims
      .filter(({ metadata }) =>
        containers.some(({ mounts }) => mounts.some(({ source }) => source === metadata.name)),
      )
      .map(({ metadata, spec, status }) => ({
        name: metadata.name,
        phase: status?.phase ?? "Pending",
        storageClass: spec?.storageClassName,
        volume: spec?.volumeName,
        node: metadata.annotations?.[selectedNodeKey],
        createdAt: timeOf(metadata.creationTimestamp) ?? at,
      })),
    services: services
      ?.filter(({ spec }) => spec?.clusterIP !== "None")
      .map(({ metadata }) => metadata.name),
    address: routes?.find((route) => route.pods > 0)?.address,
    routes,
    releases: [...new Set(pods.filter(milvusRoleOf).flatMap((pod) => instanceOf(pod) ?? []))],
    isOfHelm: workloads.some((one) => milvusRoleOf(asPod(one)) && isHelms(one)) || undefined,
    isStopped: isStopped || undefined,
    missingClaims: isStopped && view ? listMissingClaims(view, claims, instance ?? "") : undefined,
    driftedPolicies:
      policies && workloads.length > 0 ? findDriftedPolicies(writtenPolicies, policies) : undefined,
    unreadyNodes: unreadyNodes.flatMap(
      (name) => describeUnreadyNode(name, nodes, clusterPods) ?? [],
    ),
    stopping: stopping.length > 0 ? stopping.map(({ metadata }) => metadata.name) : undefined,
    events: [],
  };
  // That a PVC has no StorageClass is an event of the type Normal.
  const bindings = objects.claims.some(({ phase }) => phase === "Pending")
    ? await session.read(oneOrList(kinds.event), events, kubernetesCommands.bindings)
    : undefined;
  objects.events = eventsOf(
    [...warnings, ...(bindings ?? [])],
    [...objects.workloads, ...objects.claims, ...containers],
  );
  for (const one of containers.filter(
    ({ health, restarts }) => health !== "healthy" && (health || restarts > 0),
  ))
    one.healthOutput = objects.events.findLast(
      ({ object, reason, last }) =>
        object === `Pod/${one.name}` && reason === "Unhealthy" && last >= (one.startedAt ?? 0),
    )?.message;

  const readLog = async (container: Container): Promise<void> => {
    const { name, pod, state, restarts } = container;
    const digest = createDigest();
    // Each line of the log has a time. Any other comes from kubectl or its login helper.
    const onLine = (line: string): void => {
      if (/^\d{4}-\d\d-\d\dT/.test(line)) digest.add(line);
    };
    const options = { onLine, isUrgent: failing.includes(container) };
    const values = [name, pod?.container ?? "", linesFor(container)];
    // While a container waits for its restart, the plain log is that of its last run.
    if (restarts > 0 && state === "running")
      await session.run(kubernetesCommands.formerLogs, values, options);
    session.note(
      subject("log", { member: nameOf(container) }),
      await session.run(kubernetesCommands.logs, values, options),
    );
    Object.assign(container, digest.result(container));
  };
  // In a large cluster, the time may not suffice for all.
  const logged = containers
    .filter(({ startedAt, reason }) => startedAt !== undefined && reason !== "Evicted")
    .sort((one, other) => Number(one.health === "healthy") - Number(other.health === "healthy"));
  const failing = selectFailing(logged);
  const { always, onDoubt } = splitLogs(
    logged.filter((container) => !failing.includes(container)),
    logs,
  );
  const firstReads = [
    ...failing.map(readLog),
    readBudgets(containers, pods, session),
    nodes && readVolumes(selectMovableClaims(objects.claims, containers), nodes, session),
  ];

  const ownPods =
    view && isFromProgram(files)
      ? pods.filter((pod) => instanceOf(pod) === instanceNameOf(view))
      : [];
  const getSecret = (name: string) => session.run(kubernetesCommands.secrets, [[name]]);
  const rootPassword =
    view && ownPods.length > 0
      ? (filePassword ?? (await readRootPassword(view, getSecret)))
      : undefined;

  const exec: Exec = ({ name, pod }, words, options) =>
    session.run(
      options?.input ? kubernetesCommands.execWithInput : kubernetesCommands.exec,
      [name, pod?.container ?? "", words],
      options,
    );
  const strangers = (allPods ?? []).filter((pod) => !isOurs(pod));
  const [secrets, client, isolation, applications] = await Promise.all([
    secretsOf(pods, session),
    lookInside(
      containers,
      view,
      {
        exec,
        session,
        token,
        rootPasswordOf: ({ name }) =>
          ownPods.some(({ metadata }) => metadata.name === name) ? rootPassword : undefined,
      },
      readUsers(view?.files ?? []),
    ),
    policies &&
      observeIsolation({ namespace, pods, containers, policies, writtenPolicies, exec, session }),
    observeApplicationPods(
      session,
      { name: namespace, pods: strangers, services },
      [...writtenPolicies, ...(policies ?? [])],
      routes?.map(({ service }) => service) ?? [],
    ),
    ...firstReads,
    ...always.map(readLog),
  ]);
  const failedProbes = containers
    .flatMap(({ probes = [] }) => probes)
    .filter(({ outcome }) => outcome !== "answers");
  if (services !== undefined)
    for (const probe of failedProbes)
      probe.service = serviceAt(probe, { name: namespace, services, pods: living, containers });
  const seen = {
    observationsVersion: 2,
    at,
    platform,
    place: namespace,
    files,
    containers: allPods && containers,
    outsiders: applications.containers.length > 0 ? [...applications.containers] : undefined,
    objects,
    isolation,
    procedure: procedureInNamespace({ locks, workloads: allWorkloads, claims }, release),
    notLookedAt: session.gaps,
  } as const;

  if (onDoubt.length > 0 && givesDoubt(systemOf(seen, view, undefined))) {
    session.extend(limits.allSeconds);
    await Promise.all(onDoubt.map(readLog));
  }
  return {
    seen,
    secrets: secrets.concat(rootPassword?.value ?? [], applications.passwords),
    client,
    session,
  };
}

function listMissingClaims(
  { stores }: View,
  claims: readonly Pick<Pod, "metadata">[],
  instance: string,
): string[] {
  const names = stores
    .flatMap(({ disks }) => disks)
    .flatMap(({ kind, source }) => (kind === "claim" ? currentText(source) : []));
  return [...new Set(names)].filter((name) => selectClaims(claims, name, instance).length === 0);
}

function placedContainersOf(
  pod: Pod,
  nodes: readonly Node[] | undefined,
  now: number,
): readonly Container[] {
  const place = locatePod(pod, nodes);
  return withoutSidecars(containersOf(pod, now)).map((container) => ({
    ...container,
    pod: container.pod && { ...container.pod, place },
  }));
}

function isHelms({ metadata }: Workload): boolean {
  return metadata.labels?.["app.kubernetes.io/managed-by"] === "Helm";
}

function withoutSidecars(all: readonly Container[]): readonly Container[] {
  const main =
    all.find((one) => identityOf(one).product !== undefined) ?? all.find(({ pod }) => !pod?.isInit);
  return all.filter(
    (one) =>
      one === main ||
      one.pod?.isInit ||
      one.state === "restarting" ||
      /Err|Pull/.test(one.reason ?? ""),
  );
}

/** Jobs leave their pods behind. */
function isPastTask({ pod, state, exitCode, endedAt = 0 }: Container, now: number): boolean {
  return pod?.owner === "Job" && state === "exited" && (exitCode === 0 || now - endedAt > 3600);
}

function eventsOf(
  all: readonly Event[],
  ours: readonly { readonly name: string }[],
): Objects["events"] {
  const names = new Set(ours.map(({ name }) => name));
  return all
    .filter(({ involvedObject: { kind, name = "" } = {} }) =>
      names.has(kind === "ReplicaSet" ? name.replace(/-\w+$/, "") : name),
    )
    .map(
      ({
        involvedObject,
        reason = "",
        message = "",
        lastTimestamp,
        eventTime,
        series,
        metadata,
      }) => ({
        object: `${involvedObject?.kind}/${involvedObject?.name}`,
        reason,
        message: message.trim().slice(0, 1000),
        last:
          timeOf(
            series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp,
          ) ?? 0,
      }),
    )
    .sort((one, other) => one.last - other.last)
    .slice(-200);
}

async function secretsOf(pods: readonly Pod[], session: ReadSession): Promise<readonly string[]> {
  const specs = pods.flatMap(({ spec }) => [
    ...(spec?.containers ?? []),
    ...(spec?.initContainers ?? []),
  ]);
  const names = specs.flatMap(({ env = [], envFrom = [] }) => [
    ...env.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.name ?? []),
    ...envFrom.flatMap(({ secretRef }) => secretRef?.name ?? []),
  ]);
  if (names.length === 0) return [];
  const ended = await session.run(kubernetesCommands.secrets, [[...new Set(names)]]);
  session.note(subject("secrets"), ended);
  const { data: secrets = [] } = oneOrList(kinds.secret).safeParse(parsed(ended.output));
  return secrets.flatMap(({ data = {} }) =>
    Object.values(data).flatMap((value) => [value, Buffer.from(value, "base64").toString().trim()]),
  );
}
