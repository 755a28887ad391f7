/** What a user does after a build for Kubernetes. The steps are those in the header of the main file. */

import { uniqueBy } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { type GitOpsTool, gitOpsNames, gitOpsOf, gitOpsTitle } from "../../model/gitops.ts";
import type { ReachTable } from "../../model/reach.ts";
import { admissionAdvice, clientsText, loginText, outboundText } from "../reach/lines.ts";
import { type InstallStep, printAction, printSteps } from "../steps.ts";
import type { Written } from "../target.ts";
import { lookLine } from "./header.ts";
import { type Layout, printKubectl } from "./layout.ts";
import { listFirstSteps, listRequiredObjects, namespaceSteps } from "./requirements.ts";
import { waitLines } from "./waiting.ts";

interface Installation {
  readonly mainFile: string;
  readonly steps: readonly InstallStep[];
  /** The Service that applications connect to. */
  readonly service: string;
  /** The words of kubectl commands that return when Milvus is ready. A port forward fails before that. */
  readonly waits: readonly string[];
  /** What `kubectl get` shows the state with, if not the pods. */
  readonly status?: string;
  readonly table: ReachTable;
}

/** Returns the lines below `Next:`: what only the user can do, `milvusc apply`, and its steps as plain commands. */
export function kubernetesSteps(
  written: Written,
  layout: Layout,
  installation: Installation,
): readonly string[] {
  const { isFirst, isSetUpKnown, installedBy } = written;
  if (installedBy) return gitOpsSteps(installedBy, written, layout, installation);

  const { steps, waits, status, table } = installation;
  if (!isFirst) {
    const creations = written.earlierText === undefined ? [] : listNewObjects(layout, written);
    const changeSteps = [
      ...listFirstSteps(layout, creations),
      ...selectChangeSteps(steps, written, layout),
    ];
    const connect = written.hasNewAddress ? connectLines(layout, installation).slice(0, 1) : [];
    return [...printChoices(changeSteps, written, layout), ...connect];
  }

  // The steps of the operator create the namespace too.
  const allSteps = uniqueBy(
    [...listFirstSteps(layout), ...(isSetUpKnown ? withoutSetUp(installation) : steps)],
    ({ action }) => printAction(action, layout.context),
  );
  const connect = connectLines(layout, installation);
  if (isSetUpKnown) return [...printChoices(allSteps, written, layout), ...connect.slice(0, 1)];

  const outbound = outboundText(table, layout.deployment);
  return [
    ...printChoices(allSteps, written, layout, waitLines(layout, waits)),
    ...connect,
    ...(outbound === undefined ? [] : [`Note:   ${outbound}`]),
    lookLine(layout, status),
  ];
}

/** `apply` does not run, so the user also creates the Secrets that it would generate. */
function gitOpsSteps(
  tool: GitOpsTool,
  written: Written,
  layout: Layout,
  installation: Installation,
): readonly string[] {
  const { isFirst, earlierText, folder, needsStep, hasNewAddress } = written;
  const { deployment, target, context } = layout;
  const isNew = (text: string) => !earlierText?.includes(text);
  const required = listNewObjects(layout, written);
  const manual = installation.steps.filter(
    ({ isManual, label, action }) =>
      isManual && label !== "Once" && isNew(printAction(action, context)),
  );

  const [name, manualPage] = [gitOpsNames[tool], "`milvusc explain gitops`"];
  const isWritten = gitOpsOf(deployment, target) !== undefined;
  const setUp = isWritten
    ? `Once:   point ${name} at the folder ${pathWord(folder)} (see ${manualPage}).`
    : `Note:   ${name} installs these files. To generate them for it, add \`gitops ${tool}\` to the \`target\` ` +
      `block (see ${manualPage}).`;
  return [
    ...printSteps([...listFirstSteps(layout, required), ...manual], context),
    ...(isNew(gitOpsTitle + tool) ? [setUp] : []),
    ...(isFirst || hasNewAddress ? connectLines(layout, installation) : []),
    ...(needsStep
      ? [
          `Before: merging isn't enough to apply this change. See ${manualPage} for the steps in ${name}.`,
        ]
      : []),
    "Then:   commit and push",
  ];
}

/** Returns the Secrets and ConfigMaps that the header of the earlier build did not ask for. */
function listNewObjects(layout: Layout, { earlierText }: Written) {
  return listRequiredObjects(layout).filter(({ title }) => !earlierText?.includes(`${title} `));
}

/** Returns the first steps in short, for the file on standard output. That file has no Namespace. */
export function prerequisiteLines(layout: Layout): readonly string[] {
  const titles = listRequiredObjects(layout).map(({ title }) => title);
  const creation = `Create: ${titles.join(", ")}. You'll find the commands in the comments at the top of the output.`;
  return [
    ...printSteps(namespaceSteps(layout), layout.context),
    ...(titles.length === 0 ? [] : [creation]),
  ];
}

function printChoices(
  steps: readonly InstallStep[],
  { folder, applyCommand }: Written,
  { context }: Layout,
  waits: readonly string[] = [],
): readonly string[] {
  const enter = folder === "." || steps.length === 0 ? [] : [`First:  cd ${pathWord(folder)}`];
  if (applyCommand === undefined) return [...enter, ...printSteps(steps, context), ...waits];

  const manual = steps.filter(({ isManual }) => isManual);
  const commands = steps.filter(({ isManual }) => !isManual);
  const lines = [...printSteps(manual, context), `Run:    ${applyCommand}`];
  if (!commands.some(({ label }) => label === "Start")) return lines;

  const plain = [...enter, ...printSteps(commands, context), ...waits];
  return [...lines, "By hand:", ...plain.map((line) => `  ${line}`)];
}

function withoutSetUp({ steps, mainFile }: Installation): readonly InstallStep[] {
  const own = steps.filter(({ label, isShared }) => !isShared && label !== "Then");
  if (!steps.some(({ label }) => label === "Then")) return own;
  return [
    ...own,
    {
      label: "Then",
      action: `run each \`kubectl patch\` command listed at the top of ${mainFile}.`,
    },
  ];
}

/** The commands that apply the changed files, and each one-time step that the earlier header did not have. */
function selectChangeSteps(
  steps: readonly InstallStep[],
  { isRoutineChange, changedFiles, earlierText }: Written,
  { context }: Layout,
): readonly InstallStep[] {
  if (earlierText === undefined) return [];
  return steps.filter(({ label, action, file }) => {
    if (label === "Start") return isRoutineChange;
    if (file !== undefined) return isRoutineChange && changedFiles.includes(file);
    return !earlierText.includes(printAction(action, context));
  });
}

function connectLines(layout: Layout, { service, table }: Installation): readonly string[] {
  const { deployment, namespace, client } = layout;
  const clients = clientsText(table);
  const expose = `add \`expose client ${client.port}\` to the cluster file`;
  if (clients === undefined)
    return [
      `Connect: clients can't connect, because no port is exposed. To let them in, ${expose}.`,
    ];

  const access = `${clients}, ${loginText(deployment)}`;
  if (service === "")
    return [`Connect: use a pod's IP address, ${access}. To get a Service, ${expose}.`];

  const address = `${deployment.tls === "off" ? "http" : "https"}://${service}.${namespace}:${client.port}`;
  const advice = admissionAdvice(table, deployment);
  return [
    `Connect: ${address}, ${access}`,
    ...(advice === undefined ? [] : [`         ${advice}`]),
    `         From your computer: ${printKubectl(layout)} port-forward service/${service} ${client.port}`,
  ];
}
