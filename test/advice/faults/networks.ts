/** Faults in networks. */
import type { Fault } from "./fault.ts";
import { added, type Edits, has, isDistributed, left, own, type Subject } from "./subject.ts";

/** Replaces the cluster's own networks by `statements`. Those of its parent have no effect then. */
function networked(subject: Subject, statements: string): Edits {
  const [first, ...rest] = own(subject, "network");
  if (first === undefined) return added(subject, statements);
  return [{ span: first.span, text: statements }, ...rest.flatMap((entry) => left(subject, entry))];
}

/**
 * Whether the cluster uses no external service and publishes only ports of the proxy or standalone. The faults below
 * make networks internal: in other clusters, that would also cut off external services or other published ports, and
 * cause more diagnostics than the expected one.
 */
function isOnlyForClients({ deployment }: Subject): boolean {
  const access = deployment.mode === "standalone" ? "standalone" : "proxy";
  const isClient = deployment.publications.every(({ component }) => component === access);
  return isClient && deployment.externals.length === 0;
}

const policiesOn = { "widened-access": "under `defaults chart`, `network` turns the policies on" };

export const networkFaults: readonly Fault[] = [
  {
    name: "a network cuts the proxy off from all others",
    code: "blocked-connection",
    inject(subject) {
      if (!isDistributed(subject) || !isOnlyForClients(subject)) return undefined;
      return networked(
        subject,
        "network front { «members proxy» }; network back internal { members all except proxy }",
      );
    },
  },
  {
    name: "etcd stands on a network of its own",
    code: "blocked-connection",
    follows: policiesOn,
    inject(subject) {
      if (!has(subject, "etcd") || !isOnlyForClients(subject)) return undefined;
      return networked(
        subject,
        "network all { members all except etcd }; network metadata { «members etcd» }",
      );
    },
  },
  {
    name: "etcd stands on no network",
    code: "isolated-component",
    follows: policiesOn,
    inject(subject) {
      if (!has(subject, "etcd")) return undefined;
      return networked(subject, "network all { «members all except etcd» }");
    },
  },
  {
    name: "the port for clients is on a network without a way in",
    code: "unreachable-port",
    follows: policiesOn,
    inject(subject) {
      const { publications, externals } = subject.deployment;
      if (publications.length !== 1 || externals.length > 0) return undefined;
      return networked(subject, "«network back internal» { members all }");
    },
  },
  {
    name: "a network that nobody needs",
    code: "unused-network",
    follows: policiesOn,
    inject: (subject) =>
      has(subject, "etcd") && has(subject, "minio")
        ? networked(subject, "network all { members all }; «network more» { members etcd, minio }")
        : undefined,
  },
  {
    name: "all join another project's network",
    code: "joined-store",
    follows: { "unprotected-port": "the internal ports of Milvus are on that network too" },
    inject(subject) {
      const names = Object.keys(subject.deployment.targets);
      if (!has(subject, "etcd") || names.some((name) => name !== "compose")) return undefined;
      return added(subject, 'target compose { join "others" { «members all» } }');
    },
  },
];
