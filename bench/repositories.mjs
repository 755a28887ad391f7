/** Large repositories in a temporary folder, and what a command costs in them. A figure is the least of its runs. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { composeOf, count, program, repeat } from "./lib.mjs";

export const root = mkdtempSync(join(tmpdir(), "milvusc-bench-"));

export function write(name, content) {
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
export function repository(name, size) {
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

write(
  "usage.cjs",
  'process.on("exit", () => require("fs").writeSync(1, JSON.stringify(process.resourceUsage())));',
);

export function measure(folder, ...words) {
  const runs = Array.from({ length: count("runs", 5) + 1 }, () => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ["-r", join(root, "usage.cjs"), ...words],
      {
        cwd: join(root, folder),
      },
    );
    if (status > 1) throw new Error(`${folder} ended with ${status}: ${stderr}`);
    const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(String(stdout).split("\n").at(-1));
    const last = (String(stderr).trim() || String(stdout).replace(/\n.*$/, "")).split("\n").at(-1);
    return { time: (userCPUTime + systemCPUTime) / 1000, megabytes: maxRSS / 1024, last };
  });
  const least = (field) => Math.round(Math.min(...runs.map((one) => one[field])));
  return { time: least("time"), megabytes: least("megabytes"), last: runs[0].last };
}

export function row(title, { time, megabytes }, ...limits) {
  process.stdout.write(
    `${title.padEnd(34)} ${[`CPU ${time} ms, ${megabytes} MB`, ...limits].join("; ")}\n`,
  );
}

export function git(folder, ...words) {
  const identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
  execFileSync("git", [...identity, ...words], { cwd: join(root, folder) });
}

/** Node cannot tell the CPU time of its children, but a shell can. */
export function cpuTime(folder, words, release = program) {
  const script = 'TIMEFORMAT="%U %S"; time "$@"';
  const { status, stderr } = spawnSync(
    "bash",
    ["-c", script, "-", process.execPath, release, ...words],
    {
      cwd: join(root, folder),
      encoding: "utf8",
      env: { ...process.env, LC_ALL: "C", PRE_COMMIT: "1" },
    },
  );
  if (status > 1 || /^milvusc:/m.test(stderr)) throw new Error(`${words.join(" ")}: ${stderr}`);
  const [user, system] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return (user + system) * 1000;
}
