/** The statements `monitor` and `backup`. */

import type { BackupChoice, Monitor, Product } from "../../catalog/catalog.ts";
import { backupStore } from "../../catalog/components/backup.ts";
import { alertVariableOf } from "../../catalog/components/monitors.ts";
import { type Configured, dataNamesOf, valuesByKey } from "../../catalog/data-names.ts";
import type { KeyValues } from "../../catalog/keys/values.ts";
import { alertReceiver, monitoringOf } from "../../catalog/monitoring.ts";
import { productOf } from "../../catalog/products.ts";
import { deadlineOf, manual } from "../../ir/schedule.ts";
import type { Component, Deployment, FolderBackup } from "../../ir/schema.ts";
import type { Bound } from "../bind/bound.ts";
import { enabled, entriesOf, numberOf, textArgument, wordOf } from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";
import { readExternal } from "./dependencies.ts";
import { credentialsIn, valueText } from "./secrets.ts";

export function monitorOf(context: DeployContext): Monitor | undefined {
  const written = enabled(context.cluster.body, "monitor");
  if (written === undefined) return undefined;
  context.record.written(["monitoring"], written.words);
  if (written.settings.has("alertmanager"))
    requireSetting(context, written, "alert", "alertmanager");
  const alert = written.settings.get("alert");
  return { alert: alert && valueText(alert) };
}

/** The monitoring components to deploy. Alertmanager is only needed if `alert` names a receiver. */
export function monitorNames(monitor: Monitor | undefined): readonly string[] {
  if (monitor === undefined) return [];
  return ["prometheus", "grafana", ...(monitor.alert === undefined ? [] : ["alertmanager"])];
}

export function monitoring(
  { cluster: { body }, record, milvusVersion }: DeployContext,
  components: readonly Component[],
  values: KeyValues,
): Deployment["monitoring"] {
  const written = enabled(body, "monitor");
  if (written === undefined) return undefined;
  const from = written.settings.get("from");
  record.writtenOr(
    ["monitoring", "namespace"],
    from?.words,
    "`monitoring`, because `monitor` has no `from`",
  );
  const labels = entriesOf(written.settings, "label");
  const alert = written.settings.get("alert");
  record.written(["monitoring", "alertVariable"], alert?.words);
  const alertVariable = alertVariableOf(alert && valueText(alert));
  const [disk] = components.flatMap(({ product }) => productOf(product)?.server?.diskMetrics ?? []);
  const monitored = monitoringOf(
    milvusVersion,
    components,
    values,
    {
      namespace: textArgument(from, "namespace") ?? "monitoring",
      labels: readLabels(labels),
    },
    disk,
  );
  const podLabels = from ? entriesOf(from.settings, "pod-label") : [];
  return {
    ...monitored,
    alertVariable,
    ...(podLabels.length > 0 && { podLabels: readLabels(podLabels) }),
  };
}

function readLabels(settings: readonly Bound[]): Record<string, string> {
  return Object.fromEntries(
    settings.map((label) => [textArgument(label, "key") ?? "", textArgument(label, "value") ?? ""]),
  );
}

/** The external service that gets the alerts. */
export function receivers(
  { cluster: { body }, record }: DeployContext,
  monitor: Monitor | undefined,
): Deployment["externals"] {
  const receiver = alertReceiver(monitor?.alert);
  const alert = enabled(body, "monitor")?.settings.get("alert");
  if (receiver === undefined || alert === undefined) return [];
  record.written(["externals", receiver.name], alert.words);
  return [receiver];
}

const usualDeadline = "the longest interval between two backups, but at least 24 hours";

/** Undefined unless the program has `backup { to FOLDER }`. */
export function folderBackupOf({
  cluster,
  record,
  report,
}: DeployContext): FolderBackup | undefined {
  const bound = enabled(cluster.body, "backup");
  const to = bound?.settings.get("to");
  const folder = textArgument(to, "folder");
  if (bound === undefined || to === undefined || folder === undefined) return undefined;
  const [keep, deadline] = [bound.settings.get("keep"), bound.settings.get("deadline")];
  for (const setting of [...bound.settings.values(), ...to.settings.values()])
    if (![to, keep, deadline].includes(setting))
      report("unknown-statement", "setting", {
        at: setting.words,
        params: { owner: "a backup to a folder", name: setting.name },
        help:
          "Remove this setting, which only applies to backups to an object store. A backup to a folder supports " +
          "`keep` and `deadline`.",
      });
  record.written(["folderBackup"], bound.words);
  record.written(["folderBackup", "folder"], to.words);
  record.written(["folderBackup", "schedule"], bound.words);
  record.writtenOr(
    ["folderBackup", "keep"],
    keep?.words,
    "all backups are kept, because `backup` has no `keep`",
  );
  record.writtenOr(["folderBackup", "deadlineSeconds"], deadline?.words, usualDeadline);
  const schedule = textArgument(bound, "schedule");
  const deadlineSeconds = deadlineOf(schedule ?? manual, numberOf(deadline, "time"));
  return { folder, schedule, keep: numberOf(keep, "count"), deadlineSeconds };
}

/** Undefined if the program has no `backup` to an object store. */
export function backupOf(context: DeployContext, configured: Configured): BackupChoice | undefined {
  const { cluster, record } = context;
  const bound = enabled(cluster.body, "backup");
  if (bound === undefined || bound.settings.get("to")?.args.has("folder")) return undefined;
  record.written(["components", "backup", "schedule"], bound.words);
  record.writtenOr(
    ["components", "backup", "deadlineSeconds"],
    bound.settings.get("deadline")?.words,
    usualDeadline,
  );
  const places =
    'Say where to store the backups: put `to s3 "HOST:PORT" { bucket BUCKET; credentials secret NAME }` ' +
    'in its block or, on Compose, `to "./backups"`.';
  requireSetting(context, bound, "to", "backup", places);
  const to = bound.settings.get("to");
  const product = productOf(wordOf(to) ?? "") as Product;
  const store = to && readExternal(context, product, to, backupStore);
  if (to === undefined || store === undefined) return undefined;
  requireSetting(context, to, "bucket");
  const credentials = to.settings.get("credentials");
  const owner = { product: { ...product, name: "the backup store" }, external: store };
  return {
    schedule: textArgument(bound, "schedule") ?? manual,
    keep: numberOf(bound.settings.get("keep"), "count"),
    deadlineSeconds: numberOf(bound.settings.get("deadline"), "time"),
    store,
    credentials: credentials && credentialsIn(context, owner, credentials),
    names: dataNamesOf(configured),
    values: valuesByKey(configured),
  };
}
