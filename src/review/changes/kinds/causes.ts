/**
 * Guesses which statements of a program caused a difference in the emitted files, so that a message can point at a
 * line. A statement is identified by its path in the compiled program (the IR).
 */

import type { IrPath } from "../../../ir/origins.ts";
import { fieldLabels } from "../field-labels.ts";

/**
 * Maps the label of a difference to the IR paths that can cause it. `name` is the component. A path whose last part is
 * empty or ends in `:` is a prefix: see `FoundChange.causes`.
 */
const pathsByLabel: readonly (readonly [
  label: RegExp | string,
  paths: (name: string) => readonly IrPath[],
])[] = [
  [
    /^image$|^tag$|^repository$/,
    (name) => [["components", name, "image"], ["milvusVersion"], ["registries", ""]],
  ],
  [/^memory$/, (name) => [["components", name, "requirements", "memory"]]],
  [/^cpus?$/, (name) => [["components", name, "requirements", "cpu"]]],
  [/^(?:volumes|size|storage|disk)$/i, (name) => [["components", name, "volumes"]]],
  [/^label\b/, (name) => [name, "all"].map((word) => ["targets", "compose", `label:${word}:`])],
  [fieldLabels.initContainers, (name) => [["startDependencies", name]]],
  [/^ports$/, () => [["publications", ""]]],
  [/^networks$/, () => [["networks", ""]]],
  [/^logging$|^max-/, (name) => [["components", name, "logging"]]],
  [/^POD_NAME$|^LOG_FILE_|^log-files$/, () => [["logFiles"]]],
  [/^HEAL_/, (name) => [["components", name, "heals"]]],
  [fieldLabels.stopTimeout, (name) => [["components", name, "stopSeconds"]]],
  [fieldLabels.healthCheck, (name) => [["components", name, "health"]]],
  [/^(?:mounts|volumes)$/, (name) => [["components", name, "mounts", ""]]],
  [/gpu|^devices$/, (name) => [["components", name, "requirements", "gpu"]]],
  [/^LOCAL_STORAGE_SIZE$/, (name) => [["components", name, "volumes"]]],
  [/^COMMON_SECURITY_TLSMODE$|^TLS_/, () => [["tls"]]],
  [/DEFAULTROOTPASSWORD/, () => [["authorization", "root"]]],
  [/AUTHORIZATION/, () => [["authorization"]]],
  [/ETCD/, () => [["dependencies", "metadata"]]],
  [/^MINIO_\w*(?:KEY|USER|PASSWORD)/, () => [["dependencies", "objects", "credentials"]]],
  [/^MINIO_|STORAGETYPE/, () => [["dependencies", "objects"]]],
  [/^MQ_|KAFKA|PULSAR|WOODPECKER/, () => [["dependencies", "queue"]]],
];

/** The possible causes, most likely first. `changedLabels` says what differs, such as `["memory", "LOG_LEVEL"]`. */
export function causesOf(component: string, changedLabels: readonly string[]): readonly IrPath[] {
  return changedLabels.flatMap((label): readonly IrPath[] => [
    ["components", component, "variables", label],
    ...pathsByLabel.flatMap(([pattern, paths]) =>
      (typeof pattern === "string" ? pattern === label : pattern.test(label))
        ? paths(component)
        : [],
    ),
  ]);
}
