/** Reads the volumes of a container, which manifests, Helm values and the operator's resource write alike. */

import { normalPath } from "../../base/text/posix-paths.ts";
import { type Layer, mountedLayers } from "../cluster/settings.ts";
import { layerOfText } from "../cluster/settings-files.ts";
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../node.ts";
import type { Mounted } from "../paths.ts";
import { joined, known, unknown, type Value } from "../value.ts";
import type { Mount, Workload } from "../view.ts";
import { dataOf, type Manifests, objectTitled } from "./manifests.ts";
import { knownAt } from "./objects.ts";

/** What is mounted, without the place in the container. */
export type Source = Omit<Mount, "path">;

/** A volume that is lost with its pod. */
export const temporary: Source = { kind: "none", source: known("") };

/** `spec` is that of the PersistentVolumeClaim, if the files have it. */
export function claimOf(name: Value, spec: YamlNode | undefined): Source {
  const size = knownAt(spec, "resources", "requests", "storage");
  return { kind: "claim", source: name, size, storageClass: knownAt(spec, "storageClassName") };
}

/** Joins each item of `volumeMounts` with its volume. `claims` are the `volumeClaimTemplates`, by their names. */
export function mountsOf(
  volumeMounts: readonly YamlNode[],
  volumes: readonly YamlNode[],
  manifests: Manifests,
  claims: ReadonlyMap<string | undefined, Source> = new Map(),
): readonly Mount[] {
  return volumeMounts.flatMap((node): Mount[] => {
    const name = textAt(node, "name");
    const volume = volumes.find((candidate) => textAt(candidate, "name") === name);
    const mount = {
      ...(claims.get(name) ?? sourceOf(volume, node, manifests)),
      path: normalPath(textAt(node, "mountPath") ?? ""),
      subPath: textAt(node, "subPath") || textAt(node, "subPathExpr"),
      isReadOnly: flagAt(node, "readOnly"),
      at: get(node, "mountPath")?.at,
    };
    const items = itemsAt(get(volume, "configMap") ?? get(volume, "secret"), "items");
    return items.length === 0 ? [mount] : items.flatMap((item) => mountOfKey(mount, item) ?? []);
  });
}

/** An item such as `{ key: mine.yaml, path: user.yaml }` shows one key of a ConfigMap or Secret under another name. */
function mountOfKey(mount: Mount, item: YamlNode): Mount | undefined {
  const [file, key] = [textAt(item, "path"), textAt(item, "key")];
  if (mount.subPath === undefined) return { ...mount, path: `${mount.path}/${file}`, subPath: key };
  // With `subPath`, the container gets only the file of that name.
  return mount.subPath === file ? { ...mount, subPath: key } : undefined;
}

function sourceOf(volume: YamlNode | undefined, mount: YamlNode, manifests: Manifests): Source {
  if (volume === undefined) {
    const name = textAt(mount, "name");
    const why =
      name === undefined ? "a volume mount has no name" : `the volume ${name} is not defined`;
    return { kind: "volume", source: unknown(why, mount.at) };
  }
  // A volume has its name and one more key, which is its type. Without that key, it is an emptyDir.
  const [type = "emptyDir", node] = entriesAt(volume).find(([key]) => key !== "name") ?? [];
  const named = (key: string) => knownAt(node, key) ?? known("");
  switch (type) {
    case "emptyDir":
      return temporary;
    case "ephemeral": {
      const { size } = claimOf(temporary.source, get(node, "volumeClaimTemplate", "spec"));
      return { ...temporary, size };
    }
    case "configMap":
      return { kind: "file", source: joined(["ConfigMap ", named("name")]) };
    case "secret":
      return { kind: "file", source: joined(["Secret ", named("secretName")]) };
    case "projected":
    case "downwardAPI":
      return { kind: "file", source: known(`the content of the ${type} volume`, volume.at) };
    case "hostPath":
      return { kind: "folder", source: known(normalPath(named("path").text), named("path").at) };
    case "persistentVolumeClaim": {
      const claim = objectTitled(manifests, `PersistentVolumeClaim ${named("claimName").text}`);
      return {
        ...claimOf(named("claimName"), get(claim, "spec")),
        isExternal: claim === undefined,
      };
    }
    default:
      // Such as `nfs` or `csi`. Two of these are the same place if all their fields are.
      return { kind: "volume", source: known(`${type} ${JSON.stringify(node?.value)}`, volume.at) };
  }
}

/** The settings in a mounted file of Milvus. Undefined if its ConfigMap or Secret has no such file. */
export function readMounted({ mount, below }: Mounted, manifests: Manifests): Layer | undefined {
  if (mount.kind !== "file")
    return unknown(`the contents of ${mount.path} are only known at run time`, mount.at);
  const data = dataOf(manifests, mount.source.text);
  if (data === undefined)
    return unknown(`${mount.source.text} is not in the files`, mount.source.at, {
      kind: "missing",
      subject: mount.source.text,
    });
  const file = data.get(below);
  return file && layerOfText(file);
}

/**
 * The configuration files of a role, the weakest first: a mounted milvus.yaml, then what the chart or the operator
 * writes, then the other mounted files.
 */
export function withMounted(
  installed: readonly Layer[],
  role: Workload,
  version: string,
  manifests: Manifests,
): readonly Layer[] {
  const [base = [], ...others] = mountedLayers(role, version, (file) =>
    readMounted(file, manifests),
  );
  return [base, ...installed, ...others];
}
