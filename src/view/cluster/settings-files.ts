/** Parses Milvus' configuration files. It stands apart so that checking a program loads no YAML parser. */
import { lineStarts, lineText, placeAt } from "../../base/text/lines.ts";
import { once } from "../../base/text/once.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import type { YamlNode } from "../node.ts";
import { unknown } from "../value.ts";
import { asSettings, parseYaml, YamlProblem } from "../yaml.ts";
import { type Layer, layerOfNode } from "./settings.ts";

export const layerOfFile = once((source: SourceFile): Layer => {
  const file = parseYaml(asSettings(source), "1.1");
  if (file instanceof YamlProblem)
    return unknown(`${source.name} is not valid YAML`, file.at, {
      kind: "file",
      subject: source.name,
    });
  return layerOfNode(file.documents[0], file.repeatedKeys);
});

/** A file that is a string in another YAML file. In a `|` block, each setting keeps its own line. */
export const layerOfText = once((node: YamlNode): Layer => {
  const inner = { name: "the configuration file", text: String(node.value) };
  const whole = node.keyAt ?? node.at;
  const layer = layerOfFile(inner);
  if ("why" in layer) return { ...layer, at: whole };
  const { source, start } = node.at;
  const header = source.text[start] === "|" ? placeAt(source, start).line : undefined;
  const moved = once((span: Span): Span => {
    if (header === undefined) return whole;
    const { line, unit } = placeAt(inner, span.start);
    const begin = lineStarts(source)[header + line - 1];
    if (begin === undefined) return whole;
    const [own, outer] = [lineText(inner, line), lineText(source, header + line)];
    // The block of a Secret is in Base64.
    if (!outer.endsWith(own)) return whole;
    const from = begin + outer.length - own.length + unit;
    return spanOf(source, from, from + Math.min(span.end - span.start, own.length - unit));
  });
  return layer.map((one) => ({
    ...one,
    ...(one.repeatedAt && { repeatedAt: moved(one.repeatedAt) }),
    at: one.at ? moved(one.at) : whole,
    value: { ...one.value, at: one.value.at ? moved(one.value.at) : whole },
  }));
});
