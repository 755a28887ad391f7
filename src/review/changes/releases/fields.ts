/**
 * What each field of the objects of Flux and Argo CD means for the data of Milvus. A field that is not listed is not
 * understood, so a field of a later version is reported until somebody adds it here.
 *
 * Sources: fluxcd/helm-controller api/v2/helmrelease_types.go, argoproj/argo-cd pkg/apis/application/v1alpha1/types.go,
 * fluxcd.io/flux/components/kustomize/kustomizations.
 */

/** What the object installs: Milvus' chart, whose values are compared, or a folder that has Milvus. */
export type DeployedKind = "chart" | "folder";

export interface FieldRule {
  /** A rule also covers all that is below its path, unless another rule has a longer path. */
  readonly path: string;
  /**
   * What `diff` does if the field is edited:
   * - `compared`: other code works out the effect, and reports it.
   * - `harmless`: nothing is reported.
   * - `warning`: the edit passes, and `reason` is shown.
   * - `unexplained`: the effect is unknown, so the edit is reported as not checked, like that of an unlisted field.
   */
  readonly verdict: "compared" | "harmless" | "warning" | "unexplained";
  readonly reason: string;
  /** Limits the rule to objects that install a chart, or to those that install a folder. */
  readonly only?: DeployedKind;
}

/** Returns a function that makes rules with this verdict: `("spec.", "a b", reason)` covers `spec.a` and `spec.b`. */
function rules(verdict: FieldRule["verdict"], only?: DeployedKind) {
  return (prefix: string, names: string, reason: string): readonly FieldRule[] =>
    names
      .split(" ")
      .map((name) => ({ path: prefix + name, verdict, reason, ...(only && { only }) }));
}

const harmless = rules("harmless");
const warning = rules("warning");
const unexplained = rules("unexplained");
const compared = rules("compared");
const comparedForChart = rules("compared", "chart");

const timing = "it only decides when the tool acts, and how long it waits";
const validation = "it only decides whether the tool accepts the release";
const otherChart = "that may select a different chart";
const otherFiles = "that may select different files from the ones that milvusc compared";

const argoAnnotation = "metadata.annotations.argocd.argoproj.io/";

const anyObject = [
  ...harmless("", "apiVersion", "the object is the same in each version of the API"),
  ...harmless(
    "metadata.",
    "labels annotations",
    "they belong to the tool's object, and do not reach Milvus",
  ),
  ...harmless("", "status", "the cluster writes it"),
  ...harmless(
    "metadata.",
    "creationTimestamp generation resourceVersion uid",
    "the cluster writes it",
  ),
  // Flux reads its instructions from labels and from annotations.
  ...["labels", "annotations"].flatMap((map) => {
    const prefix = `metadata.${map}.kustomize.toolkit.fluxcd.io/`;
    return [
      ...unexplained(prefix, "substitute", "it turns the variables in the object on or off"),
      ...compared(prefix, "prune", "a later deletion"),
      ...warning(
        prefix,
        "force ssa reconcile",
        "that controls whether Flux updates, replaces or prunes the object",
      ),
    ];
  }),
  ...compared(argoAnnotation, "sync-options", "a later deletion"),
  ...unexplained(
    argoAnnotation,
    "hook hook-delete-policy",
    "Argo CD deletes a hook and creates it again",
  ),
];

const fluxObject = [
  ...anyObject,
  ...harmless("metadata.", "finalizers", "Flux adds its own"),
  ...harmless("spec.", "interval retryInterval timeout suspend dependsOn", timing),
  ...harmless("spec.", "wait waitStrategy healthChecks healthCheckExprs", timing),
  ...harmless("spec.", "serviceAccountName", "it only limits what Flux may do"),
  ...compared("spec.", "kubeConfig", "another Kubernetes cluster"),
];

const remediations = "retries ignoreTestFailures remediateLastFailure";

const helmActions = ["install", "upgrade", "rollback", "uninstall"].flatMap((name) => {
  const action = `spec.${name}.`;
  return [
    ...harmless(action, "timeout disableWait disableWaitForJobs strategy", timing),
    ...(name === "upgrade"
      ? warning(
          `${action}remediation.`,
          remediations,
          "Flux may then roll back a slow upgrade, which would start an older Milvus on newer data",
        )
      : harmless(`${action}remediation.`, remediations, timing)),
    ...harmless(
      action,
      "disableOpenAPIValidation disableSchemaValidation disableTakeOwnership",
      validation,
    ),
    ...harmless(action, "crds skipCRDs", "Milvus and its stores need no CRD"),
    ...harmless(action, "disableHooks", "no hook of the chart decides where data is"),
    ...harmless(action, "serverSideApply", "the same objects are applied"),
    ...harmless(action, "cleanupOnFail", "it removes only what the failed attempt has created"),
    ...warning(
      action,
      "force recreate",
      "that can cause objects to be replaced instead of updated",
    ),
  ];
});

const helmRelease = [
  ...fluxObject,
  ...helmActions,
  ...compared("metadata.", "name namespace", "another object, or another release"),
  ...compared("spec.", "releaseName targetNamespace storageNamespace", "another release"),
  ...compared("spec.", "values valuesFrom chart.spec.version", "the values and the chart"),
  ...harmless("spec.", "maxHistory persistentClient", "it only concerns Flux itself"),
  ...harmless("spec.", "test", "tests change no object of the release"),
  ...harmless("spec.", "driftDetection", "it only restores what the files say"),
  ...harmless("spec.", "postRenderStrategy", "it only concerns hooks"),
  ...harmless(
    "spec.install.",
    "createNamespace replace",
    "it only concerns the first installation",
  ),
  ...harmless(
    "spec.",
    "uninstall.keepHistory uninstall.deletionPropagation upgrade.chartNameChangeStrategy",
    "an uninstall leaves the same PVCs either way",
  ),
  ...harmless("spec.chart.", "metadata spec.interval spec.reconcileStrategy", timing),
  ...harmless("spec.chart.spec.", "verify ignoreMissingValuesFiles", validation),
  ...warning("spec.", "chart.spec.chart chart.spec.sourceRef chartRef", otherChart),
  ...warning(
    "spec.upgrade.",
    "preserveValues",
    "Helm values that you remove from the files may stay in effect",
  ),
  ...warning("spec.upgrade.", "remediation.strategy", "a failed upgrade may uninstall the release"),
  ...warning("spec.", "commonMetadata", "that changes the labels or annotations of all objects"),
];

const fluxKustomization = [
  ...fluxObject,
  ...harmless("spec.", "decryption", "it only names the key for the same files"),
  ...harmless("spec.", "ignoreMissingComponents", validation),
  ...compared("spec.", "prune deletionPolicy", "a later deletion"),
  ...warning("spec.", "sourceRef", otherFiles),
  ...warning("spec.", "force", "that can cause objects to be replaced instead of updated"),
  ...warning("spec.", "commonMetadata", "that changes the labels or annotations of all objects"),
];

const syncOption = "spec.syncPolicy.syncOptions.";

/** In these paths, `source` is the source that has Milvus, even if it is an item of `sources`: see edits.ts. */
const application = [
  ...anyObject,
  ...comparedForChart("metadata.", "name namespace", "another object, or another release"),
  ...compared("metadata.", "finalizers", "a later deletion"),
  ...harmless("spec.", "project", "it only limits what Argo CD may do"),
  ...harmless("spec.", "info revisionHistoryLimit source.name", "it only concerns Argo CD itself"),
  ...harmless("spec.", "ignoreDifferences", "it only decides what counts as out of sync"),
  ...compared("spec.destination.", "server name", "another Kubernetes cluster"),
  ...comparedForChart("spec.destination.", "namespace", "another release"),
  ...compared("spec.syncPolicy.automated.", "prune allowEmpty enabled", "a later deletion"),
  ...compared(syncOption, "Prune Delete Force", "a deletion"),
  ...warning(syncOption, "Replace", "that can cause objects to be replaced instead of updated"),
  ...harmless("spec.syncPolicy.", "retry automated.selfHeal", timing),
  ...harmless(syncOption, "PruneLast PrunePropagationPolicy ApplyOutOfSyncOnly", timing),
  ...harmless(syncOption, "Validate SkipDryRunOnMissingResource FailOnSharedResource", validation),
  ...harmless(
    syncOption,
    "ServerSideApply ClientSideApplyMigration RespectIgnoreDifferences",
    "the same objects are applied",
  ),
  ...compared(
    "spec.syncPolicy.managedNamespaceMetadata.",
    "annotations.argocd.argoproj.io/tracking-id annotations.argocd.argoproj.io/sync-options " +
      "labels.app.kubernetes.io/instance",
    "a later deletion",
  ),
  ...harmless(
    "spec.syncPolicy.",
    "syncOptions.CreateNamespace managedNamespaceMetadata",
    "the namespace keeps its name and its PVCs",
  ),
  ...comparedForChart("spec.source.", "targetRevision", "the version of the chart"),
  ...comparedForChart(
    "spec.source.helm.",
    "values valuesObject valueFiles parameters releaseName namespace",
    "the values and the release",
  ),
  ...rules("warning", "chart")("spec.source.", "repoURL chart", otherChart),
  ...rules("warning", "folder")("spec.source.", "repoURL targetRevision", otherFiles),
  ...harmless(
    "spec.source.helm.",
    "passCredentials ignoreMissingValueFiles skipSchemaValidation skipTests",
    validation,
  ),
  ...harmless("spec.source.helm.", "skipCrds", "Milvus and its stores need no CRD"),
  ...harmless(
    "spec.source.",
    "helm.version helm.kubeVersion helm.apiVersions kustomize.version",
    "it changes no name of a store or a PVC",
  ),
  ...warning("spec.", "sources", otherFiles),
];

/** The fields below `spec.template` are not listed here, because the rules of an Application apply to them. */
const applicationSet = [
  ...anyObject,
  ...compared("spec.", "generators", "the Applications that it makes"),
  ...compared(
    "spec.syncPolicy.",
    "preserveResourcesOnDeletion applicationsSync",
    "a later deletion",
  ),
  ...harmless("spec.", "strategy", timing),
  ...harmless(
    "spec.",
    "preservedFields ignoreApplicationDifferences",
    "it only concerns Argo CD itself",
  ),
];

export const fieldRules: Readonly<Record<string, readonly FieldRule[]>> = {
  HelmRelease: helmRelease,
  Kustomization: fluxKustomization,
  Application: application,
  ApplicationSet: applicationSet,
};

const templatePath = "spec.template.";

function rulesFor(kind: string, path: string): readonly [readonly FieldRule[], string] {
  if (kind === "ApplicationSet" && path.startsWith(templatePath))
    return [application, path.slice(templatePath.length)];
  return [fieldRules[kind] ?? [], path];
}

/** The most specific rule that covers a field. Undefined if no rule does. */
export function ruleOfField(
  kind: string,
  path: string,
  deploys: DeployedKind,
): FieldRule | undefined {
  const [all, own] = rulesFor(kind, path);
  return all
    .filter(({ path: start }) => own.startsWith(start) && (own[start.length] ?? ".") === ".")
    .filter(({ only = deploys }) => only === deploys)
    .toSorted((one, other) => other.path.length - one.path.length)[0];
}

/** Whether rules exist for fields below this path. An empty map there, such as `spec.install: {}`, is no edit. */
export function isSection(kind: string, path: string): boolean {
  const [all, own] = rulesFor(kind, path);
  return all.some((rule) => rule.path.startsWith(`${own}.`));
}
