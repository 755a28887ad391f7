/** Removes what a Compose file says about the application. Its secrets may have any name, so no value is trusted. */

import { type SourceFile, type Span, textOfSpan } from "../../base/text/source.ts";
import { identify } from "../../view/cluster/commands.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import { known } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { commentsIn, loadYaml } from "../../view/yaml.ts";
import { milvusAddressIn } from "./evidence/clients.ts";

/** The fields of another service that say where it is, and whether it runs. */
const placement = [
  "image",
  "networks",
  "network_mode",
  "ports",
  "depends_on",
  "links",
  "profiles",
  "container_name",
  "hostname",
  "extends",
  "env_file",
  "restart",
  "scale",
];

/** Such as `${NAME}` or `${NAME:?message}`, which has no value in it. */
const reference = /^\$\{?\w+(?::?\?[^}]*)?\}?$/;

type Scalar = readonly [path: readonly string[], node: YamlNode];

function scalarsOf(node: YamlNode | undefined, path: readonly string[] = []): readonly Scalar[] {
  if (node?.items) return node.items.flatMap((one) => scalarsOf(one, path));
  if (node?.fields) return [...node.fields].flatMap(([key, one]) => scalarsOf(one, [...path, key]));
  return node === undefined || node.value === null ? [] : [[path, node]];
}

/** The scalars of a document that belong to the cluster, or that Compose needs to place the other services. */
function neededIn(document: YamlNode, view: View | undefined): readonly Scalar[] {
  const isOurs = (name: string, service: YamlNode): boolean =>
    view?.workloads.some((one) => one.name === name) ||
    identify(name, { image: known(textAt(service, "image") ?? ""), command: [] }).product !==
      undefined;
  const services = entriesAt(document, "services");
  const ours = [
    ...services.flatMap(([name, service]) => (isOurs(name, service) ? service : [])),
    ...(view?.workloads.flatMap(({ node }) => node ?? []) ?? []),
  ];
  const configs = ours
    .flatMap((service) => itemsAt(service, "configs"))
    .map((one) => get(document, "configs", textAt(one, "source") ?? textAt(one) ?? ""));
  const sections = entriesAt(document).filter(([key]) => !/^(?:services|configs|x-.*)$/.test(key));
  const fields = services.flatMap(([, one]) =>
    entriesAt(one).filter(([key]) => placement.includes(key)),
  );
  return [...ours, ...configs, ...[...sections, ...fields].map(([, one]) => one)].flatMap((one) =>
    scalarsOf(one),
  );
}

/** What takes the place of a scalar. Undefined if it stays. */
function replacementOf([path, { value }]: Scalar): string | undefined {
  const isVariable = path.includes("environment") || path[0]?.startsWith("x-");
  if (typeof value !== "string" && !isVariable) return undefined;
  const pair = path.at(-1) === "environment" ? /^([\w.-]+)(?:=(.*))?$/s.exec(String(value)) : null;
  const [name = "", text] = pair ? pair.slice(1) : [path.at(-1), String(value)];
  if (text === undefined || reference.test(text) || milvusAddressIn(name, text)) return undefined;
  return pair ? `${name}=HIDDEN` : "HIDDEN";
}

/** Each line keeps its number. Other files come back as they are. */
export function withoutOtherServices(source: SourceFile, view: View | undefined): string {
  const file = loadYaml(source).value;
  if (file === undefined)
    return /^services:/m.test(source.text) ? withoutValues(source.text) : source.text;
  const documents = file.documents.filter((one) => get(one, "services"));
  if (documents.length === 0) return source.text;
  const needed = new Set(
    documents
      .flatMap((one) => neededIn(one, view))
      .flatMap(([, { at }]) => (at.source.name === source.name ? at.start : [])),
  );
  const edits = new Map<number, readonly [Span, string]>();
  for (const scalar of documents.flatMap((one) => scalarsOf(one))) {
    const [{ at }, text] = [scalar[1], replacementOf(scalar)];
    if (text !== undefined && !needed.has(at.start)) edits.set(at.start, [at, text]);
  }
  // Comments often hold former values. The stamp and `allow` are read again.
  for (const at of commentsIn(source))
    if (!textOfSpan(at).includes("milvusc")) edits.set(at.start, [at, "#"]);
  let [result, end] = ["", 0];
  for (const [at, text] of [...edits.values()].sort(([one], [other]) => one.start - other.start)) {
    if (at.start < end) continue;
    result +=
      source.text.slice(end, at.start) + text + (textOfSpan(at).match(/\n */g) ?? []).join("");
    end = at.end;
  }
  return result + source.text.slice(end);
}

/** In a file with a syntax error, nothing tells whose a value is. Its punctuation stays, and so does the error. */
function withoutValues(text: string): string {
  return text.replace(/^(\s*[\w.-]+:(?=\s|$))?(.*)$/gm, (line, key = "", rest: string) =>
    line.startsWith("# milvusc")
      ? line
      : key +
        rest.replace(/(?<!\S)[&*][\w-]+$|[\p{L}\d]/gu, (found) => (found.length > 2 ? found : "x")),
  );
}
