/** Reads the files that a service names in `env_file` and `label_file`. Their values may be secrets under any name. */
import { type SourceFile, spanOf } from "../../../base/text/source.ts";
import { flagAt, get, textAt, type YamlNode } from "../../node.ts";
import { type Environment, readVariables } from "../../project/variables.ts";
import { currentText, known } from "../../value.ts";
import type { Unread, Variable } from "../../view.ts";
import { hostPath } from "./mounts.ts";
import { baseOf, interpolated, loadFile, type Project, valueAt } from "./project.ts";

export interface VariableFiles {
  /** A later file wins. */
  readonly variables: Environment;
  /** Without the optional files that are missing. */
  readonly unread: readonly UnreadFile[];
}

interface UnreadFile extends Pick<Unread, "why" | "cause" | "at"> {
  readonly path: string;
}

export function readVariableFiles(items: readonly YamlNode[], project: Project): VariableFiles {
  const variables = new Map<string, Variable>();
  const unread: UnreadFile[] = [];

  for (const item of items) {
    const written = valueAt(project, get(item, "path") ?? item) ?? known("");
    const base = baseOf(project, item);
    const path = hostPath(written, base);
    const file = loadFile(project.root.at.source, project.given, base ? path : written);
    if ("why" in file) {
      if (!file.isMissing || flagAt(item, "required") !== false)
        unread.push({ why: file.why, cause: file.cause, at: item.at, path: currentText(path) });
      continue;
    }

    // Compose reads these files last, so they have only the variables of the whole project.
    const own =
      textAt(item, "format") === "raw"
        ? readRaw(file, project)
        : readVariables(file, project.environment);
    for (const [name, variable] of own) variables.set(name, { ...variable, isShared: true });
  }
  return { variables, unread };
}

/** In this format, quotes and dollar signs belong to the value. */
function readRaw(source: SourceFile, project: Project): Environment {
  const lines = source.text.matchAll(/^([ \t]*)([^\s#=]+)(?:=(.*))?$/gm);
  return new Map(
    Array.from(lines, ({ 1: indent = "", 2: name = "", 3: text, index }) => {
      const at = spanOf(source, index + indent.length, index + indent.length + name.length);
      const value = text === undefined ? interpolated(project, `\${${name}}`, at) : known(text, at);
      return [name, { value, at }];
    }),
  );
}
