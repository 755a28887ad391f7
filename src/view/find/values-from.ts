/** Follows `valuesFrom` of a HelmRelease into its ConfigMaps. */

import type { Load } from "../../base/text/source.ts";
import { type Installation, parseValues } from "../kubernetes/embedded.ts";
import { objectsIn, ofKind } from "../kubernetes/objects.ts";
import { get, itemsAt, textAt, type YamlFile, type YamlNode } from "../node.ts";
import { loadYaml, YamlProblem } from "../yaml.ts";
import { fileBeside } from "./charts.ts";
import { isGenerated } from "./signs.ts";

/** `certain` reads emitted values and the release's own file. `nearby` also reads what its kustomization lists. */
export type Reach = "certain" | "nearby";

interface ValuesFrom {
  readonly files: readonly YamlFile[];
  /** The references of the release that are still unread. */
  readonly unread: Installation["references"];
}

export function readValuesFrom(
  { node, object, references }: Installation,
  load: Load | undefined,
  reach: Reach,
): ValuesFrom {
  const items = itemsAt(node, "valuesFrom");
  const contents = items.map((item) => object && readItem(item, object.node, load, reach));
  const files = contents.filter((file) => file !== undefined);
  if (files.length === 0) return { files, unread: references };

  const { valuesFrom: _, ...others } = references;
  if (files.length === items.length) return { files, unread: others };

  // The order of the items still counts. The name of one that was read does not: Kustomize ends it with a hash.
  const valuesFrom = items.map(({ value }, index) =>
    contents[index] ? { position: index } : value,
  );
  return { files, unread: { ...others, valuesFrom } };
}

function readItem(
  item: YamlNode,
  release: YamlNode,
  load: Load | undefined,
  reach: Reach,
): YamlFile | undefined {
  const [name, key = "values.yaml"] = [textAt(item, "name"), textAt(item, "valuesKey")];
  if (name === undefined || textAt(item, "kind") !== "ConfigMap" || get(item, "targetPath"))
    return undefined;

  // The output of Kustomize has the release and its ConfigMap in one file.
  const own = readConfigMap(name, key, release, loadYaml(release.at.source).value);
  if (own) return own;

  const generated = readGeneratorFile(name, key, release, load);
  if (reach === "certain")
    return generated && isGenerated(generated.source) ? generated : undefined;

  const listed = listInKustomizations("resources", release, load)
    .filter(({ value }) => /\.ya?ml$/.test(String(value)))
    .map(({ at, value }) =>
      readConfigMap(name, key, release, fileBeside(at.source, String(value), load)),
    );
  return generated ?? listed.find(Boolean);
}

/** Returns the items of a list in the kustomizations beside and above the release. */
function listInKustomizations(
  key: string,
  release: YamlNode,
  load: Load | undefined,
): readonly YamlNode[] {
  return ["kustomization.yaml", "kustomization.yml", "../kustomization.yaml"].flatMap((path) =>
    itemsAt(fileBeside(release.at.source, path, load)?.documents[0], key),
  );
}

function readConfigMap(
  name: string,
  key: string,
  release: YamlNode,
  file: YamlFile | undefined,
): YamlFile | undefined {
  const configMap = ofKind(objectsIn(file ? [file] : []), "ConfigMap").find(
    (object) =>
      textAt(object, "metadata", "name") === name &&
      textAt(object, "metadata", "namespace") === textAt(release, "metadata", "namespace"),
  );
  const content = get(configMap, "data", key);
  if (content === undefined) return undefined;

  // Kustomize quotes a text that has a space at the end of a line.
  const values =
    parseValues(content) ?? loadYaml({ name: `${name}/${key}`, text: String(content.value) }).value;
  return values instanceof YamlProblem || !values?.documents[0]?.fields ? undefined : values;
}

/** Returns the file of which a kustomization makes this ConfigMap. */
function readGeneratorFile(
  name: string,
  key: string,
  release: YamlNode,
  load: Load | undefined,
): YamlFile | undefined {
  const generator = listInKustomizations("configMapGenerator", release, load).find(
    (item) => textAt(item, "name") === name,
  );

  for (const item of itemsAt(generator, "files")) {
    const text = String(item.value);
    const [, ownKey = text.replace(/.*\//, ""), path = text] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    const file = ownKey === key ? fileBeside(item.at.source, path, load) : undefined;
    if (file) return file;
  }
  return undefined;
}
