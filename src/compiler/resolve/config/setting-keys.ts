/** The keys of milvus.yaml that `copies` and `management` stand for, in the cluster's release of Milvus. */

import { type Bound, enabled, entriesOf, hasWord, numberOf } from "../../bind/bound.ts";
import { findKey, isReadBy } from "../../catalog/configuration.ts";
import { isTrue } from "../../catalog/keys/values.ts";
import { firstWithCopies, groupKeys, milvusDefaultGroup } from "../../catalog/milvus/groups.ts";
import { isAtLeast, lines, managementSwitchOf } from "../../catalog/version.ts";
import type { Scalar } from "../../model/schema.ts";
import { isWithin } from "../../syntax/find.ts";
import type { DeployContext } from "../context.ts";
import type { WrittenKey } from "./config-blocks.ts";

/** Returns the keys of both settings. Those `inConfig` override them, and a contradiction is reported. */
export function keysOfSettings(
  context: DeployContext,
  inConfig: readonly WrittenKey[],
): readonly WrittenKey[] {
  return [...keysOfCopies(context, inConfig), ...keysOfManagement(context, inConfig)];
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
    const otherwise = "pass `replica_number` when a client loads a collection";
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
      help: "Remove `copies`, or `default`.",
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

function keysOfManagement(context: DeployContext, inConfig: readonly WrittenKey[]): WrittenKey[] {
  const { cluster, milvusVersion, line, report } = context;
  const authorization = cluster.body.get("authorization");
  const setting = authorization?.settings.get("management");
  if (setting === undefined) return [];
  const isClosed = hasWord(setting, "closed");

  if (hasWord(authorization, "off")) {
    // A child that turns authorization off has no use for its parent's settings.
    if (isClosed && isWithin(setting.words, cluster.nameSpan))
      report("unused-setting", "management", {
        at: setting.words,
        help: "Write `authorization on`, or remove `management`.",
      });
    return [];
  }

  const guard = managementSwitchOf(milvusVersion);
  if (guard === undefined) {
    const [next] = [line, ...lines].flatMap(({ managementSwitch }) => managementSwitch ?? []);
    if (isClosed && next) reportRelease(context, setting, next.since, "keep port 9091 private");
    return [];
  }

  const rival = inConfig.findLast(({ key }) => key.name === guard.key);
  if (rival !== undefined && isTrue(String(rival.value)) !== isClosed)
    reportOverridden(context, setting, rival);
  return isClosed ? keysFrom(context, setting, { [guard.key]: true }) : [];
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
  otherwise: string,
): void {
  report("unavailable-setting", "later", {
    at: words,
    params: { name, since, version },
    help: `Use Milvus ${since} or newer. Or remove \`${name}\`, and ${otherwise}.`,
  });
}

function reportOverridden({ report }: DeployContext, setting: Bound, rival: WrittenKey): void {
  report("unused-setting", "configured", {
    at: setting.words,
    params: { name: setting.name, key: rival.key.name },
    see: [{ span: rival.span, message: "set here" }],
    help: "Remove that key.",
  });
}
