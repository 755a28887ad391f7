/**
 * Changes of the names and folders that tie a cluster to its data. The "place" of a cluster is its Compose project, or
 * its namespace and release.
 */

import { fieldsOf, isSame } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { printPath } from "../../../compiler/syntax/edit.ts";
import { isSameResolved, type Value } from "../../../view/value.ts";
import type { Store } from "../../../view/view.ts";
import { namesOf } from "../components.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { type Comparison, placeNames } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { quoteObject } from "../sentences.ts";
import { contentsOf, shownValue, withoutFileValues } from "../stores.ts";
import { allData, topic } from "../subject.ts";
import { variablesOf } from "../variables.ts";
import { findDecidingVariables, unusedDisks } from "./data.ts";

/** Whether a cluster in another place gets the same data: all of it is external, or on disks with fixed names. */
function sharesData({ before, after, kept }: Comparison): boolean {
  // Another target may use the same PVC names, but the PVCs belong to the old installation, which can delete them.
  const keepsClaims =
    before.target === after.target && isSameResolved(before.place.namespace, after.place.namespace);
  const staysBehind = ({ placement, disks }: Store) =>
    (placement === "deployed" && disks.length === 0) ||
    disks.some(({ kind }) => kind === "none" || (kind === "claim" && !keepsClaims));
  return (
    kept.length === before.stores.length &&
    kept.every((store) => !staysBehind(store.before) && unusedDisks(store).length === 0)
  );
}

/** Says what differs between the places, and how to keep the old one. */
function describeOtherPlace({ before, after }: Comparison, platform: Platform): FoundChange {
  const found = { subjects: allData, causes: [["targets", after.target, ""], []] as const };
  if (before.target !== after.target)
    return {
      ...found,
      message: `the target will change from ${before.target} to ${after.target}`,
      help: "Keep the old target. If you want a second, separate cluster, build it into a different folder.",
    };
  const changed = placeNames.flatMap((name) => {
    const [old, now] = [before.place[name], after.place[name]];
    return old && now && !isSameResolved(old, now) ? { name, old, now } : [];
  });
  const unnamed = changed
    .filter(({ old, now }) => [old, now].some(isUnnamed))
    .map(({ name }) => name);
  if (unnamed.length > 0)
    return {
      ...found,
      message: `milvusc can't tell whether the old and the new files use the same ${listed(unnamed)}`,
      isUnproven: true,
      why: "If they don't, the new files will start a second, empty cluster.",
      help: `To tell milvusc, run \`milvusc diff OLD NEW ${unnamed.map((name) => `--${name} NAME`).join(" ")}\`.`,
    };
  const statements = platform.keepPlace(before).map((path) => `\`${printPath(path)}\``);
  return {
    ...found,
    message: listed(
      changed.map(
        ({ name, old, now }) =>
          `the ${name === "namespace" ? name : `${name} name`} will change ` +
          `from "${shownValue(old, now)}" to "${shownValue(now, old)}"`,
      ),
    ),
    at: changed[0]?.now.at,
    ...(statements.length > 0 && {
      helpForProgram: `To keep the old name, set ${listed(statements)} in the cluster file.`,
    }),
  };
}

/** Whether the files leave this name open, as Helm values do with the name of the release. */
function isUnnamed(value: Value): boolean {
  if (value.kind !== "symbolic" || value.resolved !== undefined) return value.kind === "unknown";
  return value.parts.some((part) => typeof part !== "string" && part.kind === "place");
}

export const renamedCluster = defineChange({
  code: "renamed-cluster",
  rank: "data",
  summary: "the cluster's project, namespace, release or target changes",
  why:
    "Applying this change will start a second, empty Milvus cluster. The old one will keep running, " +
    "and your data will stay there.",
  help: "Keep the old name.",
  source: "measured: milvusc explain verification",
  example: {
    target: "compose",
    before: "cluster a standalone < milvus 2.6.27 >",
    after: "cluster b standalone < milvus 2.6.27 >",
  },
  find: (comparison, platform) =>
    comparison.isOtherInstallation && !sharesData(comparison)
      ? [describeOtherPlace(comparison, platform)]
      : [],
});

export const sharedData = defineChange({
  code: "shared-data",
  rank: "data",
  summary: "a second cluster starts on the data of the first",
  why:
    "The new name will start a second Milvus cluster while the old one keeps running. " +
    "Both will write to the same data and damage it.",
  help: "Keep the old name.",
  acceptance:
    "To rename it anyway, first remove the old cluster's containers or pods, but not its volumes. Then",
  source: "milvus.io/docs/configure_etcd.md (etcd.rootPath)",
  example: {
    target: "compose",
    before: 'cluster a standalone < milvus 2.6.27; target compose { data all "./data" } >',
    after: 'cluster b standalone < milvus 2.6.27; target compose { data all "./data" } >',
  },
  find(comparison, platform) {
    if (!comparison.isOtherInstallation || !sharesData(comparison)) return [];
    const { message, causes, at } = describeOtherPlace(comparison, platform);
    return [
      {
        subjects: allData,
        message: `${message}, but the location of Milvus's data will stay the same`,
        causes,
        at,
      },
    ];
  },
});

const changedIdentity = defineChange({
  code: "changed-identity",
  rank: "data",
  summary: "Kafka or Pulsar is given a different cluster name for the same disks",
  why: "The message queue has saved its old cluster ID or name on its disks, and won't work with a different one.",
  help: "Keep the old cluster ID or name.",
  source: "kafka.apache.org/documentation/#kraft_nodes; pulsar.apache.org/docs/deploy-bare-metal",
  example: {
    target: "compose",
    before: "cluster a distributed < milvus 2.6.27; storage kafka(3) >",
    after:
      "cluster b distributed < milvus 2.6.27; storage kafka(3); target compose { project a } >",
  },
  find: ({ kept, before: old, after: now }) =>
    kept
      .filter(
        ({ before, after }) =>
          old.target === now.target && !isSameResolved(before.identity, after.identity),
      )
      .map(({ kind, before, after }) => ({
        subjects: topic(contentsOf(before)),
        message: describeNewIdentity(withoutFileValues(before, old), withoutFileValues(after, now)),
        ...(old.cluster !== now.cluster && {
          helpForProgram: `To keep it, add \`cluster-name ${old.cluster}\` to the \`storage ${after.product}\` block.`,
        }),
        causes: [["dependencies", kind]],
        at: after.identity?.at,
        store: after.product,
      })),
});

const changedSelector = defineChange({
  code: "changed-selector",
  rank: "data",
  summary: "the labels that select the pods change",
  why:
    "Kubernetes will reject the workloads' new selectors, but accept those of the Services. " +
    "The Services will then match no pods, so Milvus won't reach its data stores.",
  help: "Keep the cluster's old name, because that name is part of the selectors.",
  source: "kubernetes/kubernetes pkg/apis/apps/validation/validation.go",
  example: {
    target: "k8s",
    before: "cluster a standalone < milvus 2.6.27; target k8s { namespace n } >",
    after: "cluster b standalone < milvus 2.6.27; target k8s { namespace n } >",
  },
  find({ before, after, isOtherInstallation }) {
    const changed = before.workloads.filter(({ name, fixed }) => {
      const now = after.workloads.find((one) => one.name === name);
      return now !== undefined && !isSame(fieldsOf(fixed).selector, fieldsOf(now.fixed).selector);
    });
    if (isOtherInstallation || changed.length === 0) return [];
    return [
      {
        subjects: allData,
        message: `the label selectors of ${quoteObject(namesOf(changed))} will change`,
        causes: [[]],
      },
    ];
  },
});

const prunedNamespace = defineChange({
  code: "pruned-namespace",
  rank: "data",
  summary: "a Namespace is removed from the manifests",
  why:
    "`kubectl apply --prune` would delete the namespace with all its PVCs. So would Argo CD and Flux, unless the " +
    "live Namespace has the annotation `argocd.argoproj.io/sync-options: Prune=false` (Argo CD) or " +
    "`kustomize.toolkit.fluxcd.io/prune: disabled` (Flux).",
  help: "Keep the Namespace in the manifests.",
  acceptance: "If you're sure that nothing will prune it, you can instead",
  source: "argo-cd.readthedocs.io/en/stable/user-guide/sync-options",
  example: {
    target: "k8s",
    before: `{ apiVersion: v1, kind: Namespace, metadata: { name: a } }\n---\n${exampleDeployment()}`,
    after: exampleDeployment(),
  },
  find: ({ before, after, isOtherInstallation }) =>
    Object.entries(isOtherInstallation ? {} : before.others).flatMap(([name, object]) => {
      if (fieldsOf(object).kind !== "Namespace" || Object.hasOwn(after.others, name)) return [];

      const causes = [["targets", after.target, "namespace"]] as const;
      return {
        subjects: allData,
        message: `${quoteObject(name)} will be removed from the manifests`,
        causes,
      };
    }),
});

function exampleDeployment(): string {
  return (
    "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: milvus, namespace: a }, " +
    "spec: { template: { spec: { containers: [{ name: milvus, image: milvusdb/milvus:v2.6.27 }] } } } }"
  );
}

const movedFiles = defineChange({
  code: "moved-files",
  rank: "data",
  summary: "the generated files move to another folder, without the files that they depend on",
  why:
    "Milvus will start without the settings in the files that stay behind, " +
    "which can determine where its data is stored.",
  help:
    "Copy the files that stay behind to the new folder first. Or keep the old folder, " +
    "by building each cluster and target with its own --out.",
  source: "measured: milvusc explain verification",
  example: {
    target: "compose",
    before: 'standalone < milvus 2.6.27; target compose { data all env DATA "/srv/a" } >',
    after:
      'standalone < milvus 2.6.27; target compose { data all env DATA "/srv/a" } >\n' +
      "cluster b standalone < milvus 2.6.27; expose client 127.0.0.1:19531 >",
  },
  find({ before, after }) {
    if (before.folder === after.folder || before.target !== after.target) return [];
    // An included file still gets the variables and the overrides of the folder that includes it.
    const [oldHome, newHome] = [before, after].map(({ includer }) =>
      includer?.replace(/[^/]*$/, ""),
    );
    if (newHome === before.folder || oldHome === after.folder) return [];

    // .env is rarely in Git. If the data depends on it, it must move even if it is not on this machine.
    const needed = variablesOf(before).length > 0 ? [".env"] : [];
    const left = [...new Set([...needed, ...(before.companions ?? [])])].filter(
      (name) => !after.companions?.includes(name),
    );
    const message =
      `the generated files will move from ./${before.folder} to ./${after.folder}, ` +
      `leaving ${listed(left)} behind`;
    return left.length === 0 ? [] : [{ subjects: allData, message, causes: [[]] }];
  },
});

const variablePlace = defineChange({
  code: "variable-place",
  rank: "restart",
  needsManualStep: true,
  summary: "the location of the data depends on an environment variable",
  why:
    "With the values in .env and the defaults, the location stays the same. " +
    "If the variable has a different value, Milvus won't find its data.",
  help:
    "On the host that runs the cluster, " +
    "make sure that the variable is unset or leads to the data's current location.",
  source: "docs.docker.com/compose/how-tos/environment-variables/variable-interpolation",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; target compose { project env PROJECT "a" } >',
  },
  find: (comparison) =>
    findDecidingVariables(comparison, false).map((one) => ({
      ...one,
      ...(comparison.after.missingEnv && {
        why:
          "With the default values, the location stays the same. But milvusc found no .env file, " +
          "and one that sets this variable could change the location.",
      }),
    })),
});

export const placeChanges = [
  renamedCluster,
  changedIdentity,
  changedSelector,
  prunedNamespace,
  movedFiles,
  sharedData,
  variablePlace,
];

function describeNewIdentity(before: Store, after: Store): string {
  const [old, now] = [before, after].map(({ identity }) => identity?.text ?? "its default");
  const cause = old === now ? `with ${now}` : `from ${old} to ${now}`;
  return `the cluster ID or name that ${after.product} uses will change ${cause}`;
}
