import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { addStatements, write } from "../../../compiler/passes/fixes.ts";
import { bothNames, isSamePlace } from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import {
  comparePlacements,
  installerOf,
  isConflictAllowed,
  type Placement,
  placementOf,
} from "../../../ir/placement.ts";
import { namespaceOf, outOf, releaseOf, resourceNameOf } from "../../../ir/target-settings.ts";

/** A name that a cluster uses and that must be unique within its namespace. */
interface ClaimedName {
  readonly one: Resolved;
  readonly placement: Placement;
  /** Whether the cluster is installed in this format. A child inherits blocks that it may not use. */
  readonly isInstalled: boolean;
  readonly variant: "namespace" | "release" | "resource" | "alias" | "backup";
  readonly namespace: string;
  readonly name: string;
  readonly setting?: string;
  /** Where the name may be written, the most specific place first. */
  readonly paths: readonly IrPath[];
}

const words = {
  namespace: "namespace",
  release: "release name or namespace",
  resource: "`name` or namespace",
  alias: "alias or namespace",
  backup: "namespace",
};

export const conflictingObjects = defineWorkspaceRule({
  code: "conflicting-objects",
  severity: "error",
  summary: "two clusters generate Kubernetes objects with the same names",
  why: "Applying one cluster will overwrite the other's workloads and Services, and take over its data.",
  help: helpFor("namespace"),
  dataWarning: dataWarnings.otherObjects,
  source:
    "kubernetes/website concepts/overview/working-with-objects/names.md; " +
    "helm/helm-www faq/changes_since_helm2.md (a release's name is its namespace's)",
  messages: {
    namespace: message`clusters ${"names"} both use the namespace "${"namespace"}"`,
    release: message`clusters ${"names"} both use the release name "${"name"}" in namespace "${"namespace"}"`,
    resource: message`clusters ${"names"} both use the Milvus resource "${"name"}" in namespace "${"namespace"}"`,
    backup: message`clusters ${"names"} both define the CronJob "${"name"}" in namespace "${"namespace"}"`,
    alias: message`clusters ${"names"} both define the Service "${"name"}" in namespace "${"namespace"}"`,
  },
  examples: {
    wrong: `cluster a standalone < milvus 2.6.27; target k8s { namespace team } >
cluster b standalone < milvus 2.6.27; target k8s { namespace team } >`,
    right: `cluster a standalone < milvus 2.6.27; target k8s { namespace a-vectors } >
cluster b standalone < milvus 2.6.27; target k8s { namespace b-vectors } >`,
  },
  check({ resolved, targetsOf, report }) {
    const owners = new Map<string, ClaimedName[]>();
    for (const one of resolved) {
      const reported = new Set<Resolved>();
      for (const later of namesClaimedBy(one, targetsOf(one.deployment))) {
        const earlier = takenBefore(owners, later);
        // Report each pair of clusters once.
        if (earlier === undefined || reported.has(earlier.one)) continue;
        reported.add(earlier.one);
        const [place, other] = [placeOfName(later), placeOfName(earlier)];
        const isShared = isSamePlace(place, other);
        report(later.variant, {
          at: isShared ? [] : place,
          in: one,
          params: {
            names: bothNames(one, earlier.one),
            namespace: later.namespace,
            name: later.name,
          },
          see: [{ at: other, message: isShared ? "both clusters use this" : "also used here" }],
          fixes: ownName(later, isShared ? [] : [later, earlier]),
          help: helpFor(words[later.variant]),
          severity: isRefused(later, earlier) ? "error" : "warning",
          ...(hasSameContext(later, earlier) && {
            help: `Both clusters have the same \`context\`, so use a different ${words[later.variant]} for each.`,
          }),
          ...(later.variant === "backup" && {
            why: "Applying one cluster will stop the other cluster's backups.",
          }),
          ...(later.variant === "alias" && {
            why: "Clients that use this name may connect to the wrong cluster.",
          }),
        });
      }
    }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

function helpFor(what: string): string {
  return (
    `Use a different ${what} for each cluster. If they run on different Kubernetes ` +
    'clusters, tell milvusc so instead: give each cluster a `host "NAME"` line with its own NAME.'
  );
}

/** The names that a deployment uses in each of its Kubernetes formats. */
function namesClaimedBy(one: Resolved, targets: readonly string[]): readonly ClaimedName[] {
  const { components } = one.deployment;
  const withOut = targets.filter((target) => outOf(one.deployment, target) !== undefined);
  const claims = formats.flatMap(({ format, variant, setting, nameOf }): ClaimedName[] => {
    if (!targets.includes(format)) return [];
    const isInstalled =
      withOut.length > 0
        ? withOut.includes(format)
        : installerOf(one.deployment, format) === format;
    const owner = { one, placement: placementOf(one.deployment, format), isInstalled };
    const namespace = namespaceOf(one.deployment, format);
    const aliases = components.flatMap((component) =>
      component.aliases.map((alias) => ({
        ...owner,
        variant: "alias" as const,
        namespace,
        name: alias,
        paths: [["components", component.name, "aliases", alias] as const],
      })),
    );
    // Unlike the other objects of a release or resource, the CronJob does not carry its name.
    const backups = components
      .filter(({ schedule }) => schedule !== undefined)
      .map(
        (component): ClaimedName => ({
          ...owner,
          variant: "backup",
          namespace,
          name: component.name,
          paths: [["components", component.name]],
        }),
      );
    const name = nameOf(one.deployment, format);
    const paths = [setting, "namespace"].map((each) => ["targets", format, each] as const);
    const inherited = ["targets", "k8s", "namespace"] as const;
    return [
      { ...owner, variant, namespace, name, setting, paths: [...paths, inherited] },
      ...aliases,
      ...backups,
    ];
  });
  // Only the first conflict of two clusters is reported.
  return claims.sort((a, b) => Number(b.isInstalled) - Number(a.isInstalled));
}

/** Kubernetes formats, with the setting that names their objects. */
const formats = [
  { format: "k8s", variant: "namespace", setting: "namespace", nameOf: namespaceOf },
  { format: "helm", variant: "release", setting: "release", nameOf: releaseOf },
  { format: "operator", variant: "resource", setting: "name", nameOf: resourceNameOf },
] as const;

/** Records `later` in `owners`, and returns the first earlier claim that conflicts with it. */
function takenBefore(
  owners: Map<string, ClaimedName[]>,
  later: ClaimedName,
): ClaimedName | undefined {
  const key = `${later.variant}\n${later.namespace}\n${later.name}`;
  const known = owners.get(key) ?? [];
  owners.set(key, known);
  known.push(later);
  const rivals = known.filter((earlier) => mayShareKubernetes(earlier, later));
  return rivals.find((earlier) => isRefused(earlier, later)) ?? rivals[0];
}

/**
 * Whether two deployments might run on the same Kubernetes cluster. Deployments with the same name are treated as
 * variants for different sites, which never run together.
 */
function mayShareKubernetes(first: ClaimedName, second: ClaimedName): boolean {
  if (first.one.deployment.name === second.one.deployment.name) return false;
  return comparePlacements(first.placement, second.placement) !== "apart";
}

/** Whether both are installed with this name. Only `host` or `context` shows that two clusters run apart. */
function isRefused(first: ClaimedName, second: ClaimedName): boolean {
  return (
    first.isInstalled &&
    second.isInstalled &&
    !isConflictAllowed("conflicting-objects", first.one.deployment, second.one.deployment)
  );
}

function hasSameContext({ placement }: ClaimedName, other: ClaimedName): boolean {
  const isNamed = placement.context !== undefined && placement.context === other.placement.context;
  return isNamed && comparePlacements(placement, other.placement) === "same";
}

/** The span that sets the name. Falls back to the span of the cluster's name. */
function placeOfName({ one, paths }: ClaimedName): Span {
  return one.origins.placeOf(paths.find((path) => one.origins.spanOf(path)) ?? []);
}

/**
 * Suggests replacing the conflicting name with the cluster's own name. An inherited namespace is overridden in the
 * cluster's body.
 */
function ownName(later: ClaimedName, candidates: readonly ClaimedName[]): readonly Fix[] {
  const { variant, name: taken, setting, one } = later;
  for (const owned of candidates) {
    const { name } = owned.one.deployment;
    const words = placeOfName(owned);
    if (name === taken || !textOfSpan(words).startsWith(`${setting} `)) continue;
    return write(`${setting} ${name}`)(words);
  }
  const { name } = one.deployment;
  if (variant !== "namespace" || name === taken) return [];
  return addStatements(`target k8s { namespace ${name} }`)(one.origins.placeOf([]));
}
