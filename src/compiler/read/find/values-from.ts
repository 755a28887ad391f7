/** Follows `valuesFrom` of a HelmRelease into the ConfigMaps whose content is certain. */

import type { Load } from "../../../base/text/source.ts";
import { type Installation, parseValues } from "../kubernetes/embedded.ts";
import { objectsIn, ofKind } from "../kubernetes/objects.ts";
import { get, itemsAt, textAt, type YamlFile, type YamlNode } from "../node.ts";
import { loadYaml, YamlProblem } from "../yaml.ts";
import { fileBeside } from "./charts.ts";
import { isGenerated } from "./signs.ts";

interface ValuesFrom {
  readonly files: readonly YamlFile[];
  /** The references of the release that are still unread. */
  readonly unread: Installation["references"];
}

export function readValuesFrom(
  { node, object, references }: Installation,
  load: Load | undefined,
): ValuesFrom {
  const items = itemsAt(node, "valuesFrom");
  const contents = items.map((item) => object && readItem(item, object.node, load));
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

function readItem(item: YamlNode, release: YamlNode, load: Load | undefined): YamlFile | undefined {
  const [name, key = "values.yaml"] = [textAt(item, "name"), textAt(item, "valuesKey")];
  if (name === undefined || textAt(item, "kind") !== "ConfigMap" || get(item, "targetPath"))
    return undefined;
  return readConfigMap(name, key, release) ?? readEmittedValues(name, key, release, load);
}

/** The output of Kustomize has the release and its ConfigMap in one file. */
function readConfigMap(name: string, key: string, release: YamlNode): YamlFile | undefined {
  const file = loadYaml(release.at.source).value;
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

/** Returns the emitted values of which a kustomization beside or above the release makes this ConfigMap. */
function readEmittedValues(
  name: string,
  key: string,
  release: YamlNode,
  load: Load | undefined,
): YamlFile | undefined {
  const generator = ["kustomization.yaml", "kustomization.yml", "../kustomization.yaml"]
    .flatMap((path) =>
      itemsAt(fileBeside(release.at.source, path, load)?.documents[0], "configMapGenerator"),
    )
    .find((item) => textAt(item, "name") === name);

  for (const item of itemsAt(generator, "files")) {
    const text = String(item.value);
    const [, ownKey = text.replace(/.*\//, ""), path = text] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    const file = ownKey === key ? fileBeside(item.at.source, path, load) : undefined;
    if (file && isGenerated(file.source)) return file;
  }
  return undefined;
}
