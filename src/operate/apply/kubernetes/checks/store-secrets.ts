/**
 * Finds a store that still runs with the old value of a Secret. Pods read a Secret only when they start, so Milvus and
 * the store agree until one of them restarts, and from then on the store rejects Milvus.
 */

import * as z from "zod/mini";
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { listed } from "../../../../base/text/lists.ts";
import { kinds } from "../../../cluster/kubernetes/kinds.ts";
import { milvusIn, type Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { type KubeObject, listReferences } from "../../../cluster/kubernetes/objects.ts";
import { containersOf, ownerOf } from "../../../cluster/kubernetes/pods.ts";
import { identityOf, isStore } from "../../../cluster/system.ts";
import type { Findings } from "../../installer.ts";
import { isReady, isTerminating, parsePodSpec } from "./pods.ts";

const notice = defineNotices({
  "changed-store-secret": {
    effect: "none",
    text: message`${"reason"}. If either Milvus or the data store restarts, the data store will reject the
      credentials from Milvus. To restart both together, see "Change a Secret" in \`milvusc explain passwords\`.`,
  },
  "store-secret": {
    effect: "none",
    text: message`whether a data store's Secret has changed since the data store started`,
    why: message`you don't have permission to read Secrets`,
  },
});

/** A variable that a running store has read from a Secret. */
interface Use {
  readonly pod: KubeObject;
  readonly component: string;
  readonly container: string;
  readonly startedAt: number;
  readonly variable: string;
  readonly secret: string;
  readonly key: string;
}

/** Returns a refusal if the plan restarts pods while a store has an outdated value, and otherwise a warning. */
export async function checkStoreSecrets(
  namespace: Namespace,
  restartsPods: boolean,
): Promise<Partial<Findings>> {
  const pods = (await namespace.list("pods")).filter(
    (pod) => namespace.isOfCluster(pod) && !isTerminating(pod),
  );
  const roles = pods.filter(milvusIn);
  const shared = roles.flatMap(({ spec }) => listReferences(spec));
  const uses = pods.flatMap(listUses).filter(({ secret }) => shared.includes(`Secret ${secret}`));

  const names = [...new Set(uses.map(({ secret }) => secret))];
  const { objects, forbidden } = await namespace.tryFind(
    names.map((name) => ({ apiVersion: "v1", kind: "Secret", metadata: { name } })),
  );
  if (forbidden.length > 0) return restartsPods ? { unchecked: [notice("store-secret")] } : {};

  const results = await Promise.all(uses.map((use) => compareValue(namespace, use, objects)));
  const isCertain = results.includes("changed");
  const first = uses[results.indexOf(isCertain ? "changed" : "unknown")];
  if (first === undefined) return {};

  const verb = isCertain ? "has changed" : "was updated";
  const doubt = isCertain ? "" : ", and milvusc couldn't compare its values with those in the pod";
  const reason = `Secret "${first.secret}" ${verb} since ${first.component} started${doubt}`;
  // If Milvus is down already, the plan may be the repair.
  if (!restartsPods || !roles.some(isReady))
    return { warnings: [notice("changed-store-secret", { reason })] };

  const members = uses.filter(({ secret }) => secret === first.secret).map(({ pod }) => pod);
  const remedy = [
    "Pods that this change restarts would read the new value while the others keep the old one, " +
      `so ${first.component} ` +
      "would reject Milvus's credentials.",
    `Restore the Secret's old value, or restart ${listed([first.component, "Milvus"])} together ` +
      "before you apply, which causes a short outage:",
    ...listRestartCommands(namespace, members, roles).map((command) => `  ${command}`),
  ];
  return { refusals: [{ code: "changed-store-secret", reason, remedy }] };
}

function listUses(pod: KubeObject): readonly Use[] {
  const specs = parsePodSpec(pod).containers;
  return containersOf(kinds.pod.parse(pod), 0).flatMap((running) => {
    const identity = identityOf(running);
    const { state, startedAt } = running;
    const spec = specs.find(({ name }) => name === running.pod?.container);
    if (!isStore(identity) || state !== "running" || startedAt === undefined || !spec) return [];

    const holder = { pod, component: identity.component, container: spec.name, startedAt };
    return spec.env.flatMap(({ name: variable, valueFrom }) => {
      const { name: secret, key } = valueFrom?.secretKeyRef ?? {};
      return variable && secret && key ? { ...holder, variable, secret, key } : [];
    });
  });
}

/** A secret manager may rewrite a Secret without changing it, so a later write is only a reason to ask the pod. */
async function compareValue(
  namespace: Namespace,
  { pod, container, startedAt, variable, secret: name, key }: Use,
  secrets: readonly KubeObject[],
): Promise<"same" | "changed" | "unknown"> {
  const secret = secrets.find(({ metadata }) => metadata.name === name);
  const encoded = secret?.data?.[key];
  // Other checks report a missing Secret or key.
  if (secret === undefined || encoded === undefined) return "same";
  if (findLastWrite(secret) <= startedAt) return "same";

  const { status, output } = await namespace.tools.attempt(
    namespace.kubectl("exec", pod.metadata.name, "-c", container, "--", "printenv", variable),
  );
  if (status !== 0) return "unknown";
  return output === `${Buffer.from(encoded, "base64")}\n` ? "same" : "changed";
}

const managedFields = z.array(z.object({ time: z.optional(z.string()) }));

/** Returns when the Secret was last written, in seconds since 1970. */
function findLastWrite({ metadata }: KubeObject): number {
  const updates = managedFields.safeParse(metadata.managedFields).data ?? [];
  const times = [metadata.creationTimestamp, ...updates.map(({ time }) => time)];
  return Math.max(...times.flatMap((time) => (time ? Date.parse(time) / 1000 : [])));
}

/** Members of MinIO accept each other only with the same password, so they can't restart one at a time. */
function listRestartCommands(
  namespace: Namespace,
  members: readonly KubeObject[],
  roles: readonly KubeObject[],
): readonly string[] {
  const pods = new Set(members.map(({ metadata }) => metadata.name));
  const owners = roles.map(({ metadata }) => ownerOf(metadata));
  const workloads = new Set(owners.map(({ kind, name }) => `${kind.toLowerCase()}/${name}`));
  return [
    namespace.advice(namespace.kubectl("delete", "pod", ...pods)),
    namespace.advice(namespace.kubectl("rollout", "restart", ...workloads)),
  ];
}
