import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import type { ManagementSwitch } from "../../../catalog/lines.ts";
import { managementSwitchOf } from "../../../catalog/version.ts";
import { edit, withSettings } from "../../../compiler/passes/fixes.ts";
import { joinBehind } from "../../../compiler/passes/networks/joins.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { exposuresOf, type Listener, type Reach } from "../../../ir/reach.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

const authorization = 'authorization on { root secret "root"; management open }';
const exposed = "expose standalone.metrics 127.0.0.1:9091";

/** Who reaches the port. If these are only the cluster's own containers, the finding is a note. */
export const own = "other containers in the Compose project";
const pastPolicies = "if network policies aren't enforced, other pods";
export const pods = "other pods";
export const published = "anyone who can reach the published port";

export const sideEffects: Readonly<Record<ManagementSwitch["effect"], string>> = {
  closes:
    "This turns off the web UI, profiling and the API for switching message " +
    "queues, and backups can no longer pause garbage collection.",
  authenticates:
    "The web UI, profiling and the API for switching message queues will then need the " +
    "root password, and backups can no longer pause garbage collection.",
};

// `known-vulnerability` reports the releases that have no switch.
export const openManagementPort = defineRule({
  code: "open-management-port",
  severity: "warning",
  summary: "authentication is on, but port 9091 accepts management requests without a password",
  why:
    "Anyone who can reach port 9091 can stop Milvus. On the coordinator or a " +
    "standalone instance, they can also turn authentication off.",
  help: "Protect the management API as described in `milvusc explain security`.",
  source: "GHSA-v48h-wg8v-4qxq; milvus-io/milvus#49846, #52580",
  messages: {
    open: message`${"who"} can manage Milvus through port 9091 without a password`,
  },
  examples: {
    wrong: `${authorization}; ${exposed}`,
    right: `authorization on { root secret "root" }; ${exposed}`,
  },
  check({ deployment, targets, environment, tables, written, place, report }) {
    const guard = managementSwitchOf(deployment.milvusVersion);
    if (!deployment.authorization || guard === undefined) return;
    const values = keyValuesOf(deployment);
    // A value from the environment may be true.
    if (values.has(guard.key) && values.get(guard.key) === undefined) return;
    const setting = { statement: "authorization on", setting: "management closed" };
    // A key that is set to false would win over the setting.
    const statement = values.has(guard.key) ? `config { ${guard.key} true }` : "management closed";
    const close = edit(using(statement), (name) =>
      withSettings(name, [{ ...setting, words: written(["authorization"]) }]),
    );
    const where = values.has(guard.key) ? "" : " in the block of `authorization`";
    const finding = (who: string) => ({
      at: ["authorization"] as const,
      params: { who },
      ...advising`Use ${toWrite(statement)}${where}. ${sideEffects[guard.effect]} Health checks and metrics will keep
        working.`,
      fixes: values.has(guard.key) ? [] : close(place([])),
    });

    const isOpen = ({ kind, protection }: Listener) =>
      kind === "management" && protection === "none";
    // Without a target, production is checked for Compose.
    const checked = targets.length === 0 && environment === "production" ? ["compose"] : targets;
    const audiences = tables().flatMap((table) => {
      const exposure = exposuresOf(table).find(({ listener }) => isOpen(listener));
      if (exposure !== undefined) return audienceOf(exposure.row, deployment);
      if (!checked.includes(table.target) || !table.listeners.some(isOpen)) return [];
      if (table.platform === "docker") return own;
      return environment === "production" ? pastPolicies : [];
    });
    for (const who of new Set(audiences))
      report("open", {
        ...finding(who),
        ...([own, pastPolicies].includes(who) && { severity: "note" }),
      });
  },
  yaml: { via: "yaml-rules" },
});

function audienceOf(row: Reach, deployment: Deployment): string {
  const join = joinBehind(row, deployment);
  if (join !== undefined) return `containers on network "${join.label}"`;
  return row.origin.kind === "expose" ? published : pods;
}
