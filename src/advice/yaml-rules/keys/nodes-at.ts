/** Finds nodes by a path with wildcards. Apart from fields.ts, whose tables a check of a program must not load. */
import type { Entry, YamlNode } from "../../../view/node.ts";

/** The nodes at a path such as `services.*.ports.*` or `components.proxy|standalone`, each with its last key. */
export function nodesAt(node: YamlNode | undefined, path: string): readonly Entry[] {
  const found: Entry[] = [];
  collect(node, "", stepsOf(path), 0, found);
  return found;
}

export function stepsOf(path: string): readonly (readonly string[])[] {
  return path === "" ? [] : path.split(".").map((step) => step.split("|"));
}

/** Every row of the tables calls this for every map of its type, so it allocates little. */
export function collect(
  node: YamlNode | undefined,
  key: string,
  steps: ReturnType<typeof stepsOf>,
  depth: number,
  found: Entry[],
): void {
  if (node === undefined || node.value === null || node.tag === "!reset") return;
  const names = steps[depth];
  if (names === undefined) found.push([key, node]);
  else if (names[0] === "*") {
    node.fields?.forEach((one, name) => void collect(one, name, steps, depth + 1, found));
    for (const item of node.items ?? []) collect(item, key, steps, depth + 1, found);
  } else for (const name of names) collect(node.fields?.get(name), name, steps, depth + 1, found);
}
