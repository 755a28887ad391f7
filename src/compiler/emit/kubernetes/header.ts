/** Header comments of all Kubernetes targets. */
import { gitOpsNames, gitOpsOf, gitOpsTitle } from "../../model/gitops.ts";
import { restoreFileName } from "../../model/schedule.ts";
import { copyName, restoreLines } from "../drill.ts";
import { allowedLines, noticeLines } from "../header.ts";
import { type Layout, printKubectl } from "./layout.ts";
import { listRequiredObjects } from "./requirements.ts";

const changeLine =
  "Change: edit the cluster file and run `milvusc apply`. It detects changes that would cut Milvus off from its " +
  "data, as do `milvusc build --out` and `milvusc diff`.";

/** Returns the line for formats whose clusters keep no record of where the data is. */
export function changeLines({ deployment, target }: Layout): readonly string[] {
  return gitOpsOf(deployment, target) ? [] : [changeLine];
}

/** Returns the lines above the commands that install the files, if a tool does that. */
export function gitOpsLines({ deployment, target }: Layout): readonly string[] {
  const tool = gitOpsOf(deployment, target)?.tool;
  if (tool === undefined) return [];

  return [
    gitOpsTitle + tool,
    "Change: edit the cluster file, run `milvusc build`, then commit and push. " +
      `${gitOpsNames[tool]} installs this folder,`,
    "        so you don't need to run the install commands below. See `milvusc explain gitops`.",
  ];
}

/** Header lines that list required Secrets, suppressed warnings, backup commands and a status command. */
export function instructions(layout: Layout, what = "pods"): readonly string[] {
  const { deployment } = layout;
  return [
    ...listRequiredObjects(layout).flatMap(({ title, explanation, lines }) => [
      `Required: ${title} ${explanation}`,
      ...lines.map((line) => `        ${line}`),
    ]),
    ...noticeLines(deployment),
    ...allowedLines(deployment),
    ...backupLines(layout),
    lookLine(layout, what),
  ];
}

/** Returns the line with the command that shows the state of the cluster. */
export function lookLine(layout: Layout, what = "pods"): string {
  return `Status: ${printKubectl(layout)} get ${what}`;
}

/** Says for which names backups verify the certificate of Milvus: `services`, unless there is an alias. */
export function certificateLines(
  { deployment, client }: Layout,
  services: readonly string[],
): readonly string[] {
  if (deployment.tls === "off" || deployment.backup === undefined) return [];
  const [names = `${services.join(" and ")}, or for an \`alias\` that you add`] =
    client.component.aliases;
  return [`Required: backups need a Milvus certificate that is valid for ${names}.`];
}

function backupLines(layout: Layout): readonly string[] {
  const { deployment, target, namespace } = layout;
  return deployment.components.flatMap(({ name, schedule, cloudIdentity }) => {
    if (schedule === undefined) return [];
    const copy = copyName(deployment);
    return [
      `Backup now: ${printKubectl(layout)} create job ${name}-now --from=cronjob/${name}`,
      ...restoreLines(deployment, target, (backup) => `sh ${restoreFileName} ${backup}`),
      ...(cloudIdentity
        ? [
            `        The cloud identity must also trust the ServiceAccount ${namespace}/${name},`,
            `        and the ServiceAccounts in namespace "${copy}".`,
          ]
        : []),
    ];
  });
}
