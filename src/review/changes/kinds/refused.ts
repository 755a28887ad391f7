/** Changes that Kubernetes or a server rejects: the old definition stays, and may not fit the rest of the change. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { changedPaths, fieldsOf, isSame } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { gitOpsToolIn } from "../../../ir/gitops.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { listRequiredSecrets, withoutOptional } from "../../../view/kubernetes/objects.ts";
import { textAt } from "../../../view/node.ts";
import { isSameResolved } from "../../../view/value.ts";
import { settingOf, storeKinds, type View, type Workload } from "../../../view/view.ts";
import type { ChartEdit } from "../chart/edits.ts";
import { podOf, splitIntoParts } from "../chart/pods.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { about } from "../sentences.ts";
import { claimedBytes } from "../stores.ts";
import { partsNamed, topic } from "../subject.ts";

const notice = defineNotices({
  "secret-exists": { effect: "none", text: message`whether ${"name"} exists` },
  "secret-files-exist": { effect: "none", text: message`whether the new secret files exist` },
});

const mixedDataHelp =
  "Don't delete the object to force the change, because that would mix old and new data.";

function chooseGrowthHelp({ files }: View): string {
  return gitOpsToolIn(files)
    ? "Merge this change first. Then resize the PVCs, and delete the StatefulSet while keeping its pods. " +
        "See `milvusc explain disks`."
    : "Run `milvusc apply`, which resizes the PVCs while the pods run. For GitOps, see `milvusc explain disks`.";
}

const claimFieldsByKey = new Map<string | undefined, "size" | "class">([
  ["size", "size"],
  ["storage", "size"],
  ["storageClass", "class"],
  ["storageClassName", "class"],
]);

const immutableField = defineChange({
  code: "immutable-field",
  rank: "refused",
  summary: "Kubernetes does not allow changes of this field",
  why: "Kubernetes will reject that update but accept the others, so the change will only be partly applied.",
  help: "Revert the change.",
  source:
    "kubernetes/kubernetes pkg/apis/apps/validation/validation.go; measured: milvusc explain verification",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage etcd { disk 20Gi } >",
  },
  find: (comparison, platform) =>
    comparison.isOtherInstallation
      ? []
      : [...changedImmutableObjects(comparison), ...changedImmutableFields(comparison, platform)],
});

/** Kubernetes rejects changes to the data of an object that has `immutable: true`. */
export function isImmutable(object: unknown): boolean {
  return fieldsOf(object).immutable === true;
}

function changedImmutableObjects({ before, after }: Comparison): readonly FoundChange[] {
  return Object.entries(before.others)
    .filter(([name, object]) => isImmutable(object) && Object.hasOwn(after.others, name))
    .filter(([name, object]) => !isSame(fieldsOf(object).data, fieldsOf(after.others[name]).data))
    .map(([name]) => ({
      ...about(name, "can't be changed once created (`immutable: true`)"),
      help:
        "Revert the change, or copy the data first. This object records where the data is stored, " +
        "so that Milvus won't start without its data.",
      causes: storeKinds.map((kind) => ["dependencies", kind, "members"] as const),
    }));
}

function changedImmutableFields(
  { before, after, changedStores, chartEdits }: Comparison,
  platform: Platform,
): readonly FoundChange[] {
  return before.workloads.flatMap((old): FoundChange[] => {
    const { name, component, fixed } = old;
    const now = after.workloads.find((one) => one.name === name);
    if (now === undefined) return [];
    const fields = [
      ...changedPaths(fixed, now.fixed),
      ...listRefusedKeys(old, now, chartEdits, after),
    ];
    if (fields.length === 0) return [];

    const claimFields = fields.flatMap((path) => claimFieldsByKey.get(path.at(-1)) ?? []);
    const changesOnlyClaims = claimFields.length === fields.length;
    const changesOnlySize = changesOnlyClaims && !claimFields.includes("class");
    const ownStores = after.stores.filter(({ workloads }) => workloads.includes(name));
    const isStoreReplaced = changedStores.some((one) => one.before.workloads.includes(name));
    const onlyGrows =
      changesOnlySize &&
      !isStoreReplaced &&
      claimedBytes([now]) > claimedBytes([old]) &&
      platform.whyNotRecreated?.(after, old) === undefined;
    const keys = [...new Set(fields.map(([first]) => `\`${first}\``))];
    const ofClaims = changesOnlySize
      ? "the size of its PVCs this way"
      : "the storage class of existing PVCs";
    const what = changesOnlyClaims ? ofClaims : listed(keys);
    return [
      {
        subjects: partsNamed(name),
        claimFields: changesOnlyClaims && !isStoreReplaced ? claimFields : undefined,
        ...(onlyGrows && { helpForProgram: chooseGrowthHelp(after) }),
        message: about(name, `can't be updated, because Kubernetes doesn't allow changing ${what}`)
          .message,
        help: isStoreReplaced
          ? mixedDataHelp
          : helpForImmutableField(old, now, fields, after, platform),
        at: now.at,
        ...(now.product !== undefined && { store: now.product }),
        causes: [
          ...(changesOnlySize ? listSizeCauses(component, after.target) : []),
          ...ownStores.map(({ kind }) => ["dependencies", kind, "members"] as const),
          ["components", component],
          ...ownStores.map(({ kind }) => ["dependencies", kind] as const),
        ],
      },
    ];
  });
}

/** Returns the keys that a chart renders into immutable fields of a store, as paths within the store's section. */
function listRefusedKeys(
  old: Workload,
  now: Workload,
  edits: readonly ChartEdit[],
  view: View,
): readonly (readonly string[])[] {
  if (now.section === undefined) return [];

  const fixedFields = splitIntoParts(now).map((part) => `fixed:${podOf(part, view)}`);
  // The reader has already compared the sizes and classes that it knows, in any spelling.
  const isOfMount = ({ path, before, after }: ChartEdit): boolean => {
    const field = claimFieldsByKey.get(path.at(-1));
    const has = ({ mounts }: Workload, value: unknown): boolean =>
      mounts.some(
        (mount) =>
          ((field === "size" ? mount.size : mount.storageClass)?.text ?? "") ===
          String(value ?? ""),
      );
    return field !== undefined && has(old, before) && has(now, after);
  };
  return edits
    .filter(
      (edit) => edit.targets?.some((target) => fixedFields.includes(target)) && !isOfMount(edit),
    )
    .map(({ path }) => (path[0] === now.section ? path.slice(1) : path))
    .map((path) => (path[0] === "global" ? [path.join("."), ...path.slice(1)] : path));
}

/** A chart has one section for all of Pulsar. In a program, the disks belong to its bookies, or stand in `claims`. */
function listSizeCauses(component: string, target: string): readonly IrPath[] {
  const own: IrPath = ["components", component, "volumes"];
  if (component !== "pulsar") return [own];
  return [["targets", target, "claims"], ["components", "pulsar-bookie", "volumes"], own];
}

function helpForImmutableField(
  old: Workload,
  now: Workload,
  fields: readonly (readonly string[])[],
  view: View,
  platform: Platform,
): string {
  const growth = claimedBytes([now]) - claimedBytes([old]);
  const recipe = growth === 0 ? "" : " See `milvusc explain disks`.";
  if (growth < 0)
    return `A PVC can't shrink. Revert the change, or copy the data into a new PVC.${recipe}`;
  if (fields.flat().some((name) => /^(?:selector$|storageClass|accessMode)/.test(name)))
    return "Revert the change.";
  const whyNotRecreated = platform.whyNotRecreated?.(view, old);
  if (whyNotRecreated !== undefined) return `Revert the change. ${whyNotRecreated}`;
  const recreate = platform.recreate?.(view, [old]) ?? [];
  const first =
    growth > 0
      ? "Raise the size of each PVC with `kubectl edit pvc`, if its storage class allows that. Then"
      : "Revert the change. Or";
  const step =
    recreate.length > 0
      ? `run \`${recreate.join(" && ")}\``
      : "delete its StatefulSet with `--cascade=orphan`";
  return `${first} ${step}, which keeps the pods, and deploy the change.${recipe}`;
}

const firstStartSetting = defineChange({
  code: "first-start-setting",
  rank: "refused",
  needsManualStep: true,
  summary: "a setting changes that Milvus only uses the first time it starts",
  why: "The `root` user will keep its current password, which is `Milvus` unless a different one was set.",
  help:
    "Change the password in the running Milvus too. `milvusc explain passwords` shows how, " +
    "even if you've forgotten the current one.",
  source: "milvus-io/milvus#45395; internal/rootcoord, InitCredential",
  example: {
    target: "compose",
    before: 'standalone < milvus 2.6.27; authorization on { root secret "old" } >',
    after: 'standalone < milvus 2.6.27; authorization on { root secret "new" } >',
  },
  find({ before, after, isOtherInstallation }) {
    const key = "common.security.defaultRootPassword";
    const now = settingOf(after, key);
    if (isOtherInstallation || now === undefined || isSameResolved(settingOf(before, key), now))
      return [];
    const causes = [
      ["authorization", "root"],
      ["configuration", key],
    ] as const;
    return [
      {
        subjects: topic("password of root"),
        message:
          "the root password won't change, because Milvus only uses this setting the first time it starts",
        causes,
        at: now.at,
      },
    ];
  },
});

const missingSecret = defineChange({
  code: "missing-secret",
  rank: "refused",
  summary: "an environment variable or a Secret must exist before startup",
  why: "The new containers won't start while anything that they need is missing.",
  help: "Create each missing Secret before you apply this change.",
  source: "measured: milvusc explain verification",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; storage minio { credentials secret "keys" } >',
  },
  find: (comparison) => [...findNewRequirements(comparison), ...findNewSecretFiles(comparison)],
});

const variableHelp =
  "Before you apply this change, set each missing variable in the .env file next to the Compose file.";

const generatedSecretHelp =
  "Create each missing Secret before you apply this change. " +
  "The generated install-milvus.txt explains how.";

const mustExist = "must exist before you apply this change";

function findNewRequirements({ before, after }: Comparison): readonly FoundChange[] {
  return after.required
    .filter((name) => !before.required.includes(name))
    .map((name) => ({
      subjects: partsNamed(name),
      message:
        after.place.namespace === undefined
          ? `you'll need to set the variable ${name}`
          : about(name, mustExist).message,
      ...(after.place.namespace === undefined
        ? { help: variableHelp }
        : { helpForProgram: generatedSecretHelp }),
      causes: secretsBehind(name).map((secret) => ["secrets", secret] as const),
      ...(isOptionalSecret(name, after) && {
        rank: "restart",
        why: "The containers will start without it, but an Ingress won't have a certificate until it exists.",
        gaps: [notice("secret-exists", { name })],
      }),
    }));
}

/** Returns the names that the Secret may have. On Compose, `S3_KEYS_ACCESSKEY` is a key of `s3-keys` or of `s3`. */
function secretsBehind(required: string): readonly string[] {
  if (required.startsWith("Secret ")) return [required.slice("Secret ".length)];

  const words = required.toLowerCase().split("_");
  return words.map((_, index) => words.slice(0, words.length - index).join("-"));
}

/** Such files are kept out of Git, so the comparison cannot tell whether they exist. */
function findNewSecretFiles({ before, after }: Comparison): readonly FoundChange[] {
  const known = secretFilesOf(before);
  return secretFilesOf(after)
    .filter((file) => !known.includes(file))
    .map((file) => ({
      ...about(file, mustExist),
      rank: "outage",
      help: "Create the missing files first.",
      gaps: [notice("secret-files-exist")],
      causes: [],
    }));
}

/** Returns the files of the Compose secrets that the cluster's services mount. */
function secretFilesOf({ root, workloads }: View): readonly string[] {
  const files = workloads
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind }) => kind === "file")
    .flatMap(({ source }) => textAt(root, "secrets", source.text, "file") ?? []);
  return [...new Set(files)];
}

/** Returns whether only an Ingress, or a reference with `optional`, names the Secret. */
function isOptionalSecret(required: string, { files }: View): boolean {
  const documents = files.flatMap((file) => file.documents).map(({ value }) => fieldsOf(value));
  const isNamedIn = (objects: readonly unknown[]): boolean =>
    listRequiredSecrets(objects.map(fieldsOf)).some((name) => required === `Secret ${name}`);
  return isNamedIn(documents) && !isNamedIn(documents.map(withoutOptional));
}

export const refusals = [immutableField, firstStartSetting, missingSecret];
