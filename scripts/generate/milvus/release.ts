/** Finds the configuration keys that a release of Milvus reads, in its Go code and in its milvus.yaml. */
import { normalizeKey } from "../../../src/catalog/configuration.ts";
import type { Clone } from "../upstream/clone.ts";
import { listEntries, type Value } from "../upstream/review.ts";

/** A definition such as `p.GCInterval = ParamItem{ Key: "dataCoord.gc.interval", DefaultValue: "3600" }`. */
interface Parameter {
  /** The type of `p`. */
  readonly owner: string | undefined;
  readonly field: string | undefined;
  readonly name: string;
  readonly value: string | undefined;
}

/** Except in `parameters` and `listed`, all names are `reduced`. */
export interface Release {
  readonly version: string;
  readonly parameters: readonly Parameter[];
  /** The types of struct fields, from lines such as `DataCoordCfg dataCoordConfig`. */
  readonly owners: ReadonlyMap<string, string>;
  /** The defaults in the code. */
  readonly defaults: ReadonlyMap<string, string | undefined>;
  /** Every quoted word of the code that could be a key. */
  readonly names: ReadonlySet<string>;
  /** Suffixes of computed keys, as in `Key: p.Domain + ".grpc.serverMaxSendSize"`. */
  readonly endings: readonly string[];
  /** Prefixes of maps and of computed keys, as in `Key: "a.b." + name`. */
  readonly prefixes: readonly string[];
  /** The entries of milvus.yaml, as it spells them. */
  readonly listed: readonly (readonly [name: string, value: Value | undefined])[];
  /** The defaults in milvus.yaml, which win over those in the code. */
  readonly shipped: ReadonlyMap<string, Value | undefined>;
}

export function readRelease(clone: Clone, version: string): Release {
  const code = clone
    .listFiles(version, "pkg/util/paramtable", "internal/util/paramtable")
    // The table describes the usual image, so the files that only the GPU image has are left out.
    .filter((name) => name.endsWith(".go") && !/_(?:test|cuda)\.go$/.test(name))
    .map((name) => clone.read(version, name))
    .join("\n");
  const quoted = clone.search(version, '"\\.?[A-Za-z][A-Za-z0-9_./]*"', "*.go", ":!*_test.go");

  const parameters = findParameters(code);
  const listed = listEntries(clone.read(version, "configs/milvus.yaml"));
  const findNames = (text: string, pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map(([, name = ""]) => reduced(name));
  return {
    version,
    parameters,
    owners: new Map(
      code.matchAll(/^\t(\w+) +(\w+)$/gm).map(([, field = "", type = ""]) => [field, type]),
    ),
    defaults: new Map(parameters.map(({ name, value }) => [reduced(name), value])),
    names: new Set(findNames(quoted, /"(.+)"/g)),
    endings: findNames(code, /\+ "(\..+?)"/g),
    prefixes: findNames(code, /\bKey(?:Prefix)?:\s+"(.+?\.)"/g),
    listed,
    shipped: new Map(listed.map(([name, value]) => [reduced(name), value])),
  };
}

/** A function may also return the definition, and a default in JSON is a raw string. */
function findParameters(code: string): readonly Parameter[] {
  return code.split(/\nfunc /).flatMap((part) => {
    const owner = /^\(\w+ \*?(\w+)\)/.exec(part)?.[1];
    const definitions = part.matchAll(/(?:\.(\w+) =|return) ParamItem\{([\s\S]*?)\n\t\}/g);
    return [...definitions].flatMap(([, field, body = ""]) => {
      const name = /\bKey:\s+"(.+?)"/.exec(body)?.[1];
      const value = /\bDefaultValue:\s+["`](.*)["`],/.exec(body)?.[1];
      return name === undefined || name.endsWith(".") ? [] : [{ owner, field, name, value }];
    });
  });
}

export function isReadIn({ names, endings, prefixes }: Release, name: string): boolean {
  const key = reduced(name);
  return (
    names.has(key) ||
    prefixes.some((prefix) => key.startsWith(prefix)) ||
    endings.some((end) => key.endsWith(end) && names.has(key.slice(0, -end.length)))
  );
}

/** Returns the getters that Milvus calls on each key, such as `GetAsDuration(time.Second)`, the most used first. */
export function findGetters(
  clone: Clone,
  { version, parameters, owners }: Release,
): ReadonlyMap<string, readonly string[]> {
  const calls = clone.search(version, "\\w+\\.\\w+\\.GetAs\\w+\\([^()]*\\)", "*.go");
  const uses = [...calls.matchAll(/(\w+)\.(\w+)\.(GetAs\w+\(.*\))/g)].flatMap(
    ([, variable = "", field, getter = ""]) => {
      const named = parameters.filter((parameter) => parameter.field === field);
      const own = named.filter(({ owner }) => owner === owners.get(variable));
      // If the variable's type is unknown, count the call only if the field name is unambiguous.
      const meant = own.length > 0 || named.length > 1 ? own : named;
      return meant.map(({ name }) => ({ key: reduced(name), getter }));
    },
  );

  const byKey = [...Map.groupBy(uses, ({ key }) => key)].map(([key, ofKey]) => {
    const byGetter = [...Map.groupBy(ofKey, ({ getter }) => getter)];
    byGetter.sort(([, first], [, second]) => second.length - first.length);
    return [key, byGetter.map(([getter]) => getter)] as const;
  });
  return new Map(byKey);
}

/** Normalizes a key, or the suffix of one. */
export function reduced(name: string): string {
  return normalizeKey(name.replace(/^\./, ""));
}
