/** Lists what users can write against in a built checkout, one fact a line. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import { parse } from "yaml";

const cluster = (body) => `cluster a distributed < milvus 2.5.27; proxy x2; ${body} >\n`;

/** The files in the current folder of `run`. */
export const files = {
  "good.mvs": cluster("storage pulsar"),
  "warned.mvs": cluster("storage pulsar, etcd(2), minio { sync off }"),
  "wrong.mvs": cluster("storage  pulsar; attu; expose attu 19530; querynod x2"),
};

const commandLines = `
--version
build good.mvs --target compose
build good.mvs --target nothing
build good.mvs --target k8s --out missing --check
build wrong.mvs --target compose
build good.mvs --emit tokens
build good.mvs --emit cst
build good.mvs --emit ast
check warned.mvs
check warned.mvs --strict
check good.mvs --as test --root . --target helm
check missing.mvs
check wrong.mvs --format json
check wrong.mvs --format sarif
check wrong.mvs --format github
fmt --check wrong.mvs
explain good.mvs a.proxy.memory
graph good.mvs --format json --target compose
graph good.mvs --format mermaid
graph good.mvs --format dot
graph good.mvs --format svg
compare good.mvs warned.mvs --format json
compare good.mvs warned.mvs --format markdown
images good.mvs --format skopeo
diff good.mvs warned.mvs --format json
diff good.mvs warned.mvs --format markdown --fail-on data
diff good.mvs good.mvs --fail-on restart
upgrade good.mvs --to 2.6.27 --format json
upgrade good.mvs --to 2.6.27 --format markdown
completion bash
completion zsh
completion fish`;

/**
 * @param {string} checkout
 * @param {(words: string[]) => Promise<{ exit: number, output: string }>} run runs its milvusc beside `files`
 * @returns {Promise<string[]>}
 */
export async function surfaceOf(checkout, run) {
  const read = (path) => readFileSync(join(checkout, path), "utf8");
  const found = async (words, pattern) => (await run(words)).output.match(pattern) ?? [];
  const facts = [];
  const add = (kind, names) => facts.push(...names.map((name) => `${kind} ${name}`));

  for (const command of await found(["--help"], /(?<=^ {2})[a-z]+(?= {2})/gm))
    add(`flag ${command}`, await found([command, "--help"], /(?<=^ {2})--[a-z-]+/gm));
  add(
    "code",
    await found(["explain", "--all"], /(?<=^ +)[a-z0-9-]+(?= +(?:error|warning|note) )/gm),
  );
  for (const line of commandLines.trim().split("\n")) {
    const { exit, output } = await run(line.split(" "));
    // A command or format that the release lacks.
    if (exit === 2 && !/nothing|missing/.test(line)) continue;
    add(`exit ${line}:`, [exit]);
    if (/json|sarif|ast/.test(line)) add(`field ${line}:`, fieldsOf(JSON.parse(output)));
  }
  add("statement", await statementsOf(checkout));
  add("ir", schemaFields(JSON.parse(read("ir.schema.json"))));
  add(
    "hook",
    parse(read(".pre-commit-hooks.yaml")).map(({ id }) => id),
  );
  add("input", Object.keys(parse(read("action.yml")).inputs));
  add("export", Object.keys(JSON.parse(read("package.json")).exports ?? {}));
  const api = join(checkout, "dist/api/index.js");
  if (existsSync(api)) add("api", Object.keys(await import(pathToFileURL(api).href)));
  return [...new Set(facts)].sort();
}

function fieldsOf(value, path = "") {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, path));
  if (typeof value !== "object" || value === null) return [path];
  return Object.entries(value).flatMap(([name, inner]) => fieldsOf(inner, `${path}.${name}`));
}

function schemaFields(root, schema = root, path = "", seen = []) {
  const { $ref, properties = {}, anyOf = [], oneOf = [], items, additionalProperties } = schema;
  if (seen.includes($ref)) return [];
  if ($ref) return schemaFields(root, root.$defs[$ref.split("/").at(-1)], path, [...seen, $ref]);
  return [
    ...Object.entries(properties).flatMap(([name, one]) => [
      `${path}.${name}`,
      ...schemaFields(root, one, `${path}.${name}`, seen),
    ]),
    ...[...anyOf, ...oneOf, items, additionalProperties]
      .filter(Boolean)
      .flatMap((one) => schemaFields(root, one, path, seen)),
  ];
}

/** Each form of each statement and setting, with `_` for an argument. */
async function statementsOf(checkout) {
  const entryPoints = [join(checkout, "grammar/vocabulary.ts")];
  const [{ text }] = buildSync({
    entryPoints,
    bundle: true,
    write: false,
    format: "esm",
  }).outputFiles;
  const { statements, roleStatement } = await import(
    `data:text/javascript,${encodeURIComponent(text)}`
  );
  const formsOf = (entries, path) =>
    Object.entries(entries).flatMap(([name, { forms, settings = {}, settingsBy = {}, open }]) => {
      return [
        ...forms.map((form) =>
          [path + name, ...form.map((part) => (typeof part === "string" ? part : "_"))].join(" "),
        ),
        ...formsOf(
          { ...settings, ...settingsBy, ...(open && { NAME: open.entry ?? open }) },
          `${path}${name}/`,
        ),
      ];
    });
  return formsOf({ ...statements, ROLE: roleStatement }, "");
}
