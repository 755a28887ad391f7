/** The Milvus operator: a custom resource, and objects that the operator does not support. */

import { once } from "../../src/base/text/once.ts";
import { minimumVersions } from "../../src/catalog/minimum-versions.ts";
import { type Artifact, type Yaml, yamlFile } from "../../src/compiler/artifact.ts";
import type { Form, Target } from "../../src/compiler/target.ts";
import { hasGroups } from "../../src/ir/groups.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { hasOwnSettings, passwordsOf } from "../../src/ir/own-values.ts";
import { externalOf } from "../../src/ir/queries.ts";
import {
  accessObjects,
  clientServiceName,
  exposedServices,
  insideName,
} from "../shared/charts/access.ts";
import { claimSteps, contentsOf, nameLines } from "../shared/charts/header.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { installedNetwork, monitoring, networkPolicies } from "../shared/charts/network.ts";
import { autoscalers, budgets } from "../shared/charts/scaling.ts";
import { installationQuota, installationSize } from "../shared/charts/size.ts";
import {
  startScriptFiles,
  startScriptObjects,
  startScriptSteps,
} from "../shared/charts/start-script.ts";
import {
  byHandLines,
  certificateLines,
  kubernetesHeader,
  type Setup,
} from "../shared/kubernetes/header.ts";
import { logClaimObjects } from "../shared/kubernetes/log-files.ts";
import { kubernetesSteps, prerequisiteLines } from "../shared/kubernetes/next-steps.ts";
import {
  type KubernetesObject,
  withMetadata,
  withOwnerMarks,
} from "../shared/kubernetes/objects.ts";
import { namespaceSteps } from "../shared/kubernetes/requirements.ts";
import { checkServicePorts } from "../shared/kubernetes/services.ts";
import { checkShared } from "../shared/kubernetes/support.ts";
import { checkOwnValues } from "../shared/own-values/check.ts";
import { mergedValues, ownValuesIn, splitValues } from "../shared/own-values/merge.ts";
import { passwordLines, passwordSteps } from "../shared/own-values/passwords.ts";
import { restoreScript } from "../shared/scripts/backup/restore-job.ts";
import { standbyScript } from "../shared/standby/script.ts";
import { applyFile, type InstallStep, printAction } from "../shared/steps.ts";
import { ownSwitches } from "./access.ts";
import { accounts, components } from "./components.ts";
import { config } from "./config.ts";
import { chartImages, dependencies, secretOf } from "./dependencies.ts";
import { layOutResource } from "./layout.ts";
import { applyResource, deploymentSuffixes, operatorPods } from "./names.ts";
import { resourceValues } from "./own-values.ts";
import { warnOfSilo } from "./silo.ts";
import { summary } from "./summary.ts";
import { checkSupport } from "./support.ts";

/** The first version with `topologySpreadConstraints` (config/crd/bases/milvus.io_milvuses.yaml). */
const oldestOperator = minimumVersions.operator;
/** The first version that reads Kafka's login from a Secret, and that has `groups`. */
const newerOperator = "1.3.8";

function neededOperator(layout: Installation): string {
  const { components } = layout.deployment;
  if (secretOf(layout, "queue") || hasGroups(components)) return newerOperator;

  const isAutoscaled = components.some(({ maxCount }) => maxCount !== undefined);
  return isAutoscaled ? minimumVersions.autoscalingOperator : oldestOperator;
}

const resourceFile = "milvus.yaml";
const servicesFile = "services.yaml";

const layoutOf = once((input: Resolved) => layOutResource(input, summary.name));

const networkOf = once((layout: Installation) =>
  installedNetwork(
    layout,
    hasOwnSettings(layout.deployment, summary.name)
      ? ownSwitches(programValues(layout))
      : undefined,
    operatorPods,
  ),
);

/** Includes PodMonitors, because the operator's own lack labels. */
const objectsOf = once((layout: Installation): readonly KubernetesObject[] => [
  ...accounts(layout),
  ...logClaimObjects(layout.fullName, layout),
  ...accessObjects(layout),
  ...networkPolicies(layout, networkOf(layout)),
  ...budgets(layout),
  ...autoscalers(layout, deploymentSuffixes),
  ...monitoring(layout),
]);

const programValues = once((layout: Installation) => resourceValues(resource(layout), layout));

export const operator: Target = {
  ...summary,
  supports: (input) => {
    const layout = layoutOf(input);
    return [
      ...checkSupport(input, layout, () => objectsOf(layout)),
      ...checkServicePorts(input, exposedServices(layout)),
      ...checkShared(input, layout, networkOf(layout).table),
      ...(hasOwnSettings(input.deployment, summary.name)
        ? checkOwnValues(input, programValues(layout))
        : []),
    ];
  },
  reach: (input) => networkOf(layoutOf(input)).table,
  quota: (input) => installationQuota(layoutOf(input)),
  size: (input) => installationSize(layoutOf(input)),
  split: (input, old) => splitValues(programValues(layoutOf(input)), old),
  ownSettings: (input) => programValues(layoutOf(input)).settingsIn(ownValuesIn(layoutOf(input))),
  prerequisites: (input) => prerequisiteLines(layoutOf(input)),
  nextSteps: (input, written) => {
    const layout = layoutOf(input);
    return kubernetesSteps(written, layout, setupOf(layout, objectsOf(layout), "files"));
  },
  emit: (input, form: Form = "files"): readonly Artifact[] => {
    const layout = layoutOf(input);
    const objects = withOwnerMarks(withMetadata(objectsOf(layout), layout), layout, layout.name);
    const main = hasOwnSettings(input.deployment, summary.name)
      ? (mergedValues(programValues(layout)) as Yaml)
      : resource(layout);
    const alone = (...more: readonly Yaml[]) => mainArtifact([main, ...more], layout, [], form);
    const standby = standbyScript(input.deployment, summary.name);
    if (form === "stream") return [alone(...objects, ...startScriptObjects(layout)), ...standby];
    const scripts = [...startScriptFiles(layout), ...restoreScript(layout), ...standby];
    if (objects.length === 0) return [alone(), ...scripts];
    const apply = printAction(applyFile(servicesFile), layout.context);
    const header = [
      `Contains resources that the Milvus Operator doesn't create: ${contentsOf(objects)}.`,
      `Apply this file in addition to Milvus resource "${layout.name}": ${apply}`,
    ];
    return [
      mainArtifact([main], layout, objects, form),
      yamlFile(servicesFile, header, objects),
      ...scripts,
    ];
  },
  chartImages: (input) => chartImages(layoutOf(input)),
};

/** `beside` are the objects of the second file. */
function listSteps(
  layout: Installation,
  beside: readonly KubernetesObject[],
  form: Form = "files",
): readonly InstallStep[] {
  const { deployment, target, context } = layout;
  const needed = neededOperator(layout);
  const controller = `the Milvus operator (zilliztech/milvus-operator ${needed} or later)`;
  const bucket: InstallStep = {
    label: "Before",
    action: "create the bucket. The operator won't start Milvus without it.",
    isManual: true,
  };
  const others: InstallStep = {
    label: "Also",
    action: applyFile(servicesFile),
    why: contentsOf(beside),
    file: servicesFile,
  };

  return [
    {
      label: "Needs",
      action: controller,
      notes: warnOfSilo(layout),
      isManual: true,
      isShared: true,
    },
    ...namespaceSteps(layout),
    ...(externalOf(deployment, "objects") === undefined ? [] : [bucket]),
    ...passwordSteps(layout),
    ...claimSteps(layout),
    ...(form === "stream" ? [] : startScriptSteps(layout)),
    {
      label: "Start",
      action: applyResource(resourceFile, passwordsOf(deployment, target)?.file, context),
    },
    ...(beside.length === 0 ? [] : [others]),
  ];
}

function setupOf(layout: Installation, beside: readonly KubernetesObject[], form: Form): Setup {
  return {
    steps: listSteps(layout, beside, form),
    waits: [`wait milvus/${layout.name} --for=condition=MilvusReady`],
    remarks: certificateLines(layout, [insideName(layout)]),
    service: clientServiceName(layout),
    status: `milvus ${layout.name}`,
    table: networkOf(layout).table,
  };
}

function mainArtifact(
  documents: readonly Yaml[],
  layout: Installation,
  beside: readonly KubernetesObject[],
  form: Form,
): Artifact {
  const header = [
    ...passwordLines(layout),
    ...nameLines(layout),
    ...kubernetesHeader(layout, form, "operator"),
  ];
  const steps = byHandLines(layout, setupOf(layout, beside, form), form);
  return yamlFile(resourceFile, header, documents, { steps });
}

function resource(layout: Installation): Yaml {
  const { mode } = layout.deployment;
  const plain = {
    apiVersion: "milvus.io/v1beta1",
    kind: "Milvus",
    metadata: { name: layout.name, namespace: layout.namespace, labels: layout.labels },
    spec: {
      mode: mode === "standalone" ? mode : "cluster",
      components: components(layout),
      dependencies: dependencies(layout),
      config: config(layout),
    },
  };
  return withMetadata([plain], layout)[0];
}
