/** The header of values.yaml, and the commands that install it. `milvusc apply` runs the same ones. */

import { shellWord } from "../../src/base/text/shell.ts";
import { chartName, chartRepository } from "../../src/catalog/charts/index.ts";
import type { Form } from "../../src/compiler/target.ts";
import { drainFields, drainSeconds, graceFields } from "../../src/ir/chart-patches.ts";
import { gitOpsOf } from "../../src/ir/gitops.ts";
import { passwordsOf } from "../../src/ir/own-values.ts";
import { deploymentOf } from "../shared/charts/groups.ts";
import { claimSteps, nameLines } from "../shared/charts/header.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import { startScriptSteps } from "../shared/charts/start-script.ts";
import { kubernetesHeader } from "../shared/kubernetes/header.ts";
import { namespaceSteps, passwordsSecretOf } from "../shared/kubernetes/requirements.ts";
import { passwordLines, passwordSteps } from "../shared/own-values/passwords.ts";
import { applyFile, type InstallStep, printAction } from "../shared/steps.ts";
import { withRepeatedLogin } from "./stores.ts";

export const valuesFile = "values.yaml";
export const objectsFile = "network-policies.yaml";

export function valuesHeader(layout: Installation, form: Form): readonly string[] {
  const { name, chart, namespace } = layout;
  return [
    // The values contain none of these, and readers of the file need them.
    `milvusc:place release=${name} namespace=${namespace} chart=${chart.version}`,
    ...patchesOf(layout).map(
      ({ setting, deployments }) => `milvusc:patch ${setting} ${deployments.join(" ")}`,
    ),
    ...passwordLines(layout),
    ...nameLines(layout),
    ...kubernetesHeader(layout, form, "helm"),
  ];
}

/** Returns the steps of an installation. `contents` says what the second file holds, and is empty without one. */
export function listSteps(
  layout: Installation,
  contents: string,
  form: Form = "files",
): readonly InstallStep[] {
  const beside: InstallStep = {
    label: "Also",
    action: applyFile(objectsFile),
    why: `creates ${contents}`,
    file: objectsFile,
  };
  const script = form === "stream" ? [] : startScriptSteps(layout);
  const namespace = namespaceSteps(layout).map((step) => ({
    ...step,
    why: "skip this if it already exists",
  }));
  return [
    ...(script.length === 0 ? [] : [...namespace, ...script]),
    ...passwordSteps(layout),
    ...passwordsSecretSteps(layout),
    ...claimSteps(layout),
    ...startSteps(layout),
    ...(contents === "" ? [] : [beside]),
    ...patchesOf(layout).map(
      (patch): InstallStep => ({
        label: "Then",
        action: patchCommand(layout, patch),
        why: patch.why,
      }),
    ),
  ];
}

function passwordsSecretSteps(layout: Installation): readonly InstallStep[] {
  const secret = passwordsSecretOf(layout);
  if (secret === undefined) return [];

  const action = `Secret ${secret.name}, from which Flux takes the passwords. In the folder of ${valuesFile}:`;
  return [{ label: "Create", action, notes: [secret.command], isManual: true }];
}

function startSteps(layout: Installation): readonly InstallStep[] {
  const notes = withRepeatedLogin(layout)
    ? ["If you use Helm 4, add --server-side=false to this command."]
    : [];
  const parent = layout.options.lastArgumentOf("parent");
  // An upgrade with Milvus' chart would delete everything else that the parent deploys.
  if (parent !== undefined) {
    const passwords = passwordsOption(layout).map(shellWord).join(" ");
    const action =
      `upgrade the release ${layout.name} with its chart ${parent} as you always do, ` +
      `with${passwords && ` ${passwords} and`} this file as the last -f.`;
    return [{ label: "Start", action, notes, isManual: true }];
  }

  const file = chartFile(layout);
  const copy = `put the chart ${file} next to ${valuesFile} (to get it, see \`milvusc explain helm\`).`;
  return [
    file === undefined
      ? { label: "Once", action: addRepository, isShared: true }
      : { label: "Once", action: copy, isManual: true },
    { label: "Start", action: upgradeCommand(layout), notes },
  ];
}

const [repositoryName = "", plainChartName] = chartName.split("/");

const addRepository = ["helm", "repo", "add", repositoryName, chartRepository] as const;

/** With a `registry` for all images, the public repository is probably out of reach too. */
export function chartFile({ deployment, chart }: Installation): string | undefined {
  const isOffline = deployment.registries.some(({ upstream }) => upstream === undefined);
  return isOffline ? `${plainChartName}-${chart.version}.tgz` : undefined;
}

function nameChart(layout: Installation): string {
  const file = chartFile(layout);
  return file === undefined ? chartName : `./${file}`;
}

function passwordsOption({ deployment, target }: Installation): readonly string[] {
  const passwords = passwordsOf(deployment, target);
  // Helm would take a name that starts with a dash for an option.
  return passwords ? ["-f", passwords.file.replace(/^-/, "./-")] : [];
}

/** Returns the words of `helm upgrade`. `--create-namespace` needs a cluster-wide right, even for one that exists. */
export function upgradeCommand(
  layout: Installation,
  hasNamespace = layout.options.choiceOf("namespace") === "existing",
  source: readonly string[] = [nameChart(layout)],
): readonly string[] {
  const { name, chart, namespace } = layout;
  return [
    ...["helm", "upgrade", "--install", name, ...source],
    ...["--version", chart.version, "--namespace", namespace],
    ...(hasNamespace ? [] : ["--create-namespace"]),
    // The Milvus docs use `--reset-then-reuse-values`, but that would keep settings that were removed from the file.
    ...["--reset-values", "-f", valuesFile, ...passwordsOption(layout)],
  ];
}

/** A value that makes a subchart set its store up in an upgrade, as it does by itself only in an installation. */
export interface SetUpValue {
  readonly store: "metadata" | "queue";
  readonly path: readonly [section: string, key: string];
  readonly value: string | boolean;
}

/** The subcharts test `.Release.IsInstall`: etcd's statefulset.yaml, and Pulsar's *-cluster-initialize.yaml. */
export function setUpValues(layout: Installation): readonly SetUpValue[] {
  const quorums = slotsOf(layout, "metadata").filter(({ component }) => component.count > 1);
  const hasPulsar = slotsOf(layout, "messages").length > 0;
  return [
    ...quorums.map(
      ({ slot }): SetUpValue => ({
        store: "metadata",
        path: [slot.section, "initialClusterState"],
        value: "new",
      }),
    ),
    ...(hasPulsar
      ? [{ store: "queue", path: [layout.pulsar, "initialize"], value: true } as const]
      : []),
  ];
}

export function retryLines(layout: Installation): readonly string[] {
  const { name, namespace, options, context } = layout;
  if (setUpValues(layout).length === 0 || options.lastArgumentOf("parent") !== undefined) return [];

  if (gitOpsOf(layout.deployment, layout.target))
    return [
      "Retry:  if the first installation failed before Milvus ever started, pushing a fix isn't enough.",
      "        For the steps, see `milvusc explain gitops`.",
    ];

  const uninstall = printAction(["helm", "uninstall", name, "--namespace", namespace], context);
  return [
    "Retry:  if the first installation failed before Milvus ever started, `helm upgrade` won't " +
      "initialize the data stores.",
    `        Use \`milvusc apply\`, or run \`${uninstall}\` before you install again.`,
  ];
}

/** A field that the chart has no value for. Helm leaves a field alone that the chart never sets. */
export interface Patch {
  readonly subject: "stop timeout" | "delay before the stop";
  readonly deployments: readonly string[];
  readonly fields: object;
  readonly why: string;
}

interface WantedPatch extends Patch {
  /** How the header records it, such as `stop-timeout=60`. */
  readonly setting: string;
  /** The same for a JSON patch: the path below the pod's `spec`, and the value. */
  readonly podField: { readonly path: string; readonly yaml: string };
}

export function patchesOf(layout: Installation): readonly WantedPatch[] {
  return [...gracePatches(layout), ...(layout.hasChartDefaults ? [] : drainPatches(layout))];
}

export function patchCommand(
  { namespace }: Installation,
  { deployments, fields }: Patch,
): readonly string[] {
  const kubectl = ["kubectl", "--namespace", namespace];
  return [...kubectl, "patch", "deployment", ...deployments, "-p", JSON.stringify(fields)];
}

/** The default of Kubernetes. */
export const chartSeconds = 30;

/** The default grace period of a proxy and of the smallest nodes. */
const sharedSeconds = 60;

function gracePatches(layout: Installation): readonly WantedPatch[] {
  const roles = slotsOf(layout, "role").filter(
    ({ component }) => component.isStopSet || !layout.hasChartDefaults,
  );
  // Small roles share one time, and so one command. It must not depend on another role, or both would restart.
  const least = layout.deployment.mode === "standalone" ? 0 : sharedSeconds;
  const bySeconds = Map.groupBy(roles, ({ component }) =>
    component.isStopSet ? component.stopSeconds : Math.max(component.stopSeconds, least),
  );
  bySeconds.delete(chartSeconds);

  return [...bySeconds].map(([seconds, group]) => ({
    deployments: group.map(({ slot }) => `${layout.fullName}-${deploymentOf(slot)}`),
    subject: "stop timeout",
    setting: `stop-timeout=${seconds}`,
    fields: graceFields(seconds),
    podField: { path: "terminationGracePeriodSeconds", yaml: String(seconds) },
    why: `sets the grace period, which the chart leaves at ${chartSeconds} seconds`,
  }));
}

/** Without a delay, a proxy closes its port while the Service still sends it connections. */
function drainPatches({ client, deployment, fullName }: Installation): readonly WantedPatch[] {
  if (deployment.mode === "standalone") return [];
  const { role } = client.component;
  return [
    {
      deployments: [`${fullName}-${role}`],
      subject: "delay before the stop",
      setting: `stop-delay=${drainSeconds}`,
      fields: drainFields(role),
      podField: {
        path: "containers/0/lifecycle",
        yaml: `{ preStop: { exec: { command: [sleep, "${drainSeconds}"] } } }`,
      },
      why: "keeps requests from failing while a proxy shuts down",
    },
  ];
}
