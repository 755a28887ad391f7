/** Lists the ways in which a team may run the project, as far as the importer's checkout shows them. */

import { readStamp } from "../../../../../targets/shared/stamp.ts";
import { uniqueBy } from "../../../../base/text/lists.ts";
import { mayBeCompose } from "../../../../view/find/signs.ts";
import { entriesAt, get, itemsAt, textAt } from "../../../../view/node.ts";
import { assignment, valueIn } from "../../../../view/project/env-files.ts";
import { amends, hasOwnStores, startsAlone } from "../../../../view/readers/compose/variants.ts";
import { currentText } from "../../../../view/value.ts";
import type { Given, View } from "../../../../view/view.ts";
import type { Includer, OldFiles } from "../../../import/importer.ts";
import { isYamlName } from "../../../import/plan.ts";
import { folderOf, ProjectTree, type Way } from "./tree.ts";

export interface FileSet {
  readonly files: readonly string[];
  /** One of the files has a whole Milvus of its own, so they are hardly passed together. */
  readonly isUnlikely?: boolean;
  /** One file is another stack, which only has a store of the same name. */
  readonly isOtherStack?: boolean;
}

function listComposeFiles({ checkout, old }: OldFiles, tree: ProjectTree): readonly string[] {
  return [...new Set([...old, ...checkout.listOtherFiles().filter(isYamlName)])].filter((path) => {
    const source = tree.open(path);
    if (source === undefined || readStamp(source.text) !== undefined) return false;
    return mayBeCompose(source) || /^include:/m.test(source.text);
  });
}

/** Whether a file may take something from one of these, with `include` or `extends`. */
function mayUse(text: string | undefined, names: readonly string[]): boolean {
  if (text === undefined) return false;
  return (
    /^include:/m.test(text) ||
    (text.includes("extends") && names.some((name) => text.includes(name)))
  );
}

/** Returns the files that include the imported one, and so decide its project. */
export function findIncluders(files: OldFiles, given: Given): readonly Includer[] {
  const tree = new ProjectTree(files, given);
  const imported = tree.open(files.old[0] ?? "");
  return listComposeFiles(files, tree).flatMap((path) => {
    const view = mayUse(tree.open(path)?.text, []) ? tree.read({ files: [path] }) : undefined;
    if (!view?.included?.some((source) => source === imported)) return [];
    return { path, project: currentText(view.place.project) };
  });
}

/** Returns the sets of `-f` files that the edit concerns. The first is that of the program. */
export function listFileSets(before: View, files: OldFiles, tree: ProjectTree): readonly FileSet[] {
  const base = files.old.slice(0, before.files.length);
  const [first = ""] = base;
  const override = files.mainFiles.includes(first)
    ? files.overrides.filter(files.exists).slice(0, 1)
    : [];
  const starts = [[first], base, files.old, [...base, ...override]];
  const isRead = (path: string): boolean => [...files.old, ...override].includes(path);

  const setsWith = (path: string): readonly FileSet[] => {
    const alone = tree.read({ files: [path] });
    if (alone === undefined) return [];

    const isUser = mayUse(tree.open(path)?.text, base);
    const own = isUser ? [{ files: [path] }] : [];
    if (alone.included?.some((source) => source === tree.open(first))) {
      const beside = files.overrides.map((name) => folderOf(path) + name).filter(files.exists);
      return [...own, { files: [path, ...beside.slice(0, 1)] }];
    }

    const isAlternative =
      startsAlone(alone) && !files.old.includes(path) && !override.includes(path);
    const isBeside = folderOf(path) === "";
    const isAmendment = amends(alone, before) && !isAlternative;
    if (!isBeside && (!isAmendment || path.startsWith("../"))) return own;

    // Another stack may have a MinIO of the same name.
    const hasSameService = before.workloads.some(({ name }) => get(alone.root, "services", name));
    const isUnlikely =
      isAlternative || (hasSameService && !isAmendment && !override.includes(path));
    const isOtherStack = !isUser && !isRead(path) && hasOwnStores(alone, before);
    if (files.mainFiles.includes(path))
      return isUnlikely ? own : [...own, { files: [path, ...base], isOtherStack }];
    return [
      ...own,
      ...starts.map((start) => ({ files: [...start, path], isUnlikely, isOtherStack })),
    ];
  };

  const isUnused = (path: string): boolean => files.checkout.isExcluded(path) && !isRead(path);
  const others = listComposeFiles(files, tree).filter(
    (path) => !base.includes(path) && !isUnused(path),
  );
  const sets = [{ files: base }, { files: files.old }, ...others.flatMap(setsWith)];
  return uniqueBy(
    sets.map((set) => ({ ...set, files: [...new Set(set.files)] })),
    (set) => set.files.join("\n"),
  );
}

export interface Surrounding extends Omit<Way, "files"> {
  /** A phrase such as `without .env`. */
  readonly title: string;
}

/** Returns the project names and variables of other checkouts. `home` is the folder of the view's first file. */
export function listSurroundings(
  view: View,
  home: string,
  files: OldFiles,
): readonly Surrounding[] {
  // Without a whole .env, such a project did not start before either.
  const needsEnv = entriesAt(view.root, "services")
    .flatMap(([, service]) => itemsAt(service, "env_file"))
    .some((item) => /^(?:\.\/)?\.env$/.test(textAt(item) ?? textAt(item, "path") ?? ""));
  const examples = files.checkout
    .filesIn(home)
    .filter((path) => /(?:^|\/)\.?env[._-][^/]+$|[^/]\.env$/.test(path))
    .filter((path) => !needsEnv || /example|sample|template|dist/.test(path));

  const own = files.read(`${home}.env`);
  const clone = (title: string, text = ""): Surrounding => ({
    title,
    folderName: "another-folder",
    env: completed(text, own, view),
  });
  return [
    {
      title: "under another project name",
      project: "another-project",
      env: completed(own ?? "", own, view),
    },
    ...(needsEnv || files.checkout.isTracked(`${home}.env`)
      ? []
      : [clone("in a clone without .env")]),
    ...examples.map((path) => clone(`with the variables of ${path}`, files.read(path))),
  ];
}

/**
 * Returns the text of a `.env` with a value for each variable that has no default: the importer's, or else an empty
 * one. It has the importer's profiles, because those of each service are compared by name.
 */
export function completed(text: string, own: string | undefined, { root }: View): string {
  const references = JSON.stringify(root.value)
    .replaceAll("$$", "")
    .matchAll(/\$(\w+)|\$\{(\w+)(?:\}|:?\?)/g);
  const passedOn = entriesAt(root, "services")
    .flatMap(([, service]) => entriesAt(service, "environment"))
    .flatMap(([name, { value }]) => (value === null ? name : []));
  const names = [...Array.from(references, ([, bare, braced = ""]) => bare ?? braced), ...passedOn]
    .filter((name) => !["PWD", "HOME", "COMPOSE_PROJECT_NAME"].includes(name))
    .filter((name) => !valueIn(text, name));

  const lines = [...new Set([...names, "COMPOSE_PROFILES"])].map((name) =>
    assignment(name, valueIn(own, name) ?? ""),
  );
  return [text, ...lines].join("\n");
}
