/**
 * Finds the Terraform variables, locals, resources and modules that a deployment refers to, so that `diff` notices an
 * edit there, such as another bucket name in a .tfvars file. No expression is evaluated.
 */

import { leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight, minWeight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import { type InputEntry, withoutKeys } from "./input.ts";
import type { Block } from "./templates.ts";

/** The .tf files of one folder, as one `module` block uses them. A root module has no call. */
export interface ModuleInstance {
  readonly tree: Tree;
  readonly folder: string;
  readonly call?: { readonly block: Block; readonly caller: ModuleInstance };
}

/** Limits the nesting of module calls, because a module may call itself. */
const deepestCall = 5;

export function instancesOf(tree: Tree, folder: string, depth = 0): readonly ModuleInstance[] {
  const called = tree.landmarks.terraform
    .filter(({ text }) => depth < deepestCall && text.includes(tree.paths.basename(folder)))
    .map(({ name }) => tree.absolute(name))
    .flatMap((file) =>
      blocksIn(tree, file)
        .filter(
          ({ name, node }) => name.startsWith("module.") && localSourceOf(tree, node) === folder,
        )
        .flatMap((block) =>
          instancesOf(tree, tree.paths.dirname(file), depth + 1).map((caller) => ({
            block,
            caller,
          })),
        ),
    );
  return called.length > 0 ? called.map((call) => ({ tree, folder, call })) : [{ tree, folder }];
}

function localSourceOf(tree: Tree, call: YamlNode): string | undefined {
  const source = textAt(call, "source");
  return source?.startsWith(".") ? tree.beside(tree.fileOf(call.at), source) : undefined;
}

export function blocksIn(tree: Tree, file: string): readonly Block[] {
  return tree
    .documents(file)
    .flatMap((document) => entriesAt(document))
    .flatMap(([name, node]) =>
      (node.items ?? [node]).map((one) => ({ name, path: [name], node: one })),
    );
}

export function filesOfModule({ tree, folder }: ModuleInstance): readonly string[] {
  return tree.list(folder).filter((path) => path.endsWith(".tf"));
}

export function blocksOf(module: ModuleInstance, name: string): readonly YamlNode[] {
  const all = filesOfModule(module).flatMap((file) => blocksIn(module.tree, file));
  return all.filter((block) => block.name === name).map(({ node }) => node);
}

const indexing = /\[|lookup\(|for_each/;
const references = /(?<![\w.-])(?:var|local|module|data|[a-z]+_\w+)(?:(?:\[[^\].]*\])?\.[\w-]+)+/g;

/**
 * Adds the definitions that the entries (keys with values) refer to. A weight says how risky an edit is. With
 * `bucket = var.x`, the value of `x` gets its weight and its id from `bucket`, so renaming `x` changes nothing.
 */
export function withDefinitions(
  module: ModuleInstance,
  entries: readonly InputEntry[],
  followed?: Set<YamlNode>,
): readonly InputEntry[] {
  return entries.flatMap((referrer) => {
    const { at, id, weight, usedByKey = referrer.path } = referrer;
    const [seen, found] = [followed ?? new Set<YamlNode>(), [] as (readonly InputEntry[])[]];
    const value = referrer.value.replace(references, (reference) => {
      const path = reference.replace(/\[[^\]]*\]/g, "").split(".");
      const own = definitionsOf(module, path).flatMap(({ node, scope, label = "" }) => {
        if (node === undefined || seen.has(node)) return [];
        seen.add(node);
        // A harmless key in a map lowers the weight, but not in `var.x[env]`, whose keys are arbitrary names.
        const isIndexed = at.source.text[at.end] === "[" || indexing.test(referrer.value + id);
        const defined = leavesIn(node, [], `${id} ${found.length} ${label}`).map((leaf) => ({
          ...leaf,
          path: [...path, ...leaf.path],
          usedByKey: [...usedByKey, ...(isIndexed ? [] : leaf.path)],
          weight: isIndexed ? weight : minWeight(weight, keyWeight(leaf.path)),
        }));
        return withDefinitions(scope, defined, seen);
      });
      found.push(own);
      return own.length > 0 ? reference.replace(/^(?:var|local)\.[\w-]+/, "variable") : reference;
    });
    return [{ ...referrer, value }, ...found.flat()];
  });
}

interface Definition {
  readonly node: YamlNode | undefined;
  /** The module in which the definition's own references are resolved. */
  readonly scope: ModuleInstance;
  /** Tells the values of several environments apart. */
  readonly label?: string;
}

/** The arguments of a registry module or a data source that do not decide which resource it stands for. */
const besideIdentity = /^(?:tags|labels|description|depends_on|version)$/;

function definitionsOf(
  scope: ModuleInstance,
  [kind = "", name = "", ...keys]: readonly string[],
): readonly Definition[] {
  const here = (node: YamlNode | undefined): Definition => ({ node, scope });
  const narrowed = (one: Definition) => ({ ...one, node: get(one.node, ...keys) ?? one.node });
  if (kind === "var") return valuesOfVariable(scope, name).map(narrowed);
  if (kind === "local")
    return blocksOf(scope, "locals").map((node) => narrowed(here(get(node, name))));
  if (kind === "data")
    return blocksOf(scope, `data.${name}.${keys[0]}`).flatMap(argumentsOf).map(here);
  if (kind !== "module")
    return blocksOf(scope, `resource.${kind}.${name}`)
      .flatMap((node) => identityOf(node, keys[0]))
      .map(here);
  return blocksOf(scope, `module.${name}`).flatMap((node) => {
    const folder = localSourceOf(scope.tree, node);
    const inner = {
      ...scope,
      folder: folder ?? "",
      call: { block: { name, path: [], node }, caller: scope },
    };
    const [output] = folder ? blocksOf(inner, `output.${keys[0]}`) : [];
    // What a module from a registry returns is not in the files, and may follow from any argument.
    return output ? { node: get(output, "value"), scope: inner } : argumentsOf(node).map(here);
  });
}

function argumentsOf(block: YamlNode): readonly YamlNode[] {
  return entriesAt(withoutKeys(block, besideIdentity)).map(([, node]) => node);
}

function valuesOfVariable(scope: ModuleInstance, name: string): readonly Definition[] {
  const { tree, folder, call } = scope;
  const declarations = blocksOf(scope, `variable.${name}`);
  const defaults = declarations.map((node) => ({ node: get(node, "default"), scope }));
  const passed = call ? [{ node: get(call.block.node, name), scope: call.caller }] : [];
  const given = tree.landmarks.terraform
    .map((source) => tree.absolute(source.name))
    .filter((file) => !file.endsWith(".tf") && tree.isWithin(file, folder))
    .flatMap((file) => {
      const isAutomatic = /(?:terraform|\.auto)\.tfvars/.test(file);
      // An added or deleted .tfvars file, such as staging.tfvars, belongs to another installation.
      if (!isAutomatic && (tree.changed.get(file)?.state ?? "edited") !== "edited") return [];
      return {
        node: get(tree.documents(file)[0], name),
        scope,
        label: isAutomatic ? "auto" : tree.idOf(file),
      };
    });
  return [...defaults, ...given, ...passed];
}

/** Returns the argument of a resource that a reference uses or, if it is not written, those that name the resource. */
function identityOf(resource: YamlNode, attribute = "metadata"): readonly (YamlNode | undefined)[] {
  const used = attribute === "metadata" ? undefined : get(resource, attribute);
  const names = ["name", "name_prefix", "bucket", "bucket_prefix", "data", "keepers"];
  return used
    ? [used]
    : [get(resource, "metadata", "name"), ...names.map((key) => get(resource, key))];
}
