/** Imports the operator's resource: the statements of `target operator`, and the comparison with the cluster. */

import { pathWord } from "../../../base/text/shell.ts";
import type { ValueMap } from "../../../ir/value-keys.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { Place, View } from "../../../view/view.ts";
import { showChanges } from "../../changes/procedures/passwords.ts";
import type { Adopter, ProofFiles } from "../../import/adopt/adopter.ts";
import { type LeafTest, withoutLeaves } from "../../import/adopt/compare.ts";
import { placements, podMetadata, spread } from "../../import/adopt/placement.ts";
import {
  claims,
  dataCheck,
  mistyped,
  pairs,
  settingAt,
  stopTimeout,
} from "../../import/adopt/statements.ts";
import type { Draft, Obstacle } from "../../import/draft.ts";
import { type Maybe, optional, quoted, statement, word } from "../../import/statement.ts";
import { clientRole, fixedSetting } from "../../import/statements/values.ts";

export const importer: Adopter = {
  kind: "adoption",
  obstacles,
  statements,
  settings: (draft, workload, plain) => [spread(workload), ...stopTimeout(draft, workload, plain)],
  wanted,
  // They depend on the release of the operator that created the resource.
  defaultsOf: () => () => false,
  claim: () =>
    "Same resource: this cluster file generates exactly the same fields as your Milvus resource.",
  notes,
  proof,
};

function obstacles(view: View): Obstacle[] {
  const { place, root } = view;
  const kind = get(root, "kind");
  if (kind?.value !== "Milvus") {
    const help = "Import the output of `kubectl get milvus NAME -o yaml`.";
    return [
      {
        what: "this kind of resource is obsolete, and has been replaced by `Milvus`",
        span: kind?.at,
        help,
      },
    ];
  }
  const mode = get(root, "spec", "mode");
  if (mode?.value && !["standalone", "cluster"].includes(String(mode.value))) {
    const help =
      "Kubernetes would reject this file. Import the output of `kubectl get milvus NAME -o yaml` instead.";
    return [{ what: "mode is neither standalone nor cluster", span: mode.at, help }];
  }
  const unnamed = Object.entries({ release: "name", namespace: "namespace" })
    .filter(([flag]) => !resolvedOf(place[flag as keyof Place]))
    .map(([flag, field]) => ({
      what: `the resource has no ${field}`,
      span: get(root, "metadata")?.keyAt,
      help: `Pass --${flag} NAME. You can look it up with \`kubectl get milvus -A\`.`,
    }));
  return [...unnamed, ...mistyped(view)];
}

/** The charts with which the operator deploys stores, by their field in `spec.dependencies`. */
function chartVersions({ root }: View): (readonly [field: string, version: YamlNode])[] {
  return entriesAt(root, "spec", "dependencies").flatMap(([field, node]) => {
    const version = get(node, "inCluster", "chartVersion");
    return version?.value ? [[field, version] as const] : [];
  });
}

function statements(draft: Draft): Maybe[] {
  const { view } = draft;
  const { place } = view;
  const components = get(view.root, "spec", "components");
  const role = clientRole(view);
  const client = get(components, role);
  return [
    dataCheck(view),
    statement("target operator", undefined, [
      place.release?.kind === "known" && fixedSetting(draft, "name", place.release),
      place.namespace?.kind === "known" && fixedSetting(draft, "namespace", place.namespace),
      ...chartVersions(view).map(([field, { value, at }]) =>
        statement(`${word(`${field}-chart`)} ${word(String(value).replace(`${field}-`, ""))}`, at),
      ),
      ...claims(draft),
      ...pairs(`annotate ${role}`, get(client, "serviceAnnotations")),
      ...pairs(`label ${role}`, get(client, "serviceLabels")),
      ingress(get(client, "ingress")),
      ...podMetadata(view, { label: "podLabels", annotate: "podAnnotations" }),
      ...placements(view, undefined),
      ...itemsAt(components, "imagePullSecrets").map((one) =>
        optional(settingAt("pull-secret", get(one, "name"))),
      ),
    ]),
  ];
}

function ingress(node: YamlNode | undefined): Maybe {
  const [host] = itemsAt(node, "hosts");
  const [secret] = entriesAt(node, "tlsSecretRefs");
  if (host === undefined) return undefined;
  return optional(
    statement(`ingress ${quoted(textAt(host) ?? "")}`, host.at, [
      settingAt("class", get(node, "ingressClassName")),
      secret && statement(`tls secret ${word(secret[0])}`, secret[1].keyAt),
    ]),
  );
}

/** What `kubectl get` shows, but nobody wrote. The last applied file may hold passwords. */
const recorded = [
  /^status\b|^metadata\.(?:uid|resourceVersion|generation|creationTimestamp|managedFields|finalizers)/,
  /^metadata\.annotations\.kubectl\.kubernetes\.io\/last-applied-configuration$/,
  /^metadata\.\w+\.milvus\.io\/(?:operator-version|dependency-values-|pod-service-label|stopped-at)/,
  /^metadata\.\w+\.milvus\.io\/.*(?:group|rolling)-id$/,
];

function wanted(written: ValueMap, { place, root }: View): ValueMap {
  const isExported = get(root, "metadata", "uid") ?? get(root, "status");
  // The operator writes `null` for what is unset, but to `kubectl apply` it means "delete".
  const isRecorded: LeafTest = (path, value) =>
    value === null || recorded.some((one) => one.test(path.join(".")));
  const own = isExported ? withoutLeaves(written, isRecorded) : written;
  const [name, namespace] = [place.release, place.namespace].map(resolvedOf);
  return { ...own, metadata: { ...(own.metadata as ValueMap), name, namespace } };
}

function notes({ root }: View): string[] {
  return get(root, "status")
    ? []
    : [
        "For data store settings that your file doesn't specify, " +
          "the cluster file assumes the defaults of Milvus Operator 1.3.",
      ];
}

function proof(_: View, { emitted, passwords }: ProofFiles): string[] {
  const file = pathWord(emitted);
  const compare =
    passwords === undefined
      ? [`changes=$(kubectl diff -f ${file}) ||`]
      : [
          `resource=$(kubectl patch --local -f ${file} --type merge --patch-file ${pathWord(passwords)} -o yaml)`,
          `changes=$(printf '%s\\n' "$resource" | kubectl diff -f -) ||`,
        ];
  return [...compare, ...showChanges];
}
