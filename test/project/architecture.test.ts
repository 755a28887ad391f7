/** The architecture as src/README.md describes it: allowed imports, file sizes, registries, banned words. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix, relative, sep } from "node:path";
import { expect, test } from "vitest";
import { roles } from "../../src/catalog/milvus/roles.ts";
import { products } from "../../src/catalog/products.ts";
import { targetEntries } from "../../src/review/targets.ts";

const root = join(import.meta.dirname, "../..");

interface Allowed {
  readonly modules: readonly string[];
  readonly packages?: readonly string[];
}

const base = ["src/base/text", "src/base/diagnostics", "src/ir"];
const podFields = "grammar/pod-fields.ts";
const keywordTypes = ["grammar/entry.ts", "grammar/vocabulary.ts"];
const corrections = "src/catalog/milvus/corrections.ts";
const publicValues = "src/catalog/public-values.ts";
const reading = [
  ...base,
  publicValues,
  "src/catalog/stores/spare-members.ts",
  "src/catalog",
  "src/view",
  "src/view/project",
];
const finding = [...reading, "src/view/find"];

/** What each module may import. A module is a folder or a file. */
const modules: Readonly<Record<string, Allowed>> = {
  grammar: { modules: [], packages: ["chevrotain"] },
  "src/base/text": { modules: [], packages: ["diff"] },
  "src/base/diagnostics": { modules: ["src/base/text"], packages: ["get-east-asian-width"] },
  "src/compiler/syntax": {
    modules: ["src/base/text", "src/base/diagnostics", "grammar", publicValues],
    packages: ["chevrotain"],
  },
  "src/ir": {
    modules: ["src/base/text", "src/base/diagnostics", ...keywordTypes],
    packages: ["zod/mini"],
  },
  "src/catalog": { modules: ["src/base/text", "src/ir"] },
  [publicValues]: { modules: [...base, "src/catalog"] },
  "src/catalog/charts": { modules: ["src/ir", "src/catalog"] },
  "src/catalog/outbound.ts": { modules: ["src/ir", "src/catalog"] },
  "src/catalog/listeners.ts": {
    modules: [...base, "src/catalog", "src/catalog/outbound.ts"],
  },
  "src/compiler/bind": {
    modules: [
      publicValues,
      "src/base/text",
      "src/base/diagnostics",
      "src/compiler/syntax",
      "src/ir",
      "src/catalog",
      "grammar",
    ],
  },
  "src/compiler/resolve": {
    modules: [...base, "src/compiler/syntax", "src/catalog", "src/compiler/bind", "grammar"],
  },
  "src/advice/survival": {
    modules: [...base, "src/catalog", "src/catalog/charts"],
  },
  "src/advice/rules": {
    modules: [
      ...reading,
      "src/advice/survival",
      "src/compiler/syntax",
      "src/catalog/listeners.ts",
      "src/catalog/charts",
    ],
  },
  "src/compiler/passes/order/stages.ts": { modules: base },
  "src/advice/diagram": {
    modules: [
      publicValues,
      ...base,
      "src/catalog",
      "src/advice/survival",
      "src/compiler/passes/order/stages.ts",
    ],
  },
  "src/view": {
    modules: [...base, publicValues, "src/catalog", "src/catalog/charts"],
    packages: ["yaml"],
  },
  "src/view/find": { modules: [...reading, "src/catalog/charts/assumed.ts"] },
  "src/view/project": {
    modules: [
      ...reading,
      "targets/shared/stamp.ts",
      "src/base/host/entries.ts",
      "src/base/host/host.ts",
    ],
  },
  "src/review/ir-files": {
    modules: [...reading, "grammar", "src/compiler/passes/order/stages.ts"],
    packages: ["zod/mini"],
  },
  "targets/shared": {
    modules: [
      ...base,
      "src/catalog/charts",
      "src/catalog/outbound.ts",
      "src/catalog/listeners.ts",
      "src/catalog/version.ts",
      "src/catalog/stores/healing.ts",
      "src/catalog/stores/heal-obstacles.ts",
      "src/catalog/stores/long-stop.ts",
      "src/catalog/stores/seaweed-folder.ts",
      "src/compiler/syntax/edit.ts",
      "src/catalog/stores/spare-members.ts",
      "src/view",
      podFields,
      corrections,
      ...keywordTypes,
    ],
    packages: ["ejs"],
  },
  "src/review/changes": {
    modules: [
      "src/base/version.ts",
      ...finding,
      "src/catalog/charts/store-policies.ts",
      "src/review/changes/chart",
      "src/compiler/syntax",
      "src/advice/rules",
      "targets/shared",
      podFields,
    ],
  },
  "src/review/changes/chart": { modules: [...reading, "src/catalog/charts"] },
  "src/operate/scripts": {
    modules: [
      "src/operate/cluster/kubernetes/labels.ts",
      "src/review/programs.ts",
      "src/review/repository",
      ...reading,
      "src/compiler/syntax",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      podFields,
      "targets/shared/scripts",
      "src/operate/platforms/index.ts",
    ],
    packages: ["zod/mini"],
  },
  "src/review/import": {
    modules: [
      ...finding,
      "src/compiler/syntax",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      "src/compiler/compile.ts",
      podFields,
    ],
  },
  "src/review/lint": {
    modules: [
      ...finding,
      "src/base/version.ts",
      "src/catalog/charts",
      "src/advice/rules",
      "src/review/changes",
      "src/review/import",
      "src/compiler/compile.ts",
      "grammar",
    ],
    packages: ["ignore"],
  },
  "src/review/merged": {
    modules: [
      ...reading,
      "src/catalog/charts",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      "src/review/lint",
      "src/compiler/compile.ts",
    ],
  },
  targets: {
    modules: [
      "src/catalog/minimum-versions.ts",
      "src/view/project",
      ...base,
      "src/compiler/passes/order/stages.ts",
      "targets/shared",
      "src/catalog/charts",
      "src/catalog/outbound.ts",
      "src/catalog/listeners.ts",
      "src/catalog/stores/seaweed-folder.ts",
      podFields,
      corrections,
      "targets/shared/scripts",
    ],
  },
  "src/view/readers": { modules: [...finding, "src/catalog/charts"] },
  "src/operate/platforms": {
    modules: [
      ...reading,
      "src/compiler/syntax",
      "src/catalog/charts",
      "src/review/changes",
      "src/operate/scripts",
      "targets",
    ],
  },
  "src/review/importers": {
    modules: [
      ...finding,
      "src/advice/yaml-rules/view-queries.ts",
      "src/advice/yaml-rules/keys/compose-problems.ts",
      "src/catalog/charts",
      "targets/shared",
      "src/review/changes",
      "src/review/import",
      "targets",
      "src/view/readers",
    ],
  },
  "targets/index.ts": { modules: ["*"] },
  "src/review/targets.ts": { modules: ["*"] },
  "src/review/programs.ts": { modules: ["*"] },
  "src/operate/platforms/index.ts": { modules: ["*"] },
  "src/base/version.ts": { modules: ["package.json"] },
  "targets/shared/scripts": {
    modules: [...base, "src/catalog", "targets/shared"],
    packages: ["@noble/hashes/sha2.js", "@noble/hashes/utils.js"],
  },
  "targets/all.ts": { modules: ["*"] },
  "src/editor": {
    modules: [
      publicValues,
      "src/base/text",
      "src/base/diagnostics",
      "src/compiler/syntax",
      "src/ir",
      "src/catalog",
      "src/compiler/bind",
      "src/advice/diagram",
      "src/view",
      "src/review/import",
      "src/review/programs.ts",
      "src/review/targets.ts",
      "src/review/codes.ts",
      "src/index.ts",
      "grammar",
    ],
    packages: ["chevrotain"],
  },
  playground: {
    modules: [
      "src/base/text",
      "src/base/diagnostics",
      "src/editor",
      "src/index.ts",
      "src/review/targets.ts",
    ],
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
    modules: ["src/cli", "src/base/host", "src/base/host/host.ts", "playground"],
    packages: ["vscode", "vscode-languageclient/node"],
  },
  "src/operate/cluster": {
    modules: [
      ...reading,
      "src/base/host",
      "src/base/host/host.ts",
      "targets/shared",
      "src/advice/survival/topology.ts",
      "src/review/changes",
      "src/review/guard",
      "src/view/readers",
      "src/review/repository",
      "src/review/targets.ts",
      "targets",
    ],
    packages: ["zod/mini"],
  },
  "src/operate/doctor": {
    modules: [
      ...reading,
      "src/advice/survival",
      "src/operate/cluster",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      "src/review/lint",
      "src/review/targets.ts",
      "src/view/readers",
      "src/operate/platforms",
    ],
    packages: ["zod/mini"],
  },
  "src/review/repository": {
    modules: [
      ...finding,
      "src/base/host/entries.ts",
      "src/base/host/paths.ts",
      "src/catalog/charts",
      "src/compiler/bind",
      "src/compiler/syntax",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      "src/review/ir-files",
      "src/review/lint",
      "src/base/host/host.ts",
      "src/review/codes.ts",
      "src/review/program-codes.ts",
      "src/review/targets.ts",
      "src/review/programs.ts",
    ],
    packages: ["ignore"],
  },
  "src/review/guard": {
    modules: [
      ...reading,
      "src/advice/rules",
      "src/compiler/syntax/parse.ts",
      "targets/shared",
      "src/review/changes",
      "src/review/lint",
      "src/review/merged",
      "src/review/repository",
      "src/base/host",
      "src/base/host/host.ts",
      "src/review/targets.ts",
      "targets",
      "src/view/readers",
      "src/base/version.ts",
    ],
  },
  "src/review/check": {
    modules: [
      ...finding,
      "src/compiler/syntax/find.ts",
      "src/compiler/bind",
      "src/review/ir-files",
      "src/advice/rules",
      "targets/shared",
      "src/review/changes",
      "src/review/lint",
      "src/review/repository",
      "src/review/guard",
      "src/review/codes.ts",
      "src/review/targets.ts",
      "src/base/host",
      "src/base/host/host.ts",
    ],
  },
  "src/review/fix": {
    modules: [
      ...finding,
      "src/compiler/compile.ts",
      "src/compiler/syntax",
      "src/review/guard",
      "src/review/programs.ts",
      "src/base/host/host.ts",
      "src/catalog/charts",
      "src/advice/rules",
      "src/review/changes",
      "src/review/check",
      "src/review/lint",
      "src/review/repository",
      "src/review/codes.ts",
      "src/review/targets.ts",
      "src/base/host",
    ],
  },
  "src/operate/procedures": {
    modules: [
      ...reading,
      "src/base/host",
      "src/base/host/host.ts",
      "src/catalog/charts",
      "targets/shared",
      "targets/shared/scripts",
      "src/operate/apply",
      "src/operate/cluster",
      "src/operate/platforms",
      "src/operate/scripts",
      podFields,
      "src/review/changes",
      "targets",
    ],
    packages: ["zod/mini"],
  },
  "src/operate/apply": {
    modules: [
      "src/operate/procedures",
      "src/base/version.ts",
      "src/advice/survival",
      "src/advice/rules/security/short-credentials.ts",
      "src/review/guard",
      ...reading,
      "src/catalog/charts",
      "targets/shared",
      "src/review/changes",
      "src/review/repository",
      "src/operate/scripts",
      "src/operate/cluster",
      "src/operate/doctor",
      "src/operate/doctor/observe.ts",
      "src/base/host",
      "src/base/host/host.ts",
      "targets",
      "src/view/readers",
      "src/operate/platforms/index.ts",
    ],
    packages: ["zod/mini"],
  },
  // The only way from `apply` to the collectors.
  "src/operate/doctor/observe.ts": {
    modules: [
      ...reading,
      "src/operate/cluster",
      "src/operate/doctor",
      "src/operate/doctor/collect",
    ],
  },
  "src/operate/doctor/collect": {
    modules: [
      ...reading,
      "targets/shared/stamp.ts",
      "src/operate/cluster",
      "src/operate/doctor",
      "src/base/host",
      "src/base/host/host.ts",
    ],
    packages: ["@bufbuild/protobuf/wire", "zod/mini"],
  },
  "src/base/host/host.ts": { modules: [] },
  "src/base/host": { modules: ["src/base/text", "src/base/host/host.ts"], packages: ["node:"] },
  "src/compiler/compile.ts": {
    modules: [
      "src/base/text",
      "src/base/diagnostics",
      "src/compiler/syntax",
      "src/ir",
      "src/compiler/bind",
      "src/compiler/resolve",
      "src/review/ir-files",
      "src/advice/rules",
      "targets/shared",
    ],
  },
  "src/review/on-demand.ts": { modules: ["*"] },
  "src/review/codes.ts": { modules: ["*"] },
  "src/review/program-codes.ts": { modules: ["*"] },
  "src/operate/codes.ts": { modules: ["*"] },
  "src/index.ts": { modules: ["*"] },
  "src/cli": {
    modules: ["*"],
    packages: [
      "node:",
      "chevrotain",
      "vscode-languageserver/node",
      "vscode-languageserver-textdocument",
    ],
  },
};

const bans: readonly { pattern: RegExp; instead: string; except?: RegExp }[] = [
  { pattern: /(?<!-)\bconsole\./, instead: "write through src/base/host" },
  { pattern: /\bprocess\.\w/, instead: "ask src/base/host", except: /^src\/(?:base\/host|cli)\// },
  {
    pattern: /\bDate\.now\b|\bnew Date\b/,
    instead: "ask src/base/host",
    except: /^src\/base\/host\//,
  },
  {
    pattern: /\bMath\.random\b/,
    instead: "nothing: output is deterministic",
    // It only chooses when to update its cache.
    except: /^src\/cli\/start\.ts$/,
  },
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
  const names = Object.keys(modules).sort((a, b) => b.length - a.length);
  return names.find((name) => path === name || path.startsWith(`${name}/`)) ?? path;
}

function importsOf({ text }: Source): string[] {
  const pattern = /(?:^|\n)(?:import|export)\b[^;=(]*?\bfrom\s+"([^"]+)"|\bimport\(\s*"([^"]+)"/g;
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
        (path) =>
          /(?:^targets|\/readers|\/importers|\/platforms)\/(compose|k8s|helm|operator)\b/.exec(
            path,
          )?.[1],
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
  for (let before = 0; before !== left.size;) {
    before = left.size;
    // A file of a cycle both imports another that is left, and is imported by one.
    const imported = new Set([...left.values()].flat());
    for (const [path, imports] of left)
      if (!imported.has(path) || !imports.some((one) => left.has(one))) left.delete(path);
  }
  expect([...left.keys()]).toEqual([]);
});

test("only one file imports yaml, and only one imports ejs", () => {
  const users = (name: string) =>
    product.filter((source) => importsOf(source).includes(name)).map(({ path }) => path);
  expect(users("ejs")).toEqual(["targets/shared/template.ts"]);
  expect(users("yaml")).toEqual(["src/view/yaml.ts"]);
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

/** Node's modules for files and programs, with the files that may use them. */
const gates: Readonly<Record<string, readonly string[]>> = {
  child_process: ["src/base/host/programs.ts"],
  worker_threads: [],
  cluster: [],
  fs: [
    // The disk, which each command gets through `confine`.
    "src/base/host/node.ts",
    // Copies of files that `staysInside` has passed.
    "src/base/host/render.ts",
    "src/base/host/temporary-copy.ts",
    // Facts about the machine, and our own files.
    "src/base/host/machine.ts",
    "src/base/host/programs.ts",
    "src/base/host/stack.ts",
    "src/base/host/user.ts",
    "src/cli/start.ts",
  ],
};

test("no code reads files past `confine`, or starts a program past programs.ts", () => {
  const usersOf = (pattern: RegExp) =>
    product.filter(({ text }) => pattern.test(text)).map(({ path }) => path);
  for (const [name, allowed] of Object.entries(gates)) {
    const mention = new RegExp(`"node:${name}\\b|(?:getBuiltinModule|require)\\("${name}\\b`);
    expect(usersOf(mention).sort(), name).toEqual(allowed.toSorted());
  }
  const entries = ["src/cli/main.ts", "editors/vscode/server.ts"];
  expect(usersOf(/(?<!function )\bcreateNodeHost\(/)).toEqual(entries);
});

test("only src/operate/cluster calls Docker, Podman, kubectl or Helm, or points them at a context", () => {
  const usersOf = (pattern: RegExp) =>
    product
      .filter(({ path }) => !/^src\/(?:operate\/cluster|base\/host)\//.test(path))
      .filter(({ text }) => pattern.test(withoutComments(text)))
      .map(({ path }) => path);

  // `Machine.run` needs `bytes`, so this also finds a call under another name.
  expect(
    usersOf(/\bmachine\.run\b|\{[^{}]*\brun\b[^{}]*\} = [\w.]*machine\b|\bseconds\b[^;]*\bbytes:/),
  ).toEqual([]);
  expect(usersOf(/\bnew (?:Tools|Engine|Namespace)\(/)).toEqual([]);
  expect(usersOf(/\b(?:runProgram|startProgram)\(/)).toEqual([]);
});

test("`apply` imports none of the doctor's collectors, and the cluster model imports neither of them", () => {
  const importsFrom = (folder: string) =>
    product
      .filter(({ path }) => path.startsWith(folder))
      .flatMap((source) => importsOf(source).map((name) => posix.join(source.path, "..", name)));

  const ofApply = [...importsFrom("src/operate/apply/"), ...importsFrom("src/cli/apply/")];
  expect(ofApply.filter((path) => path.includes("/doctor/collect/"))).toEqual([]);
  const ofModel = importsFrom("src/operate/cluster/");
  expect(ofModel.filter((path) => /^src\/operate\/(?!cluster\/)/.test(path))).toEqual([]);
});

test("no emitter compares a component's name, role or product", () => {
  const components = [...roles, ...products].map(({ name }) => name);
  const literals = new RegExp(`"(?:${components.join("|")})"`);
  const inTargets = product.filter(
    ({ path, text }) =>
      path.startsWith("targets/") &&
      !path.endsWith("/names.ts") &&
      literals.test(withoutComments(text).replace(/\bmode [!=]== "standalone"/g, "")),
  );
  expect(inTargets.map(({ path }) => path)).toEqual([]);
});

test("comparing, upgrading and importing name no target", () => {
  const names = targetEntries.map(({ name }) => name).join("|");
  const branch = new RegExp(`(?:[!=]==|case) "(?:${names})"`);
  const general = product.filter(({ path }) =>
    /^src\/(?:review\/changes|operate\/scripts\/upgrade|review\/import)\//.test(path),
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
