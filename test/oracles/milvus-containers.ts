/** The environment and files of the Milvus processes in emitted files. */

import { basename } from "node:path";
import type { Resolved } from "../../src/ir/origins.ts";
import { composeText, interpolated, readCompose } from "../generator/compose-file.ts";
import { manifests, type Tree } from "../targets/k8s/manifests.ts";
import type { Container } from "./milvus-config-tool.ts";

const folder = "/milvus/configs/";

export function composeContainers(one: Resolved): readonly Container[] {
  const { services, configs = {} } = readCompose(composeText(one), "1.1") as Tree;
  return Object.values<Tree>(services).flatMap(({ command, environment = {}, configs: mounted }) =>
    containerOf(
      command,
      Object.entries(environment).map(([name, value]) => [name, interpolated(String(value))]),
      (mounted ?? []).map(({ source, target }: Tree) => [
        target,
        interpolated(configs[source].content),
      ]),
    ),
  );
}

export function kubernetesContainers(one: Resolved): readonly Container[] {
  const objects = manifests(one);
  return objects.flatMap(({ spec }) => {
    const { containers = [], volumes = [] } = spec?.template?.spec ?? {};
    return containers.flatMap(({ command = [], args = [], env = [], volumeMounts = [] }: Tree) =>
      containerOf(
        [...command, ...args],
        variablesOf(env),
        volumeMounts.flatMap(({ name, mountPath, subPath }: Tree) => {
          const map = volumes.find((volume: Tree) => volume.name === name)?.configMap?.name;
          const found = objects.find(
            ({ kind, metadata }) => kind === "ConfigMap" && metadata.name === map,
          );
          return found === undefined ? [] : [[mountPath, found.data[subPath]]];
        }),
      ),
    );
  });
}

/** Empty if the command does not run Milvus. */
function containerOf(
  command: readonly string[] | undefined,
  variables: readonly (readonly [string, string])[],
  files: readonly (readonly [string, string])[],
): readonly Container[] {
  // If Milvus has to sync its folders, a script starts it.
  const [, role] = /\bmilvus run (\w+)/.exec(command?.join(" ") ?? "") ?? [];
  if (role === undefined) return [];
  // Milvus sets this variable itself before it reads its configuration.
  const mode = role === "standalone" ? { DEPLOY_MODE: "STANDALONE" } : {};
  const inFolder = files.filter(([path]) => path.startsWith(folder));
  return [
    {
      variables: { ...Object.fromEntries(variables), ...mode },
      files: Object.fromEntries(inFolder.map(([path, text]) => [basename(path), text])),
    },
  ];
}

/** The variables of a container. Replaces `$(NAME)` by the value of an earlier variable, and `$$` by a dollar sign. */
function variablesOf(list: readonly Tree[]): readonly (readonly [string, string])[] {
  const found = new Map<string, string>();
  for (const { name, value = "", valueFrom } of list) {
    const text = value.replace(/\$\$|\$\(([^)]+)\)/g, (whole: string, other?: string) =>
      other === undefined ? "$" : (found.get(other) ?? whole),
    );
    found.set(name, valueFrom === undefined ? text : JSON.stringify(valueFrom));
  }
  return [...found];
}
