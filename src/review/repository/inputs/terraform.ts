/** Makes an input (see input.ts) of each Terraform block that installs Milvus, once for each call of its module. */

import { leavesIn } from "../../../view/leaves.ts";
import { textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight, minWeight, type Weight } from "../../changes/harmless.ts";
import {
  entriesOf,
  entryAt,
  fileInput,
  filesNamed,
  type Input,
  type InputEntry,
  withoutKeys,
} from "./input.ts";
import { chartAround } from "./neighbourhood.ts";
import { weighRelease } from "./releases.ts";
import type { Subject } from "./subject.ts";
import { type Block, namesMilvus, textOf } from "./templates.ts";
import {
  blocksIn,
  blocksOf,
  filesOfModule,
  instancesOf,
  type ModuleInstance,
  withDefinitions,
} from "./terraform-modules.ts";
import { usesIn } from "./variables.ts";

export function terraformInputs(subject: Subject): readonly Input[] {
  const { tree, main } = subject;
  const chart = chartAround(tree, main);
  const own = chart ? [main, tree.paths.dirname(chart)] : [main];
  const words = own.map((path) => tree.paths.basename(path));
  return tree.landmarks.terraform.flatMap(({ name, text }) => {
    const file = tree.absolute(name);
    if (file !== main && !words.some((word) => text.includes(word))) return [];
    const blocks = blocksIn(tree, file).filter(({ path }) =>
      /^(?:resource|module)\./.test(path[0] ?? ""),
    );
    const users = blocks.filter(({ node }) =>
      pathsIn(node).some((path) => own.includes(tree.beside(file, path))),
    );
    if (file !== main && users.length === 0) return [];
    return blocks
      .filter((block) => users.includes(block) || installsMilvus(block))
      .flatMap((block) => blockInputs(subject, file, block));
  });
}

export function installsMilvus({ node }: Block): boolean {
  return (
    namesMilvus(textOf(node)) ||
    /^(?!\.).*[/-]milvus(?![\w-]*operator)\b/.test(textAt(node, "source") ?? "")
  );
}

/** Lists the strings of a block that may be paths, relative to the folder of the module. */
function pathsIn(node: YamlNode): readonly string[] {
  return leavesIn(node)
    .flatMap(({ value }) => value.match(/(?<=file\(\s*")[^"]+|^[^\s"()]+$/g) ?? [])
    .map((path) => path.replace(/^\$\{path\.\w+\}/, "."));
}

function blockInputs({ tree, read }: Subject, file: string, block: Block): readonly Input[] {
  const address = block.name.replace(/^resource\./, "");
  const named = [...new Set(pathsIn(block.node).flatMap((path) => filesNamed(tree, file, path)))];
  const files = named.map((path) => fileInput(tree, path));
  const uses = usesIn(files.flatMap(({ entries }) => entries));
  const written = entriesOf(
    leavesIn(block.node),
    (path) =>
      (path.length === 2 && path[0] === "values" && uses.get(path[1] ?? "")) || weighArgument(path),
  ).map((entry) => ({ ...entry, path: [address, ...entry.path.filter((key) => key !== "set")] }));
  const installations = instancesOf(tree, tree.paths.dirname(file)).map((module): Input => {
    const chain = modulesFromRoot(module);
    const calls = chain.flatMap(({ call }) => call ?? []);
    const full = [...calls.map((call) => call.block.name), address].join(".");
    const root = tree.idOf(chain[0]?.folder ?? "");
    // Terraform destroys what a renamed block has made, unless a `moved` block names it.
    const weight = tree.isOld || chain.some((one) => isMovedTo(one, full)) ? "silent" : "unknown";
    const identity = entryAt(
      [full],
      calls.length > 0 ? `${root} ${full}` : full,
      block.node.at,
      weight,
    );
    const counts = calls.flatMap(({ block: { name, node }, caller }) =>
      withDefinitions(
        caller,
        entriesOf(
          leavesIn(withoutKeys(node, /^(?!(?:count|for_each|providers)$)/), [name], "call"),
          () => "unknown",
        ),
      ),
    );
    return {
      id: `terraform ${root} ${full}`,
      files: [file, ...chain.flatMap(filesOfModule)],
      entries: [
        { ...identity, id: "address" },
        ...counts,
        ...withDefinitions(module, written),
        ...chain.flatMap(providerOf),
      ],
      isInstance: true,
      links: [{ from: "terraform", key: full, at: block.node.at }],
    };
  });
  return [...installations, ...files.filter((one) => !read.has(one.files[0] ?? ""))];
}

function modulesFromRoot(module: ModuleInstance): readonly ModuleInstance[] {
  return module.call ? [...modulesFromRoot(module.call.caller), module] : [module];
}

/** Tells whether a `moved` block leads to the address. One in an unchanged file is about an earlier rename. */
function isMovedTo(module: ModuleInstance, address: string): boolean {
  const { tree } = module;
  return blocksOf(module, "moved").some(
    (node) =>
      tree.changed.has(tree.fileOf(node.at)) && `.${address}.`.includes(`.${textAt(node, "to")}.`),
  );
}

/** Weighs the Helm provider's settings. Only a context clearly selects another cluster, so the rest is harmless. */
function providerOf(module: ModuleInstance): readonly InputEntry[] {
  const leaves = blocksOf(module, "provider.helm").flatMap((node) =>
    leavesIn(node, ["provider", "helm"]),
  );
  const entries = entriesOf(leaves, (path) =>
    /context/.test(path.at(-1) ?? "") ? "unknown" : minWeight("harmless", keyWeight(path)),
  );
  return withDefinitions(module, entries);
}

/** Weighs an argument of a block. The keys in a `set` block count as they do in a values file. */
function weighArgument(path: readonly string[]): Weight {
  const [first = ""] = path;
  if (/^(?:depends_on|lifecycle|timeouts|tags)$/.test(first)) return "silent";
  return path.length === 1 ? weighRelease(path) : keyWeight(path);
}
