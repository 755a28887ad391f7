/** Reads a Milvus configuration file into dotted keys with their positions. */
import { once } from "../base/text/once.ts";
import {
  type FileKeysReader,
  type SourceFile,
  type Span,
  textOfSpan,
} from "../base/text/source.ts";
import { leavesOf, type YamlNode } from "./node.ts";
import { asSettings, parseYaml, YamlProblem } from "./yaml.ts";

export const readYamlKeys: FileKeysReader = once((source: SourceFile) => {
  const file = parseYaml(asSettings(source), "1.1");
  if (file instanceof YamlProblem) return { problem: file.message, at: file.at.start };
  const [repeated] = file.repeatedKeys;
  if (repeated !== undefined)
    return { problem: `duplicate key "${textOfSpan(repeated)}"`, at: repeated.start };
  const [root, second] = file.documents;
  if (second !== undefined)
    return { problem: "it contains more than one YAML document", at: second.at.start };
  if (root !== undefined && root.fields === undefined)
    return { problem: "it doesn't contain any keys", at: 0 };
  return {
    keys: leavesOf(root).map(([path, node]) => ({
      key: path.join("."),
      value: node.value,
      span: pairSpan(node),
    })),
  };
});

/** From the key to the end of its value. The value of an alias is elsewhere, so then only the key. */
function pairSpan({ at, keyAt = at }: YamlNode): Span {
  return { ...keyAt, end: Math.max(keyAt.end, at.end) };
}
