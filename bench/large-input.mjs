/** Measures `check` for clusters of 1 MiB that repeat one statement or mistake, and for a quarter of that size. */
import { spawnSync } from "node:child_process";
import { describeMachine, program, verdict } from "./lib.mjs";

const limitSeconds = 2;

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

function secondsFor([before, part, after], bytes) {
  let body = "";
  for (let index = 0; body.length < bytes; index += 1)
    body += part.replace("#", `word${index.toString(36)}`);
  const input = `cluster a distributed <\nmilvus 2.6.27\n${before}${body}${after}\n>\n`;
  const start = performance.now();
  const { status } = spawnSync(process.execPath, [program, "check", "-"], { input });
  if (status !== 0 && status !== 1) throw new Error(`${part} ended with ${status}`);
  return (performance.now() - start) / 1000;
}

process.stdout.write(`${describeMachine()}, seconds for 256 KiB and for 1 MiB\n`);
for (const [name, input] of Object.entries(inputs)) {
  const [small, large] = [2 ** 18, 2 ** 20].map((bytes) => secondsFor(input, bytes));
  const judged = `${verdict(large, limitSeconds)} s, ${verdict(large / small, 4)} times`;
  process.stdout.write(`${name.padEnd(22)} ${small.toFixed(1)}  ${large.toFixed(1)}; ${judged}\n`);
}
