/** The text of user.yaml. The pods have a checksum of it, so its bytes must reach the chart as they are. */

import { nestSettings } from "../../../../targets/shared/settings-file.ts";
import { printYaml } from "../../../../targets/shared/yaml.ts";
import { compareText } from "../../../base/text/lists.ts";
import type { Configuration } from "../../../ir/schema.ts";
import { leavesOf, type YamlNode } from "../../../view/node.ts";
import { loadYaml } from "../../../view/yaml.ts";

type Settings = Configuration["settings"];

interface Key {
  readonly key: string;
  readonly value: unknown;
  readonly node: YamlNode;
}

/** Undefined unless the text is one YAML map. */
export function keysOf(text: string): readonly Key[] | undefined {
  const [root, second] = loadYaml({ name: "user.yaml", text }).value?.documents ?? [];
  if (root?.fields === undefined || second !== undefined) return undefined;
  return leavesOf(root).map(([path, node]) => ({ key: path.join("."), value: node.value, node }));
}

function printed(keys: readonly Key[]): string {
  return keys.length === 0 ? "" : printYaml([nestSettings(keys as unknown as Settings)]);
}

/** The text with each value of `keys` emptied. Its quotes stay, so that filling it in gives the same bytes again. */
export function withBlanks(text: string, keys: readonly Key[]): string {
  return keys
    .toSorted((first, second) => second.node.at.start - first.node.at.start)
    .reduce((rest, { node: { at } }) => {
      const quote = /^["']/.exec(text.slice(at.start))?.[0] ?? "";
      const lineEnd = text[at.end - 1] === "\n" ? "\n" : "";
      return rest.slice(0, at.start) + quote + quote + lineEnd + rest.slice(at.end);
    }, text);
}

/** Two texts with only the keys of `kept`: the user's lines, if that works, and one without comments. */
export function textsWithOnly(
  text: string,
  kept: readonly Key[],
  dropped: readonly Key[],
): string[] {
  let end = 0;
  const lines = text.split(/(?<=\n)/).filter((line) => {
    const start = end;
    end += line.length;
    return dropped.every(({ node: { at, keyAt = at } }) => at.end <= start || keyAt.start >= end);
  });

  const cut = lines.join("");
  const contentOf = (keys: readonly Key[] | undefined) =>
    JSON.stringify(keys?.map(({ key, value }) => [key, value]));
  return [...(contentOf(keysOf(cut)) === contentOf(kept) ? [cut] : []), printed(kept)];
}

/** The last sections of the text, if `config` prints exactly them, and the text above them. */
export function printableEnd(text: string): { rest: string; keys: readonly Key[] } | undefined {
  for (const { index } of text.matchAll(/^\w/gm)) {
    const end = text.slice(index);
    const keys = keysOf(end)?.toSorted((first, second) => compareText(first.key, second.key)) ?? [];
    const areScalars = keys.every(({ value }) => typeof value !== "object");
    if (areScalars && printed(keys) === end) return { rest: text.slice(0, index), keys };
  }
  return undefined;
}
