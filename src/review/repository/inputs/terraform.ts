/** Makes inputs of the Terraform blocks that install Milvus, and of what they name. Nothing is evaluated. */

import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { filesNamed, type Input, valuesInput, wordsIn } from "./input.ts";
import { chartAround } from "./neighbourhood.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, textOf } from "./templates.ts";

export interface Block {
  readonly file: string;
  /** Such as `resource.helm_release.milvus`. */
  readonly name: string;
  readonly node: YamlNode;
}

export function blocksIn(tree: Tree, file: string): readonly Block[] {
  return tree
    .documents(file)
    .flatMap((document) => entriesAt(document))
    .flatMap(([name, node]) => (node.items ?? [node]).map((one) => ({ file, name, node: one })));
}

export function installsMilvus({ node }: Block): boolean {
  return (
    namesMilvus(textOf(node)) ||
    /^(?!\.).*[/-]milvus(?![\w-]*operator)\b/.test(textAt(node, "source") ?? "")
  );
}

/** Returns the blocks that are the deployment, or that name its values or its chart. */
export function installingBlocks({ tree, main }: Subject): readonly Block[] {
  const chart = chartAround(tree, main);
  const own = chart ? [main, tree.paths.dirname(chart)] : [main];
  const words = own.map((path) => tree.paths.basename(path));
  return tree.landmarks.terraform.flatMap(({ name, text }) => {
    const file = tree.absolute(name);
    if (file !== main && !words.some((word) => text.includes(word))) return [];

    return blocksIn(tree, file)
      .filter((block) => /^(?:resource|module)\./.test(block.name))
      .filter(
        (block) =>
          (file === main && installsMilvus(block)) ||
          pathsIn(block.node).some((path) => own.includes(tree.beside(file, path))),
      );
  });
}

/** Lists the strings of a block that may be paths, relative to the folder of the module. */
function pathsIn(node: YamlNode): readonly string[] {
  return leavesIn(node)
    .flatMap(({ value }) => value.match(/(?<=file\(\s*")[^"]+|^[^\s"()]+$/g) ?? [])
    .map((path) => path.replace(/^\$\{path\.\w+\}/, "."));
}

export function terraformInputs(tree: Tree, installing: readonly Block[]): readonly Input[] {
  const blocks = new Map(installing.map((block) => [block.node, block]));
  // The loop also visits the blocks that it adds.
  for (const block of blocks.values())
    for (const other of blocksNamedBy(tree, block)) blocks.set(other.node, other);

  const files = installing.flatMap(({ file, node }) =>
    pathsIn(node).flatMap((path) => filesNamed(tree, file, path)),
  );
  return [
    ...blocks.values().map((block) => ({ file: block.file, leaves: leavesOf(block) })),
    ...files.map((path) => valuesInput(tree, path)),
  ];
}

function leavesOf({ name, node }: Block): readonly Leaf[] {
  return leavesIn(node, [name]).filter(
    ({ path }) => !/^(?:description|depends_on)$/.test(path[1] ?? ""),
  );
}

/** Returns the variables, locals and resources whose names a block has, and the calls and outputs of modules. */
function blocksNamedBy(tree: Tree, block: Block): readonly Block[] {
  const folder = tree.paths.dirname(block.file);
  const words = wordsIn(leavesOf(block).map(({ value }) => value));
  const isNamed = ({ name }: Block) =>
    name === "provider.helm" || words.has(name.replace(/.*\./, ""));
  const source = block.name.startsWith("module.") ? textAt(block.node, "source") : undefined;
  const called = source && tree.beside(block.file, source);
  const callsModule = ({ file, name, node }: Block) =>
    name.startsWith("module.") && tree.beside(file, textAt(node, "source") ?? "/") === folder;

  return tree.landmarks.terraform.flatMap(({ name, text }) => {
    const file = tree.absolute(name);
    if (tree.paths.dirname(file) === called)
      return blocksIn(tree, file).filter((other) => other.name.startsWith("output."));

    const isOfModule = file.endsWith(".tf")
      ? tree.paths.dirname(file) === folder
      : tree.isWithin(file, folder);
    if (!isOfModule)
      return text.includes(tree.paths.basename(folder))
        ? blocksIn(tree, file).filter(callsModule)
        : [];

    return blocksIn(tree, file)
      .flatMap((other) =>
        other.name === "locals"
          ? entriesAt(other.node).map(([key, node]) => ({ file, name: `local.${key}`, node }))
          : other,
      )
      .filter(isNamed);
  });
}
