/**
 * Finds the secrets in a YAML tree: values with a password's name, and those of unknown variables and Milvus keys. An
 * alias has the position of its anchor's value, so that is hidden too.
 */
import { kindToHide, type NameKind } from "../base/diagnostics/secrets/names.ts";
import { type SecretRange, secretParts } from "../base/diagnostics/secrets/range.ts";
import { type SourceFile, textOfSpan } from "../base/text/source.ts";
import {
  isKnownLabel,
  isKnownSetting,
  isLabelSection,
  isSettingSection,
} from "../catalog/public-values.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "./node.ts";
import { outlineOf } from "./outline.ts";

/** Returns the documents of a text, or undefined if it is no YAML. */
type Parse = (source: SourceFile) => readonly YamlNode[] | undefined;

/** A value whose name or place makes it a secret. It may be only a reference to a variable. */
export interface NamedValue {
  readonly kind: NameKind | "secret-data";
  /** Where it is written in the outermost file. */
  readonly start: number;
  readonly end: number;
  /** Without quotes and escapes. */
  readonly text: string;
}

interface NamedScalar {
  readonly node: YamlNode;
  readonly kind: NamedValue["kind"] | undefined;
}

export function secretsAmong(
  values: readonly NamedValue[],
  source: SourceFile,
): readonly SecretRange[] {
  return values.flatMap(({ kind, start, end, text }) =>
    kind === "secret-data"
      ? { kind, start, end, decoded: text }
      : secretParts(source.text, { start, end }, kind, text.trim()),
  );
}

/** The number of files within each other that are read, such as user.yaml in the values of a HelmRelease. */
const mostLevels = 3;

export function namedValuesIn(source: SourceFile, parse: Parse, level = 1): readonly NamedValue[] {
  const seen = new Set<string>();
  return listScalars(parse(source) ?? []).flatMap(({ node, kind }) => {
    // Aliases may repeat a long value many times.
    const { start, end } = node.at;
    if (seen.size === seen.add(`${start} ${kind}`).size) return [];
    if (kind !== undefined) return { kind, start, end, text: String(node.value) };

    const inner = level < mostLevels ? innerFileOf(node) : undefined;
    if (inner === undefined) return assignedIn(node);
    const offset = end - inner.text.length;
    return namedValuesIn(inner, parse, level + 1).map((value) => ({
      ...value,
      start: offset + value.start,
      end: offset + value.end,
    }));
  });
}

function listScalars(documents: readonly YamlNode[]): readonly NamedScalar[] {
  const scalars: NamedScalar[] = [];

  const visit = (node: YamlNode, kind: NamedScalar["kind"]): void => {
    const { fields, items } = node;
    if (!fields && !items && node.value !== null) scalars.push({ node, kind });

    for (const [index, item] of items?.entries() ?? [])
      visit(item, kind ?? kindOfFlag(textAt(items?.[index - 1]), textAt(item)));

    for (const [key, value] of fields ?? []) {
      const isData = (key === "data" || key === "stringData") && textAt(node, "kind") === "Secret";
      if (isData) for (const [, entry] of entriesAt(value)) visit(entry, "secret-data");
      else if (/^\w+_configs$/.test(key)) visitReceivers(value);
      else visit(value, kindToHide(key === "value" ? (textAt(node, "name") ?? key) : key));
    }
  };

  // Alertmanager's `webhook_configs` and `slack_configs`.
  const visitReceivers = (list: YamlNode): void => {
    visit(list, undefined);
    for (const receiver of list.items ?? []) {
      const url = get(receiver, "url") ?? get(receiver, "api_url");
      if (url !== undefined) visit(url, "webhook");
    }
  };

  for (const document of documents) visit(document, undefined);
  return scalars;
}

/** `--password` and its value are two items of a command. */
function kindOfFlag(flag = "", value = ""): NameKind | undefined {
  return /^--[\w.-]+$/.test(flag) && !value.startsWith("--") ? kindToHide(flag) : undefined;
}

/** `NAME=value`, as in the list form of Compose's `environment`. */
function assignedIn({ at, value }: YamlNode): readonly NamedValue[] {
  const [lead = "", name = ""] = /^["']?([\w.-]+)=/.exec(textOfSpan(at)) ?? [];
  const kind = lead === "" ? undefined : kindToHide(name);
  if (kind === undefined) return [];

  // A command may be one text with several flags.
  const text = String(value).slice(name.length + 1);
  if (name.startsWith("-") && text.includes(" ")) return [];
  return [{ kind, start: at.start + lead.length, end: at.end, text }];
}

/** A scalar that is the value of a variable or of a Milvus key. */
export interface SettingValue extends Omit<NamedValue, "kind"> {
  readonly name: string;
}

/** Outside of the sections that have them, variables are known by their spelling, as in a block of anchors. */
const variableName = /^[A-Z][A-Z\d]*(?:_[A-Z\d]+)+$/;
const fileName = /\.(?:ya?ml|json|sh|py|lua|conf|cfg|properties|toml|ini|txt|pem|crt)$/;
const assignment = /^["']?([\w.-]+)=/;

/** Returns the values of variables, Milvus keys and labels. `isSettings` is true for a file such as user.yaml. */
export function settingValuesIn(
  source: SourceFile,
  parse: Parse,
  isSettings = false,
  level = 1,
): readonly SettingValue[] {
  const values = new Map<string, SettingValue>();
  const add = (value: SettingValue): void => {
    // Aliases may repeat a long value many times.
    values.set(`${value.start} ${value.name}`, value);
  };

  /** `name` is undefined outside of a section with settings, and empty at its top. */
  const visit = (node: YamlNode, name: string | undefined, key = ""): void => {
    const value = get(node, "value");
    const pairName = (value ?? get(node, "valueFrom")) && textAt(node, "name");
    if (pairName !== undefined && (name !== undefined || variableName.test(pairName))) {
      if (value) visit(value, isSettingSection(pairName) ? "" : pairName, pairName);
    } else if (node.items) for (const item of node.items) visit(item, name, "-");
    else if (node.fields) visitMap(node, name, key);
    else if (node.value !== null) visitScalar(node, name, key);
  };

  const visitMap = (node: YamlNode, name: string | undefined, parent: string): void => {
    for (const [key, value] of entriesAt(node)) {
      // A workload can take each entry of a ConfigMap as a variable.
      if (key === "data" && textAt(node, "kind") === "ConfigMap")
        for (const [entry, text] of entriesAt(value))
          visit(text, isFile(entry, text) ? nameBelow(undefined, entry, key) : entry, entry);
      else if (!name && isLabelSection(key)) visitLabels(value);
      else visit(value, nameBelow(name, key, parent), key);
    }
  };

  /** Compose also takes a list of `KEY=VALUE`. */
  const visitLabels = (section: YamlNode): void => {
    const listed = itemsAt(section).map(
      (item) => [/^[^=]*(?==)/.exec(textAt(item) ?? "")?.[0], item] as const,
    );
    for (const [name, node] of [...entriesAt(section), ...listed]) {
      if (name === undefined || node.fields || node.items || node.value === null) continue;
      const skipped = section.items ? textOfSpan(node.at).indexOf("=") + 1 : 0;
      const text = String(node.value).slice(section.items ? name.length + 1 : 0);
      if (!isKnownLabel(name, text))
        add({ name, start: node.at.start + skipped, end: node.at.end, text });
    }
  };

  const visitScalar = (node: YamlNode, name: string | undefined, key: string): void => {
    const { start, end } = node.at;
    const text = String(node.value);
    const [lead, variable = ""] =
      (key === "-" && !name && assignment.exec(textOfSpan(node.at))) || [];
    if (lead !== undefined && (name === "" || variableName.test(variable)))
      add({
        name: variable,
        start: start + lead.length,
        end,
        text: text.slice(variable.length + 1),
      });
    else if (name) add({ name, start, end, text });
    else if (level < mostLevels && /: |=/.test(text)) visitInnerFile(node, name === "");
  };

  const visitInnerFile = (node: YamlNode, hasSettings: boolean): void => {
    const { start, end } = node.at;
    const text = String(node.value);
    const block = innerFileOf(node);
    if (block === undefined && !hasSettings) return;

    const inner = block ?? { name: source.name, text };
    const offset = end - inner.text.length;
    // Escapes and folding move the values of a quoted text, so each stands for all of it.
    for (const value of settingValuesIn(inner, parse, hasSettings, level + 1))
      add(
        block
          ? { ...value, start: offset + value.start, end: offset + value.end }
          : { ...value, start, end },
      );
  };

  // A text within the file may be a script, whose assignments are no variables of a container.
  const isOutlined = level === 1 || isSettings || /^[ \t]*(?:extraE|e)nv\w*:/m.test(source.text);
  for (const document of parse(source) ?? (isOutlined ? outlineOf(source) : [])) {
    visit(document, isSettings && !get(document, "kind") ? "" : undefined);
    for (const content of listMountedSettings(document)) visit(content, "");
  }
  return [...values.values()];
}

function isFile(entry: string, text: YamlNode): boolean {
  return fileName.test(entry) || String(text.value).startsWith("#!");
}

/** Returns the texts that a Compose file mounts as configuration files of Milvus. */
function listMountedSettings(document: YamlNode): readonly YamlNode[] {
  return entriesAt(document, "services")
    .flatMap(([, service]) => itemsAt(service, "configs"))
    .filter((mount) => /\/(?:user|milvus|default)\.yaml$/.test(textAt(mount, "target") ?? ""))
    .flatMap((mount) => get(document, "configs", textAt(mount, "source") ?? "", "content") ?? []);
}

function nameBelow(name: string | undefined, key: string, parent: string): string | undefined {
  if (!name && isSettingSection(key, parent)) return "";
  if (name === undefined) return variableName.test(key) ? key : undefined;
  return name === "" || key === "" ? name + key : `${name}.${key}`;
}

/** Returns whether milvusc doesn't know what the setting holds. The host of a webhook stays readable. */
export function isUnknownValue({ name, text }: Pick<SettingValue, "name" | "text">): boolean {
  const literal = text.replace(/^\$\{\w+:?-(.*)\}$/s, "$1");
  const isWebhook = kindToHide(name) === "webhook" && literal.includes("://");
  return !isWebhook && !isKnownSetting(name, literal);
}

/** Returns the lines of a block that looks like YAML. They are valid with their indentation, so offsets stay. */
function innerFileOf({ at }: YamlNode): SourceFile | undefined {
  const [header] = /^\|.*\r?\n/.exec(textOfSpan(at)) ?? [];
  if (header === undefined) return undefined;

  const text = textOfSpan(at).slice(header.length);
  const [firstLine = ""] = /^[ \t]*[^\s#].*/m.exec(text) ?? [];
  const isYaml = /^\s*(?:[[{]|-[- ]|["']?[\w./-]+["']?:(?:\s|$))/.test(firstLine);
  return isYaml ? { name: at.source.name, text } : undefined;
}
