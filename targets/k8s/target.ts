/** Kubernetes: plain manifests, as one stream or as a folder for kustomize. */

import type { Diagnostic } from "../../src/base/diagnostics/diagnostic.ts";
import { contentHash } from "../../src/base/text/hash.ts";
import { once } from "../../src/base/text/once.ts";
import { type Artifact, plain, type Yaml, yamlFile } from "../../src/compiler/artifact.ts";
import type { Form, Target } from "../../src/compiler/target.ts";
import { type Resolved, waitPath } from "../../src/ir/origins.ts";
import type { Deployment } from "../../src/ir/schema.ts";
import {
  byHandLines,
  certificateLines,
  kubernetesHeader,
  type Setup,
} from "../shared/kubernetes/header.ts";
import { type Layout, layOut, publicationsOf } from "../shared/kubernetes/layout.ts";
import { kubernetesSteps, prerequisiteLines } from "../shared/kubernetes/next-steps.ts";
import {
  type KubernetesObject,
  withMetadata,
  withOwnerMarks,
} from "../shared/kubernetes/objects.ts";
import { checkServicePorts } from "../shared/kubernetes/services.ts";
import { checkShared } from "../shared/kubernetes/support.ts";
import { isStateful } from "../shared/kubernetes/volumes.ts";
import { manifestPods, quotaLines } from "../shared/quota.ts";
import { restoreScript } from "../shared/scripts/backup/restore-job.ts";
import { standbyScript } from "../shared/standby/script.ts";
import { createLimits } from "../shared/support.ts";
import { listSteps, listStreamSteps, namespaceObjects, restrictionNotes } from "./namespace.ts";
import { policyPrefix, reachOf } from "./network.ts";
import { objects } from "./objects.ts";
import { clientServices, planServices } from "./service.ts";
import { summary } from "./summary.ts";

const mainFile = "kustomization.yaml";

const layoutOf = once((deployment: Deployment) => layOut(deployment, summary.name));

export const k8s: Target = {
  ...summary,
  supports: checkSupport,
  reach: (input) => reachOf(layoutOf(input.deployment)),
  quota: (input) => {
    const { deployment } = layoutOf(input.deployment);
    return quotaLines(deployment, manifestPods(deployment));
  },
  prerequisites: (input) => prerequisiteLines(layoutOf(input.deployment)),
  nextSteps: (input, written) => {
    const layout = layoutOf(input.deployment);
    return kubernetesSteps(written, layout, setupOf(layout, "files"));
  },
  emit: (input, form: Form = "files") => {
    const layout = layoutOf(input.deployment);
    return [
      ...(form === "stream" ? [stream(layout)] : [...files(layout), ...restoreScript(layout)]),
      ...standbyScript(input.deployment, summary.name),
    ];
  },
};

/** The manifests use `preStop: sleep` (since 1.30) and the pod index label (since 1.28). */
export const oldestMinor = 30;

function checkSupport(input: Resolved): readonly Diagnostic[] {
  const layout = layoutOf(input.deployment);
  const limits = createLimits(summary.codes, input);
  const found = Number(layout.options.lastArgumentOf("version")?.split(".")[1]);
  if (found < oldestMinor)
    limits.unsupported("version", ["targets", "k8s", "version"], { oldest: oldestMinor, found });
  for (const wait of input.deployment.startDependencies)
    if (
      wait.isWritten &&
      layout.componentByName.has(wait.component) &&
      !layout.componentByName.has(wait.for)
    )
      limits.dropped(
        "monitor",
        waitPath(wait),
        { awaited: wait.for },
        "Remove it from the `after` statement.",
      );
  const emitted = () => [...namespaceObjects(layout), ...objects(layout)];
  const services = layout.deployment.components
    .filter((component) => publicationsOf(component, layout).length > 0)
    .flatMap((component) => planServices(component, layout));
  return [
    ...limits.diagnostics,
    ...checkServicePorts(input, services),
    ...checkShared(input, layout, reachOf(layout), emitted),
  ];
}

function setupOf(layout: Layout, form: Form): Setup {
  const { component } = layout.client;
  const workload = `${isStateful(component) ? "statefulset" : "deployment"}/${component.name}`;
  return {
    steps: form === "stream" ? listStreamSteps(layout) : listSteps(layout),
    waits: [`rollout status ${workload}`],
    remarks: certificateLines(layout, clientServices(layout)),
    caution: restrictionNotes(layout),
    service: clientServices(layout)[0] ?? "",
    table: reachOf(layout),
  };
}

function mainArtifact(
  path: string,
  documents: readonly Yaml[],
  layout: Layout,
  form: Form,
  marks: readonly string[] = [],
): Artifact {
  const steps = byHandLines(layout, setupOf(layout, form), form);
  const header = [...kubernetesHeader(layout, form, "kubernetes"), ...marks];
  return yamlFile(path, header, documents, { steps });
}

function annotate(all: readonly KubernetesObject[], layout: Layout): readonly KubernetesObject[] {
  return withOwnerMarks(withMetadata(all, layout), layout, layout.deployment.name);
}

function stream(layout: Layout): Artifact {
  return mainArtifact("manifests.yaml", annotate(objects(layout), layout), layout, "stream");
}

function files(layout: Layout): readonly Artifact[] {
  const all = annotate([...namespaceObjects(layout), ...objects(layout)], layout);
  const kustomization: Yaml = {
    apiVersion: "kustomize.config.k8s.io/v1beta1",
    kind: "Kustomization",
    resources: all.map((one) => fileName(one, layout)),
  };
  // This file records each `allow`, but the change that one accepts is in the others. A build can die between them.
  const hasAllows = layout.deployment.allowances.length > 0;
  const marks = hasAllows ? [`milvusc:files ${contentHash(JSON.stringify(plain(all)))}`] : [];
  return [
    mainArtifact(mainFile, [kustomization], layout, "files", marks),
    ...all.map((one) => yamlFile(fileName(one, layout), [], [one])),
  ];
}

/** The general policies have the same file names in every kind of namespace, because users' own files list them. */
function fileName({ kind, metadata }: KubernetesObject, layout: Layout): string {
  const general = ["default-deny", "dns"].find(
    (name) => kind === "NetworkPolicy" && metadata.name === policyPrefix(layout) + name,
  );
  return `${kind.toLowerCase()}-${general ?? metadata.name}.yaml`;
}
