/** A marker that is planted as a password, at any line of any fixture, appears in no output. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { drawFrom } from "../../generator/runs.ts";
import { milvusc } from "../../support/command-line.ts";

const marker = "Canary7Q";
const fixtures = join(import.meta.dirname, "../../../fixtures");
/** The seed draws the lines, which take turns at the ways to plant. With EVERY=1, no line is left out. */
const share = process.env.EVERY ? 1 : 1 / 11;

const values = [
  `"https://user:${marker}@host.example.com:9000"`,
  `user:${marker}@host:9000`,
  `"\${STORE_PASSWORD:-${marker}}"`,
  `{ password: ${marker} }`,
  `{{ .Values.password | default "${marker}" }}`,
  `"s3://host/path?token=${marker}"`,
  `{ DB_PASSWORD_PROD: ${marker} }`,
];
const passwords = [
  marker,
  `*${marker}`,
  `"${marker}`,
  `|${marker}`,
  `pa$${marker}`,
  `a b: ${marker}`,
  `[${marker}`,
];

function plantedInYaml(line, turn) {
  const [, indent, dash, key] = /^( *)(- )?([\w."/-]+(?:: | ?= ?))?/.exec(line);
  if (/(?:password|secret_?(?:access_?)?key|token)\W+$/i.test(key))
    return `${indent}${dash ?? ""}${key}${marker}`;
  const ways = [
    ...(key || dash ? values.map((value) => `${indent}${dash ?? ""}${key ?? ""}${value}`) : []),
    ...passwords.map(
      (one) => `${indent}${dash ? "- MINIO_SECRET_KEY=" : "secretKey: "}${one}\n${line}`,
    ),
  ];
  return ways[turn % ways.length];
}

function plantedInProgram(line, turn) {
  const ways = [
    `config { minio.secretAccessKey "${marker}" }`,
    `variables { DB_PASSWORD ${marker} }`,
    `external s3 "https://user:${marker}@host:9000"`,
    `credentials { secret-key '${marker}' }`,
    `secret-key "${marker}`,
    `authorization on { root "${marker}" }`,
    `password: ${marker}`,
  ];
  return `${ways[turn % ways.length]}\n${line}`;
}

function filesIn(folder) {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.parentPath.includes("expected"))
    .map(({ parentPath, name }) => join(parentPath, name));
  return paths.map((path) => [relative(folder, path), readFileSync(path, "utf8")]);
}

function commandsFor(path, turn) {
  const pick = (...choices) => choices[turn % choices.length];
  const sides = pick(["old/a", "new/a"], ["new/a", "old/a"]);
  return [
    ["check", "new/a", "--as", "production"],
    ["check", `new/a/${path}`, "--format", pick("json", "sarif", "github")],
    path.endsWith(".mvs")
      ? ["build", `new/a/${path}`, "--target", "compose", "--out", "out", "--check"]
      : ["diff", ...sides, "--no-render", "--format", pick("pretty", "json", "markdown")],
    ...(/\.ya?ml$/.test(path) ? [["import", `new/a/${path}`, "--out", "cluster.mvs"]] : []),
  ];
}

const folders = ["inputs", "hand-written", "gitops", "valid"].flatMap((kind) =>
  readdirSync(join(fixtures, kind)).flatMap((name) =>
    name.includes(".") ? [] : `${kind}/${name}`,
  ),
);

test.each(folders)("%s", { timeout: 600_000 }, async (folder) => {
  const texts = filesIn(join(fixtures, folder));
  const sides = texts.flatMap(([path, text]) =>
    ["old", "new"].map((side) => [`${side}/a/${path}`, text]),
  );
  const places = texts.flatMap(([path, text]) =>
    text.split("\n").map((_, at, lines) => ({ path, at, lines })),
  );
  const leaks = [];
  for (const [turn, { path, at, lines }] of await drawFrom([...places.entries()], share)) {
    if (/^\s*(?:#|\/\/|$)/.test(lines[at])) continue;
    const planted = (path.endsWith(".mvs") ? plantedInProgram : plantedInYaml)(lines[at], turn);
    const files = {
      ...Object.fromEntries(sides),
      [`new/a/${path}`]: lines.with(at, planted).join("\n"),
    };
    for (const words of commandsFor(path, turn)) {
      const { exit, output, errors } = await milvusc(words, { files });
      const [leak] = exit > 2 ? [errors] : (/.{0,90}canary.{0,30}/i.exec(output + errors) ?? []);
      if (leak) leaks.push(`${words[0]}: ${planted.trim().split("\n")[0]} => ${leak}`);
    }
  }
  expect(leaks).toEqual([]);
});
