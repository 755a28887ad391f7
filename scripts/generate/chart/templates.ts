/** Finds the values that a Go template of a chart mentions. Nothing is rendered, so each branch counts. */
import { keysOfHelpers, selectiveHelpers } from "./by-hand.ts";

export interface Use {
  readonly path: readonly string[];
  /** Which keys below the path take effect: none as in `if`, those of values.yaml, or any as in `toYaml`. */
  readonly keys: "none" | "listed" | "any";
}

const comment = /\{\{-?\s*\/\*.*?\*\/\s*-?\}\}/gs;
const action = /\{\{-?(.*?)-?\}\}/gs;
const valuePath = /\.Values\b((?:\.\w+)*)/g;

export function findUses(template: string): readonly Use[] {
  const aliases = new Map<string, string>();

  return [...template.replace(comment, "").matchAll(action)].flatMap(([, written = ""]) => {
    const code = withPlainPaths(written.trim(), aliases);

    const [, variable, value = ""] = /^(\$\w+) *:= *(.*)/s.exec(code) ?? [];
    const isAlias = /^[$\w]*\.Values[.\w]*$/.test(value);
    if (variable && isAlias) aliases.set(variable, value);
    else if (variable) aliases.delete(variable);

    const keys = isAlias ? "none" : keysUsedBy(code);
    return listPaths(code).map((path) => ({ path, keys }));
  });
}

function listPaths(code: string): readonly (readonly string[])[] {
  const paths = [...code.matchAll(valuePath)].map(([, path = ""]) => path.split(".").slice(1));

  const [, keys] = Object.entries(keysOfHelpers).find(([name]) => code.includes(`"${name}"`)) ?? [];
  if (keys === undefined) return paths.filter((path) => path.length > 0);
  return paths.flatMap((section) => keys.map((key) => [...section, key]));
}

/** Returns the helpers of a library that the templates call, also through other helpers. */
export function findCalledHelpers(
  templates: readonly string[],
  library: readonly string[],
): readonly string[] {
  const helpers = library.flatMap((text) => text.replace(comment, "").split(/(?=\{\{-? *define )/));
  const called = helpers.filter((helper) => {
    const [, name] = /define ("[^"]+")/.exec(helper) ?? [];
    return name !== undefined && templates.some((template) => template.includes(name));
  });

  const others = helpers.filter((helper) => !called.includes(helper));
  return called.length === 0 ? [] : [...called, ...findCalledHelpers(called, others)];
}

/** Writes `$pvc.size`, `(.Values.pvc).size` and `index .Values "pvc" "size"` as `.Values.pvc.size`. */
function withPlainPaths(code: string, aliases: ReadonlyMap<string, string>): string {
  return code
    .replace(/\$\w+\b(?! *:?=)/g, (variable) => aliases.get(variable) ?? variable)
    .replace(
      /\b(?:index|get|hasKey) +[$.\w]*(\.Values[.\w]*)((?: +"\w+")+)/g,
      (_, start: string, keys: string) => start + keys.replace(/ +"(\w+)"/g, ".$1"),
    )
    .replace(/\.Values(?:\)?\.\w+)+/g, (path) => path.replaceAll(")", ""));
}

function keysUsedBy(code: string): Use["keys"] {
  if (/^(?:else )?if\b/.test(code)) return "none";
  return selectiveHelpers.test(code) ? "listed" : "any";
}
