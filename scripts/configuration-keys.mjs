/**
 * Updates one series in src/compiler/catalog/configuration-keys.json from the Milvus sources. Adds new keys, and records
 * for each key the patch releases that read it, its defaults, and its duration unit or format (size, list, JSON).
 * Other fields, such as `replacedBy`, are left unchanged.
 *
 *     node scripts/configuration-keys.mjs 2.6.19=REPOSITORY:COMMIT [2.6.5=REPOSITORY:COMMIT] [2.6.22=FOLDER]
 *     npm run generate
 *
 * REPOSITORY is a Git directory of milvus-io/milvus, and COMMIT the commit of the release. The first argument is the
 * newest release of the line in the repository. The script finds earlier ones by commit messages such as
 * `Bump milvus version to v2.6.5`; you can also name them. For a release that is not in the repository, FOLDER is its
 * Go module github.com/milvus-io/milvus/pkg/v2 or v3: it has most of the code that reads keys, but no milvus.yaml.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { keyTableFile, printKeyTable, readKeyTable } from "./key-table.mjs";

/** The duration unit that each Milvus getter assumes. `written` means that the value includes its unit: `10s`. */
const unitByReader = {
  "GetAsDurationByParse()": "written",
  "GetAsDuration(time.Second)": "s",
  "GetAsDuration(time.Millisecond)": "ms",
  "GetAsDuration(time.Minute)": "m",
  "GetAsDuration(time.Hour)": "h",
};

/** The format that each Milvus getter expects of a string value. */
const typeByReader = {
  "GetAsSize()": "size",
  "GetAsJSONMap()": "json",
  "GetAsRoleDetails()": "json",
  "GetAsStrings()": "string-list",
};

const [newest, ...others] = process.argv.slice(2).map((word) => word.split("="));
const [repository, head] = newest[1].split(":");
const line = newest[0].split(".").slice(0, 2).join(".");
const allSeries = readKeyTable();
const table = allSeries[line];
if (table === undefined) throw new Error(`add "${line}" to "sources" in ${keyTableFile}`);

const main = releaseAt(newest[0], repository, head);
const named = others.map(([version, place]) =>
  existsSync(place) ? releaseIn(version, place) : releaseAt(version, ...place.split(":")),
);
const patchOf = ({ version }) => Number(version.split(".")[2]);
const releases = [...earlierReleases(), main, ...named].sort((a, b) => patchOf(a) - patchOf(b));
const readers = readersOf(main);
addNewKeys();
const keys = Object.entries(table.keys).map(([name, key]) => [name, entryOf(name, key)]);
table.keys = Object.fromEntries(keys);
writeFileSync(keyTableFile, printKeyTable(allSeries));
process.stdout.write(`${line}: ${releases.map(({ version }) => version).join(" ")}\n`);

function git(folder, ...words) {
  const options = { encoding: "utf8", maxBuffer: 2 ** 30 };
  return execFileSync("git", [`--git-dir=${folder}`, ...words], options);
}

function earlierReleases() {
  const commits = new Map();
  const log = git(repository, "log", "--reverse", "--format=%h %s", "-i", "--grep=bump", head);
  for (const message of log.split("\n")) {
    const [, commit, subject = "", version] =
      /^(\w+) .*?\bbump\b(.*?) v?(\d+\.\d+\.\d+)(?= |$)/i.exec(message) ?? [];
    if (
      version?.startsWith(`${line}.`) &&
      namesMilvus(subject) &&
      !/client|sdk|helm|pkg/i.test(message)
    )
      commits.set(version, commit);
  }
  commits.delete(newest[0]);
  return [...commits].map(([version, commit]) => releaseAt(version, repository, commit));
}

/** Whether the words between "bump" and the version mean Milvus itself, as "milvus & proto to" and "version to" do. */
function namesMilvus(subject) {
  const words = subject.toLowerCase().match(/[\w-]+/g) ?? [];
  const isOwnWord = (word) => /^(?:milvus|ver\w+|semver|the|up|to|and)$/.test(word);
  return words.every(
    (word) => isOwnWord(word) || (words.includes("milvus") && /proto$/.test(word)),
  );
}

function releaseAt(version, folder, commit) {
  const folders = ["pkg/util/paramtable", "internal/util/paramtable"];
  const files = git(folder, "ls-tree", "-r", "--name-only", commit, ...folders)
    .split("\n")
    .filter(isCode);
  const text = files.map((name) => git(folder, "show", `${commit}:${name}`)).join("\n");
  const quoted = git(
    folder,
    "grep",
    "-hoE",
    '"\\.?[A-Za-z][A-Za-z0-9_./]*"',
    commit,
    "--",
    "*.go",
    ":!*_test.go",
  );
  const shipped = parse(git(folder, "show", `${commit}:configs/milvus.yaml`), {
    uniqueKeys: false,
  });
  return { version, ...readCode(text, quoted), shipped: new Map(flatten(shipped)) };
}

function releaseIn(version, folder) {
  const files = readdirSync(folder, { recursive: true }).filter(isCode);
  const text = files.map((name) => readFileSync(join(folder, name), "utf8")).join("\n");
  const code = readCode(text, text);
  // The Go module is only part of Milvus. Take the remaining keys from `main`, the repository's newest release.
  const others = [...main.names].filter((name) => !main.defaults.has(name));
  return { version, ...code, names: new Set([...code.names, ...others]) };
}

/** The table describes the usual image, so the files that only the GPU image has are left out. */
function isCode(name) {
  return name.endsWith(".go") && !/_(?:test|cuda)\.go$/.test(name);
}

/**
 * Scans Go code for quoted names, and for parameter definitions such as
 * `p.GCInterval = ParamItem{ Key: "dataCoord.gc.interval", DefaultValue: "3600" }`. A function may also return the
 * definition, and a default in JSON is a raw string.
 */
function readCode(text, quoted) {
  const parameters = text.split(/\nfunc /).flatMap((part) => {
    const owner = /^\(\w+ \*?(\w+)\)/.exec(part)?.[1];
    return [...part.matchAll(/(?:\.(\w+) =|return) ParamItem\{([\s\S]*?)\n\t\}/g)].flatMap(
      ([, field, body]) => {
        const name = /\bKey:\s+"(.+?)"/.exec(body)?.[1];
        const value = /\bDefaultValue:\s+["`](.*)["`],/.exec(body)?.[1];
        return name === undefined ? [] : [{ owner, field, name, value }];
      },
    );
  });
  const names = [...quoted.matchAll(/"(\.?[A-Za-z][\w./]*)"/g)].map(([, name]) => name);
  return {
    parameters,
    // Maps struct fields to their types, from lines such as `DataCoordCfg dataCoordConfig`.
    owners: new Map(
      [...text.matchAll(/^\t(\w+) +(\w+)$/gm)].map(([, field, type]) => [field, type]),
    ),
    defaults: new Map(parameters.map(({ name, value }) => [reduced(name), value])),
    names: new Set(names.map(reduced)),
    // Suffixes of computed keys, as in `Key: p.Domain + ".grpc.serverMaxSendSize"`.
    endings: [...text.matchAll(/\+ "(\..+?)"/g)].map(([, name]) => reduced(name)),
    prefixes: [...text.matchAll(/KeyPrefix:\s+"(.+?)"/g)].map(([, name]) => reduced(name)),
  };
}

function reads({ names, endings, prefixes }, name) {
  const key = reduced(name);
  return (
    names.has(key) ||
    prefixes.some((prefix) => key.startsWith(prefix)) ||
    endings.some((end) => key.endsWith(end) && names.has(key.slice(0, -end.length)))
  );
}

/** Maps each key to the getters that Milvus calls on it, such as `GetAsDuration(time.Second)`, most used first. */
function readersOf({ parameters, owners }) {
  const call = "\\w+\\.\\w+\\.GetAs\\w+\\([^()]*\\)";
  const uses = git(repository, "grep", "-hoE", call, head, "--", "*.go");
  const counts = new Map();
  for (const [, variable, field, how] of uses.matchAll(/(\w+)\.(\w+)\.(GetAs\w+\(.*\))/g)) {
    const named = parameters.filter((one) => one.field === field);
    const own = named.filter(({ owner }) => owner === owners.get(variable));
    // If the variable's type is unknown, count the call only if the field name is unambiguous.
    const found = own.length > 0 || named.length > 1 ? own : named;
    for (const { name } of found) {
      const ofKey = counts.get(reduced(name)) ?? new Map();
      counts.set(reduced(name), ofKey.set(how, (ofKey.get(how) ?? 0) + 1));
    }
  }
  const byCount = (ofKey) => [...ofKey].sort(([, a], [, b]) => b - a).map(([how]) => how);
  return new Map([...counts].map(([name, ofKey]) => [name, byCount(ofKey)]));
}

function firstOf(table, name) {
  const known = (readers.get(reduced(name)) ?? []).filter((how) => Object.hasOwn(table, how));
  return known.length === 0 ? undefined : table[known[0]];
}

function addNewKeys() {
  const known = new Set(Object.keys(table.keys).map(reduced));
  const { parameters } = releases.at(-1);
  // Milvus reads the keys of its cipher plugin from another file, hook.yaml.
  const isOther = (name) => known.has(reduced(name)) || /^cipherPlugin\./.test(name);
  const fresh = parameters.filter(({ name }) => !isOther(name) && name.includes("."));
  for (const { name, value } of fresh) table.keys[name] = { type: typeOf(value) };
}

function typeOf(text = "") {
  if (/^(?:true|false)$/.test(text)) return "bool";
  if (/^-?\d+$/.test(text)) return "int";
  if (/^-?\d+\.\d+$/.test(text)) return "float";
  return /^(?:\d+(?:h|m|s|ms))+$/.test(text) ? "duration" : "string";
}

function entryOf(name, { since, until: _, earlier: __, unit: ___, unread: ____, ...key }) {
  const reading = releases.filter((release) => reads(release, name));
  const [first, last] = [reading[0], reading.at(-1)];
  // No scanned release reads this key. Keep an existing `since`, which may come from the release notes.
  if (first === undefined)
    return since === undefined ? { ...key, unread: true } : { ...key, since };
  const history = historyOf(name, key, reading);
  const current = key.replacedBy ?? name;
  const unit = key.type === "duration" ? firstOf(unitByReader, current) : undefined;
  const type = key.type === "string" ? firstOf(typeByReader, current) : undefined;
  return {
    ...key,
    ...(type === undefined ? {} : { type }),
    ...(unit === undefined ? {} : { unit }),
    ...(history.length === 0 ? {} : { default: history.at(-1)[1] }),
    ...(history.length < 2 ? {} : { earlier: Object.fromEntries(history.slice(0, -1)) }),
    ...(first === releases[0] ? {} : { since: first.version }),
    ...(last === releases.at(-1) ? {} : { until: last.version }),
  };
}

/** Lists how a key's default changed, as pairs of [last version with that default, default]. */
function historyOf(name, { type }, reading) {
  const history = [];
  let code;
  for (const { version, shipped, defaults } of reading) {
    const before = code;
    code = defaults.get(reduced(name));
    // Without a milvus.yaml, keep the previous release's value unless the default in the code changed.
    const value =
      shipped?.get(reduced(name)) ??
      (shipped || code !== before ? typed(code, type) : history.at(-1)?.[1]);
    if (value === undefined) continue;
    if (history.at(-1)?.[1] === value) history.at(-1)[0] = version;
    else history.push([version, value]);
  }
  return history;
}

function typed(text, type) {
  if (text === undefined || text === "") return undefined;
  if (type === "bool") return text === "true";
  return type !== "string" && /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : text;
}

function flatten(value, name = "") {
  if (value === null) return [];
  if (Array.isArray(value)) return [[reduced(name), value.join(",")]];
  if (typeof value !== "object") return [[reduced(name), value]];
  return Object.entries(value).flatMap(([key, below]) => flatten(below, `${name}.${key}`));
}

/** Normalizes a name as Milvus does before comparing it (pkg/util/paramtable/base_table.go). */
function reduced(name) {
  return name
    .toLowerCase()
    .replace(/^\.?(?:milvus\.)?/, "")
    .replace(/[/_.]/g, "");
}
