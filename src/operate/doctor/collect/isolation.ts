/** Tries one connection that the network policies forbid, and finds the policies of others that open a store. */

import type { Ended } from "../../../base/host/machine.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { filled, insideCommands } from "../../cluster/commands.ts";
import type { Exec } from "../../cluster/inside/fetch.ts";
import type { Pod } from "../../cluster/kubernetes/kinds.ts";
import { findSame, type KubeObject } from "../../cluster/kubernetes/objects.ts";
import { instanceOf } from "../../cluster/kubernetes/pods.ts";
import {
  coversPort,
  declaredPortsOf,
  describePeer,
  forbids,
  type Peer,
  type Policy,
  readPolicy,
  rulesFor,
} from "../../cluster/kubernetes/traffic.ts";
import type { Isolation } from "../../cluster/observations/isolation.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import type { ReadSession } from "../../cluster/session.ts";
import { identityOf, servesClients } from "../../cluster/system.ts";
import { canRunCommands } from "./inside/inside.ts";

export interface IsolationSubject {
  readonly namespace: string;
  /** The pods of the cluster, and their containers. */
  readonly pods: readonly Pod[];
  readonly containers: readonly Container[];
  /** All policies of the namespace, and those of the files. */
  readonly policies: readonly KubeObject[];
  readonly writtenPolicies: readonly KubeObject[];
  readonly exec: Exec;
  readonly session: ReadSession;
}

interface Member {
  readonly pod: Pod;
  readonly container: Container;
}

interface Attempt {
  readonly from: Member;
  readonly to: Member;
  readonly port: number;
}

type Outcome = "answered" | "dropped" | "refused" | "unclear";

const etcdPort = 2379;
const proxyInternalPort = 19529;

/** Returns undefined if the cluster has no policies of its own. */
export async function observeIsolation(
  surroundings: IsolationSubject,
): Promise<Isolation | undefined> {
  const { pods, containers, policies, writtenPolicies, session } = surroundings;
  const isOurs = (policy: KubeObject): boolean =>
    findSame(writtenPolicies, policy) !== undefined ||
    policy.metadata.labels?.["app.kubernetes.io/managed-by"] === "milvusc";
  const members = containers.flatMap((container) => {
    const pod = pods.find(({ metadata }) => metadata.name === container.name);
    return pod && identityOf(container).product ? { pod, container } : [];
  });

  const read = (objects: readonly KubeObject[]) =>
    objects.flatMap((object) => readPolicy(object) ?? []);
  const ours = read(policies.filter(isOurs));
  const foreign = read(policies.filter((policy) => !isOurs(policy)));
  const guarded = members.filter(({ pod }) =>
    ours.some((policy) => rulesFor(policy, "Ingress", pod)),
  );
  if (guarded.length === 0) return undefined;

  const admissions = findAdmissions(foreign, guarded);
  const probe = await tryForbidden(guarded, [...ours, ...foreign], surroundings);
  if (typeof probe !== "string") return { probe, admissions };

  session.gaps.push(skipped(subject("policy-enforcement"), probe));
  return { admissions };
}

function findAdmissions(
  foreign: readonly Policy[],
  members: readonly Member[],
): Isolation["admissions"] {
  const instances = members.flatMap(({ pod }) => instanceOf(pod) ?? []);
  const isOfCluster = ({ podSelector, namespaceSelector }: Peer): boolean => {
    const labels = podSelector?.matchLabels;
    const instance = labels?.["app.kubernetes.io/instance"] ?? labels?.release;
    return namespaceSelector === undefined && instances.some((name) => name === instance);
  };
  const stores = members.filter(({ container }) =>
    ["metadata", "objects", "queue"].includes(identityOf(container).role),
  );

  const admissions = stores.flatMap(({ pod, container }) => {
    const ports = declaredPortsOf(pod).flatMap(({ name, containerPort }) =>
      name === "metrics" ? [] : (containerPort ?? []),
    );
    return foreign.flatMap((policy) =>
      (rulesFor(policy, "Ingress", pod) ?? [])
        .filter((rule) => ports.length === 0 || ports.some((port) => coversPort(rule, pod, port)))
        .flatMap(
          ({ from }) => from?.filter((peer) => !isOfCluster(peer)).map(describePeer) ?? "everybody",
        )
        .map((who) => ({ policy: policy.name, store: container.service, who })),
    );
  });
  return uniqueBy(admissions, (admission) => JSON.stringify(admission));
}

/** Returns the result, or as a clause why there is none. */
async function tryForbidden(
  members: readonly Member[],
  policies: readonly Policy[],
  { namespace, exec }: IsolationSubject,
): Promise<NonNullable<Isolation["probe"]> | string> {
  const isForbidden = (direction: "Ingress" | "Egress", { from, to, port }: Attempt): boolean =>
    from !== to && forbids(policies, direction, { from: from.pod, to: to.pod, port }, namespace);
  const attempts = listAttempts(members);
  const forbidden =
    attempts.find((attempt) => isForbidden("Ingress", attempt)) ??
    attempts.find((attempt) => isForbidden("Egress", attempt));
  if (forbidden === undefined)
    return "milvusc found no pair of ready pods on which to test a forbidden connection";

  const { port } = forbidden;
  const [from, to] = [forbidden.from.container.name, forbidden.to.container.name];
  const outcome = await connect(forbidden, exec);
  if (outcome === "answered") return { from, to, port, isOpen: true };
  if (outcome === "unclear") return `the test connection from ${from} to ${to} had no clear result`;

  // A pod that is down is silent too, and a port without a server refuses as some network plugins do.
  const control = attempts
    .filter(
      (attempt) => attempt.to === forbidden.to && (outcome === "dropped" || attempt.port === port),
    )
    .find((attempt) => !isForbidden("Ingress", attempt) && !isForbidden("Egress", attempt));
  const isUp = control !== undefined && (await connect(control, exec)) === "answered";
  return isUp
    ? { from, to, port, isOpen: false }
    : `milvusc couldn't confirm that ${to} answers on port ${port} at all`;
}

/** Returns the connections that can be tried, the surest first. Policies do not apply to the network of a host. */
function listAttempts(members: readonly Member[]): readonly Attempt[] {
  const ready = uniqueBy(
    members.filter(
      ({ pod, container: { state, health = "healthy" } }) =>
        state === "running" && health === "healthy" && pod.status?.podIP && !pod.spec?.hostNetwork,
    ),
    ({ container }) => container.service,
  );
  const withRole = (...roles: readonly string[]) =>
    ready.filter(({ container }) => roles.includes(identityOf(container).role));
  const pair = (sources: readonly Member[], destinations: readonly Member[], port: number) =>
    sources
      .filter(({ container }) => canRunCommands(container))
      .flatMap((from) => destinations.map((to) => ({ from, to, port })));

  const withCurl = withRole("milvus", "objects");
  const proxies = ready.filter(({ container }) => servesClients(identityOf(container)));
  return [
    ...pair(withCurl, withRole("metadata"), etcdPort),
    ...pair(withCurl, withRole("milvus"), metricsPort),
    // A standalone with an external object store has no other pod.
    ...pair(withRole("metadata"), proxies, proxyInternalPort),
  ];
}

async function connect({ from: { container }, to, port }: Attempt, exec: Exec): Promise<Outcome> {
  const address = String(to.pod.status?.podIP);
  const url = `http://${address.includes(":") ? `[${address}]` : address}:${port}`;
  return identityOf(container).role === "metadata"
    ? readEtcdctl(await exec(container, filled(insideCommands.connectFromEtcd, [url])))
    : readCurl(await exec(container, filled(insideCommands.connect, [`${url}/version`])));
}

const curlExits = { refused: 7, timedOut: 28 } as const;

function readCurl({ status, output }: Ended): Outcome {
  const [httpStatus = 0, connectSeconds] = output.split(",").map(Number);

  // The sidecar of a service mesh accepts each connection, and then resets it or answers 503.
  if (status === 0 && httpStatus > 0 && httpStatus < 500) return "answered";
  if (status === curlExits.refused) return "refused";
  return status === curlExits.timedOut && connectSeconds === 0 ? "dropped" : "unclear";
}

/** The image of etcd has no curl. Milvus answers etcdctl in gRPC that it has no such service. */
function readEtcdctl({ errors }: Ended): Outcome {
  if (errors.includes("code = Unimplemented")) return "answered";
  if (errors.includes("connection refused")) return "refused";
  return errors.includes("DeadlineExceeded") && !errors.includes("connection error")
    ? "dropped"
    : "unclear";
}
