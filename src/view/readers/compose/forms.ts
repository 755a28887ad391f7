/** The kinds of values that have several spellings in a Compose file. canonical.ts says which field has which. */

import { type Fields, fieldsOf, listOf } from "../../../base/fields.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import { formatDuration, parseDuration } from "../../../ir/quantity.ts";
import { splitWords } from "../../cluster/commands.ts";
import {
  type Entry,
  entriesAt,
  flagAt,
  listNode,
  mapNode,
  textAt,
  type YamlNode,
} from "../../node.ts";
import { splitAtColons } from "../../project/variables.ts";
import { currentText, known } from "../../value.ts";
import { hostPath, isFolderMount, longMount } from "./mounts.ts";
import { baseOf, declared, type Project } from "./project.ts";

export interface Form {
  /** Runs before the files are merged. A malformed value stays as it is, to be reported. */
  readonly expand?: (node: YamlNode) => YamlNode;
  /** Runs on the merged files. In `value`, variables are filled in, and inner values are normalized or text. */
  readonly normalize?: (value: unknown, node: YamlNode, project: Project) => unknown;
  /** The user chooses the keys of this map, so each one counts. */
  readonly hasUserKeys?: true;
  /** In other fields, `false`, 0, `""`, `[]` and `{}` are the same as no value. */
  readonly countsIfEmpty?: true;
}

export const countsIfEmpty: Form = { countsIfEmpty: true };

/** Compose keeps the container if such a field changes (docker/compose pkg/compose/hash.go @5.3.1). */
export const unhashed: Form = { normalize: () => null };

/** Returns a form that converts text. It stays if `convert` returns undefined or NaN, as for an unset variable. */
function fromText(convert: (text: string, node: YamlNode, project: Project) => unknown): Form {
  return {
    normalize(value, node, project) {
      const converted = typeof value === "string" ? convert(value, node, project) : undefined;
      return converted === undefined || Number.isNaN(converted) ? value : converted;
    },
  };
}

export const flag = fromText((value, { at }) => flagAt({ value, at }));
export const number = fromText(Number);
export const bytes = fromText(bytesOf);
export const words = fromText(splitWords);
export const healthTest = fromText((line) => ["CMD-SHELL", line]);
export const path = fromText(resolvePath);
export const config = fromText((source) => ({ source }));

export const duration = fromText((text) => {
  const seconds = parseDuration(text);
  return seconds === undefined ? undefined : formatDuration(seconds);
});

/** In quotes, the digits are octal. */
export const fileMode = fromText((text, { value }) =>
  typeof value === "string" && /^[0-7]+$/.test(text) ? String(Number.parseInt(text, 8)) : text,
);

export const device = fromText((text) => {
  const [source, target, permissions = "rwm"] = splitAtColons(text);
  return { source, target: target || source, permissions };
});

/** All of Docker's units are powers of 1024. */
export function bytesOf(text: string): number {
  const [, count, unit = "b"] = /^([\d.]+) ?([kmgtp])?i?b?$/.exec(text.toLowerCase()) ?? [];
  return Math.round(Number(count) * 1024 ** "bkmgtp".indexOf(unit));
}

function resolvePath(text: string, node: YamlNode, project: Project): string {
  return hostPath(known(text), baseOf(project, node)).text;
}

export const oneOrMore: Form = {
  expand: (node) =>
    typeof node.value === "string"
      ? { ...listNode([node], node.at, node.keyAt), tag: node.tag }
      : node,
};

/** A map, or a list of `NAME` and `NAME=value`. */
export const namesAndValues: Form = {
  hasUserKeys: true,
  expand(node) {
    if (!node.items || node.items.some(({ fields, items }) => fields ?? items)) return node;

    const entries = node.items.map(({ value, at }): Entry => {
      const [name = "", text = null] = String(value).split(/=(.*)/s);
      return [name, { value: text, at, keyAt: at }];
    });
    return { ...mapNode(entries, node.at, node.keyAt), tag: node.tag };
  },
};

/** A map in which a name without a value has the empty text. */
export const options: Form = {
  hasUserKeys: true,
  normalize: (map) =>
    Object.fromEntries(Object.entries(fieldsOf(map)).map(([name, text]) => [name, text ?? ""])),
};

export const labels: Form = { ...namesAndValues, ...options };

/** A host may have several addresses, so the list is the shape that merges. Its order does not count. */
export const hosts: Form = {
  expand(node) {
    const pairs = entriesAt(node).flatMap(([host, addresses]) =>
      (addresses.items ?? [addresses]).map((address) => ({ host, address })),
    );
    if (!node.fields || pairs.some(({ address }) => typeof address.value !== "string")) return node;

    const lines = pairs.map(({ host, address }) => ({
      value: `${host}=${textAt(address)}`,
      at: address.at,
    }));
    return { ...listNode(lines, node.at, node.keyAt), tag: node.tag };
  },
  normalize: (lines) =>
    Array.isArray(lines)
      ? lines.map((line) => String(line).replace(/[:=]\[?(.*?)\]?$/, "=$1")).sort()
      : lines,
};

/** A later item takes the place of an equal one, or of one with the same target. */
export const distinct: Form = {
  normalize: (items) =>
    Array.isArray(items)
      ? keepLast(items, (item) => fieldsOf(item).target ?? fieldsOf(item).source ?? item)
      : items,
};

/** An empty variable adds no server. */
export const nameServers: Form = {
  normalize: (servers) => [...new Set(listOf(servers))].filter(Boolean),
};

function keepLast<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly Item[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

/** The hash leaves `build` out. It counts all the same, because Compose replaces a container whose image is rebuilt. */
export const build: Form = {
  normalize: (value, node, project) => ({
    context: resolvePath(typeof value === "string" ? value : ".", node, project),
    dockerfile: "Dockerfile",
    ...fieldsOf(value),
  }),
};

export const secret: Form = {
  normalize(value) {
    const fields = typeof value === "string" ? { source: value } : fieldsOf(value);
    return { target: `/run/secrets/${fields.source}`, ...fields };
  },
};

export const gpus: Form = {
  normalize: (requests) =>
    (typeof requests === "string" ? [{ count: requests }] : listOf(requests))
      .map(fieldsOf)
      .map((request) => {
        const count = request.count ?? (request.device_ids ? "0" : "all");
        return { ...request, count: count === "-1" ? "all" : count };
      }),
};

export const ports: Form = {
  normalize(items) {
    const all = listOf(items)
      .flatMap((item) => (typeof item === "string" ? parsePorts(item) : fieldsOf(item)))
      .map((port): Fields => ({ protocol: "tcp", mode: "ingress", ...port }));
    return keepLast(all, (port) =>
      [port.host_ip ?? "0.0.0.0", port.published, port.target, port.protocol].join(),
    );
  },
};

/** A longer range of ports is not taken apart. */
export const longestRange = 100;

/** Returns the long form of `[ADDRESS:][HOST:]CONTAINER[/PROTOCOL]`, once for each port of a range. */
function parsePorts(text: string): readonly Fields[] {
  const [mapping = "", protocol = "tcp"] = text.split(/\/(?=\w+$)/);
  const parts = splitAtColons(mapping);
  const [target = "", published] = [parts.pop(), parts.pop()];
  const address = parts.join(":").replace(/^\[|\]$/g, "");
  const port = {
    target,
    protocol: protocol.toLowerCase(),
    ...(published && { published }),
    ...(address && { host_ip: address }),
  };

  const [first = NaN, last = first] = target.split("-").map(Number);
  const isRange = first < last && last - first < longestRange && !published?.includes("$");
  if (!isRange) return [port];

  return Array.from({ length: last - first + 1 }, (_, offset) => ({
    ...port,
    target: String(first + offset),
    ...(published && { published: String(Number.parseInt(published, 10) + offset) }),
  }));
}

export const mount: Form = {
  normalize(value, node, project) {
    const written = longMount(node, project);
    const { source, target, modes = [] } = written;
    const isFolder = isFolderMount(written);
    const fields = node.fields ? fieldsOf(value) : parseModes(modes, isFolder);
    const key = currentText(source);

    return {
      ...fields,
      target: normalPath(currentText(target)),
      ...(fields.bind !== undefined && {
        bind: { create_host_path: true, ...fieldsOf(fields.bind) },
      }),
      ...(source && isFolder
        ? { type: "bind", source: currentText(hostPath(source, baseOf(project, node))) }
        : key && { source: key, volumeName: currentText(declared(project, "volumes", key).name) }),
    };
  },
};

/** Returns the long form of a mount's modes, such as `ro,z`. Compose drops all others, such as `cached`. */
function parseModes(modes: readonly string[], isFolder: boolean): Fields {
  const selinux = modes.findLast((mode) => /^z$/i.test(mode));
  const propagation = modes.findLast((mode) => /^r?(?:private|shared|slave)$/.test(mode));
  const bind = { ...(selinux && { selinux }), ...(propagation && { propagation }) };

  return {
    ...(isFolder ? { bind } : { type: "volume", volume: {} }),
    ...((selinux || propagation) && { bind }),
    ...(modes.includes("nocopy") && { volume: { nocopy: true } }),
    ...(modes.lastIndexOf("ro") > modes.lastIndexOf("rw") && { read_only: true }),
  };
}
