/** Finds the protections that a run turns off. An old commit is enough to do that. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { managementKeys } from "../../../compiler/catalog/keys/renamed.ts";
import { isTrue } from "../../../compiler/catalog/keys/values.ts";
import {
  isAtLeast,
  lineName,
  lineOf,
  managementSwitchOf,
} from "../../../compiler/catalog/version.ts";
import type { Deployment } from "../../../compiler/model/schema.ts";
import type { Refusal } from "../codes/index.ts";
import { isUsedUp } from "./allows.ts";
import type { Summary } from "./format.ts";
import type { History } from "./history.ts";

const notice = defineNotices({
  "dropped-protections": {
    effect: "none",
    text: message`This apply turns off ${"protections"}. ${"effects"}`,
  },
});

const managementPort = "the protection of port 9091";

const consequences = {
  authentication: "Clients can connect without a password.",
  TLS: "Passwords and data are sent unencrypted.",
  "mutual TLS": "Clients can connect without a certificate.",
  [managementPort]: "Port 9091 accepts management requests without a password.",
} as const;

export type Protection = keyof typeof consequences;

/** Returns what the cluster had when it last ran, and the program lacks. */
export function findDroppedProtections({ last, wanted }: History): readonly Protection[] {
  const remaining = listProtections(wanted);
  const dropped = listProtections(last).filter((protection) => !remaining.includes(protection));
  return losesManagementKey(last, wanted) ? [...dropped, managementPort] : dropped;
}

/** Within a series, people remove the key on purpose, as for a switch of the queue. Only its renaming is a trap. */
function losesManagementKey(last: Summary, wanted: Summary): boolean {
  if (last.milvus === undefined || wanted.milvus === undefined) return false;
  const [oldKey, newKey] = [last.milvus, wanted.milvus].map(
    (version) => managementSwitchOf(version)?.key,
  );
  if (oldKey === undefined || (newKey && isTrue(wanted.settings[newKey]))) return false;

  // A record from before 0.15 lacks these keys.
  const wasProtected = isTrue(last.settings[oldKey] ?? wanted.settings[oldKey]);
  const hasIgnoredKey = managementKeys.some((key) => isTrue(wanted.settings[key]));
  const isNewerSeries = !isAtLeast(last.milvus, `${lineName(wanted.milvus)}.0`);
  return wasProtected && (hasIgnoredKey || isNewerSeries);
}

function adviseOnManagementKey(version: string): string {
  const guard = lineOf(version).managementSwitch;
  if (guard === undefined) return `Milvus ${version} can't protect that port.`;

  const statement = "`authorization on { management closed }`";
  return managementSwitchOf(version)
    ? `Milvus ${version} uses a different setting to protect that port. Replace the old setting with ${statement}.`
    : `Milvus ${version} can't protect that port. Use Milvus ${guard.since} or later, with ${statement}.`;
}

function listProtections({ settings }: Summary): readonly Protection[] {
  const tlsMode = Number(settings["common.security.tlsMode"]);
  const protections: Protection[] = [];
  if (isTrue(settings["common.security.authorizationEnabled"])) protections.push("authentication");
  if (tlsMode > 0) protections.push("TLS");
  if (tlsMode === 2) protections.push("mutual TLS");
  return protections;
}

/** Returns a refusal in production, unless a new `allow` accepts it. An old commit may lack `environment` too. */
export function refuseDroppedProtections(
  { environment, allowances, milvusVersion }: Deployment,
  history: History,
): readonly Refusal[] {
  const dropped = findDroppedProtections(history);
  const isProduction = environment === "production" || history.record?.isProduction;
  if (dropped.length === 0 || !isProduction) return [];

  const written = allowances.filter(({ code }) => code === "dropped-protection");
  if (written.some((allowance) => !isUsedUp(allowance, history))) return [];

  const usedUp =
    written.length > 0 ? ". Your `allow` statement was already used, so it needs a new reason" : "";
  return [
    {
      code: "dropped-protection",
      reason: `the cluster file turns off ${listed(dropped)} in a production cluster${usedUp}`,
      remedy: [
        ...(dropped.includes(managementPort)
          ? [
              adviseOnManagementKey(milvusVersion),
              "To continue without that protection, add this to the cluster file:",
            ]
          : [
              "If your checkout is out of date, pull the latest commit. If the change is intended, " +
                "add this to the cluster file:",
            ]),
        '  allow dropped-protection "REASON"',
      ],
    },
  ];
}

/** Returns the warning for the plan and for the last line of the run, or undefined if nothing is turned off. */
export function warnOfDroppedProtections(history: History | undefined): Notice | undefined {
  const dropped = history ? findDroppedProtections(history) : [];
  if (dropped.length === 0) return undefined;

  const effects = dropped.map((protection) => consequences[protection]);
  return notice("dropped-protections", {
    protections: listed(dropped),
    effects: effects.join(" "),
  });
}
