/** The checks that `milvusc doctor` may have to skip, and which of them block `--strict` and `--before-drain`. */

import * as z from "zod/mini";
import {
  defineNotices,
  message,
  type Notice,
  type NoticeKind,
} from "../../../base/diagnostics/notice.ts";

/** Saved observations store these codes and parameter names, so renaming one needs a migration. */
const kinds = {
  // Without these, the cluster may have a problem that nothing else shows.
  containers: { effect: "blocks", text: message`the containers` },
  workloads: { effect: "blocks", text: message`${"resource"}` },
  deployment: { effect: "blocks", text: message`${"name"}` },
  certificate: { effect: "blocks", text: message`the TLS certificate of ${"member"}` },
  // Only the metrics show a quota that denies writes, or a node that has exited unnoticed.
  "milvus-metrics": { effect: "blocks", text: message`metrics from ${"member"}` },
  "object-parts": {
    effect: "blocks",
    text: message`whether every object store server has its share of every object`,
  },
  "object-healing": {
    effect: "blocks",
    text: message`whether the object store has healed since one of its servers was down`,
  },
  "override-file": {
    effect: "blocks",
    text: message`whether the containers match your files`,
  },
  unrecognized: { effect: "blocks", text: message`${"subject"}` },

  // A check that needs one of these reports `unknown` itself.
  request: { effect: "none", text: message`a test request to ${"member"}` },
  health: { effect: "none", text: message`the health of ${"member"}` },
  connection: { effect: "none", text: message`the connection from ${"member"} to ${"address"}` },
  "embedded-etcd": { effect: "none", text: message`the embedded etcd on port ${"port"}` },
  "etcd-alarms": { effect: "none", text: message`etcd alarms on ${"member"}` },
  "etcd-metrics": { effect: "none", text: message`metrics from ${"member"}` },
  "healing-progress": { effect: "none", text: message`healing progress on ${"member"}` },
  "loaded-collections": {
    effect: "none",
    text: message`the loaded collections and their in-memory replicas`,
  },

  // These only explain a problem that a check or a container already shows.
  "related-objects": { effect: "none", text: message`${"resource"}` },
  log: { effect: "none", text: message`the logs of ${"member"}` },
  login: { effect: "none", text: message`logging in to Kubernetes` },
  engine: { effect: "none", text: message`the container engine` },
  "engine-events": { effect: "none", text: message`container engine events` },
  images: { effect: "none", text: message`container images` },
  volumes: { effect: "none", text: message`the volumes` },
  "volume-locations": { effect: "none", text: message`where the volumes are located` },
  secrets: { effect: "none", text: message`the Secrets whose values should be masked in logs` },
  folder: { effect: "none", text: message`the directory ${"path"}` },
  host: { effect: "none", text: message`the host's CPU, ports and directories` },
  lock: {
    effect: "none",
    text: message`whether a migration or an upgrade holds the cluster's lock`,
  },
  "disruption-budgets": {
    effect: "none",
    text: message`whether a PodDisruptionBudget blocks a node drain`,
  },
  "namespace-deletion": { effect: "none", text: message`whether the namespace is being deleted` },

  // These only lead to advice about a working cluster. Many clusters and many users' permissions never allow them.
  users: { effect: "none", text: message`the grants of the declared users` },
  configuration: { effect: "none", text: message`part of the configuration` },
  applications: { effect: "none", text: message`applications in namespace "${"namespace"}"` },
  "application-objects": {
    effect: "none",
    text: message`the applications' ${"kind"} in namespace "${"namespace"}"`,
  },
  "helm-release": { effect: "none", text: message`Helm release "${"name"}"` },
  "helm-history": { effect: "none", text: message`the status of Helm release "${"name"}"` },
  "helm-values": { effect: "none", text: message`the Helm release's values` },
  "store-contents": { effect: "none", text: message`the contents of etcd and the object store` },
  "free-space": { effect: "none", text: message`free disk space on ${"member"}` },
  "local-disk": { effect: "none", text: message`local disk usage on ${"member"}` },
  memory: { effect: "none", text: message`memory usage on ${"member"}` },
  "running-data-check": {
    effect: "none",
    text: message`whether ${"member"} runs milvusc's startup data check`,
  },
  "synced-writes": { effect: "none", text: message`whether ${"member"} syncs its writes to disk` },
  "matching-stores": {
    effect: "none",
    text: message`whether etcd's metadata matches the files in the object store`,
  },
  "flush-lag": {
    effect: "none",
    text: message`whether Milvus is behind in flushing rows to the object store`,
  },
  "policy-enforcement": {
    effect: "none",
    text: message`whether the network policies are enforced`,
  },
  survival: {
    effect: "none",
    text: message`whether the pods are spread widely enough for \`survive ${"unit"}\``,
  },
} as const satisfies Record<string, NoticeKind>;

export type SkipCode = keyof typeof kinds;

/** Names what a check is about, so that it can be reported if it has to be skipped. */
export const subject = defineNotices(kinds);
export type Subject = Notice<SkipCode>;

/** A skipped check as observations store it. `why` is often another program's error, and is only ever printed. */
export const SkippedCheck = z.object({
  code: z.string(),
  params: z.record(z.string(), z.union([z.string(), z.number()])),
  why: z.string(),
});
export type SkippedCheck = z.infer<typeof SkippedCheck>;

export function skipped({ code, params }: Subject, why: string): SkippedCheck {
  return { code, params, why };
}

/** Returns the subject of a stored check. A code that this release does not know blocks the gates. */
export function subjectOfSkipped({ code, params }: SkippedCheck): Subject {
  if (!isSkipCode(code)) return subject("unrecognized", { subject: code });
  return { ...kinds[code], code, params };
}

function isSkipCode(code: string): code is SkipCode {
  return Object.hasOwn(kinds, code);
}
