/** Measures `check .` in a large repository, against a script that only reads it. A figure is the least of its runs. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { composeOf, count, describeMachine, program, repeat, verdict } from "./lib.mjs";

const root = mkdtempSync(join(tmpdir(), "milvusc-bench-"));

function write(name, content) {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), content);
}

const workload = (name, lines) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers:
        - name: main
${lines}`;

const variables = (length) =>
  repeat(length, (at) => `            - { name: OPTION_${at}, value: "${at}" }\n`);
const client = '            - { name: MILVUS_URI, value: "http://milvus:19530" }\n';
const application = (index, more = "") =>
  workload(
    `app${index}`,
    `          image: example/app:${index}\n          env:\n${variables(20)}${more}`,
  );

/** Manifests, one in five of which dials Milvus; values; Compose files; templates; workflows. */
const others = [
  (index) => application(index, index % 25 === 0 ? client : ""),
  (index) => `replicaCount: ${index}\n${repeat(40, (at) => `option${at}:\n  enabled: true\n`)}`,
  (index) => `services:\n${repeat(10, (at) => `  app${at}:\n    image: example/app:${index}\n`)}`,
  (index) => application(`{{ .Release.Name }}-${index}`),
  (index) =>
    `name: job${index}\non: push\njobs:\n${repeat(10, (at) => `  job${at}:\n    runs-on: linux\n`)}`,
];

const withMilvus = [
  composeOf(100),
  "image: { all: { tag: v2.6.27 } }\ncluster: { enabled: false }\npulsarv3: { enabled: false }\n",
  workload(
    "milvus",
    "          image: milvusdb/milvus:v2.6.27\n          args: [milvus, run, standalone]\n",
  ),
];

/** Returns the names of the files with Milvus. */
function repository(name, size) {
  const names = [];
  write(
    `${name}/.gitignore`,
    repeat(50, (at) => `*.out${at}\nbuild${at}/\n`),
  );
  for (let index = 0; index < size; index += 1) {
    const isMilvus = index % (size / 10) === 0;
    const text = isMilvus ? withMilvus[(index / (size / 10)) % 3] : others[index % 5](index);
    const file = `team${Math.floor(index / 200)}/service${Math.floor(index / 10)}/${index}.yaml`;
    write(`${name}/${file}`, text);
    if (isMilvus) names.push(file);
  }
  return names;
}

const reader = `const fs = require("fs");
for (const name of fs.readdirSync(".", { recursive: true })) if (name.endsWith(".yaml")) fs.readFileSync(name, "utf8");`;

function measure(folder, ...words) {
  const runs = Array.from({ length: count("runs", 5) + 1 }, () => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ["-r", join(root, "usage.cjs"), ...words],
      {
        cwd: join(root, folder),
      },
    );
    if (status > 1) throw new Error(`${folder} ended with ${status}: ${stderr}`);
    const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(stdout);
    const last = String(stderr).trim().split("\n").at(-1);
    return { time: (userCPUTime + systemCPUTime) / 1000, megabytes: maxRSS / 1024, last };
  });
  const least = (field) => Math.round(Math.min(...runs.map((one) => one[field])));
  return { time: least("time"), megabytes: least("megabytes"), last: runs[0].last };
}

function row(title, { time, megabytes }, ...limits) {
  process.stdout.write(
    `${title.padEnd(34)} ${[`CPU ${time} ms, ${megabytes} MB`, ...limits].join("; ")}\n`,
  );
}

try {
  write(
    "usage.cjs",
    'process.on("exit", () => require("fs").writeSync(1, JSON.stringify(process.resourceUsage())));',
  );
  write("read.cjs", reader);
  const names = repository("small", 5000);
  repository("large", 50_000);
  write("odd/compose.yaml", composeOf(100));
  write("odd/binary.yaml", Buffer.alloc(3 * 2 ** 20, 0xfe));
  write(
    "odd/lock.yaml",
    repeat(60_000, (at) => `'@zilliz/milvus2-sdk-node@2.${at}': {}\n`),
  );
  write("odd/huge.yaml", "");
  truncateSync(join(root, "odd/huge.yaml"), 2 ** 31);
  symlinkSync("..", join(root, "odd/loop"));
  process.stdout.write(`${describeMachine()}\n`);
  const read = measure("small", join(root, "read.cjs"));
  const one = measure("small", program, "check", ...names);
  const [small, large, odd] = ["small", "large", "odd"].map((name) =>
    measure(name, program, "check", "."),
  );
  for (const { last } of [small, large])
    if (!last.startsWith("checked 10 deployments")) throw new Error(`unexpected result: ${last}`);
  const growth = large.time / small.time;
  row("reading 5,000 files", read);
  row("check of the ten with Milvus", one);
  row(
    "check . with 5,000 files",
    small,
    `${verdict(small.time, 3 * read.time + one.time)} ms`,
    `${verdict(small.megabytes, 200)} MB`,
  );
  row("check . with 50,000 files", large, `${growth.toFixed(1)} x, ${verdict(growth, 10)}`);
  row("a loop, a huge and a binary file", odd, `${verdict(odd.megabytes, 200)} MB`);
} finally {
  rmSync(root, { recursive: true });
}
