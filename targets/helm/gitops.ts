/** With `gitops`: the files beside the values with which Argo CD or Flux installs the folder as it is. */

import { chartRepository } from "../../src/catalog/charts/index.ts";
import {
  type Artifact,
  nonEmpty,
  noted,
  plain,
  type Yaml,
  yamlFile,
} from "../../src/compiler/artifact.ts";
import { type GitOpsTool, gitOpsOf, wrapperFiles } from "../../src/ir/gitops.ts";
import { hasChartDefaults } from "../../src/ir/own-values.ts";
import { splitRegistry } from "../../src/ir/registry.ts";
import { type Installation, slotsOf, subchartName } from "../shared/charts/installation.ts";
import { jobPlacement } from "../shared/charts/pulsar.ts";
import { pulsarJobs } from "../shared/charts/slots.ts";
import { keptAnnotations, replacedWhenChanged } from "../shared/kubernetes/objects.ts";
import { isBuiltInNamespace, passwordsSecretOf } from "../shared/kubernetes/requirements.ts";
import { minReadySecondsOf } from "../shared/kubernetes/scaling.ts";
import { patchesOf, valuesFile } from "./header.ts";
import { streamingSection } from "./names.ts";
import { withRepeatedLogin } from "./stores.ts";

const kustomizationKind = { apiVersion: "kustomize.config.k8s.io/v1beta1", kind: "Kustomization" };

/** Returns no files without `gitops`. `manifests` names the emitted files that have objects. */
export function gitOpsFiles(
  layout: Installation,
  manifests: readonly string[],
): readonly Artifact[] {
  const gitOps = gitOpsOf(layout.deployment, layout.target);
  if (gitOps === undefined) return [];

  const { tool, repository = chartRepository } = gitOps;
  const namespace = namespaceFiles(layout);
  const resources = [...namespace.map(({ path }) => path), ...manifests];
  const filesOfTool = tool === "flux" ? fluxFiles : argoFiles;
  return [...filesOfTool(layout, repository, resources), ...namespace];
}

function namespaceFiles(layout: Installation): readonly Artifact[] {
  const { namespace, options } = layout;
  if (options.choiceOf("namespace") === "existing" || isBuiltInNamespace(namespace)) return [];

  const metadata = { name: namespace, annotations: keptAnnotations(layout) };
  return [
    yamlFile(wrapperFiles.namespace, [], [{ apiVersion: "v1", kind: "Namespace", metadata }]),
  ];
}

function argoFiles(
  layout: Installation,
  repository: string,
  resources: readonly string[],
): readonly Artifact[] {
  const { name: releaseName, namespace, chart } = layout;
  const header = [
    "Set the `path` of your Argo CD Application to this folder.",
    "Argo CD must have `kustomize.buildOptions: --enable-helm` in its ConfigMap argocd-cm.",
  ];
  const kustomization = {
    ...kustomizationKind,
    helmCharts: [
      {
        repo: repository,
        name: "milvus",
        version: chart.version,
        releaseName,
        namespace,
        valuesFile,
        // Otherwise the chart writes an Ingress that Kubernetes no longer has, unless Argo CD passes the server's APIs.
        apiVersions: layout.options.ingress && ["networking.k8s.io/v1/Ingress"],
      },
    ],
    resources: nonEmpty(resources),
    // This key must be the last: `render_chart` of the scripts copies the file from here on.
    patches: nonEmpty([
      ...rolePatches(layout),
      ...jobPatches(layout, "argo-cd"),
      ...pausePatches(layout),
      ...namespacePatches(layout),
    ]),
  };
  return [yamlFile(wrapperFiles.kustomization, header, [kustomization])];
}

/** The values are in a ConfigMap, because values in the HelmRelease would override those of the passwords' Secret. */
function fluxFiles(
  layout: Installation,
  repository: string,
  resources: readonly string[],
): readonly Artifact[] {
  const configMap = `${layout.name}-values`;
  const kustomization = {
    ...kustomizationKind,
    resources: [...resources, wrapperFiles.release],
    configMapGenerator: [{ name: configMap, namespace: layout.namespace, files: [valuesFile] }],
    configurations: [wrapperFiles.nameReferences],
  };
  const fieldSpecs = [{ kind: "HelmRelease", path: "spec/valuesFrom/name" }];

  return [
    yamlFile(
      wrapperFiles.kustomization,
      ["Set the `path` of your Flux Kustomization to this folder."],
      [kustomization],
    ),
    yamlFile(
      wrapperFiles.release,
      [],
      [helmRepository(layout, repository), helmRelease(layout, configMap)],
    ),
    yamlFile(
      wrapperFiles.nameReferences,
      [
        "When the values change, their ConfigMap gets a new name, which makes Flux upgrade the release.",
      ],
      [{ nameReference: [{ kind: "ConfigMap", fieldSpecs }] }],
    ),
  ];
}

function helmRepository(layout: Installation, url: string): Yaml {
  const { fullName, namespace } = layout;
  const registry = /^oci:\/\/([^/]*)/.exec(url)?.[1];
  const secret = registry && findPullSecret(registry, layout);
  return {
    apiVersion: "source.toolkit.fluxcd.io/v1",
    kind: "HelmRepository",
    metadata: { name: fullName, namespace },
    spec: { type: registry && "oci", interval: "1h", url, secretRef: secret && { name: secret } },
  };
}

/**
 * Returns the pull secret that must have the login for a registry. Flux rejects a Secret without that login, even for a
 * public chart (fluxcd/source-controller, KeychainFromSecret).
 */
function findPullSecret(
  registry: string,
  { deployment, options }: Installation,
): string | undefined {
  const hasAllImages = deployment.components.every(
    ({ image }) => splitRegistry(image)[0] === registry,
  );
  return hasAllImages && options.pullSecrets.length === 1 ? options.pullSecrets[0] : undefined;
}

/**
 * It has no remediation. A rollback would start an older Milvus on newer data. The remedy for an installation is to
 * uninstall, but Flux also "installs" over running objects and old PVCs, and counts a slow start as a failure.
 */
function helmRelease(layout: Installation, configMap: string): Yaml {
  const { name, namespace, fullName, chart } = layout;
  const neverUninstalled = noted("disabled", {
    after: "Pruning this HelmRelease would uninstall Milvus.",
  });
  const sourceRef = { kind: "HelmRepository", name: fullName };
  const secret = passwordsSecretOf(layout);
  const patches = nonEmpty([
    ...rolePatches(layout),
    ...jobPatches(layout, "flux"),
    ...pausePatches(layout),
  ]);

  return {
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    metadata: {
      name,
      namespace,
      annotations: { "kustomize.toolkit.fluxcd.io/prune": neverUninstalled },
    },
    spec: {
      interval: "10m",
      timeout: "30m",
      releaseName: name,
      chart: { spec: { chart: "milvus", version: chart.version, sourceRef } },
      ...(withRepeatedLogin(layout) && {
        install: { serverSideApply: false },
        upgrade: { serverSideApply: "disabled" },
      }),
      valuesFrom: [
        { kind: "ConfigMap", name: configMap },
        ...(secret ? [{ kind: "Secret", name: secret.name }] : []),
      ],
      postRenderers: patches && [{ kustomize: { patches } }],
    },
  };
}

/**
 * Flux upgrades a release if the text of its patches changes, and a release's first upgrade restarts etcd. So the text
 * must stay as users of milvusc 0.11 have copied it from the manual, with the streaming nodes last.
 */
function rolePatches(layout: Installation): readonly Yaml[] {
  const rankOf = (role: string) => Number(role.startsWith(streamingSection.toLowerCase()));
  return patchesOf(layout).map(({ deployments, podField }) => {
    const roles = deployments
      .map((name) => name.slice(layout.fullName.length + 1))
      .toSorted((first, second) => rankOf(first) - rankOf(second));
    return {
      target: { kind: "Deployment", name: namePattern(layout.fullName, roles) },
      patch: printAddition(`/spec/template/spec/${podField.path}`, podField.yaml),
    };
  });
}

/** Helm, and so Flux, creates Pulsar's Jobs only once. Argo CD renders them for each sync. */
function jobPatches(layout: Installation, tool: GitOpsTool): readonly Yaml[] {
  if (slotsOf(layout, "messages").length === 0) return [];

  const additions = Object.entries(jobPlacement(layout).patched)
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) =>
      printAddition(`/spec/template/spec/${field}`, JSON.stringify(plain(value))),
    );
  if (tool === "argo-cd")
    additions.push(
      printAddition("/metadata/annotations", JSON.stringify(replacedWhenChanged[tool])),
    );

  const name = namePattern(subchartName(layout.pulsar, layout), pulsarJobs);
  return additions.length === 0
    ? []
    : [{ target: { kind: "Job", name }, patch: additions.join("") }];
}

/** The stores' charts have no value for the pause after each member of a rolling restart. Adding it replaces no pod. */
function pausePatches(layout: Installation): readonly Yaml[] {
  // Imported values must render as they did.
  if (hasChartDefaults(layout.deployment, layout.target)) return [];

  return slotsOf(layout, "objects", "brokers").flatMap(({ component, slot }) => {
    const seconds = minReadySecondsOf(component);
    if (seconds === undefined) return [];
    return {
      target: { kind: "StatefulSet", name: subchartName(slot.section, layout) },
      patch: printAddition("/spec/minReadySeconds", String(seconds)),
    };
  });
}

/** MinIO's chart names no namespace, and since Kustomize 5.8, a kustomization's `namespace` leaves charts out. */
function namespacePatches(layout: Installation): readonly Yaml[] {
  return slotsOf(layout, "objects").map(() => ({
    target: { labelSelector: `release=${layout.name}` },
    patch: printAddition("/metadata/namespace", JSON.stringify(layout.namespace)),
  }));
}

function namePattern(prefix: string, endings: readonly string[]): string {
  return endings.length === 1 ? `${prefix}-${endings[0]}` : `${prefix}-(${endings.join("|")})`;
}

/** Returns one line of a JSON patch. */
function printAddition(path: string, yaml: string): string {
  return `- { op: add, path: ${path}, value: ${yaml} }\n`;
}
