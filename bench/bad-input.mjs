/** Measures `check` for clusters of 1 MiB that repeat one mistake, and for YAML that must be refused. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { composeOf, describeMachine, program, repeat, verdict } from "./lib.mjs";

/** Each entry: the text before, the part that repeats, and the text after. `#` becomes another word each time. */
const inputs = {
  "unclosed quotes": ["", 'host "a\n', ""],
  colons: ["", "proxy: 1\n", ""],
  "missing separators": ["", "proxy x1 ", ""],
  "unknown statements": ["", "#\n", ""],
  "repeated statements": ["", "proxy x1\n", ""],
  "repeated stores": ["storage ", "etcd, ", "minio"],
  "unknown codes": ["", 'allow # "reason"\n', ""],
  "unknown keys": ["config {\n", "proxy.# 1\n", "}"],
  "networks on one line": ["", "network # { members all }; ", ""],
  variables: ["proxy { variables {\n", '# "value"\n', "} }"],
};

// A file without Milvus would pass.
const refused = {
  "oversized YAML": composeOf(150_000),
  "deeply nested YAML": `kind: Milvus\na: ${"[".repeat(1_000_000)}`,
  "an alias bomb": `kind: Milvus\na0: &a0 x\n${repeat(30, (at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]\n`)}`,
};

function clusterOf([before, part, after]) {
  let body = "";
  for (let index = 0; body.length < 2 ** 20 - 100; index += 1)
    body += part.replace("#", `word${index.toString(36)}`);
  return `cluster a distributed <\nmilvus 2.6.27\n${before}${body}${after}\n>\n`;
}

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));

function measure(title, name, text, limit, exitCodes) {
  writeFileSync(join(folder, name), text);
  const start = performance.now();
  const { status } = spawnSync(process.execPath, [program, "check", name], {
    cwd: folder,
    stdio: "ignore",
  });
  const seconds = (performance.now() - start) / 1000;
  if (!exitCodes.includes(status)) throw new Error(`${title} ended with ${status}`);
  process.stdout.write(`${title.padEnd(22)} ${seconds.toFixed(1)} s, ${verdict(seconds, limit)}\n`);
}

process.stdout.write(`${describeMachine()}\n`);
try {
  for (const [title, input] of Object.entries(inputs))
    measure(title, "a.mvs", clusterOf(input), 5, [0, 1]);
  for (const [title, text] of Object.entries(refused)) measure(title, "a.yaml", text, 2, [1]);
} finally {
  rmSync(folder, { recursive: true });
}
