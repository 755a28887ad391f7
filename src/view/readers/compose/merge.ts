/** Merges Compose files into one tree as Compose does, with short forms, `include` and `extends` resolved. */

import { uniqueBy } from "../../../base/text/lists.ts";
import {
  type Entry,
  entriesAt,
  get,
  listNode,
  mapNode,
  textAt,
  type YamlNode,
} from "../../node.ts";
import { anything, either, fields, list, mapOf, scalar } from "../../shape.ts";
import { expandShapes, serviceForms, topLevelForms } from "./canonical.ts";
import type { ProjectFiles } from "./files.ts";

const words = either("text or a list of words", scalar, list(scalar));
const names = either("a list of names or a map", list(scalar), mapOf(anything));
const entries = list(either("text or a map", scalar, fields()));

export const composeShape = fields({
  name: scalar,
  services: mapOf(
    fields({
      image: scalar,
      command: words,
      entrypoint: words,
      environment: either(
        "a list of NAME=value or a map of single values",
        list(scalar),
        mapOf(scalar),
      ),
      env_file: either("a file or a list of files", scalar, entries),
      volumes: entries,
      ports: entries,
      configs: entries,
      networks: names,
      depends_on: names,
      healthcheck: fields(),
      deploy: fields(),
    }),
  ),
  volumes: mapOf(fields()),
  networks: mapOf(fields()),
  configs: mapOf(fields()),
});

/** Returns the files of `-f` in their long form, each after the files that it includes. */
export function expandFiles(
  documents: readonly YamlNode[],
  files: ProjectFiles,
): readonly YamlNode[] {
  return documents
    .flatMap((document) => withIncluded(document, files))
    .map((document) => withExtendedServices(expandShapes(document, topLevelForms), files));
}

/** Returns one tree, in which a later document wins. */
export function mergeFiles(expanded: readonly YamlNode[]): YamlNode {
  return expanded.reduce((base, over) => overridden(base, over, ""));
}

function withFields({ at, keyAt, tag }: YamlNode, all: Iterable<Entry>): YamlNode {
  return { ...mapNode(all, at, keyAt), tag };
}

function withoutKey(document: YamlNode, key: string): YamlNode {
  return withFields(
    document,
    entriesAt(document).filter(([name]) => name !== key),
  );
}

/** The included documents, and then this one. An entry that cannot be followed stays, and so counts as unread. */
function withIncluded(document: YamlNode, files: ProjectFiles): readonly YamlNode[] {
  const include = get(document, "include");
  if (include?.items === undefined) return [document];

  const unfollowed: YamlNode[] = [];
  const included = include.items.flatMap((item) => {
    const { documents, isWhole } = files.include(item);
    if (!isWhole) unfollowed.push(item);

    // Only the including file names the project.
    return documents.flatMap((inner) => withIncluded(withoutKey(inner, "name"), files));
  });

  const own = entriesAt(withoutKey(document, "include"));
  const unread: Entry[] =
    unfollowed.length === 0 ? [] : [["include", listNode(unfollowed, include.at, include.keyAt)]];
  return [...included, mapNode([...own, ...unread], document.at)];
}

function withExtendedServices(document: YamlNode, files: ProjectFiles): YamlNode {
  const services = get(document, "services");
  if (services?.fields === undefined) return document;

  const all = entriesAt(services).map(
    ([name, service]): Entry => [name, extended(service, document, files, 0)],
  );
  return mapNode([...entriesAt(document), ["services", withFields(services, all)]], document.at);
}

const longestChain = 20;

/** An `extends` that cannot be resolved stays in the service, and so counts as unread. */
function extended(
  service: YamlNode,
  document: YamlNode,
  files: ProjectFiles,
  depth: number,
): YamlNode {
  if (service.fields === undefined) return service;
  const own = expandShapes(service, serviceForms);

  const name = textAt(service, "extends") ?? textAt(service, "extends", "service");
  const file = get(service, "extends", "file");
  const home = file === undefined ? document : files.extend(file);
  const base = name === undefined ? undefined : get(home, "services", name);
  if (base === undefined || home === undefined || depth > longestChain) return own;

  const inherited = extended(base, home, files, depth + 1);
  return withFields(service, entriesAt(overridden(inherited, withoutKey(own, "extends"), "")));
}

/** Maps are merged and lists are joined, except for commands (compose-spec 13-merge.md). */
function overridden(base: YamlNode | undefined, over: YamlNode, key: string): YamlNode {
  if (base === undefined || over.tag === "!override") return over;
  if (over.value === null && base.fields !== undefined) return base;
  if (base.items && over.items && !["command", "entrypoint", "test"].includes(key)) {
    const items = uniqueBy([...base.items, ...over.items], ({ value }) => JSON.stringify(value));
    return listNode(items, base.at, base.keyAt);
  }
  if (base.fields === undefined || over.fields === undefined) return over;
  const all = new Map(base.fields);
  for (const [name, node] of over.fields)
    if (node.tag === "!reset") all.delete(name);
    else all.set(name, overridden(all.get(name), node, name));
  return withFields(base, all);
}
