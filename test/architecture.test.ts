/** The architecture as src/README.md describes it: allowed imports, file sizes, registries, banned words. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix, relative, sep } from "node:path";
import { expect, test } from "vitest";
import { roles } from "../src/catalog/milvus/roles.ts";
import { products } from "../src/catalog/products.ts";
import { targetEntries } from "../targets/index.ts";

const root = join(import.meta.dirname, "..");

interface Allowed {
  readonly modules: readonly string[];
  readonly packages?: readonly string[];
}

const base = ["src/text", "src/diagnostics", "src/model"];
const podFields = "grammar/pod-fields.ts";
const reading = [...base, "src/catalog", "src/read"];
const finding = [...reading, "src/read/find"];

/** The parts of a target that know about components. Its emitter does not. */
const targetPart = /^targets\/[^/]+\/(read|platform|import)\b/;

/** What each module may import. A module is a folder or a file. */
const modules: Readonly<Record<string, Allowed>> = {
  grammar: { modules: [], packages: ["chevrotain"] },
  "src/text": { modules: [] },
  "src/diagnostics": { modules: ["src/text"], packages: ["get-east-asian-width"] },
  "src/syntax": { modules: ["src/text", "src/diagnostics", "grammar"], packages: ["chevrotain"] },
  "src/model": { modules: ["src/text", "src/diagnostics"], packages: ["zod/mini"] },
  "src/catalog": { modules: ["src/text", "src/model"] },
  "src/catalog/charts": { modules: ["src/model", "src/catalog"] },
  "src/catalog/outbound.ts": { modules: ["src/model", "src/catalog"] },
  "src/bind": {
    modules: ["src/text", "src/diagnostics", "src/syntax", "src/model", "src/catalog", "grammar"],
  },
  "src/deploy": { modules: [...base, "src/syntax", "src/catalog", "src/bind", "grammar"] },
  "src/rules": { modules: [...reading, "src/syntax", "src/catalog/charts"] },
  "src/rules/order/stages.ts": { modules: base },
  "src/graph": { modules: [...base, "src/catalog", "src/rules/order/stages.ts"] },
  "src/read": {
    modules: [...base, "src/catalog"],
    packages: ["yaml"],
  },
  "src/read/find": { modules: reading },
  "src/compat": {
    modules: [...reading, "grammar", "src/rules/order/stages.ts"],
    packages: ["zod/mini"],
  },
  "src/emit": {
    modules: [...base, "src/catalog/charts", "src/catalog/outbound.ts", "src/read", podFields],
    packages: ["ejs"],
  },
  "src/changes": {
    modules: [...finding, "src/syntax", "src/rules", "src/emit", podFields],
  },
  "src/operations": {
    modules: [...reading, "src/syntax", "src/rules", "src/emit", "src/changes", podFields],
    packages: ["@noble/hashes/sha2.js", "@noble/hashes/utils.js"],
  },
  "src/import": {
    modules: [
      ...finding,
      "src/syntax",
      "src/rules",
      "src/emit",
      "src/changes",
      "src/compile.ts",
      podFields,
    ],
  },
  "src/lint": {
    modules: [...finding, "src/rules", "src/changes", "src/import", "src/compile.ts", "grammar"],
    packages: ["ignore"],
  },
  "src/merged": {
    modules: [
      ...reading,
      "src/catalog/charts",
      "src/rules",
      "src/emit",
      "src/changes",
      "src/lint",
      "src/compile.ts",
    ],
  },
  targets: {
    modules: [
      ...base,
      "src/rules/order/stages.ts",
      "src/emit",
      "src/catalog/charts",
      "src/catalog/outbound.ts",
      "src/operations",
      podFields,
    ],
  },
  "targets/*/read": { modules: [...finding, "src/catalog/charts"] },
  "targets/*/platform": {
    modules: [
      ...reading,
      "src/syntax",
      "src/catalog/charts",
      "src/changes",
      "src/operations",
      "targets",
    ],
  },
  "targets/*/import": {
    modules: [
      ...reading,
      "src/catalog/charts",
      "src/emit",
      "src/changes",
      "src/import",
      "src/operations",
      "targets",
      "targets/*/read",
    ],
  },
  "targets/index.ts": { modules: ["*"] },
  "targets/all.ts": { modules: ["*"] },
  "src/service": {
    modules: [
      "src/text",
      "src/diagnostics",
      "src/syntax",
      "src/model",
      "src/catalog",
      "src/bind",
      "src/graph",
      "src/read",
      "src/import",
      "targets/index.ts",
      "src/codes.ts",
      "src/index.ts",
      "grammar",
    ],
    packages: ["chevrotain"],
  },
  playground: {
    modules: ["src/text", "src/diagnostics", "src/service", "src/index.ts", "targets/index.ts"],
    packages: [
      "@codemirror/autocomplete",
      "@codemirror/commands",
      "@codemirror/language",
      "@codemirror/lint",
      "@codemirror/state",
      "@codemirror/view",
      "fflate",
    ],
  },
  "editors/vscode": {
    modules: ["src/cli", "src/host", "src/host/host.ts", "playground"],
    packages: ["vscode", "vscode-languageclient/node"],
  },
  "src/running": {
    modules: [...reading, "src/host", "src/host/host.ts"],
    packages: ["zod/mini"],
  },
  "src/doctor": {
    modules: [
      ...reading,
      "src/running",
      "src/rules",
      "src/emit",
      "src/changes",
      "src/lint",
      "targets/index.ts",
      "targets/*/read",
      "targets/*/platform",
    ],
    packages: ["zod/mini"],
  },
  "src/repository": {
    modules: [
      ...finding,
      "src/catalog/charts",
      "src/bind",
      "src/syntax",
      "src/rules",
      "src/emit",
      "src/changes",
      "src/compat",
      "src/lint",
      "src/host/host.ts",
      "src/codes.ts",
      "src/program-codes.ts",
      "src/index.ts",
      "targets/index.ts",
    ],
    packages: ["ignore"],
  },
  "src/guard": {
    modules: [
      ...reading,
      "src/rules",
      "src/emit",
      "src/changes",
      "src/lint",
      "src/merged",
      "src/repository",
      "src/host",
      "src/host/host.ts",
      "src/index.ts",
      "targets/index.ts",
      "targets",
      "targets/*/read",
    ],
  },
  "src/apply": {
    modules: [
      ...reading,
      "src/catalog/charts",
      "src/emit",
      "src/changes",
      "src/repository",
      "src/operations",
      "src/running",
      "src/doctor",
      "src/doctor/collect",
      "src/host",
      "src/host/host.ts",
      "targets",
      "targets/*/read",
    ],
    packages: ["zod/mini"],
  },
  "src/doctor/collect": {
    modules: [...reading, "src/running", "src/doctor", "src/host", "src/host/host.ts"],
    packages: ["zod/mini"],
  },
  "src/host/host.ts": { modules: [] },
  "src/host": { modules: ["src/text", "src/host/host.ts"], packages: ["node:"] },
  "src/compile.ts": {
    modules: [
      "src/text",
      "src/diagnostics",
      "src/syntax",
      "src/model",
      "src/bind",
      "src/deploy",
      "src/compat",
      "src/rules",
      "src/emit",
      "src/changes",
    ],
  },
  "src/on-demand.ts": { modules: ["*"] },
  "src/codes.ts": { modules: ["*"] },
  "src/program-codes.ts": { modules: ["*"] },
  "src/index.ts": { modules: ["*"] },
  "src/cli": {
    modules: ["*"],
    packages: [
      "node:",
      "chevrotain",
      "diff",
      "vscode-languageserver/node",
      "vscode-languageserver-textdocument",
    ],
  },
};

const bans: readonly { pattern: RegExp; instead: string; except?: RegExp }[] = [
  { pattern: /(?<!-)\bconsole\./, instead: "write through src/host" },
  { pattern: /\bprocess\.\w/, instead: "ask src/host", except: /^src\/(?:host|cli)\// },
  { pattern: /\bDate\.now\b|\bnew Date\b/, instead: "ask src/host", except: /^src\/host\// },
  { pattern: /\bMath\.random\b/, instead: "nothing: output is deterministic" },
  { pattern: /^export default\b/m, instead: "a named export" },
  { pattern: /^(?:export )?(?:const )?enum\b/m, instead: "a union of literals" },
  { pattern: /\blocaleCompare\b/, instead: "compareText: the same order in every locale" },
  { pattern: /:\s*any\b|\bas any\b|<any>/, instead: "unknown, and a check" },
  { pattern: /\b(?:TODO|FIXME)\b/, instead: "an issue" },
];

interface Source {
  readonly path: string;
  readonly text: string;
}

function sources(...folders: string[]): Source[] {
  return folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name.endsWith(".ts"))
      .map((entry) => join(entry.parentPath, entry.name))
      .map((file) => ({
        path: relative(root, file).split(sep).join("/"),
        text: readFileSync(file, "utf8"),
      })),
  );
}

const product = sources("src", "grammar", "targets", "playground", "editors").filter(
  ({ path }) => !path.includes("/generated/"),
);

function moduleOf(path: string): string {
  const [, part] = targetPart.exec(path) ?? [];
  if (part !== undefined) return `targets/*/${part}`;
  const names = Object.keys(modules).sort((a, b) => b.length - a.length);
  return names.find((name) => path === name || path.startsWith(`${name}/`)) ?? path;
}

function importsOf({ text }: Source): string[] {
  const pattern = /(?:^|\n)(?:import|export)\b[^;]*?\bfrom\s+"([^"]+)"|\bimport\(\s*"([^"]+)"/g;
  return [...text.matchAll(pattern)].map((match) => (match[1] ?? match[2]) as string);
}

test("modules import only what the table allows", () => {
  const found = product.flatMap((source) => {
    const module = moduleOf(source.path);
    const allowed = modules[module];
    if (allowed === undefined) return [`${source.path}: is in no module`];
    return importsOf(source).flatMap((name) => {
      if (!name.startsWith(".")) {
        const isAllowed = allowed.packages?.some(
          (one) => name === one || (one.endsWith(":") && name.startsWith(one)),
        );
        return isAllowed ? [] : [`${source.path}: imports package ${name}`];
      }
      const imported = posix.join(posix.dirname(source.path), name);
      const other = moduleOf(imported);
      const [own, theirs] = [source.path, imported].map(
        (path) => /^targets\/(\w+)\//.exec(path)?.[1],
      );
      if (own && theirs && own !== theirs)
        return [`${source.path}: imports ${imported}, which belongs to another target`];
      const isAllowed = ["*", other, imported].some((name) => allowed.modules.includes(name));
      return other === module || isAllowed
        ? []
        : [`${source.path}: imports ${imported}; ${module} may not import ${other}`];
    });
  });
  expect(found).toEqual([]);
});

test("no files import each other in a cycle", () => {
  const left = new Map(
    product.map((file) => [
      file.path,
      importsOf(file).map((name) => posix.join(file.path, "..", name)),
    ]),
  );
  for (let before = 0; before !== left.size; ) {
    before = left.size;
    for (const [path, imports] of left)
      if (!imports.some((one) => left.has(one))) left.delete(path);
  }
  expect([...left.keys()]).toEqual([]);
});

test("only one file imports yaml, and only one imports ejs", () => {
  const users = (name: string) =>
    product.filter((source) => importsOf(source).includes(name)).map(({ path }) => path);
  expect(users("ejs")).toEqual(["src/emit/template.ts"]);
  expect(users("yaml")).toEqual(["src/read/yaml.ts"]);
});

// The formatter limits code to 100 columns. Comments may have 120.
test("files have at most 400 lines, and lines at most 120 columns", () => {
  const found = product.flatMap(({ path, text }) => {
    const lines = text.split("\n");
    const long = lines.findIndex((line) => [...line].length > 120 && !/https?:\/\//.test(line));
    return [
      ...(lines.length > 401 ? [`${path}: has ${lines.length - 1} lines`] : []),
      ...(long === -1 ? [] : [`${path}:${long + 1}: has more than 120 columns`]),
    ];
  });
  expect(found).toEqual([]);
});

test("the lock file has a checksum for every package", () => {
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  const found = Object.keys(packages).filter((path) => path && !packages[path].integrity);
  expect(found).toEqual([]);
});

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/(?:^|\s)\/\/.*$/gm, "");
}

test("no file has a banned word", () => {
  const found = product.flatMap(({ path, text }) =>
    bans
      .filter(({ pattern, except }) => pattern.test(withoutComments(text)) && !except?.test(path))
      .map(({ pattern, instead }) => `${path}: ${pattern.source}; use ${instead}`),
  );
  expect(found).toEqual([]);
});

test("no emitter compares a component's name, role or product", () => {
  const components = [...roles, ...products].map(({ name }) => name);
  const literals = new RegExp(`"(?:${components.join("|")})"`);
  const inTargets = product.filter(
    ({ path, text }) =>
      path.startsWith("targets/") &&
      !targetPart.test(path) &&
      !path.endsWith("/names.ts") &&
      literals.test(withoutComments(text).replace(/\bmode [!=]== "standalone"/g, "")),
  );
  expect(inTargets.map(({ path }) => path)).toEqual([]);
});

test("comparing, upgrading and importing name no target", () => {
  const names = targetEntries.map(({ name }) => name).join("|");
  const branch = new RegExp(`(?:[!=]==|case) "(?:${names})"`);
  const general = product.filter(({ path }) =>
    /^src\/(?:changes|operations\/upgrade|import)\//.test(path),
  );
  expect(general.filter(({ text }) => branch.test(text)).map(({ path }) => path)).toEqual([]);
});

test("each product, Milvus line, command and target is in its registry once", () => {
  const registries: readonly [folder: string, registry: string, pattern: RegExp][] = [
    ["src/catalog/components", "src/catalog/products.ts", /\.ts$/],
    ["src/catalog/versions", "src/catalog/version.ts", /\.ts$/],
    ["src/cli/commands", "src/cli/commands/index.ts", /^(?!index).*\.ts$/],
  ];
  for (const [folder, registry, pattern] of registries) {
    const text = readFileSync(join(root, registry), "utf8");
    for (const file of readdirSync(join(root, folder)).filter((name) => pattern.test(name)))
      expect(text.split(`/${file}"`).length - 1, `${folder}/${file} in ${registry}`).toBe(1);
  }
  const folders = readdirSync(join(root, "targets"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
  expect(targetEntries.map(({ name }) => name).sort()).toEqual(folders.sort());
});
