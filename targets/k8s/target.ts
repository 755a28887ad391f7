/** Kubernetes: plain manifests, as one stream or as a folder for kustomize. */
import type { Diagnostic } from "../../src/diagnostics/diagnostic.ts";
import { type Artifact, type Yaml, yamlFile } from "../../src/emit/artifact.ts";
import { instructions } from "../../src/emit/kubernetes/header.ts";
import { type Layout, layOut } from "../../src/emit/kubernetes/layout.ts";
import { type KubernetesObject, withMetadata } from "../../src/emit/kubernetes/objects.ts";
import { checkShared } from "../../src/emit/kubernetes/support.ts";
import { createLimits } from "../../src/emit/support.ts";
import type { Form, Target } from "../../src/emit/target.ts";
import type { Resolved } from "../../src/model/origins.ts";
import type { Deployment } from "../../src/model/schema.ts";
import { once } from "../../src/text/once.ts";
import { namespaceObject, objects, securityLevel } from "./objects.ts";
import { summary } from "./summary.ts";

const layoutOf = once((deployment: Deployment) => layOut(deployment, summary.name));

export const k8s: Target = {
  ...summary,
  supports: checkSupport,
  emit: (input, form: Form = "files") => {
    const layout = layoutOf(input.deployment);
    return form === "stream" ? [stream(layout)] : files(layout);
  },
};

/** The manifests use `preStop: sleep` (since 1.30) and the pod index label (since 1.28). */
export const oldestMinor = 30;

function checkSupport(input: Resolved): readonly Diagnostic[] {
  const layout = layoutOf(input.deployment);
  const limits = createLimits(summary.codes, input);
  const found = Number(layout.options.textOf("version")?.split(".")[1]);
  if (found < oldestMinor)
    limits.unsupported("version", ["targets", "k8s", "version"], { oldest: oldestMinor, found });
  const emitted = () => [namespaceObject(layout), ...objects(layout)];
  return [
    ...limits.diagnostics,
    ...checkShared(input, layout, { emitted, hasPodField: () => true }),
  ];
}

/**
 * The header for standard output, with commands to create the namespace. The stream has no Namespace object, because
 * applying it could change the labels of an existing namespace.
 */
function streamHeader(layout: Layout): readonly string[] {
  const { namespace, deployment } = layout;
  return [
    `Before: kubectl create namespace ${namespace}`,
    `        kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=${securityLevel}`,
    `Start:  milvusc build ${deployment.file} --target k8s | kubectl apply -f -`,
    ...instructions(layout),
  ];
}

function stream(layout: Layout): Artifact {
  return yamlFile("manifests.yaml", streamHeader(layout), withMetadata(objects(layout), layout));
}

function files(layout: Layout): readonly Artifact[] {
  const all = withMetadata([namespaceObject(layout), ...objects(layout)], layout);
  const kustomization: Yaml = {
    apiVersion: "kustomize.config.k8s.io/v1beta1",
    kind: "Kustomization",
    resources: all.map(fileName),
  };
  return [
    yamlFile(
      "kustomization.yaml",
      ["Start:  kubectl apply -k .", ...instructions(layout)],
      [kustomization],
    ),
    ...all.map((one) => yamlFile(fileName(one), [], [one])),
  ];
}

function fileName({ kind, metadata }: KubernetesObject): string {
  return `${kind.toLowerCase()}-${metadata.name}.yaml`;
}
