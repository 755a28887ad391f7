/** The checks that `milvusc doctor` may have to skip, and which of them block `--strict` and `--before-drain`. */

import * as z from "zod/mini";
import {
  defineNotices,
  message,
  type Notice,
  type NoticeKind,
} from "../../base/diagnostics/notice.ts";

/** Saved observations store these codes and parameter names, so renaming one needs a migration. */
const kinds = {
  // Without these, the cluster may have a problem that nothing else shows.
  containers: { effect: "blocks", text: message`the containers` },
  workloads: { effect: "blocks", text: message`${"resource"}` },
  deployment: { effect: "blocks", text: message`${"name"}` },
  certificate: { effect: "blocks", text: message`the certificate of ${"member"}` },
  // Only the metrics show a quota that denies writes, or a node that has exited unnoticed.
  "milvus-metrics": { effect: "blocks", text: message`the metrics of ${"member"}` },
  "object-parts": {
    effect: "blocks",
    text: message`whether each member of the object store has all objects`,
  },
  "object-healing": {
    effect: "blocks",
    text: message`whether the object store is healed since a member was away`,
  },
  "override-file": {
    effect: "blocks",
    text: message`whether the containers are what the files say`,
  },
  unrecognized: { effect: "blocks", text: message`${"subject"}` },

  // A check that needs one of these reports `unknown` itself.
  request: { effect: "none", text: message`a request to ${"member"}` },
  health: { effect: "none", text: message`the health of ${"member"}` },
  connection: { effect: "none", text: message`the connection from ${"member"} to ${"address"}` },
  "embedded-etcd": { effect: "none", text: message`the embedded etcd on port ${"port"}` },
  "etcd-alarms": { effect: "none", text: message`the alarms of ${"member"}` },
  "etcd-metrics": { effect: "none", text: message`the metrics of ${"member"}` },
  "healing-progress": { effect: "none", text: message`how far ${"member"} has healed` },
  "loaded-collections": { effect: "none", text: message`the loaded collections and their copies` },

  // These only explain a problem that a check or a container already shows.
  "related-objects": { effect: "none", text: message`${"resource"}` },
  log: { effect: "none", text: message`the log of ${"member"}` },
  login: { effect: "none", text: message`the login` },
  engine: { effect: "none", text: message`the engine` },
  "engine-events": { effect: "none", text: message`the engine's events` },
  images: { effect: "none", text: message`the images` },
  volumes: { effect: "none", text: message`the volumes` },
  "volume-locations": { effect: "none", text: message`where the volumes are` },
  secrets: { effect: "none", text: message`the Secrets, whose values are to be removed from logs` },
  folder: { effect: "none", text: message`the folder ${"path"}` },
  host: { effect: "none", text: message`the host's processor, ports and folders` },
  lock: { effect: "none", text: message`the lock of a move or an upgrade` },
  "disruption-budgets": { effect: "none", text: message`whether a budget blocks a drain` },
  "namespace-deletion": { effect: "none", text: message`whether the namespace is being deleted` },

  // These only lead to advice about a working cluster. Many clusters and many users' permissions never allow them.
  configuration: { effect: "none", text: message`a part of the configuration` },
  applications: { effect: "none", text: message`the applications in ${"namespace"}` },
  "application-objects": {
    effect: "none",
    text: message`the applications' ${"kind"} in ${"namespace"}`,
  },
  "helm-release": { effect: "none", text: message`the Helm release ${"name"}` },
  "helm-history": { effect: "none", text: message`the state of the release ${"name"}` },
  "helm-values": { effect: "none", text: message`the values of the release` },
  "store-contents": { effect: "none", text: message`the contents of the stores` },
  "free-space": { effect: "none", text: message`the free space of ${"member"}` },
  "local-disk": { effect: "none", text: message`the local disk of ${"member"}` },
  memory: { effect: "none", text: message`the memory of ${"member"}` },
  "running-data-check": { effect: "none", text: message`whether ${"member"} runs the data check` },
  "synced-writes": { effect: "none", text: message`whether ${"member"} syncs its writes` },
  "matching-stores": {
    effect: "none",
    text: message`whether etcd and the objects belong together`,
  },
  "flush-lag": { effect: "none", text: message`whether the flush lags` },
  "policy-enforcement": {
    effect: "none",
    text: message`whether the network policies are enforced`,
  },
  survival: { effect: "none", text: message`whether \`survive ${"unit"}\` holds` },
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
