/**
 * Defines the kinds of change that Flux or Argo CD causes when it manages the Helm release of Milvus. They depend on
 * the tool's own settings and not only on what is deployed. So most have an empty `find`, and ../releases/
 * reports them.
 */
import { gitOpsNames, gitOpsToolIn } from "../../../ir/gitops.ts";
import { defineChange } from "../kind.ts";
import { topic } from "../subject.ts";

const values = "{ cluster: { enabled: false }, minio: { mode: standalone MORE} }";

function helmRelease(more = ""): string {
  return (
    "{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: { name: a }, spec: { " +
    `${more}chart: { spec: { chart: milvus, version: 5.0.19 } }, values: ${values.replace("MORE", "")} } }`
  );
}

function application(policy: string, more = ""): string {
  return (
    "{ apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: { name: a }, spec: { " +
    `destination: { namespace: a }, syncPolicy: { ${policy} }, source: { chart: milvus, targetRevision: 5.0.19, ` +
    `helm: { valuesObject: ${values.replace(" MORE", more || " ")} } } } }`
  );
}

export const reinstalledRelease = defineChange({
  code: "reinstalled-release",
  rank: "outage",
  summary: "Flux or Argo CD removes the release, and installs it again",
  why: "All pods of Milvus and its data stores will be deleted. The new pods will find their data in the same PVCs.",
  help: "Revert the change, or apply it at a time when downtime is acceptable.",
  source:
    "fluxcd/helm-controller ReleaseTargetChanged, reconcileDelete; argo-cd.readthedocs.io, App Deletion",
  example: {
    target: "helm",
    before: helmRelease(),
    after: helmRelease("storageNamespace: flux-system, "),
  },
  find: () => [],
});

export const prunedClaim = defineChange({
  code: "pruned-claim",
  rank: "data",
  summary: "Argo CD or Flux deletes a PVC that has data",
  why:
    "Argo CD will prune the PVC despite `helm.sh/resource-policy: keep`. " +
    "Unless its volume has the reclaim policy Retain, the data will be permanently deleted.",
  help:
    "First add `argocd.argoproj.io/sync-options: Prune=false` to the PVC's annotations and let Argo CD sync. " +
    "Then make this change.",
  source: "argoproj/argo-cd gitops-engine/pkg/sync/sync_context.go (pruneObject)",
  example: {
    target: "helm",
    before: application("automated: { prune: true }"),
    after: application("automated: { prune: true }", ", persistence: { existingClaim: a-minio } "),
  },
  find: () => [],
});

export const replacedObjects = defineChange({
  code: "replaced-objects",
  rank: "data",
  summary: "Argo CD is told to delete and create objects at each sync",
  why: "Argo CD will delete each object and create it again, and a recreated PVC is empty.",
  help: "Remove `Force=true` from the sync options.",
  source: "argo-cd.readthedocs.io/en/stable/user-guide/sync-options (Force Sync)",
  example: {
    target: "helm",
    before: application("syncOptions: []"),
    after: application("syncOptions: [Force=true, Replace=true]"),
  },
  find: () => [],
});

function withPulsar(more: string): string {
  const plain = values.replace(" MORE", " ");
  return application("").replace(plain, `{ pulsarv3: { enabled: true${more} } }`);
}

export const changedJob = defineChange({
  code: "changed-job",
  rank: "refused",
  summary: "a Job of the chart changes under Argo CD",
  why:
    "Argo CD applies Pulsar's setup Jobs on every sync. Kubernetes doesn't allow a Job to change, " +
    "so the sync will fail.",
  help:
    "After you merge this change, delete both Jobs and sync again. " +
    "If you use a cluster file with `gitops argo-cd`, the Jobs are replaced automatically.",
  source: "apache/pulsar-helm-chart templates/pulsar-cluster-initialize.yaml",
  example: {
    target: "helm",
    before: withPulsar(""),
    after: withPulsar(", pulsar_metadata: { tolerations: [{ operator: Exists }] }"),
  },
  find: () => [],
});

const changedTool = defineChange({
  code: "changed-gitops-tool",
  rank: "refused",
  summary:
    "the files that Argo CD or Flux uses to install a Helm release are removed from its folder",
  why: "Argo CD may prune all of the release's pods. Flux would stop updating the release.",
  help: "Revert the change, or first stop the tool from syncing this folder.",
  source: "milvusc explain gitops",
  example: {
    target: "helm",
    before: "standalone < milvus 2.6.27; target helm { gitops argo-cd } >",
    after: "standalone < milvus 2.6.27 >",
  },
  find({ before, after }) {
    const tool = before.chart ? gitOpsToolIn(before.files) : undefined;
    if (tool === undefined || tool === gitOpsToolIn(after.files)) return [];

    const causes = [
      ["targets", "helm", "gitops"],
      ["targets", "k8s", "gitops"],
    ] as const;
    return [
      {
        subjects: topic(gitOpsNames[tool]),
        message: `${gitOpsNames[tool]} will no longer find the Helm chart in this folder`,
        causes,
      },
    ];
  },
});

export const releaseChanges = [
  changedJob,
  changedTool,
  prunedClaim,
  replacedObjects,
  reinstalledRelease,
];
