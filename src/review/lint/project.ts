/** Reads the project file, `.milvusc.yaml`: paths to leave out, findings to accept, and what YAML files do not say. */
import ignore from "ignore";
import { environments } from "../../../grammar/vocabulary.ts";
import { createReport, type Report } from "../../base/diagnostics/define.ts";
import {
  createCollector,
  type Result,
  sortDiagnostics,
} from "../../base/diagnostics/diagnostic.ts";
import { isFormerCode } from "../../base/diagnostics/migrations/former-codes.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { type SourceFile, type Span, textOfSpan } from "../../base/text/source.ts";
import { toolVersion } from "../../base/version.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import type { Allow } from "../../view/allow.ts";
import { pasteHelp } from "../../view/diagnostics.ts";
import { entriesAt, flagAt, get, spanOfNode, textAt, type YamlNode } from "../../view/node.ts";
import { parseYaml, YamlProblem } from "../../view/yaml.ts";
import { projectCodes } from "./diagnostics.ts";
import { meetsRequirement } from "./required-version.ts";

/** Tests a path from the project file's folder. It has `/` between its parts, and after a folder. */
export type Matcher = (path: string) => boolean;

/** What holds for a YAML file that does not say it itself. */
export interface Defaults {
  readonly environment?: Environment;
  readonly milvus?: string;
  readonly chart?: string;
}

export interface ProjectAllow extends Allow {
  readonly code: string;
  readonly matches: Matcher;
}

export interface Project {
  readonly isExcluded: Matcher;
  /** Whether YAML deployments are checked also in a folder that has programs. Undefined if the file does not say. */
  readonly all: boolean | undefined;
  /** Whether `check` and `diff` may start Kustomize and Helm. */
  readonly render: boolean;
  readonly allows: readonly ProjectAllow[];
  readonly defaults: Defaults;
  /** Later ones win. */
  readonly overrides: readonly Override[];
}

export interface Override {
  readonly matches: Matcher;
  readonly defaults: Defaults;
  /** Its `paths`. */
  readonly at: Span;
}

const defaultKeys = ["environment", "milvus", "chart"];
const versionKey = "required-version";
const topKeys = ["exclude", "allow", ...defaultKeys, "overrides", "all", "render", versionKey];
const allowKeys = ["code", "reason", "for", "paths"];

/** After a mistake, the project has all entries that are right. */
export function readProject(source: SourceFile, knownCodes: readonly string[]): Result<Project> {
  const log = createCollector();
  const reader = new ProjectReader(createReport(projectCodes, log.add), knownCodes);
  return { value: reader.project(source), diagnostics: sortDiagnostics(log.diagnostics) };
}

const code = "invalid-project-file";

class ProjectReader {
  readonly #report: Report<typeof projectCodes>;
  readonly #knownCodes: readonly string[];

  constructor(report: Report<typeof projectCodes>, knownCodes: readonly string[]) {
    this.#report = report;
    this.#knownCodes = knownCodes;
  }

  project(source: SourceFile): Project {
    const root = this.#root(source);
    return {
      isExcluded: this.#matcher(root, "exclude") ?? (() => false),
      all: this.#flag(root, "all"),
      render: this.#flag(root, "render") ?? true,
      allows: this.#entries(root, "allow", allowKeys).flatMap((one) => this.#allow(one) ?? []),
      defaults: this.#defaults(root),
      overrides: this.#entries(root, "overrides", ["paths", ...defaultKeys]).flatMap((one) => {
        const matches = this.#has(one, "paths") ? this.#matcher(one, "paths") : undefined;
        const defaults = this.#defaults(one);
        return matches ? { matches, defaults, at: get(one, "paths")?.at ?? one.at } : [];
      }),
    };
  }

  #flag(root: YamlNode | undefined, key: string): boolean | undefined {
    const node = get(root, key);
    if (node && flagAt(node) === undefined) this.#expected(node, `"${key}"`, "true or false");
    return flagAt(node);
  }

  #root(source: SourceFile): YamlNode | undefined {
    const file = parseYaml(source, "1.2");
    if (file instanceof YamlProblem) {
      const problem = file.message.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
      const hasBareOperator = /^required-version: *[>!]/m.test(source.text);
      const ofPaths = /alias/i.test(problem) ? quoteHelp : pasteHelp(file.at);
      const help = hasBareOperator ? requirementHelp : ofPaths;
      this.#report(code, "syntax", { at: file.at, params: { problem }, help });
      return undefined;
    }
    for (const at of file.repeatedKeys)
      this.#report(code, "twice", {
        at,
        params: { key: textOfSpan(at) },
        help: "Merge the two into one.",
      });
    const [root, second] = file.documents;
    if (second)
      this.#expected(second, "the file", "a single YAML document", "Remove the `---` line.");
    // The other keys may be those of a newer release, so they aren't read.
    if (!this.#allowsThisRelease(root)) return undefined;
    return root && this.#isMap(root, "the file", topKeys) ? root : undefined;
  }

  #allowsThisRelease(root: YamlNode | undefined): boolean {
    const node = get(root, versionKey);
    if (node === undefined) return true;

    // YAML reads `0.20` as the number 0.2.
    const requirement = typeof node.value === "number" ? textOfSpan(node.at) : (textAt(node) ?? "");
    const isMet = meetsRequirement(toolVersion, requirement);
    if (isMet === undefined)
      this.#expected(node, `"${versionKey}"`, "a version or a range of versions", requirementHelp);
    if (isMet === false)
      this.#report("wrong-milvusc-version", "version", {
        at: node.at,
        params: { requirement, version: toolVersion },
        help: "Install a matching release of milvusc (see `milvusc explain install`), or change the requirement.",
      });
    return isMet !== false;
  }

  #allow(node: YamlNode): ProjectAllow | undefined {
    const [allowed, reason] = ["code", "reason"].map((key) =>
      this.#has(node, key) ? this.#text(node, key) : undefined,
    );
    const [name, matches = () => true] = [this.#text(node, "for"), this.#matcher(node, "paths")];
    const at = get(node, "code")?.at;
    if (allowed === undefined || at === undefined) return undefined;
    if (this.#knownCodes.includes(allowed) || isFormerCode(allowed))
      return reason === undefined ? undefined : { code: allowed, name, reason, at, matches };
    this.#report(code, "unknown", {
      at,
      params: { what: "code", name: allowed },
      help:
        meant(allowed, this.#knownCodes) ??
        "Use the code that is shown in square brackets in the finding.",
    });
    return undefined;
  }

  #defaults(node: YamlNode | undefined): Defaults {
    const written = this.#text(node, "environment");
    const environment = environments.find((one) => one === written);
    const place = get(node, "environment");
    if (place && written && !environment)
      this.#expected(place, '"environment"', "development, test or production");
    const [milvus, chart] = [this.#version(node, "milvus"), this.#version(node, "chart")];
    return {
      ...(environment && { environment }),
      ...(milvus && { milvus }),
      ...(chart && { chart }),
    };
  }

  #version(node: YamlNode | undefined, key: string): string | undefined {
    const [version, place] = [this.#text(node, key)?.replace(/^v/, ""), get(node, key)];
    if (!place || version === undefined || /^\d+\.\d+\.\d+$/.test(version)) return version;
    this.#expected(place, `"${key}"`, "a version of the form X.Y.Z");
    return undefined;
  }

  /** One pattern or a list of them, as in .gitignore. */
  #matcher(node: YamlNode | undefined, key: string): Matcher | undefined {
    const written = get(node, key);
    if (written === undefined) return undefined;
    const patterns = (written.items ?? [written]).flatMap((one) => this.#pattern(one, key) ?? []);
    const rules = ignore({ ignorecase: false, allowRelativePaths: true }).add(patterns);
    return (path) => path !== "" && rules.ignores(path);
  }

  #pattern(node: YamlNode, key: string): string | undefined {
    const text = textAt(node)?.trim();
    const what = `each path in "${key}"`;
    // YAML takes `!keep.yaml` for a tag.
    if (node.tag !== undefined) this.#expected(node, what, "text", quoteHelp);
    else if (!text) this.#expected(node, what, "text");
    else if (/(?:^|\/)\.\.(?:\/|$)/.test(text))
      this.#expected(node, what, "inside this file's folder");
    else if (text.includes(", "))
      this.#expected(node, what, "a separate list item", "Use a list, such as `[a, b]`.");
    else if (/\\\w/.test(text)) this.#expected(node, what, "written with forward slashes");
    else return /^\.\/?$/.test(text) ? "*" : text.replace(/(?<=^!?)\.\//, "/");
    return undefined;
  }

  #entries(root: YamlNode | undefined, key: string, keys: readonly string[]): readonly YamlNode[] {
    const list = get(root, key);
    const help = `Start each entry with a dash, as in \`- ${keys[0]}: …\`.`;
    if (list && !list.items) this.#expected(list, `"${key}"`, "a list", help);
    return (list?.items ?? []).filter((one) => this.#isMap(one, `each entry of "${key}"`, keys));
  }

  /** Reports anything but a map, and its unknown keys. */
  #isMap(node: YamlNode, what: string, keys: readonly string[]): boolean {
    const help = `The valid keys are: ${keys.join(", ")}.`;
    if (!node.fields) this.#expected(node, what, "a map", help);
    for (const [name, { keyAt, at }] of entriesAt(node).filter(([key]) => !keys.includes(key)))
      this.#report(code, "unknown", {
        at: keyAt ?? at,
        params: { what: "key", name },
        help:
          meant(namesForVersion.includes(name) && keys === topKeys ? versionKey : name, keys) ??
          `Use one of: ${keys.join(", ")}.`,
      });
    return node.fields !== undefined;
  }

  /** Reports a missing key, unless it is only misspelt: that has its own error. */
  #has(node: YamlNode, key: string): boolean {
    if (node.fields?.has(key) && get(node, key)) return true;
    const [first] = entriesAt(node);
    const isMisspelt = entriesAt(node).some(([name]) => name !== key && suggest(name, [key]));
    if (!isMisspelt)
      this.#report(code, "missing", { at: first?.[1].keyAt ?? node.at, params: { key } });
    return false;
  }

  #text(node: YamlNode | undefined, key: string): string | undefined {
    const [value, text] = [get(node, key), textAt(node, key)?.trim()];
    if (value && !text)
      this.#expected(value, `"${key}"`, text === "" ? "non-empty" : "a single value");
    return text || undefined;
  }

  #expected(node: YamlNode, what: string, expected: string, help?: string): void {
    this.#report(code, "expected", { at: spanOfNode(node), params: { what, expected }, help });
  }
}

/** What people try when they want to pin milvusc. By its spelling, `milvusc` would lead to `milvus`. */
const namesForVersion = ["milvusc", "milvusc-version", "version"];

const requirementHelp =
  'Put it in quotes, as in `required-version: "0.20.0"` or `required-version: ">=0.20, <0.21"`.';

const quoteHelp = "If a path starts with * or !, put it in double quotes.";

function meant(word: string, names: readonly string[]): string | undefined {
  const near = suggest(word, names);
  return near && `Did you mean \`${near.name}\`?`;
}
