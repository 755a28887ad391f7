import { backupStore } from "../../../catalog/components/backup.ts";
import { type CloudName, isCloudHost, objectApiAt } from "../../../catalog/stores/clouds.ts";
import { edit, withSetting } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { kubernetesSettingsOf, settingsNamed, wordsOf } from "../../../ir/target-settings.ts";
import { identityAnnotations } from "../../../ir/trust.ts";

const backup = (settings: string): string =>
  `backup { to s3 "nas.example.com:9000" { bucket dumps${settings} } }`;

export const missingBackupKeys = defineRule({
  code: "missing-backup-keys",
  severity: "error",
  summary: "a backup to an object store has neither access keys nor a cloud identity",
  why: "Unless the backup job happens to have a cloud identity, every backup will fail.",
  help:
    "Add `credentials secret NAME` to the `to` block. If the pod or host has a cloud identity that can write to " +
    "the bucket, add `credentials identity` instead.",
  source: "zilliztech/milvus-backup configs/backup.yaml, backup.storage.auth.type",
  messages: { missing: message`the backup job has no credentials for ${"host"}` },
  examples: { wrong: backup(""), right: backup("; credentials secret backups") },
  check({ deployment, targets, written, report }) {
    const at = ["externals", backupStore] as const;
    const host = deployment.externals.find(({ name }) => name === backupStore)?.addresses[0]?.host;
    const clouds = deployment.components.find(({ product }) => product === "backup")?.cloudIdentity;
    // An IR file doesn't show whether its cluster file had `credentials identity`.
    const isFromClusterFile = written([...at, "bucket"]) !== undefined;
    if (host === undefined || !isFromClusterFile || written([...at, "credentials"])) return;

    // A server of your own doesn't know the identity that a cloud gives a pod.
    const isInCloud = isCloudHost(host) || objectApiAt(host) === "Azure";
    const hasIdentity = (target: string) =>
      isKubernetes(target) && clouds?.some((cloud) => statesIdentity(deployment, target, cloud));
    if (isInCloud && targets.length > 0 && targets.every(hasIdentity)) return;

    const fix = edit(`read the keys from the secret "${deployment.name}-backups"`, (words) =>
      withSetting(words, `credentials secret "${deployment.name}-backups"`),
    );
    report("missing", { at, params: { host }, fixes: [fix] });
  },
  yaml: {
    via: "never",
    reason: "milvus-backup usually runs outside the YAML files that milvusc checks.",
  },
});

/** Returns whether the target has `identity` for this cloud, or the annotation that `identity` would generate. */
function statesIdentity(deployment: Deployment, target: string, cloud: CloudName): boolean {
  const isForCloud = kubernetesSettingsOf(deployment, target).some(
    ({ setting }) => setting.name === "identity" && setting.arguments.choice === cloud,
  );
  const annotation = new Map(Object.entries(identityAnnotations)).get(cloud);
  const isAnnotated = ["k8s", target]
    .flatMap((block) => settingsNamed(deployment, block, "annotate"))
    .some(
      (setting) =>
        setting.arguments.key === annotation && wordsOf(setting, "component").includes("backup"),
    );
  return isForCloud || isAnnotated;
}
