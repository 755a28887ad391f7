/** Parses Milvus' configuration files. It stands apart so that checking a program loads no YAML parser. */
import { once } from "../../text/once.ts";
import { type SourceFile, type Span, spanOf, textOf } from "../../text/source.ts";
import type { YamlNode } from "../node.ts";
import { unknown } from "../value.ts";
import { parseYaml, YamlProblem } from "../yaml.ts";
import { type Layer, layerOfNode } from "./settings.ts";

export const layerOfFile = once((source: SourceFile): Layer => {
  const file = parseYaml(source, "1.1");
  if (file instanceof YamlProblem)
    return unknown(`${source.name} is not valid YAML`, file.at, {
      kind: "file",
      subject: source.name,
    });
  return layerOfNode(file.documents[0]);
});

/** A file that is a string in another YAML file. In a `|` block, each setting keeps its own line. */
export const layerOfText = once((node: YamlNode): Layer => {
  const text = String(node.value);
  const whole = node.keyAt ?? node.at;
  const layer = layerOfFile({ name: "the configuration file", text });
  if ("why" in layer) return { ...layer, at: whole };
  const block = textOf(node.at);
  let from = 0;
  const moved = (span: Span | undefined): Span => {
    if (span === undefined || !block.startsWith("|")) return whole;
    const lineStart = text.lastIndexOf("\n", span.start) + 1;
    const [line = ""] = text.slice(lineStart, span.end).split("\n");
    const found = block.indexOf(line, Math.max(from, lineStart));
    if (found === -1) return whole;
    from = found;
    const start = node.at.start + found;
    return spanOf(node.at.source, start + span.start - lineStart, start + line.length);
  };
  return layer.map((one) => ({
    ...one,
    at: moved(one.at),
    value: { ...one.value, at: moved(one.value.at) },
  }));
});
