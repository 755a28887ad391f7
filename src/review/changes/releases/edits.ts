/**
 * Judges the edits of an object with which Flux or Argo CD (the "tool") deploys Milvus, such as a HelmRelease or an
 * Application. The Helm values are compared elsewhere. This file covers the other fields, such as the destination or
 * the pruning, and lists each edited field whose effect is unknown.
 */

import {
  defineNotices,
  message,
  type Notice,
  uniqueNotices,
} from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import {
  bodyOf,
  cascadeOf,
  isArgo,
  kindOf,
  pruningOf,
  serverOf,
  syncOptionOf,
  type ToolObject,
} from "../../../view/kubernetes/tool-object.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  spanOfNode,
  textAt,
  type YamlNode,
} from "../../../view/node.ts";
import { changeOf } from "../compare.ts";
import type { Change, FoundChange } from "../kind.ts";
import { unprotectedClaims } from "../kinds/deletions.ts";
import { renamedCluster } from "../kinds/places.ts";
import { replacedObjects } from "../kinds/releases.ts";
import { about, quoteObject } from "../sentences.ts";
import { allData } from "../subject.ts";
import { type DeployedKind, isSection, ruleOfField } from "./fields.ts";

const notice = defineNotices({
  "changed-release-field": {
    effect: "none",
    text: message`the ${"kind"}'s \`${"path"}\` will change, and ${"reason"}`,
  },
});

export interface ObjectEdits {
  readonly changes: readonly Change[];
  readonly warnings: readonly Notice[];
  /** The fields whose effect is not known. A removed field is located at the start of the new object. */
  readonly unexplained: readonly { readonly key: string; readonly at: Span }[];
}

/** Compares two versions of one object. */
export function editsOfObject(
  before: ToolObject,
  after: ToolObject,
  deploys: DeployedKind,
): ObjectEdits {
  const kind = kindOf(after);
  const start = get(after.node, "kind")?.at ?? after.node.at;
  const changes = [...changeOfServer(before, after), ...newlyEnabledDeletions(before, after)];
  // Another kind of object does not take over what the old one has installed, so the effect is unknown.
  if (kind !== kindOf(before))
    return { changes, warnings: [], unexplained: [{ key: "kind", at: start }] };
  const [old, now] = [fieldsOfObject(before), fieldsOfObject(after)];
  const edits = [...new Set([...now.keys(), ...old.keys()])]
    .filter((key) => !isSame(old.get(key)?.value, now.get(key)?.value))
    .filter((key) => key !== "metadata.namespace" || deploys === "chart" || !leavesObjects(before))
    .map((key) => ({ key, node: now.get(key), rule: ruleOfField(kind, key, deploys) }));
  const warnings = edits.flatMap(({ rule }) =>
    rule?.verdict === "warning"
      ? notice("changed-release-field", { path: rule.path, kind, reason: rule.reason })
      : [],
  );
  const unexplained = edits
    .filter(({ rule }) => rule === undefined || rule.verdict === "unexplained")
    .map(({ key, node }) => ({ key, at: node ? (node.keyAt ?? node.at) : start }));
  return { changes, warnings: uniqueNotices(warnings), unexplained };
}

/** Whether the deployed objects stay if this one is deleted, so that a successor can take them over. */
function leavesObjects(object: ToolObject): boolean {
  return kindOf(object) === "Application" && cascadeOf(object) === undefined;
}

/**
 * The values of an object by their dotted paths. A list counts as one value, but each item of `syncOptions` gets its
 * own path. The source that has Milvus gets the path `source`, even if it is an item of `sources`.
 */
function fieldsOfObject(object: ToolObject): ReadonlyMap<string, YamlNode> {
  const spec = get(bodyOf(object), "spec");
  const sources = isArgo(object) ? itemsAt(spec, "sources") : [];
  const own = object.source ?? sources.find((source) => get(source, "path"));
  const leavesAt = (path: string, node: YamlNode): (readonly [string, YamlNode])[] => {
    // Argo CD ignores `source` if there are `sources`.
    if (node.value === null || (sources.length > 0 && node === get(spec, "source"))) return [];
    if (node.items === sources)
      return sources.flatMap((source) =>
        source === own ? leavesAt(path.slice(0, -1), source) : otherSource(path, source),
      );
    if (node.items && path.endsWith(".syncOptions"))
      return node.items.map((option) => [`${path}.${textAt(option)?.split("=")[0]}`, option]);
    if (node.items?.length === 0) return [];
    const entries = entriesAt(node);
    if (entries.length === 0)
      return node.fields && isSection(kindOf(object), path) ? [] : [[path, node]];
    return entries.flatMap(([key, one]) => leavesAt(`${path}.${key}`, one));
  };
  return new Map(entriesAt(object.node).flatMap(([key, node]) => leavesAt(key, node)));
}

/**
 * The entry for a further source of an Application. Another chart is a separate release, and is left out. A repository
 * counts, because it may have values or objects for Milvus.
 */
function otherSource(path: string, source: YamlNode): (readonly [string, YamlNode])[] {
  if (get(source, "chart")) return [];
  return [[`${path}.${textAt(source, "ref") ?? textAt(source, "path")}`, source]];
}

function changeOfServer(before: ToolObject, after: ToolObject): readonly Change[] {
  const [from, to] = [serverOf(before), serverOf(after)];
  if (from === to) return [];
  const field = get(bodyOf(after), "spec", isArgo(after) ? "destination" : "kubeConfig");
  const found = {
    subjects: allData,
    message: `the release will move from Kubernetes cluster "${from}" to "${to}"`,
    why: "Its PVCs will stay in the old cluster, so Milvus will start without their data.",
    help: "Keep the old Kubernetes cluster, or migrate the data first.",
    at: field && spanOfNode(field),
    causes: [],
  };
  return [changeOf(renamedCluster, found)];
}

/** A setting that lets the tool delete something. `settingOf` returns undefined if the setting is not in effect. */
interface Deletion {
  readonly settingOf: (object: ToolObject) => YamlNode | undefined;
  /** What the setting means, as the rest of a sentence about the tool's object. */
  readonly message: string;
}

const deletions: readonly Deletion[] = [
  { settingOf: pruningOf, message: "will now prune any PVC that's removed from the manifests" },
  {
    settingOf: cascadeOf,
    message: "will now, if it's deleted, also delete everything that it deployed",
  },
  {
    settingOf: (object) => {
      const automated = get(bodyOf(object), "spec", "syncPolicy", "automated");
      return flagAt(automated, "allowEmpty") ? get(automated, "allowEmpty") : undefined;
    },
    message: "will now let Argo CD prune all of its objects (`allowEmpty`)",
  },
  {
    settingOf: ({ node }) => {
      const policy = get(node, "spec", "deletionPolicy");
      const name = textAt(policy) ?? "MirrorPrune";
      if (name === "MirrorPrune")
        return flagAt(node, "spec", "prune") ? get(node, "spec", "prune") : undefined;
      return name === "Orphan" ? undefined : policy;
    },
    message: "will now, if it's deleted, also delete everything that it deployed",
  },
  {
    settingOf: (object) => {
      const metadata = get(bodyOf(object), "spec", "syncPolicy", "managedNamespaceMetadata");
      if (/Delete=(?:false|confirm)/.test(syncOptionsIn(metadata))) return undefined;
      return (
        get(metadata, "annotations", "argocd.argoproj.io/tracking-id") ??
        get(metadata, "labels", "app.kubernetes.io/instance")
      );
    },
    message:
      "will now let Argo CD delete the namespace with all its PVCs (`managedNamespaceMetadata`)",
  },
  {
    settingOf: ({ node }) => {
      const policy = get(node, "spec", "syncPolicy", "applicationsSync");
      return /^create-(?:only|update)$/.test(textAt(policy) ?? "") ? undefined : (policy ?? node);
    },
    message: "will now be allowed to delete Applications (`applicationsSync`)",
  },
  ...["Prune", "Delete"].map((option) => ({
    settingOf: (object: ToolObject) => {
      const metadata = get(bodyOf(object), "metadata");
      return new RegExp(`${option}=(?:false|confirm)`).test(syncOptionsIn(metadata))
        ? undefined
        : (metadata ?? object.node);
    },
    message:
      "can now be deleted by a parent Application, unless its `sync-options` have both Prune=false and Delete=false",
  })),
  {
    settingOf: ({ node }) => {
      const isPruningDisabled = ["labels", "annotations"].some(
        (map) => textAt(node, "metadata", map, "kustomize.toolkit.fluxcd.io/prune") === "disabled",
      );
      return isPruningDisabled ? undefined : node;
    },
    message:
      "can now be deleted by a parent Kustomization, because it no longer has `prune: disabled`",
  },
];

function syncOptionsIn(metadata: YamlNode | undefined): string {
  return textAt(metadata, "annotations", "argocd.argoproj.io/sync-options") ?? "";
}

function newlyEnabledDeletions(before: ToolObject, after: ToolObject): readonly Change[] {
  const object = `${kindOf(after)} ${textAt(after.node, "metadata", "name") ?? ""}`.trim();
  const enabled = deletions.flatMap(({ settingOf, message }) => {
    const setting = settingOf(after);
    return setting && !settingOf(before) ? { message, at: setting.at } : [];
  });
  // A removed option is reported even without automatic pruning, because it also protected against a manual sync.
  const dropped = ["Prune=false", "Delete=false"]
    .filter((option) => hasOption(before, option) && !hasOption(after, option))
    .map((option) => ({ message: `will no longer have the sync option ${option}`, at: undefined }));
  const all: readonly Pick<FoundChange, "message" | "at">[] =
    enabled.length > 0 ? enabled : dropped;
  const later = uniqueBy(all, ({ message }) => message).map((found) =>
    changeOf(unprotectedClaims, { ...about(object, found.message), at: found.at, causes: [] }),
  );
  const isForced = (one: ToolObject) =>
    hasOption(one, "Force=true") && hasOption(one, "Replace=true");
  if (!isForced(after) || isForced(before)) return later;
  const at = syncOptionOf(after, /^Force=true$/)?.at;
  const message = `${quoteObject(object)} will have both of the sync options Force=true and Replace=true`;
  return [changeOf(replacedObjects, { subjects: allData, message, at, causes: [] }), ...later];
}

function hasOption(object: ToolObject, option: string): boolean {
  return syncOptionOf(object, new RegExp(`^${option}$`)) !== undefined;
}
