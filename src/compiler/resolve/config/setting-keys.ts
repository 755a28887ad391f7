/** The keys of milvus.yaml that `copies`, `management` and `tuning` stand for, in the cluster's release of Milvus. */

import { type Advice, advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { firstWithCopies, groupKeys, milvusDefaultGroup } from "../../../catalog/milvus/groups.ts";
import {
  firstManagementSwitch,
  isAtLeast,
  lines,
  managementSwitchOf,
} from "../../../catalog/version.ts";
import { deadlineOf, manual } from "../../../ir/schedule.ts";
import type { Scalar } from "../../../ir/schema.ts";
import { tunedKeys, tunedStandaloneKeys } from "../../../ir/tuning.ts";
import { type Bound, enabled, entriesOf, hasWord, numberOf } from "../../bind/bound.ts";
import { isWithin } from "../../syntax/find.ts";
import type { DeployContext } from "../context.ts";
import type { WrittenKey } from "./config-blocks.ts";

/** Returns the keys of these settings. Those `inConfig` override them, and a contradiction is reported. */
export function keysOfSettings(
  context: DeployContext,
  inConfig: readonly WrittenKey[],
): readonly WrittenKey[] {
  return [
    ...keysOfCopies(context, inConfig),
    ...keysOfManagement(context, inConfig),
    ...keysOfTuning(context),
  ];
}

function keysOfTuning(context: DeployContext): WrittenKey[] {
  const tuning = enabled(context.cluster.body, "tuning");
  const keys = context.mode === "standalone" ? tunedStandaloneKeys : tunedKeys;
  return tuning === undefined ? [] : keysFrom(context, tuning, keys);
}

/** Returns the number in `copies`, if that setting has given some of the cluster's `keys`. */
export function effectiveCopies(
  context: DeployContext,
  keys: readonly WrittenKey[],
): number | undefined {
  const setting = findCopies(context);
  return keys.some(({ span }) => span === setting?.words) ? numberOf(setting, "count") : undefined;
}

function findCopies({ cluster, mode }: DeployContext): Bound | undefined {
  const queryNodes = mode === "distributed" ? cluster.body.get("role:querynode") : undefined;
  return queryNodes && enabled(queryNodes.settings, "copies");
}

function keysOfCopies(context: DeployContext, inConfig: readonly WrittenKey[]): WrittenKey[] {
  const setting = findCopies(context);
  const copies = numberOf(setting, "count");
  if (setting === undefined || copies === undefined) return [];

  if (!isAtLeast(context.milvusVersion, firstWithCopies)) {
    const otherwise = "remove `copies`, and pass `replica_number` when a client loads a collection";
    reportRelease(context, setting, firstWithCopies, otherwise);
    return [];
  }

  const groups = entriesOf(context.cluster.body, "group").filter(
    (group) => !hasWord(group, "off") && group.settings.has("querynode"),
  );
  const [mark] = groups.flatMap(({ settings }) => enabled(settings, "default") ?? []);
  if (mark !== undefined) {
    context.report("unused-setting", "groups", {
      at: setting.words,
      see: [{ span: mark.words, message: "set here" }],
      help: "Remove either `copies` or `default`.",
    });
    return [];
  }

  const rival = inConfig.findLast(({ key }) => key.name === groupKeys.replicas);
  if (rival !== undefined && Number(rival.value) !== copies) {
    reportOverridden(context, setting, rival);
    return [];
  }

  return keysFrom(context, setting, {
    [groupKeys.replicas]: copies,
    [groupKeys.load]: milvusDefaultGroup,
    // Milvus would also override the groups that clients name, and leave those nodes idle.
    ...(groups.length === 0 && { [groupKeys.override]: true }),
  });
}

/** With `authorization on`, the management port is closed unless the cluster file says `management open`. */
function keysOfManagement(context: DeployContext, inConfig: readonly WrittenKey[]): WrittenKey[] {
  const { cluster, milvusVersion, record, report } = context;
  const authorization = cluster.body.get("authorization");
  const setting = authorization?.settings.get("management");
  if (authorization === undefined) return [];
  const isClosed = !hasWord(setting, "open");

  if (hasWord(authorization, "off")) {
    // A child that turns authorization off has no use for its parent's settings.
    if (setting && isClosed && isWithin(setting.words, cluster.nameSpan))
      report("unused-setting", "management", {
        at: setting.words,
        ...advising`Remove \`management\`, or use ${toWrite("authorization on")} with \`root\` in its block.`,
      });
    return [];
  }
  record.written(["authorization", "management"], setting?.words);
  if (!isClosed) record.written(["authorization", "open-management"], setting?.words);

  const guard = managementSwitchOf(milvusVersion);
  if (guard === undefined) {
    if (isClosed) reportOpenPort(context, authorization, setting);
    return [];
  }

  const rival = inConfig.findLast(({ key }) => key.name === guard.key);
  if (setting && rival && isTrue(String(rival.value)) !== isClosed)
    reportOverridden(context, setting, rival);
  if (!isClosed || (rival && !setting)) return [];

  const closing = keysFrom(context, setting ?? authorization, { [guard.key]: true }).map((key) =>
    setting ? key : { ...key, defaultSource: closedByDefault },
  );
  return [...closing, ...keysOfUnpausedBackup(context)];
}

const closedByDefault =
  "`authorization on` also protects port 9091, unless you set `management open`";

/** Reports that this Milvus cannot close the port, if the file asks for that or an older Milvus could. */
function reportOpenPort(
  context: DeployContext,
  authorization: Bound,
  setting: Bound | undefined,
): void {
  const { milvusVersion: version, line, report } = context;
  const [next] = [line, ...lines].flatMap(({ managementSwitch }) => managementSwitch ?? []);
  if (next === undefined) return;

  if (setting !== undefined)
    reportRelease(
      context,
      setting,
      next.since,
      advising`set ${toWrite("management open")}, and keep port 9091 private`,
    );
  // Otherwise, an upgrade to such a release would reopen the port without a word.
  else if (isAtLeast(version, firstManagementSwitch))
    report("unavailable-setting", "management", {
      at: authorization.words,
      params: { version },
      help:
        `Use Milvus ${next.since} or later. To accept that the port stays open, add \`management open\` to the ` +
        "`authorization` block.",
    });
}

/**
 * A backup pauses garbage collection through the management port. With that port closed, Milvus must keep dropped
 * files for as long as a backup may run, or it could delete one that is not yet copied.
 */
function keysOfUnpausedBackup(context: DeployContext): WrittenKey[] {
  const backup = enabled(context.cluster.body, "backup");
  if (backup === undefined || backup.settings.get("to")?.args.has("folder")) return [];

  // The default deadline of a monthly backup is a month, and so much garbage could fill the disk.
  const deadline = deadlineOf(manual, numberOf(backup.settings.get("deadline"), "time"));
  const key = findKey(context.milvusVersion, "dataCoord.gc.dropTolerance")?.key;
  if (key === undefined || deadline <= Number(key.default)) return [];

  const source =
    "the longest that a backup may take, because the backup can't pause garbage collection";
  return [{ key, value: deadline, span: backup.words, defaultSource: source }];
}

/** Returns those of the keys that this release reads, as if the setting were their line in `config`. */
function keysFrom(
  { milvusVersion }: DeployContext,
  { words }: Bound,
  values: Readonly<Record<string, Scalar>>,
): WrittenKey[] {
  return Object.entries(values).flatMap(([name, value]) => {
    const key = findKey(milvusVersion, name)?.key;
    return key && isReadBy(milvusVersion, key) ? { key, value, span: words } : [];
  });
}

function reportRelease(
  { milvusVersion: version, report }: DeployContext,
  { name, words }: Bound,
  since: string,
  otherwise: string | Advice,
): void {
  report("unavailable-setting", "later", {
    at: words,
    params: { name, since, version },
    ...advising`Use Milvus ${since} or later. Or ${otherwise}.`,
  });
}

function reportOverridden({ report }: DeployContext, setting: Bound, rival: WrittenKey): void {
  report("unused-setting", "configured", {
    at: setting.words,
    params: { name: setting.name, key: rival.key.name },
    see: [{ span: rival.span, message: "set here" }],
    help: `Remove "${rival.key.name}" from \`config\`.`,
  });
}
