/** What a user does after a build for Kubernetes: only what `milvusc apply` can't do, and then that command. */

import { pathWord } from "../../../src/base/text/shell.ts";
import type { Written } from "../../../src/compiler/target.ts";
import { type GitOpsTool, gitOpsNames, gitOpsOf, gitOpsTitle } from "../../../src/ir/gitops.ts";
import { type InstallStep, printAction, printSteps, stepsPath, wideLabel } from "../steps.ts";
import { connectLines, listAllSteps, type Setup } from "./header.ts";
import type { Layout } from "./layout.ts";
import { listFirstSteps, listRequiredObjects, namespaceSteps } from "./requirements.ts";

/** Returns the lines below `Next:`. */
export function kubernetesSteps(written: Written, layout: Layout, setup: Setup): readonly string[] {
  const { isFirst, hasNewAddress, installedBy } = written;
  if (installedBy) return gitOpsSteps(installedBy, written, layout, setup);

  const steps = isFirst
    ? listAllSteps(layout, setup).filter(({ isShared }) => !(isShared && written.isSetUpKnown))
    : selectChangeSteps(setup.steps, written, layout);
  const connect = isFirst || hasNewAddress ? printConnect(layout, setup) : [];
  const print = (some: readonly InstallStep[]) => printSteps(some, layout.context, wideLabel);
  const manual = print(steps.filter(({ isManual }) => isManual));
  const file = stepsPath(written.folder);

  if (written.applyCommand !== undefined) {
    const hasOtherWay = steps.some(({ label, isManual }) => label === "Start" && !isManual);
    return [
      ...manual,
      ...printLabelled("Note:", (isFirst && setup.caution) || []),
      `Run:      ${written.applyCommand}`,
      ...connect,
      ...(hasOtherWay ? [`By hand:  see ${file}`] : []),
    ];
  }
  if (isFirst) return [`Start:    follow the steps in ${file}`, ...connect];

  const { folder } = written;
  const enter = folder === "." || steps.length === 0 ? [] : [`First:    cd ${pathWord(folder)}`];
  return [...enter, ...print(steps), ...connect];
}

function printConnect(layout: Layout, setup: Setup): readonly string[] {
  return printLabelled("Connect:", connectLines(layout, setup));
}

function printLabelled(label: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, index) => (index === 0 ? label : "").padEnd(wideLabel) + line);
}

/** `apply` does not run, so the user also creates the Secrets that it would generate. */
function gitOpsSteps(
  tool: GitOpsTool,
  written: Written,
  layout: Layout,
  setup: Setup,
): readonly string[] {
  const { isFirst, earlierText, folder, needsStep, hasNewAddress } = written;
  const { deployment, target, context } = layout;
  const isNew = (text: string) => !earlierText?.includes(text);
  const required = listNewObjects(layout, written);
  const manual = setup.steps.filter(
    ({ isManual, label, action }) =>
      isManual && label !== "Once" && isNew(printAction(action, context)),
  );

  const [name, manualPage] = [gitOpsNames[tool], "`milvusc explain gitops`"];
  const isWritten = gitOpsOf(deployment, target) !== undefined;
  const setUp = isWritten
    ? `Once:     point ${name} at the folder ${pathWord(folder)} (see ${manualPage}).`
    : `Note:     ${name} installs these files. To generate them for it, add \`gitops ${tool}\` to the \`target\` ` +
      `block (see ${manualPage}).`;
  return [
    ...printSteps([...listFirstSteps(layout, required), ...manual], context, wideLabel),
    ...(isNew(gitOpsTitle + tool) ? [setUp] : []),
    ...(isFirst || hasNewAddress ? printConnect(layout, setup) : []),
    ...(needsStep
      ? [
          `Before:   merging isn't enough to apply this change. See ${manualPage} for the steps in ${name}.`,
        ]
      : []),
    "Then:     commit and push",
  ];
}

/** Returns the Secrets and ConfigMaps that the earlier build did not ask for. */
function listNewObjects(layout: Layout, { earlierText }: Written) {
  return listRequiredObjects(layout).filter(({ title }) => !earlierText?.includes(`${title} `));
}

/** Returns the first steps in short, for the file on standard output. That file has no Namespace. */
export function prerequisiteLines(layout: Layout): readonly string[] {
  const titles = listRequiredObjects(layout).map(({ title }) => title);
  const creation = `Create: ${titles.join(", ")}. You'll find the commands in the comments at the end of the output.`;
  return [
    ...printSteps(namespaceSteps(layout), layout.context),
    ...(titles.length === 0 ? [] : [creation]),
  ];
}

/** The commands that apply the changed files, and each one-time step that the earlier build did not have. */
function selectChangeSteps(
  steps: readonly InstallStep[],
  written: Written,
  layout: Layout,
): readonly InstallStep[] {
  const { isRoutineChange, changedFiles, earlierText } = written;
  if (earlierText === undefined) return [];

  const needed = steps.filter(({ label, action, file }) => {
    if (label === "Start") return isRoutineChange;
    if (file !== undefined) return isRoutineChange && changedFiles.includes(file);
    return !earlierText.includes(printAction(action, layout.context));
  });
  return [...listFirstSteps(layout, listNewObjects(layout, written)), ...needed];
}
