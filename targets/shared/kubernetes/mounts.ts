/** `mount` on Kubernetes: a volume for each ConfigMap or Secret, which the user creates. */

import { contentHash } from "../../../src/base/text/hash.ts";
import type { Yaml } from "../../../src/compiler/artifact.ts";
import type { Deployment, Mount } from "../../../src/ir/schema.ts";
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

/** The end of a path that is hardly meant as a folder, unlike `conf.d`. */
const fileName =
  /[\w.-]+\.(?:txt|dict?|utf8|csv|json|ya?ml|toml|xml|ini|conf|cfg|properties|pem|crt|key|keytab|so|sh)$/i;

function sourceHelp(file: string | undefined): string {
  return file === undefined
    ? "Add `configmap NAME` or `secret NAME` to the `mount` block. To mount a single file, put its key after NAME."
    : `Add \`configmap NAME "${file}"\` or \`secret NAME "${file}"\` to the \`mount\` block.`;
}

export function checkMounts(
  { components }: Deployment,
  target: string,
  { unsupported, dropped }: SharedLimits,
): void {
  for (const { name, mounts = [] } of components)
    for (const { path, object } of mounts) {
      const at = ["components", name, "mounts", path] as const;
      const file = fileName.exec(path)?.[0];
      if (object === undefined) unsupported("mount", at, { path }, sourceHelp(file));
      else if (object.key === undefined && file !== undefined) {
        const help = `To mount a single file, specify its key: \`${object.kind} ${object.name} "${file}"\`.`;
        dropped("mountedFolder", at, { path }, help);
      } else if (installerFolders[target]?.includes(path))
        unsupported(
          "mounted",
          at,
          { path },
          'Mount your files at a different path, such as "/milvus/dicts".',
        );
    }
}
