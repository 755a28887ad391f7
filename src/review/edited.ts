/** Recognises a generated file that somebody has edited. */
import { hashedText, type Stamp, yamlHash } from "../../targets/shared/stamp.ts";
import { contentHash } from "../base/text/hash.ts";
import type { OutputFile } from "../compiler/artifact.ts";

/** Whether a value or a comment has changed since milvusc wrote the file. */
export async function isEdited({ path, text }: OutputFile, { hash }: Stamp): Promise<boolean> {
  const content = hashedText(text);
  // Files that are not YAML have a hash of their text, and so have all files of the first two releases.
  if (contentHash(content) === hash) return false;
  const { loadYaml } = await import("../view/yaml.ts");
  const file = loadYaml({ name: path, text: content }).value;
  if (file === undefined || file.repeatedKeys.length > 0) return true;
  const documents = file.documents.map(({ value }) => value);
  return yamlHash(content, documents) !== hash;
}
