/** Header comments of all Kubernetes targets. */
import { restoreFileName } from "../../model/schedule.ts";
import { copyName, restoreLines } from "../drill.ts";
import { allowedLines, noticeLines } from "../header.ts";
import { type Layout, printKubectl } from "./layout.ts";
import { listRequiredObjects } from "./requirements.ts";

/** A header line for formats that cannot check at startup whether Milvus finds its data. */
export const changeLine =
  "Change: edit the program, and run `milvusc apply`. Like `milvusc build --out` and `milvusc diff`, it finds a " +
  "change that would cut Milvus off from its data. Nothing in the cluster checks that.";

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
  return `Look:   ${printKubectl(layout)} get ${what}`;
}

/** Says for which names backups verify the certificate of Milvus: `services`, unless there is an alias. */
export function certificateLines(
  { deployment, client }: Layout,
  services: readonly string[],
): readonly string[] {
  if (deployment.tls === "off" || deployment.backup === undefined) return [];
  const [names = `${services.join(" and ")}, or for an \`alias\` that you add`] =
    client.component.aliases;
  return [`Required: for backups, a certificate that is valid for ${names}.`];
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
            `        and the ServiceAccounts of the namespace ${copy}.`,
          ]
        : []),
    ];
  });
}
