/** The annotations and labels that `annotate`, `label` and `identity` add to objects. */
import type { IrPath } from "../../../src/ir/origins.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import type { Component, Deployment, TargetSetting } from "../../../src/ir/schema.ts";
import { bindings, type Identity, identityUsers } from "./identity.ts";

export type Field = "annotations" | "labels";

export interface AddedMetadata {
  readonly field: Field;
  /** The kind of object in lower case, such as `statefulset`, or `pod`. */
  readonly kind: string;
  /** Whether the statement names the kind. Without one, it is `service`. */
  readonly hasKind: boolean;
  readonly components: readonly string[];
  readonly key: string;
  readonly value: string;
  /** IR paths to try when a diagnostic needs the setting's source location. */
  readonly at: readonly IrPath[];
}

/** The kind that stands for all kinds. */
export const anyKind = "object";

const fields: Readonly<Record<string, Field>> = { annotate: "annotations", label: "labels" };

/** Reads the `annotate` and `label` settings of each target in `names`, with those for all kinds first. */
export function readMetadata(
  { targets, components }: Deployment,
  names: readonly string[],
): readonly AddedMetadata[] {
  const all = names.flatMap((target) =>
    (targets[target] ?? []).flatMap((setting) => {
      const field = fields[setting.name];
      return field === undefined ? [] : [readOne(setting, field, target, components)];
    }),
  );
  return all.sort((a, b) => Number(b.kind === anyKind) - Number(a.kind === anyKind));
}

function readOne(
  { name, arguments: given }: TargetSetting,
  field: Field,
  target: string,
  all: readonly Component[],
): AddedMetadata {
  const components = [given.component ?? []].flat().map(String);
  const { kind, key, value } = given;
  return {
    field,
    kind: String(kind ?? "service"),
    hasKind: kind !== undefined,
    components,
    key: String(key),
    value: String(value),
    at: wordsFor(components, all).map(
      (word) => ["targets", target, [name, kind ?? "", word, key].join(":")] as const,
    ),
  };
}

/** The IR has components in place of the word that was written. Returns each word that stands for exactly these. */
export function wordsFor(names: readonly string[], all: readonly Component[]): readonly string[] {
  const wordsOf = (one: Component): readonly string[] => [
    one.name,
    one.group,
    ...(isMilvus(one) ? [one.role, "roles"] : []),
    "all",
  ];
  const first = all.find(({ name }) => names.includes(name));
  if (first === undefined) return names;
  return [...new Set(wordsOf(first))].filter((word) =>
    all.every((one) => wordsOf(one).includes(word) === names.includes(one.name)),
  );
}

/** The words of the statement that adds this, and where it is written. */
export function statementOf(
  { field, at: paths }: AddedMetadata,
  isWritten: (path: IrPath) => boolean,
): { readonly keyword: string; readonly subject: string; readonly at: IrPath } {
  const at = paths.find(isWritten) ?? paths[0] ?? ["targets"];
  const [, , subject = "all"] = String(at[2]).split(":");
  return { keyword: field === "labels" ? "label" : "annotate", subject, at };
}

/** Parts of the keys that load balancers, DNS and Ingress controllers read from a Service. */
const serviceKeys = [
  /^service\.|load-?balancer|lb\b|lbipam|cloud\.google\.com|networking\.gke\.io/i,
  /external-dns|ingress|konghq|projectcontour|tailscale/,
];

/** Whether a statement without a kind, which reaches only Services, has a key that is not known to be for Services. */
export function isMistakenForAllKinds({ hasKind, key }: AddedMetadata): boolean {
  return !hasKind && !serviceKeys.some((part) => part.test(key));
}

/**
 * The annotations and labels that `identity` stands for. Milvus roles get them all or none, because they share one
 * ServiceAccount in the chart and the operator. If only backups need the identity, Milvus does not get it.
 */
export function identityMetadata(
  identity: Identity,
  deployment: Deployment,
  path: IrPath,
): readonly AddedMetadata[] {
  const users = identityUsers(identity, deployment);
  const isForMilvus = users.length === 0 || users.some(isMilvus);
  const components = deployment.components
    .filter((one) => (isMilvus(one) ? isForMilvus : users.includes(one)))
    .map(({ name }) => name);
  const { annotation, podLabel } = bindings[identity.cloud];
  const common = { components, hasKind: true, at: [path] };
  const account: AddedMetadata = {
    ...common,
    field: "annotations",
    kind: "serviceaccount",
    key: annotation,
    value: identity.name,
  };
  if (podLabel === undefined) return [account];
  return [account, { ...common, field: "labels", kind: "pod", key: podLabel, value: "true" }];
}
