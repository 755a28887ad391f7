/** CronJobs for scheduled components. All Kubernetes targets emit them, since the chart and the operator do not. */

import { nonEmpty, noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { deletionVariable, manual } from "../../../src/ir/schedule.ts";
import type { Component, Variable } from "../../../src/ir/schema.ts";
import type { Labels, Layout } from "./layout.ts";
import { printKubectl } from "./layout.ts";
import { anyKind, type Field } from "./metadata.ts";
import { type KubernetesObject, object } from "./objects.ts";
import { container, exemptionAnnotations, exemptions, podSecurity } from "./pod.ts";
import { imagePullSecrets, metadataOf, placement, podValues } from "./settings.ts";
import { type PartRenderer, renderTexts } from "./text.ts";
import { podVolumes, resources } from "./volumes.ts";

/** Pod labels for CronJobs in the Helm and operator targets. They match no pod of the chart or the operator. */
export function scheduledLabels({ name }: Component, instance: string): Labels {
  return {
    "app.kubernetes.io/name": name,
    "app.kubernetes.io/instance": instance,
    "app.kubernetes.io/component": name,
  };
}

/** A ServiceAccount for a component, without access to the Kubernetes API. */
export function serviceAccount(
  { name }: Component,
  layout: Layout,
  labels: Labels,
): KubernetesObject {
  return object("ServiceAccount", name, layout, {
    labels,
    automountServiceAccountToken: noted(false, { after: "no API access needed" }),
    imagePullSecrets: imagePullSecrets(layout.options),
  });
}

/** The CronJob of a component. `labels` must select only the pods of this component. */
export function cronJob(
  component: Component,
  layout: Layout,
  labels: Labels,
  word: PartRenderer,
): KubernetesObject {
  const { name, entrypoint = [], command = [] } = component;
  const variables = [...component.variables, deletion(component, layout)];
  const { environment, render } = renderTexts(variables, word, [...entrypoint, ...command]);
  const { volumes, mounts } = podVolumes(component, layout);
  const { nodeSelector, tolerations, ...added } = placement(component, layout.options);
  const spec: Yaml = {
    restartPolicy: "Never",
    serviceAccountName: name,
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    securityContext: podSecurity(component, layout.options),
    nodeSelector,
    tolerations,
    ...podValues(component, layout.options),
    containers: [
      container(component, resources(component, layout), {
        name,
        command: nonEmpty(entrypoint.map(render)),
        args: nonEmpty(command.map(render)),
        env: nonEmpty(environment),
        volumeMounts: nonEmpty(mounts),
      }),
    ],
    volumes: nonEmpty(volumes),
  };
  const metadata = {
    labels: { ...labels, ...Object.fromEntries(added.labels ?? []) },
    annotations: added.annotations,
  };
  // With `Forbid`, a run that hangs would block all later ones.
  const activeDeadlineSeconds = component.deadlineSeconds && Math.ceil(component.deadlineSeconds);
  return object("CronJob", name, layout, {
    labels,
    annotations: exemptionAnnotations(exemptions(component, layout.options)),
    spec: {
      ...(component.schedule === manual ? suspended : { schedule: component.schedule }),
      concurrencyPolicy: "Forbid",
      startingDeadlineSeconds: noted(lateSeconds, {
        before: "Still runs a missed job if the cluster was only down briefly.",
      }),
      // No retries: each backup gets a new name, so a retry would not complete the one that failed.
      jobTemplate: {
        metadata: nonEmpty(ofJobs(component, layout)),
        spec: { backoffLimit: 0, activeDeadlineSeconds, template: { metadata, spec } },
      },
    },
  });
}

function deletion({ name }: Component, layout: Layout): Variable {
  const kubectl = printKubectl(layout);
  const commands = [
    // A finished Job stays, so each needs a new name.
    `${kubectl} create job ${name}-delete-$(date +%s) --from=cronjob/${name} --dry-run=client -o yaml`,
    "kubectl set env --local -f - -o yaml DELETE=BACKUPS",
    `${kubectl} create -f -`,
  ];
  return { name: deletionVariable, value: commands.join(" | ") };
}

/** What the Jobs of a component, and the pods of its one-time Jobs, get from settings for all kinds of objects. */
export function ofJobs(
  component: Component,
  { options }: Layout,
): Map<Field, ReadonlyMap<string, string>> {
  const fields = (["labels", "annotations"] as const).flatMap((field) => {
    const pairs = metadataOf(component, options, anyKind, field);
    return pairs === undefined ? [] : [[field, pairs] as const];
  });
  return new Map(fields);
}

/** A CronJob must have a schedule, even if it is only the template for `kubectl create job --from`. */
const suspended = {
  schedule: "0 0 1 1 *",
  suspend: noted(true, { after: "never runs automatically" }),
};

const lateSeconds = 3600;
