/** Reads the environments of a helmfile, and its releases as each environment makes them. */

import { leavesIn } from "../../../view/leaves.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  merged,
  nodeOf,
  textAt,
  type YamlNode,
} from "../../../view/node.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import { fillTemplate } from "../render/go-template.ts";
import { filesNamed, namedFiles, textOfFile } from "./input.ts";

export interface Environment {
  readonly name: string;
  readonly files: readonly string[];
  readonly inline: readonly YamlNode[];
  /** The merged values. Undefined if some of them are encrypted, missing or a template. */
  readonly values: unknown;
}

export const environmentsOf = oncePerFile((tree, helmfile): readonly Environment[] => {
  const own = tree.documents(helmfile);
  const bases = namedFiles(
    tree,
    helmfile,
    own.flatMap((document) => leavesIn(get(document, "bases"))),
  );
  const documents = [...bases.flatMap((path) => tree.documents(path)), ...own];
  if (!documents.some((document) => get(document, "releases"))) return [];

  const defaults = documents.flatMap((document) => itemsAt(document, "values"));
  const named = Map.groupBy(
    documents.flatMap((document) => entriesAt(document, "environments")),
    ([name]) => name,
  );
  if (named.size === 0) return [readEnvironment(tree, helmfile, "default", defaults)];
  return [...named].map(([name, parts]) => {
    const layers = ["values", "secrets"].flatMap((key) =>
      parts.flatMap(([, part]) => itemsAt(part, key)),
    );
    return readEnvironment(tree, helmfile, name, [...defaults, ...layers]);
  });
});

function readEnvironment(
  tree: Tree,
  helmfile: string,
  name: string,
  layers: readonly YamlNode[],
): Environment {
  const filesOf = (layer: YamlNode) =>
    filesNamed(
      tree,
      helmfile,
      textAt(layer)?.replace(/\{\{ *\.Environment\.Name *\}\}/g, name) ?? "",
    );
  const nodes = layers.map((layer) => {
    if (layer.fields) return JSON.stringify(layer.value).includes("{{") ? undefined : layer;

    const [file = ""] = filesOf(layer);
    const isPlain = tree.isFile(file) && !/^sops:|\{\{/m.test(textOfFile(tree, file));
    return isPlain ? (tree.documents(file)[0] ?? nodeOf({}, layer.at)) : undefined;
  });
  const values = nodes.every((node) => node !== undefined)
    ? (nodes.reduce<YamlNode | undefined>(merged, undefined)?.value ?? {})
    : undefined;
  return {
    name,
    files: layers.flatMap(filesOf),
    inline: layers.filter(({ fields }) => fields),
    values,
  };
}

/** Returns a template's text for an environment, or undefined if it can't be evaluated. */
export function fillFor({ name, values }: Environment, text: string): string | undefined {
  const known = values === undefined ? {} : { Values: values, StateValues: values };
  return fillTemplate(text, { ...known, Environment: { Name: name, ...known } });
}

export interface HelmfileRelease {
  readonly body: YamlNode;
  readonly environment: Environment;
  /** Set if the release has template actions that couldn't be evaluated. */
  readonly isUnfilled: boolean;
}

/** Lists the releases that each environment installs. */
export function releasesOfHelmfile(tree: Tree, file: string): readonly HelmfileRelease[] {
  const text = textOfFile(tree, file);
  const written = tree.documents(file).flatMap((document) => itemsAt(document, "releases"));

  return environmentsOf(tree, file).flatMap((environment) => {
    const filled = text.includes("{{") ? fillFor(environment, text) : undefined;
    const documents = filled && loadYaml({ name: file, text: filled }).value?.documents;
    const releases = documents
      ? documents
          .flatMap((document) => itemsAt(document, "releases"))
          .map((release) => ({ body: atWritten(release, written), isUnfilled: false }))
      : written.map((body, index) => {
          const own = text.slice(body.at.start, written[index + 1]?.at.start);
          return { body, isUnfilled: own.includes("{{") };
        });
    return releases
      .filter(({ body }) => flagAt(body, "installed") !== false)
      .map((release) => ({ ...release, environment }));
  });
}

/** The filled text is no file, so a release is located at its template. */
function atWritten(release: YamlNode, written: readonly YamlNode[]): YamlNode {
  const isLike = (key: string) => (other: YamlNode) => textAt(other, key) === textAt(release, key);
  const template = written.find(isLike("name")) ?? written.find(isLike("chart")) ?? written[0];
  return template ? nodeOf(release.value, template.at) : release;
}
