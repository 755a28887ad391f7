/** Rules for the source itself: file sizes, registries and banned calls. layers.test.ts checks the imports. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { roles } from "../../src/catalog/milvus/roles.ts";
import { products } from "../../src/catalog/products.ts";
import { targetEntries } from "../../src/review/targets.ts";
import { product } from "./sources.ts";

const root = join(import.meta.dirname, "../..");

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
  child_process: ["src/base/host/programs.ts", "src/cli/other-node.ts"],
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

test("no emitter compares a component's name, role or product", () => {
  const components = [...roles, ...products].map(({ name }) => name);
  const literals = new RegExp(`"(?:${components.join("|")})"`);
  const inTargets = product.filter(
    ({ path, text }) =>
      /^targets\/(?!shared\/)/.test(path) &&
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
    .map(({ name }) => name)
    .filter((name) => name !== "shared");
  expect(targetEntries.map(({ name }) => name).sort()).toEqual(folders.sort());
});
