/** Shared by the benchmarks: runs and times processes. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { fileURLToPath } from "node:url";

export const program = fileURLToPath(new URL("../dist/milvusc.js", import.meta.url));

if (!existsSync(program)) {
  process.stderr.write("dist/milvusc.js is missing: run `npm run build`\n");
  process.exit(2);
}

// With this variable, each start of Node reads certificates. That hides the differences between programs.
delete process.env.NODE_EXTRA_CA_CERTS;

/** Says whether a figure keeps its limit. A miss also sets the exit code. */
export function verdict(figure, limit) {
  if (figure > limit) process.exitCode = 1;
  return `${figure > limit ? "ABOVE" : "within"} ${limit}`;
}

/** The time of one process from start to end, in milliseconds. */
export function timed(words, { exitCode = 0, ...options } = {}) {
  const start = process.hrtime.bigint();
  const { status, stderr } = spawnSync(process.execPath, words, {
    stdio: ["ignore", "ignore", "pipe"],
    ...options,
  });
  const milliseconds = Number(process.hrtime.bigint() - start) / 1e6;
  if (status !== exitCode)
    throw new Error(`node ${words.join(" ")} ended with ${status}: ${stderr}`);
  return milliseconds;
}

const preload = fileURLToPath(new URL("cpu.cjs", import.meta.url));

/** The CPU time of one process in milliseconds, which depends less on other processes. */
export function worked(words, { exitCode = 0 } = {}) {
  const { stderr, status } = spawnSync(process.execPath, ["-r", preload, ...words], {
    stdio: ["ignore", "ignore", "pipe"],
    encoding: "utf8",
  });
  const found = /^cpu ([\d.]+)$/m.exec(stderr);
  if (status !== exitCode || found === null) throw new Error(`${words.join(" ")}: ${stderr}`);
  return Number(found[1]);
}

export function median(numbers) {
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

/** Describes the machine and its load: with a high load, the results are not reliable. */
export function describeMachine() {
  const load = loadavg()[0].toFixed(1);
  return `Node ${process.version}, ${cpus().length} cores, load ${load}`;
}

export function count(name, otherwise) {
  const at = process.argv.indexOf(`--${name}`);
  return at === -1 ? otherwise : Number(process.argv[at + 1]);
}

const cluster = `services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd -advertise-client-urls=http://etcd:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /etcd
    volumes:
      - \${DATA:-.}/etcd:/etcd
  minio:
    image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /data
    volumes:
      - \${DATA:-.}/minio:/data
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: ["milvus", "run", "standalone"]
    environment:
      ETCD_ENDPOINTS: etcd:2379
      MINIO_ADDRESS: minio:9000
    volumes: ["\${DATA:-.}/milvus:/var/lib/milvus"]
    ports: ["19530:19530", "9091:9091"]
    depends_on: [etcd, minio]
`;

const application = (index) => `  app${index}:
    image: example/app:1.${index}
    environment:
      - MILVUS_URI=http://standalone:19530
    ports:
      - "${20000 + index}:80"
    volumes:
      - ./app${index}:/app
    depends_on:
      - standalone
`;

export const repeat = (length, text) => Array.from({ length }, (_, index) => text(index)).join("");
/** A hand-written Compose file with a standalone and applications. */
export const composeOf = (lines) => cluster + repeat((lines - 20) / 10, application);
