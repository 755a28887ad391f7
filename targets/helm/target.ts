/** Helm: values for the official chart, and objects that the chart does not support. */

import { once } from "../../src/base/text/once.ts";
import { leavesReplicas } from "../../src/catalog/charts/index.ts";
import { type Artifact, yamlFile } from "../../src/compiler/artifact.ts";
import type { Form, Target } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { hasOwnSettings } from "../../src/ir/own-values.ts";
import {
  accessObjects,
  clientServiceName,
  exposedServices,
  insideName,
} from "../shared/charts/access.ts";
import { contentsOf } from "../shared/charts/header.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { installedNetwork, monitoring, networkPolicies } from "../shared/charts/network.ts";
import { autoscalers, budgets } from "../shared/charts/scaling.ts";
import { installationQuota, installationSize } from "../shared/charts/size.ts";
import { startScriptFiles, startScriptObjects } from "../shared/charts/start-script.ts";
import { byHandLines, certificateLines, type Setup } from "../shared/kubernetes/header.ts";
import { kubernetesSteps, prerequisiteLines } from "../shared/kubernetes/next-steps.ts";
import {
  type KubernetesObject,
  withMetadata,
  withOwnerMarks,
} from "../shared/kubernetes/objects.ts";
import { checkServicePorts } from "../shared/kubernetes/services.ts";
import { checkShared } from "../shared/kubernetes/support.ts";
import { releaseWaits } from "../shared/kubernetes/waiting.ts";
import { checkOwnValues } from "../shared/own-values/check.ts";
import { ownValuesIn, splitValues } from "../shared/own-values/merge.ts";
import { restoreScript } from "../shared/scripts/backup/restore-job.ts";
import { standbyScript } from "../shared/standby/script.ts";
import { applyFile, printAction } from "../shared/steps.ts";
import { chartService, ownSwitches, redirection } from "./access.ts";
import { canCarry, keptByHelm } from "./carried.ts";
import { gitOpsFiles } from "./gitops.ts";
import { listSteps, objectsFile, retryLines, valuesFile, valuesHeader } from "./header.ts";
import { layOutRelease } from "./layout.ts";
import { logSettings } from "./own-values.ts";
import { summary } from "./summary.ts";
import { checkSupport } from "./support.ts";
import { programValues, values } from "./values.ts";

const layoutOf = once((input: Resolved) => layOutRelease(input, summary.name));

const networkOf = once((layout: Installation) =>
  installedNetwork(
    layout,
    hasOwnSettings(layout.deployment, summary.name)
      ? ownSwitches(programValues(layout))
      : undefined,
  ),
);

const objectsOf = once((layout: Installation): readonly KubernetesObject[] => [
  ...networkPolicies(layout, networkOf(layout)),
  ...accessObjects(layout, redirection(layout)),
  ...budgets(layout),
  ...(leavesReplicas(layout.chart) ? autoscalers(layout) : []),
  ...monitoring(layout),
]);

function objectsFiles(layout: Installation): readonly Artifact[] {
  const objects = objectsOf(layout);
  if (objects.length === 0) return [];

  const header = [
    `Contains resources that the Helm chart doesn't create: ${contentsOf(objects)}.`,
    `Apply this file in addition to Helm release "${layout.name}": ` +
      `${printAction(applyFile(objectsFile), layout.context)}`,
  ];
  return [yamlFile(objectsFile, header, markedObjects(layout))];
}

function markedObjects(layout: Installation): readonly KubernetesObject[] {
  return withOwnerMarks(withMetadata(objectsOf(layout), layout), layout, layout.name);
}

function setupOf(layout: Installation, form: Form): Setup {
  return {
    steps: listSteps(layout, form === "stream" ? "" : contentsOf(objectsOf(layout)), form),
    waits: releaseWaits(layout),
    remarks: [...retryLines(layout), ...certificateLines(layout, [insideName(layout)])],
    service: clientServiceName(layout),
    table: networkOf(layout).table,
  };
}

export const helm: Target = {
  ...summary,
  supports: (input) => {
    const layout = layoutOf(input);
    return [
      ...checkSupport(input, layout, () => objectsOf(layout)),
      ...checkServicePorts(input, [chartService(layout), ...exposedServices(layout)]),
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
  ownSettings: (input) => {
    const layout = layoutOf(input);
    const own = ownValuesIn(layout);
    return [...programValues(layout).settingsIn(own), ...logSettings(own)];
  },
  prerequisites: (input) => prerequisiteLines(layoutOf(input)),
  nextSteps: (input, written) => {
    const layout = layoutOf(input);
    // Only its owner can upgrade a parent chart.
    const applyCommand = layout.options.lastArgumentOf("parent") ? undefined : written.applyCommand;
    return kubernetesSteps({ ...written, applyCommand }, layout, setupOf(layout, "files"));
  },
  emit: (input, form: Form = "files"): readonly Artifact[] => {
    const layout = layoutOf(input);
    const isCarried = form === "stream" && canCarry(layout);
    const carried = isCarried
      ? [...markedObjects(layout), ...startScriptObjects(layout).map(keptByHelm)]
      : [];
    const main = yamlFile(valuesFile, valuesHeader(layout, form), [values(layout, carried)], {
      steps: byHandLines(layout, setupOf(layout, form), form),
    });

    const manifests = isCarried ? [] : [...objectsFiles(layout), ...startScriptFiles(layout)];
    const paths = manifests.map(({ path }) => path);
    return [
      main,
      ...manifests,
      ...gitOpsFiles(layout, paths),
      ...(form === "stream" ? [] : restoreScript(layout)),
      ...standbyScript(input.deployment, summary.name),
    ];
  },
};
