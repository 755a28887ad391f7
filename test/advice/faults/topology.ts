/** Faults in the number of replicas and members. */
import type { Fault } from "./fault.ts";
import {
  added,
  counted,
  dependencyOf,
  isDistributed,
  isProduction,
  isPublished,
  isVersion,
  own,
  type Subject,
} from "./subject.ts";

/** Sets the number of replicas of a role. */
function replicas(subject: Subject, role: string, count: number) {
  const [entry] = own(subject, role);
  if (entry === undefined) return added(subject, `«${role} x${count}»`);
  const end = entry.items[0]?.values[0]?.span.end ?? entry.name.span.end;
  return [{ span: { ...entry.span, end }, text: `«${role} x${count}»` }];
}

const moreNames = {
  "proxied-peers":
    "each member has a name of its own, which a proxy for the way out has to leave alone",
};

export const topologyFaults: readonly Fault[] = [
  {
    name: "an even number of etcd members",
    code: "even-quorum",
    follows: moreNames,
    inject: (subject) =>
      dependencyOf(subject, "metadata")?.product === "etcd"
        ? counted(subject, "metadata", 4)
        : undefined,
  },
  {
    name: "two etcd members",
    code: "even-quorum",
    follows: moreNames,
    inject: (subject) =>
      dependencyOf(subject, "metadata")?.product === "etcd"
        ? counted(subject, "metadata", 2)
        : undefined,
  },
  {
    name: "more etcd members than make sense",
    code: "too-many-members",
    follows: moreNames,
    inject: (subject) => counted(subject, "metadata", 9),
  },
  {
    name: "members of the object store do not divide",
    code: "invalid-erasure-set",
    follows: { ...moreNames, "unsupported-healing": "the script needs a single erasure set" },
    inject: (subject) =>
      dependencyOf(subject, "objects")?.product === "minio"
        ? counted(subject, "objects", 17)
        : undefined,
  },
  {
    name: "two members of the object store",
    code: "invalid-erasure-set",
    follows: {
      ...moreNames,
      "missing-store-choice": "several members need a queue, whatever their number",
      "workload-exceeds-disk": "fewer members hold less",
      "unsafe-woodpecker-store": "no number of members suits Woodpecker",
    },
    inject: (subject) =>
      dependencyOf(subject, "objects")?.product === "minio"
        ? counted(subject, "objects", 2)
        : undefined,
  },
  {
    name: "a production cluster with one etcd",
    code: "single-member",
    follows: { "unused-spread": "one process is not spread" },
    inject: (subject) =>
      isProduction(subject) && isDistributed(subject) ? counted(subject, "metadata", 1) : undefined,
  },
  {
    name: "one proxy where other roles have replicas, in production",
    code: "single-replica",
    follows: { "unused-spread": "one process is not spread" },
    inject(subject) {
      const others = subject.deployment.components.some(
        ({ role, count }) => role === "querynode" && count > 1,
      );
      return isProduction(subject) && others ? replicas(subject, "proxy", 1) : undefined;
    },
  },
  {
    name: "a standalone that runs twice",
    code: "replicated-standalone",
    follows: { "unsupported-by-compose": "two containers cannot have one name" },
    inject: (subject) => (isDistributed(subject) ? undefined : replicas(subject, "standalone", 2)),
  },
  {
    name: "a coordinator that waits behind the standby",
    code: "extra-standby",
    inject: (subject) =>
      isVersion(subject, "2.6", "3.0") &&
      isDistributed(subject) &&
      !isPublished(subject, "mixcoord")
        ? replicas(subject, "mixcoord", 3)
        : undefined,
  },
  {
    name: "mixcoord beside a coordinator of its own",
    code: "mixed-coordinators",
    inject: (subject) =>
      isDistributed(subject) && isVersion(subject, "2.4") && own(subject, "rootcoord").length > 0
        ? added(subject, "mixcoord")
        : undefined,
  },
  {
    name: "a role that does nothing in this version",
    code: "idle-role",
    inject: (subject) =>
      isDistributed(subject) && isVersion(subject, "2.3", "2.4", "2.5")
        ? added(subject, "indexcoord")
        : undefined,
  },
  {
    name: "one process is spread over zones",
    code: "unused-spread",
    inject: (subject) =>
      own(subject, "datanode").length === 0 &&
      subject.deployment.components.some(({ name, count }) => name === "datanode" && count === 1)
        ? added(subject, "datanode { «spread zone» }")
        : undefined,
  },
];
