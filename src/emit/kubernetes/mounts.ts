/** `mount` on Kubernetes: a volume for each ConfigMap or Secret, which the user creates. */
import type { Component, Deployment, Mount } from "../../model/schema.ts";
import { contentHash } from "../../text/hash.ts";
import { uniqueBy } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import type { Yaml } from "../artifact.ts";
import type { SharedLimits } from "./codes.ts";

/** The volumes are named after their paths, so that the chart can join a role's own list with that of all roles. */
export function mountVolumes(all: readonly Mount[] = []): { volumes: Yaml[]; mounts: Yaml[] } {
  const named = all.flatMap(({ path, object }) =>
    object === undefined ? [] : [{ name: `mount-${contentHash(path).slice(0, 8)}`, path, object }],
  );
  return {
    volumes: named.map(({ name, object: { kind, name: source, key } }) => {
      // With `items`, a missing key keeps the pod from starting. `subPath` alone would mount an empty folder.
      const items = key === undefined ? undefined : [{ key, path: key }];
      return kind === "secret"
        ? { name, secret: { secretName: source, items } }
        : { name, configMap: { name: source, items } };
    }),
    mounts: named.map(({ name, path, object }) => ({
      name,
      mountPath: path,
      subPath: object.key,
      readOnly: true,
    })),
  };
}

/** What the chart and the operator mount into each pod of Milvus. */
const installerFolders: Readonly<Record<string, readonly string[]>> = {
  helm: ["/milvus/tools"],
  operator: ["/milvus/tools", "/milvus/configs/operator"],
};

export function checkMounts(
  { components }: Deployment,
  target: string,
  { unsupported }: SharedLimits,
): void {
  const help = "Add `configmap NAME` or `secret NAME` to the block of `mount`.";
  for (const { name, mounts = [] } of components)
    for (const { path, object } of mounts) {
      const at = ["components", name, "mounts", path] as const;
      if (object === undefined) unsupported("mount", at, { path }, help);
      else if (installerFolders[target]?.includes(path))
        unsupported(
          "mounted",
          at,
          { path },
          'Mount it at a path of its own, such as "/milvus/dicts".',
        );
    }
}

/** Header lines with the command that creates each ConfigMap and Secret. */
export function mountLines(components: readonly Component[], namespace: string): readonly string[] {
  const all = uniqueBy(
    components.flatMap(({ mounts = [] }) => mounts),
    ({ path, object }) => JSON.stringify([path, object]),
  );
  const objects = uniqueBy(
    all.flatMap(({ object }) => object ?? []),
    ({ kind, name }) => `${kind} ${name}`,
  );
  return objects.flatMap(({ kind, name }) => {
    const own = all.filter(({ object }) => object?.kind === kind && object.name === name);
    const files = own.map(({ from, object }) => {
      const key = object?.key;
      return `--from-file=${key === undefined ? "" : `${key}=`}${shellWord(from ?? key ?? "FOLDER")}`;
    });
    const [title, words] = kind === "secret" ? ["Secret", "secret generic"] : ["ConfigMap", kind];
    return [
      `Required: ${title} ${name} (mounted at ${own.map(({ path }) => path).join(", ")}):`,
      `        kubectl --namespace ${namespace} create ${words} ${name} ${[...new Set(files)].join(" ")}`,
    ];
  });
}
