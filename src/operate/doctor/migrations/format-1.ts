/**
 * Converts the observations that milvusc 0.18 and earlier saved. They describe each skipped check only in words, so
 * the patterns below match the wording of those releases. Do not update them when a message is reworded.
 */

import * as z from "zod/mini";
import { type Container, Observations } from "../../cluster/observations/observations.ts";
import type { SkipCode, SkippedCheck } from "../../cluster/observations/skipped-checks.ts";
import { identityOf, nameOf } from "../../cluster/system.ts";

export const Format1 = z.extend(Observations, {
  observationsVersion: z.literal(1),
  notLookedAt: z.array(z.object({ what: z.string(), why: z.string() })),
});

/** The named groups are the parameters of the code. */
const subjects: readonly (readonly [SkipCode, RegExp])[] = [
  ["containers", /^the containers$/],
  ["workloads", /^(?<resource>pods|deployments|statefulsets)$/],
  ["certificate", /^the certificate of (?<member>\S+)$/],
  ["milvus-metrics", /^the metrics of (?<member>\S+)$/],
  ["object-parts", /^whether each member of the object store has all objects$/],
  ["object-healing", /^whether the object store is healed since a member was away$/],
  ["override-file", /^whether the containers are what the files say$/],
  ["request", /^a request to (?<member>\S+)$/],
  ["health", /^the health of (?<member>\S+)$/],
  ["connection", /^the connection from (?<member>\S+) to (?<address>.*)$/],
  ["embedded-etcd", /^the embedded etcd on port (?<port>\S+)$/],
  ["etcd-alarms", /^the alarms of (?<member>\S+)$/],
  ["healing-progress", /^how far (?<member>\S+) has healed$/],
  ["loaded-collections", /^the loaded collections and their copies$/],
  [
    "related-objects",
    /^(?<resource>services|events|nodes|persistentvolumeclaims|networkpolicies)$/,
  ],
  ["log", /^the log of (?<member>\S+(?: \(\S+\))?)$/],
  ["login", /^the login$/],
  ["engine", /^the engine$/],
  ["engine-events", /^the engine's events$/],
  ["images", /^the images$/],
  ["volumes", /^the volumes$/],
  ["volume-locations", /^where the volumes are$/],
  ["secrets", /^the Secrets, whose values are to be removed from logs$/],
  ["folder", /^the folder (?<path>.*)$/s],
  ["host", /^the host's processor, ports and folders$/],
  ["lock", /^the lock of a move or an upgrade$/],
  ["disruption-budgets", /^whether a budget blocks a drain$/],
  ["namespace-deletion", /^whether the namespace is being deleted$/],
  ["applications", /^the applications in (?<namespace>\S+)$/],
  ["application-objects", /^the applications' (?<kind>\S+) in (?<namespace>\S+)$/],
  ["helm-release", /^the Helm release (?<name>\S+)$/],
  ["helm-history", /^the state of the release (?<name>\S+)$/],
  ["helm-values", /^the values of the release$/],
  ["store-contents", /^the contents of the stores$/],
  ["free-space", /^the free space of (?<member>\S+(?: \(\S+\))?)$/],
  ["local-disk", /^the local disk of (?<member>\S+)$/],
  ["memory", /^the memory of (?<member>\S+)$/],
  ["synced-writes", /^whether (?<member>\S+) syncs its writes$/],
  ["policy-enforcement", /^whether the network policies are enforced$/],
];

export function migrateFormat1(saved: z.infer<typeof Format1>): Observations {
  const { notLookedAt, containers = [] } = saved;

  // Releases before 0.14 recorded a timeout only in the reason of a skipped check.
  const ranOutOfTime =
    saved.ranOutOfTime ?? notLookedAt.some(({ why }) => why.endsWith("did not answer in time"));

  // They lack the time of an application's last log line, and took a running application to have gone on.
  const withLastLine = (container: Container): Container =>
    container.application && container.state === "running"
      ? { ...container, application: { lastLineAt: saved.at, ...container.application } }
      : container;

  return {
    ...saved,
    ...(saved.containers && { containers: saved.containers.map(withLastLine) }),
    ...(saved.outsiders && { outsiders: saved.outsiders.map(withLastLine) }),
    observationsVersion: 2,
    ranOutOfTime,
    notLookedAt: notLookedAt.map(({ what, why }) => ({ ...recognize(what, containers), why })),
  };
}

function recognize(what: string, containers: readonly Container[]): Omit<SkippedCheck, "why"> {
  const [code, pattern] = subjects.find(([, pattern]) => pattern.test(what)) ?? [];
  if (code === undefined) return { code: "unrecognized", params: { subject: what } };

  // The metrics of etcd and of Milvus were described in the same words.
  const params = { ...pattern?.exec(what)?.groups };
  const isOfEtcd =
    code === "milvus-metrics" &&
    containers.some(
      (container) => nameOf(container) === params.member && identityOf(container).role !== "milvus",
    );
  return { code: isOfEtcd ? "etcd-metrics" : code, params };
}
