/**
 * Reads what an application changes in a file that it includes, such as a mount in its override file. The result has
 * the form of an override file beside the included one, so no user of a view needs to know the difference.
 */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import type { Load, SourceFile } from "../../../base/text/source.ts";
import { type Entry, entriesAt, listNode, mapNode, textAt, type YamlNode } from "../../node.ts";
import { type Environment, readVariables } from "../../project/variables.ts";
import { currentText } from "../../value.ts";
import type { Given } from "../../view.ts";
import { folderOf, laterFiles, ProjectFiles, parse } from "./files.ts";
import { expandFiles } from "./merge.ts";
import { bindsFolder } from "./mounts.ts";
import { type Scope, valueAt } from "./project.ts";

interface Amendments {
  readonly diagnostics: readonly Diagnostic[];
  readonly documents: readonly YamlNode[];
  readonly scopes: readonly (readonly [SourceFile, Scope])[];
}

const declarations = ["volumes", "networks", "configs", "secrets"];

/** Returns the documents to lay over `own`, the included file. Their paths count from its folder. */
export function readAmendments(own: YamlNode, variables: Environment, given: Given): Amendments {
  const [includer, ...named] = given.includedBy ?? [];
  const open = (path: string): readonly SourceFile[] => {
    const file = given.load?.(path, own.at.source);
    return file && "name" in file ? [file] : [];
  };
  const [main] = includer === undefined ? [] : open(includer);
  if (includer === undefined || main === undefined)
    return { diagnostics: [], documents: [], scopes: [] };

  const fromHere = (path: string): string =>
    path.startsWith("/") ? path : normalPath(folderOf(includer) + path);
  const outer = open(fromHere(".env")).flatMap((file) => [...readVariables(file)]);
  const environment = new Map([...outer, ...variables]);
  const later = given.hasAllFiles
    ? named.flatMap(open)
    : laterFiles(main, environment, (name) => open(fromHere(name)));

  // The included file on the disk may be older than `own`.
  const ownEnd = `/${given.folderName}/${own.at.source.name.split(/[\\/:]/).at(-1)}`;
  const load: Load = (path) => {
    const [file] = fromHere(path).endsWith(ownEnd) ? [] : open(fromHere(path));
    return file ?? { problem: "missing", text: "no such file" };
  };
  const sources = [main, ...later];
  const files = new ProjectFiles(main, sources, environment, { load });
  const roots = sources.flatMap((source) => parse(source).value?.documents ?? []);

  const scopeOf = ({ at }: YamlNode): Scope => {
    const scope = files.scopes.get(at.source) ?? { base: "", environment };
    return { ...scope, base: `${fromHere(scope.base)}/` };
  };
  const documents = selectParts(expandFiles(roots, files), own);
  return {
    diagnostics: sources.flatMap((source) => parse(source).diagnostics),
    documents: documents.map((document) => rebase(document, "", scopeOf)),
    scopes: documents.map((document) => [document.at.source, { ...scopeOf(document), base: "" }]),
  };
}

/** Returns the parts that concern `own`: its services, and the declarations that it has or that those services name. */
function selectParts(documents: readonly YamlNode[], own: YamlNode): readonly YamlNode[] {
  const isOwn = (section: string, key: string): boolean =>
    own.fields?.get(section)?.fields?.has(key) === true;
  const services = documents
    .flatMap((document) => entriesAt(document, "services"))
    .filter(([name]) => isOwn("services", name));
  const isNamed = (section: string, key: string): boolean =>
    services.some(([, { fields }]) => {
      const uses = JSON.stringify(fields?.get(section)?.value ?? "");
      return uses.split(/:-|[^\w.-]/).includes(key);
    });

  return documents.flatMap((document) => {
    const sections = ["services", ...declarations].flatMap((section): Entry[] => {
      const entries = entriesAt(document, section).filter(
        ([key]) => isOwn(section, key) || isNamed(section, key),
      );
      return entries.length === 0 ? [] : [[section, mapNode(entries, document.at)]];
    });
    return sections.length === 0 ? [] : mapNode(sections, document.at);
  });
}

/** Returns the tree with the folder of its file before each relative path. `place` has the keys that lead to `node`. */
function rebase(
  node: YamlNode,
  place: string,
  scopeOf: (node: YamlNode) => Scope,
  parent?: YamlNode,
): YamlNode {
  const { at, keyAt, tag, fields, items } = node;
  const inner = (child: YamlNode, key?: string): YamlNode =>
    key === "driver_opts" && !bindsFolder(node)
      ? child
      : rebase(child, key === undefined ? place : `${place}/${key}`, scopeOf, node);
  if (items)
    return {
      ...listNode(
        items.map((item) => inner(item)),
        at,
        keyAt,
      ),
      tag,
    };
  if (fields) {
    const entries = [...fields].map(([key, child]): Entry => [key, inner(child, key)]);
    return { ...mapNode(entries, at, keyAt), tag };
  }

  const text = currentText(valueAt(scopeOf(node), node));
  const isPath = mountSource.test(place)
    ? text.startsWith(".") || textAt(parent, "type") === "bind"
    : otherPath.test(place);
  const isRelative = isPath && /^(?![/~$]|[A-Za-z]:)./.test(text);
  return isRelative ? { ...node, value: scopeOf(node).base + String(node.value) } : node;
}

const mountSource = /^\/services\/[^/]+\/volumes(?:\/source)?$/;
const otherPath = /^\/\w+\/[^/]+\/(?:label_file|env_file|env_file\/path|file|driver_opts\/device)$/;
