/** Whether the server knows each kind, and lets the user make each request. Dry runs of the requests tell. */

import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { listed } from "../../../../base/text/lists.ts";
import { type DryRunError, parseErrors } from "../../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { printObjects } from "../../../cluster/kubernetes/reader.ts";
import type { Command } from "../../../cluster/tools.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { referTo } from "../removal.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "plan-only": {
    effect: "none",
    text: message`you can preview this plan but not apply it, because you don't have permission to ${"rights"}.`,
  },
});

const remediesByGroup: Readonly<Record<string, string>> = {
  "monitoring.coreos.com":
    "Install the Prometheus Operator, or remove `monitor` from the cluster file.",
  "gateway.networking.k8s.io":
    "Install a Gateway API release that includes it, or remove `gateway` from the cluster file.",
};

/** Returns a refusal for each API group that the server lacks. */
export function checkKinds({ objects, unknownKinds }: Situation): Partial<Findings> {
  const unknown = objects.filter(({ kind }) => unknownKinds.includes(kind));
  const refusals = [...Map.groupBy(unknown, ({ apiVersion }) => apiVersion)].map(
    ([apiVersion, same]) => ({
      code: "missing-crd" as const,
      reason:
        `the CRD for ${listed([...new Set(same.map(({ kind }) => kind))])} (${apiVersion}) isn't ` +
        "installed in Kubernetes",
      remedy: [
        remediesByGroup[apiVersion.replace(/\/.*/, "")] ??
          "Install the missing CRDs, or remove whatever needs them from the cluster file.",
      ],
    }),
  );
  return { refusals };
}

/** Returns a refusal that names the missing rights, because the steps would stop half-way. */
export async function checkRights(
  namespace: Namespace,
  situation: Situation,
): Promise<Partial<Findings>> {
  const { removed, writesSecrets, errors } = situation;
  const name = `milvusc-dry-run-${namespace.instance}`;
  const records = ["ConfigMap", ...(writesSecrets ? ["Secret"] : [])].map((kind) =>
    namespace.withLabels({ apiVersion: "v1", kind, metadata: { name } }),
  );
  const deleted = [`configmap/milvusc-lock-${namespace.instance}`, ...removed.map(referTo)];

  const ask = async (command: Command, input?: string): Promise<readonly DryRunError[]> => {
    const ended = await namespace.tools.attempt(command, { input });
    return ended.status === 0 ? [] : parseErrors(command, ended);
  };
  const [ofRecords, ofDeletions] = await Promise.all([
    ask(
      namespace.kubectl("create", "-f", "-", "--dry-run=server", "--validate=false"),
      printObjects(records, namespace.name),
    ),
    ask(namespace.kubectl("delete", "--dry-run=server", "--ignore-not-found", ...deleted)),
  ]);

  const rights = judgeRights([...ofRecords, ...errors, ...ofDeletions]);
  return { ...rights, refusals: [...(rights.refusals ?? []), ...ofRecords.flatMap(refuseRecord)] };
}

function refuseRecord({ cause, message }: DryRunError): readonly Refusal[] {
  // A full quota has room again when the lock of a killed run is replaced.
  if (cause !== "rejected" || message.includes(" quota")) return [];

  const reason = `the API server rejects an object that milvusc needs for its lock or saved state: ${message}`;
  const remedy = [
    "If a policy requires a label, add `label object all KEY VALUE` to the `target` block.",
  ];
  return [{ code: "rejected-object", reason, remedy }];
}

/** Returns the findings for the server's answers. */
export function judgeRights(errors: readonly DryRunError[]): Partial<Findings> {
  const rights = [...new Set(errors.flatMap((error) => nameMissingRight(error) ?? []))];
  if (rights.length === 0) return {};

  // Whoever cannot take the lock changes nothing, and may still want the plan.
  if (rights.includes("create configmaps"))
    return { warnings: [notice("plan-only", { rights: rights.join(", ") })] };

  const ofNamespace =
    "If someone else manages the namespace, use `namespace NAME existing` in `target k8s`.";
  const remedy = [
    rights.some((right) => right.endsWith(" namespaces"))
      ? ofNamespace
      : "Ask your Kubernetes administrator for these permissions.",
  ];
  return {
    refusals: [
      {
        code: "missing-right",
        reason: `you don't have permission to ${rights.join(", ")}`,
        remedy,
      },
    ],
  };
}

/** Nobody may create a Role with more rights than they hold, and Pulsar's chart has a wide one. */
function nameMissingRight({ permission, message }: DryRunError): string | undefined {
  if (permission !== undefined) return permission;

  const [, role] = /"([^"]+)" is forbidden: .*attempting to grant RBAC/.exec(message) ?? [];
  return role && `grant the permissions in Role "${role}" (escalate roles)`;
}
