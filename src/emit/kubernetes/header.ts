/** Header comments of all Kubernetes targets. */
import type { Deployment } from "../../model/schema.ts";
import { allowedLines, restoreLines } from "../header.ts";
import type { Layout } from "./layout.ts";

/** A header line for formats that cannot check at startup whether Milvus finds its data. */
export const changeLine =
  "Change: run `milvusc diff` first. Nothing else warns you if Milvus would not find its data.";

/** Header lines that list required Secrets, suppressed warnings, backup commands and a status command. */
export function instructions(layout: Layout, what = "pods"): readonly string[] {
  const { deployment, namespace, options } = layout;
  return [
    ...options.pullSecrets.flatMap((name) => loginLines(name, namespace)),
    ...secretLines(deployment, namespace),
    ...allowedLines(deployment),
    ...backupLines(layout),
    `Look:   kubectl --namespace ${namespace} get ${what}`,
  ];
}

function backupLines({ deployment, target, namespace }: Layout): readonly string[] {
  const other = `${deployment.name}-new`;
  const settings = namespace === deployment.name ? [] : [`namespace ${other}`];
  return deployment.components.flatMap(({ name, schedule }) => {
    if (schedule === undefined) return [];
    const command =
      `kubectl --namespace ${other} create job restore --from=cronjob/${name} --dry-run=client -o yaml | ` +
      `kubectl set env --local -f - -o yaml RESTORE=${deployment.name}/BACKUP | kubectl create -f -`;
    return [
      `Backup now: kubectl --namespace ${namespace} create job ${name}-now --from=cronjob/${name}`,
      ...restoreLines(deployment, target, settings, command),
    ];
  });
}

/** Instructions for creating a pull secret. They reuse `docker login`, to keep the password out of the command. */
function loginLines(name: string, namespace: string): readonly string[] {
  return [
    `Required: Secret ${name} (login of the registry). Run \`docker login\` for the registry, then:`,
    `        kubectl --namespace ${namespace} create secret generic ${name} ` +
      "--type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=$HOME/.docker/config.json",
  ];
}

/**
 * Commands to create the required Secrets, whose values are never written to files. They read passwords from the
 * terminal, because arguments would be saved in the shell history.
 */
function secretLines({ secrets }: Deployment, namespace: string): readonly string[] {
  return secrets.flatMap(({ name, purpose, keys }) => {
    const create = `        kubectl --namespace ${namespace} create secret generic ${name}`;
    const exists = `Required: Secret ${name} (${purpose})`;
    if (keys.some(({ file }) => file))
      return [
        `${exists}:`,
        [create, ...keys.map(({ key }) => `--from-file=${key}=${key}`)].join(" "),
      ];
    return [
      `${exists}. Run this, enter the lines below it, then press Ctrl-D:`,
      `${create} --from-env-file=/dev/stdin`,
      ...keys.map(({ key, hint }) => `        ${key}=<${hint}>`),
    ];
  });
}
