/** What a Compose service mounts, and the configuration files that arrive that way. */

import { normalPath } from "../../../base/text/posix-paths.ts";
import { backingOf } from "../../../ir/volume-options.ts";
import type { Layer } from "../../cluster/settings.ts";
import { layerOfFile, layerOfText } from "../../cluster/settings-files.ts";
import { flagAt, get, itemsAt, textAt, type YamlNode } from "../../node.ts";
import type { Mounted } from "../../paths.ts";
import { interpolate, splitAtColons } from "../../project/variables.ts";
import {
  currentText,
  joined,
  known,
  resolvedOf,
  symbolic,
  unknown,
  type Value,
} from "../../value.ts";
import type { Mount } from "../../view.ts";
import {
  baseOf,
  declared,
  environmentAt,
  interpolated,
  loadFile,
  type Project,
  valueAt,
} from "./project.ts";

/** Of two mounts at one path, the later one counts: that is how an override file moves a volume. */
export function mountsOf(service: YamlNode, project: Project): readonly Mount[] {
  const all = [
    ...itemsAt(service, "volumes").map((node) => volumeMount(node, project)),
    ...itemsAt(service, "tmpfs").map(({ value, at }): Mount => {
      return { path: String(value).replace(/:.*/, ""), kind: "none", source: known(""), at };
    }),
    ...["configs", "secrets"]
      .flatMap((section) => itemsAt(service, section))
      .map((node): Mount => {
        const name = textAt(node) ?? textAt(node, "source") ?? "";
        const path = currentText(valueAt(project, node, "target")) || `/${name}`;
        return { path, kind: "file", source: known(name, node.at), isReadOnly: true, at: node.at };
      }),
  ].map((mount) => ({ ...mount, path: normalPath(mount.path) }));
  return [...new Map(all.map((mount) => [mount.path, mount])).values()];
}

interface LongMount {
  readonly type?: string | undefined;
  readonly source: Value | undefined;
  readonly target: Value | undefined;
  readonly isReadOnly: boolean | undefined;
  readonly label?: string | undefined;
  /** Those of the short form, such as `ro` and `z`. */
  readonly modes?: readonly string[];
}

/** `docker compose config --no-interpolate` calls a path that starts with a variable a volume. */
export function isFolderMount({ type = "volume", source }: LongMount): boolean {
  const isPath = !/^(?:\w[\w.-]*)?$/.test(currentText(source));
  return type === "bind" || (type === "volume" && isPath);
}

export function longMount(node: YamlNode, project: Project): LongMount {
  const text = textAt(node);
  if (text === undefined) {
    const [source, target] = [valueAt(project, node, "source"), valueAt(project, node, "target")];
    return {
      type: textAt(node, "type"),
      source,
      target,
      isReadOnly: flagAt(node, "read_only"),
      label: textAt(node, "bind", "selinux"),
    };
  }
  let parts = splitAtColons(text);
  // One variable can hold both sides.
  if (parts.length === 1) parts = splitAtColons(currentText(valueAt(project, node)));
  // Compose takes any single letter for a Windows drive, also if a volume has that name.
  if (/^[A-Za-z]:/.test(text)) parts.splice(0, 2, `${parts[0]}:${parts[1]}`);
  const [source, target, mode] = parts.map((part) => interpolated(project, part, node.at));
  if (target === undefined) return { source: undefined, target: source, isReadOnly: false };
  const modes = currentText(mode).split(",");
  const label = modes.find((one) => one === "z" || one === "Z");
  return { source, target, isReadOnly: modes.includes("ro"), label, modes };
}

function volumeMount(node: YamlNode, project: Project): Mount {
  const { type, source, target, isReadOnly, label } = longMount(node, project);
  const common = { path: currentText(target), isReadOnly, at: node.at };
  if (source === undefined || type === "tmpfs" || (type === "volume" && resolvedOf(source) === ""))
    return { ...common, kind: "none", source: known("") };
  const key = currentText(source);
  // `docker compose config --no-interpolate` calls a path that starts with a variable a volume.
  if (type === "bind" || !/^\w[\w.-]*$/.test(key))
    return {
      ...common,
      ...(label && { label }),
      kind: "folder",
      source: hostPath(source, baseOf(project, node)),
    };
  const { name, isExternal } = declared(project, "volumes", key);
  const volume = get(project.root, "volumes", key);
  const option = (name: string) => valueAt(project, volume, "driver_opts", name);
  const device = { ...(option("device") ?? known("")), at: node.at };
  const base = (project.given.folder ?? "") + baseOf(project, get(volume, "driver_opts", "device"));
  const backing = backingOf(textAt(volume, "driver"), {
    type: currentText(option("type")),
    o: currentText(option("o")),
    device: bindsFolder(volume)
      ? hostPath(known(currentText(device)), base).text
      : currentText(device),
  });
  if (backing.kind === "memory") return { ...common, kind: "none", source: known("") };

  const subPath = valueAt(project, node, "volume", "subpath")?.text;
  return {
    ...common,
    kind: "volume",
    source: { ...name, at: node.at },
    isExternal,
    subPath,
    backing: isExternal ? undefined : backing.text,
    ...(backing.kind !== "own" && { hasDevice: true }),
    ...(backing.kind === "folder" && { folder: hostPath(device, base) }),
  };
}

/** Whether Compose takes the volume's `device` for a path from its file (compose-go paths/resolve.go). */
export function bindsFolder(volume: YamlNode | undefined): boolean {
  return textAt(volume, "driver") === "local" && textAt(volume, "driver_opts", "o") === "bind";
}

/** Normalizes a path of the host, and puts `folder` before it if it is relative, also in `${DATA:-./data}`. */
export function hostPath(path: Value, folder: string): Value {
  const rebased = (text: string) => {
    const plain = /^(?:\.+|[A-Za-z]:)\\/.test(text) ? text.replaceAll("\\", "/") : text;
    return normalPath(/^(?:[/~]|[A-Za-z]:)/.test(plain) ? plain : folder + plain);
  };
  if (path.kind !== "symbolic")
    return path.kind === "known" ? known(rebased(path.text), path.at) : path;
  const pieces = path.parts.map((part, index) => {
    const next = path.parts[index + 1];
    if (typeof part === "string") {
      if (index === 0) return rebased(`${part}x`).slice(0, -1);
      return part.replace(/\/(?:\.?\/)+/g, "/").replace(/\/$/, next === undefined ? "" : "/");
    }
    const isWhole = index === 0 && (next === undefined || String(next).startsWith("/"));
    if (!isWhole || part.kind !== "variable" || !part.argument?.text) return symbolic(part);
    return symbolic({ ...part, argument: hostPath(part.argument, folder) });
  });
  const resolved = resolvedOf(path);
  return {
    ...path,
    ...joined(pieces, path.at),
    kind: "symbolic",
    resolved: resolved && rebased(resolved),
  };
}

export function readMounted({ mount, below }: Mounted, project: Project): Layer | undefined {
  const { kind, source, path, at } = mount;
  if (kind === "none") return [];
  if (kind === "volume") return unknown(`${path} is in the volume ${source.text}`, at);
  const config =
    kind === "file"
      ? (get(project.root, "configs", source.text) ?? get(project.root, "secrets", source.text))
      : undefined;
  const content = get(config, "content");
  if (content !== undefined) {
    const layer = layerOfText(content);
    if ("why" in layer) return layer;
    return layer.map((one) => ({
      ...one,
      value: interpolate(one.value.text, one.value.at, environmentAt(project, content.at)),
    }));
  }
  const name =
    kind === "file" ? valueAt(project, config, "file") : joined([source, below && `/${below}`]);
  if (name === undefined) return unknown(`the config ${source.text} is not in the files`, at);
  const base = baseOf(project, get(config, "file"));
  const file = loadFile(project.root.at.source, project.given, base ? hostPath(name, base) : name);
  if (!("why" in file)) return layerOfFile(file);
  return file.isMissing && below !== "" ? undefined : file;
}
