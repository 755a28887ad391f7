/** Whether the server knows each kind, and lets the user make each request. Dry runs of the requests tell. */

import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { groupBy, listed } from "../../../../base/text/lists.ts";
import { type DryRunError, parseErrors } from "../../../running/kubernetes/dry-run.ts";
import { printObjects } from "../../../running/kubernetes/reader.ts";
import type { Command } from "../../../running/tools.ts";
import type { Findings, Refusal } from "../../installer.ts";
import type { Namespace } from "../namespace.ts";
import { referTo } from "../removal.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "plan-only": {
    effect: "none",
    text: message`You can plan this, but not apply it: you may not ${"rights"}.`,
  },
});

const remediesByGroup: Readonly<Record<string, string>> = {
  "monitoring.coreos.com": "Install the Prometheus operator, or remove `monitor` from the program.",
  "gateway.networking.k8s.io":
    "Install a release of the Gateway API that has them, or remove `gateway` from the program.",
};

/** Returns a refusal for each API group that the server lacks. */
export function checkKinds({ objects, unknownKinds }: Situation): Partial<Findings> {
  const unknown = objects.filter(({ kind }) => unknownKinds.includes(kind));
  const refusals = [...groupBy(unknown, ({ apiVersion }) => apiVersion)].map(
    ([apiVersion, same]) => ({
      code: "missing-crd" as const,
      reason: `Kubernetes has no CRD for ${listed([...new Set(same.map(({ kind }) => kind))])} of ${apiVersion}`,
      remedy: [
        remediesByGroup[apiVersion.replace(/\/.*/, "")] ??
          "Install the CRDs, or remove what needs them.",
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

  const reason = `the server rejects the lock or a record of this run: ${message}`;
  const remedy = [
    "If it requires a label, write `label object all KEY VALUE` in the `target` block.",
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
    "If the namespace is not yours to manage, write `namespace NAME existing` in `target k8s`.";
  const remedy = [
    rights.some((right) => right.endsWith(" namespaces"))
      ? ofNamespace
      : "Ask the cluster's administrator for these rights.",
  ];
  return {
    refusals: [{ code: "missing-right", reason: `you may not ${rights.join(", ")}`, remedy }],
  };
}

/** Nobody may create a Role with more rights than they hold, and Pulsar's chart has a wide one. */
function nameMissingRight({ permission, message }: DryRunError): string | undefined {
  if (permission !== undefined) return permission;

  const [, role] = /"([^"]+)" is forbidden: .*attempting to grant RBAC/.exec(message) ?? [];
  return role && `grant the rights of the Role ${role} (escalate roles)`;
}
