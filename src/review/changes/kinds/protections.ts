/** Finds the protections that a change turns off. Going back to an old commit is enough to do that. */

import { listed } from "../../../base/text/lists.ts";
import { managementKeys } from "../../../catalog/keys/renamed.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { isAtLeast, lineName, lineOf, managementSwitchOf } from "../../../catalog/version.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../view/view.ts";
import { isReachable } from "../access/table.ts";
import { isSynced } from "../installers.ts";
import { defineChange } from "../kind.ts";
import type { ClusterView } from "../pair.ts";
import { topic } from "../subject.ts";
import { versionOf } from "./versions.ts";

const authorizationKey = "common.security.authorizationEnabled";
const tlsKey = "common.security.tlsMode";

/** The settings that decide which protections a cluster has. */
export const protectionKeys = [authorizationKey, tlsKey, ...managementKeys];

/** The saved state has this among Milvus' settings, because a backup on Compose has no container that shows it. */
export const backupKey = "milvusc.backup";

const managementPort = "the protection of port 9091";

const protections = {
  authentication: { effect: "Clients can connect without a password.", cause: ["authorization"] },
  TLS: { effect: "Passwords and data are sent unencrypted.", cause: ["tls"] },
  "mutual TLS": { effect: "Clients can connect without a certificate.", cause: ["tls"] },
  "its backup": { effect: "No more backups are made.", cause: ["components"] },
  [managementPort]: {
    effect: "Port 9091 accepts management requests without a password.",
    cause: ["milvusVersion"],
  },
} as const satisfies Record<string, { effect: string; cause: IrPath }>;

type Protection = keyof typeof protections;

/** The version of Milvus and the values of `protectionKeys`, from a view or from the saved state. */
interface SecuritySettings {
  readonly milvus?: string | undefined;
  readonly settings: Readonly<Record<string, string>>;
}

/** Returns the protections that the cluster has before a change, and lacks after it. */
export function findDroppedProtections(
  before: SecuritySettings,
  after: SecuritySettings,
): readonly Protection[] {
  const remaining = listProtections(after);
  const dropped = listProtections(before).filter((protection) => !remaining.includes(protection));
  return losesManagementKey(before, after) ? [...dropped, managementPort] : dropped;
}

/** Returns a sentence for each protection, which says what is possible without it. */
export function describeEffects(dropped: readonly Protection[]): string {
  return dropped.map((protection) => protections[protection].effect).join(" ");
}

function listProtections({ settings }: SecuritySettings): readonly Protection[] {
  const tlsMode = Number(settings[tlsKey]);
  const present: Protection[] = [];
  if (isTrue(settings[authorizationKey])) present.push("authentication");
  if (tlsMode > 0) present.push("TLS");
  if (tlsMode === 2) present.push("mutual TLS");
  if (isTrue(settings[backupKey])) present.push("its backup");
  return present;
}

/** Within a series, people remove the key on purpose, as for a switch of the queue. Only its renaming is a trap. */
function losesManagementKey(before: SecuritySettings, after: SecuritySettings): boolean {
  if (before.milvus === undefined || after.milvus === undefined) return false;
  const [oldKey, newKey] = [before.milvus, after.milvus].map(
    (version) => managementSwitchOf(version)?.key,
  );
  if (oldKey === undefined || (newKey && isTrue(after.settings[newKey]))) return false;

  // A record from before 0.15 lacks these keys.
  const wasProtected = isTrue(before.settings[oldKey] ?? after.settings[oldKey]);
  const hasIgnoredKey = managementKeys.some((key) => isTrue(after.settings[key]));
  const isNewerSeries = !isAtLeast(before.milvus, `${lineName(after.milvus)}.0`);
  return wasProtected && (hasIgnoredKey || isNewerSeries);
}

/** Returns whether the cluster has a `backup` statement, as its files or its saved state show. */
export function hasBackup(view: ClusterView): boolean {
  const isBackup = ({ component }: Workload): boolean => component === "backup";
  return view.hasBackup ?? (view.workloads.some(isBackup) || "CronJob backup" in view.others);
}

function readSecuritySettings(view: ClusterView): SecuritySettings {
  const entries = protectionKeys.flatMap((key) => {
    const value = settingOf(view, key);
    return value === undefined ? [] : [[key, currentText(value)]];
  });
  return {
    milvus: versionOf(view),
    settings: { ...Object.fromEntries(entries), [backupKey]: String(hasBackup(view)) },
  };
}

function adviseOnManagementKey(version: string): string {
  const guard = lineOf(version).managementSwitch;
  if (guard === undefined) return `Milvus ${version} can't protect that port.`;

  const statement = "`authorization on { management closed }`";
  return managementSwitchOf(version)
    ? `Milvus ${version} uses a different setting to protect that port. Replace the old setting with ${statement}.`
    : `Milvus ${version} can't protect that port. Use Milvus ${guard.since} or later, with ${statement}.`;
}

export const droppedProtection = defineChange({
  code: "dropped-protection",
  rank: "refused",
  summary:
    "a production or GitOps cluster loses authentication, TLS, its backup or the protection of port 9091",
  why: "Deploying an old commit by mistake would open the cluster to anyone who can reach it, or end its backups.",
  help: "If your checkout is out of date, pull the latest commit.",
  source: "milvusc explain authentication",
  example: {
    target: "k8s",
    before:
      "standalone < milvus 2.6.27; authorization on { root secret root }; target k8s { gitops flux } >",
    after: "standalone < milvus 2.6.27; target k8s { gitops flux } >",
  },
  find({ before, after }) {
    // An old commit may lack `environment` or `gitops` too, so either side counts.
    if (![before, after].some((view) => view.isProduction || isSynced(view))) return [];

    const dropped = findDroppedProtections(
      readSecuritySettings(before),
      readSecuritySettings(after),
    );
    if (dropped.length === 0) return [];

    return [
      {
        subjects: topic("protections"),
        message: `the cluster will lose ${listed(dropped)}`,
        why: describeEffects(dropped),
        ...(dropped.includes(managementPort) && {
          help: adviseOnManagementKey(catalogVersion(after.milvus)),
        }),
        causes: dropped.map((protection) => protections[protection].cause),
      },
    ];
  },
});

export const unlockedManagement = defineChange({
  code: "unlocked-management",
  rank: "restart",
  summary: "port 9091 starts to accept management requests without a password",
  why: "Anyone who can connect to that port will be able to stop components and change settings.",
  help: "Keep the port protected, unless only trusted clients can reach it.",
  source: "milvusc explain security",
  example: {
    target: "k8s",
    before: exampleWith(""),
    after: exampleWith("; management open"),
  },
  find({ before, after, isOtherInstallation }) {
    if (isOtherInstallation || !protectsManagement(before) || protectsManagement(after)) return [];

    const roles = after.workloads.filter(({ product }) => product === "milvus");
    if (!roles.some((role) => isReachable(role, after, metricsPort))) return [];

    return [
      {
        subjects: topic(`port ${metricsPort}`),
        message: `port ${metricsPort} will accept management requests without a password`,
        opensAccess: true,
        causes: [["authorization", "management"], ["authorization"], ["milvusVersion"]],
      },
    ];
  },
});

function exampleWith(setting: string): string {
  const authorization = `authorization on { root secret root${setting} }`;
  return `distributed < milvus 2.6.27; ${authorization}; target k8s { network-policies off } >`;
}

function protectsManagement(view: View): boolean {
  const key = managementSwitchOf(catalogVersion(view.milvus))?.key;
  return key !== undefined && isTrue(currentText(settingOf(view, key)));
}
