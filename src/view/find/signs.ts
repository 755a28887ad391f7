/**
 * What the text of a YAML file says about Milvus before it is parsed. Parsing takes a hundred times as long as reading,
 * and a template or a broken file cannot be parsed at all.
 */
import type { SourceFile } from "../../base/text/source.ts";

/** The image of Milvus, also behind a variable. Tools such as milvus-backup and applications have longer names. */
const image =
  /^[^#\n]{0,200}?\b(?:image|repository)["']?: .{0,200}?\bmilvus(?:-standalone|[_.]image\w*|_version)?(?![\w/-])/im;
const command = /\bmilvus["',\s-]+run["',\s-]+(?:standalone|mix|proxy|\w+(?:node|coord)|\{\{)/;
/** Not further in, where the definition of this kind has it. */
const resource = /(?:^(?:- | {2})?|[{,] *|")kind"?: *["']?Milvus(?:Cluster)?\b/m;
const chartKey = /\b(?:pulsarv3|(?:mix|root|query|data)Coordinator|(?:query|streaming)Node)["']?:/;
const valuesName = /(?:milvus[^\\/]*values|values[^\\/]*milvus|milvus[\\/]values)[^\\/]*$/i;

const sections =
  "cluster|standalone|etcd|minio|pulsar|kafka|woodpecker|attu|proxy|dataNode|indexNode|extraConfigFiles|" +
  "external(?:S3|Etcd|Pulsar|Kafka)";
const topSection = new RegExp(`^["']?(?:${sections})["']?:`, "gm");
const innerSection = new RegExp(`^ +(?:${sections}):`, "gm");
/** `image.all.tag` of the chart. */
const chartImage = /^image:[\s{]*all:/m;

/** The chart, in YAML or in Terraform. */
export const chartOfMilvus = /\bchart\w*["']?\s*[:=]\s*["']?(?:[^\s"']{0,200}\/)?milvus(?![\w./-])/;

const mention = /milvus/i;

function count(text: string, pattern: RegExp): number {
  return new Set(text.match(pattern)).size;
}

/** Whether a file deploys Milvus, as far as its words can tell. An application that only dials Milvus does not. */
export function deploysMilvus({ name, text }: SourceFile): boolean {
  if (valuesName.test(name) || chartKey.test(text) || chartImage.test(text)) return true;
  if (/^(?:cluster|standalone):/m.test(text) && count(text, topSection) > 2) return true;
  if (!mention.test(text)) return false;
  const isParent = /^milvus:/m.test(text) && count(text, innerSection) > 1;
  return isParent || [image, command, resource].some((one) => one.test(text));
}

/** A key `milvus`, a chart or a release of that name, or the image in any place. */
const named = new RegExp(
  String.raw`\bmilvus["']?:(?:\s|$)|milvusdb/milvus|` +
    String.raw`\b(?:chart\w*|path|name|instance|release)["']?: +["']?[\w./:@-]{0,200}\bmilvus\b`,
  "m",
);
/** A Compose file can take Milvus from another file. */
const borrowed = /^include:|^ +extends:/m;
/** A file that has none of these keys and does not say "milvus" needs no further look. Most files are such. */
const anyKey = `["']?(?:${sections}|image|include|pulsarv3|\\w+(?:Node|Coordinator))["']?:`;
// A search for a line break is several times as fast as `^` with the flag `m`.
const anyKeyPatterns = [new RegExp(`^${anyKey}`), new RegExp(`[\\n\\r]${anyKey}`), /extends:/];

/** Whether a file is worth parsing. Values of the chart need not have the word "milvus". */
export function mayDeployMilvus(source: SourceFile): boolean {
  const { name, text } = source;
  const isMentioned = mention.test(text);
  if (!isMentioned && !anyKeyPatterns.some((key) => key.test(text)) && !mention.test(name))
    return false;
  // Values that SOPS has encrypted show nothing but their keys.
  if (/^sops:/m.test(text) && !/^kind:/m.test(text)) return false;
  if (deploysMilvus(source) || borrowed.test(text)) return true;
  if (isMentioned && (named.test(text) || isForOperator(text))) return true;
  const hasHint =
    isMentioned || /milvus[^\\/]*(?:[\\/][^\\/]*)?$/i.test(name) || /\btag: "?v[23]\./.test(text);
  return count(text, topSection) > (hasHint ? 0 : 1);
}

/** Whether a text has the name of a Milvus. An address such as milvus:19530 is none, and neither is the operator. */
export function hasNameOfMilvus(text: string): boolean {
  return /milvus(?!db\/|-operator|[\w.-]*:\d)/.test(text);
}

/** Whether a file may be a Compose file. One that amends another need not name Milvus, or have any service. */
export function mayBeCompose({ name, text }: SourceFile): boolean {
  return /(?:^|\n)services:/.test(text) || /compose[^\\/]*$/.test(name);
}

/** Whether a file has an object of the operator's API, however its kind is spelt. */
export function isForOperator(text: string): boolean {
  return /^apiVersion: *["']?milvus\.io\//m.test(text);
}

/** Whether a file has the operator's resource inside something else, such as a template of a platform or of Ansible. */
export function hasNestedResource(text: string): boolean {
  return (
    /^ {3,}(?:- )?kind: *["']?Milvus(?:Cluster)?["']?\s*$/m.test(text) &&
    /^ {3,}(?:- )?apiVersion: *["']?milvus\.io\//m.test(text) &&
    /^ {3,}(?:- )?spec:/m.test(text)
  );
}

/** Whether milvusc wrote the file. */
export function isGenerated({ text }: SourceFile): boolean {
  return /^# milvusc:hash /m.test(text);
}

export function mentionsMilvus(text: string): boolean {
  return mention.test(text);
}

/** Whether a file runs one of the stores that Milvus usually has. */
export function deploysStore(text: string): boolean {
  return /\bimage["']?: .{0,200}\b(?:etcd|minio|pulsar|kafka)\b/.test(text);
}
