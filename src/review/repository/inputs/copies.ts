/** Tells a deployment's objects from those of its copy: a folder with another Milvus and the same names. */
import { deploysMilvus } from "../../../view/find/signs.ts";
import { titleOf } from "../../../view/kubernetes/objects.ts";
import { textAt, type YamlNode } from "../../../view/node.ts";
import { isYamlName } from "../files/folders.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import { filesLeadingTo } from "./neighbourhood.ts";
import type { Subject } from "./subject.ts";

/** Whether the deployment has such an object itself, and the one in `file` serves another Milvus. */
export function isOfCopy(subject: Subject, file: string, object: YamlNode): boolean {
  const { tree, main, read } = subject;
  const theirFolder = folderApart(tree, file, main);
  if (theirFolder === undefined || read.has(file)) return false;

  const ownFolder = folderApart(tree, main, file);
  const beside = ownFolder ? yamlBelow(tree, ownFolder) : tree.list(tree.paths.dirname(main));
  const hasOwn = [...read, ...beside].some((path) => defines(tree, path, object));

  // An overlay has the same objects too, and does change them.
  const isOverlay = () =>
    [...filesLeadingTo(tree, main)].some((path) => tree.isWithin(path, theirFolder));
  return hasOwn && hasMilvus(tree, theirFolder) && !isOverlay();
}

/** The outermost folder that holds `file`, but not `other`. */
function folderApart(tree: Tree, file: string, other: string): string | undefined {
  return tree.foldersAbove(file).findLast((folder) => !tree.isWithin(other, folder));
}

const yamlBelow = oncePerFile((tree, folder) => tree.filesBelow(folder).filter(isYamlName));

const hasMilvus = oncePerFile((tree, folder) =>
  yamlBelow(tree, folder).some((path) =>
    deploysMilvus(tree.source(path) ?? { name: "", text: "" }),
  ),
);

function defines(tree: Tree, path: string, object: YamlNode): boolean {
  const name = textAt(object, "metadata", "name") ?? "";
  if (!isYamlName(path) || !tree.source(path)?.text.includes(name)) return false;

  return tree.documents(path).some((document) => titleOf(document) === titleOf(object));
}
