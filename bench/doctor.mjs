/**
 * How long does `milvusc doctor` take, and how much memory? By default a script stands in for Docker, so that a flood of
 * logs and an engine that hangs need no cluster. `--in FOLDER` measures the real deployment of that folder.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { describeMachine, program } from "./lib.mjs";

const folder = mkdtempSync(join(tmpdir(), "milvusc-doctor-"));
const write = (name, text, mode) => writeFileSync(join(folder, name), text, { mode });
write(
  "memory.cjs",
  'process.on("exit", () => require("fs").writeSync(2, "\\nmemory " + process.resourceUsage().maxRSS));',
);

async function measure(title, limit, words, options) {
  const start = performance.now();
  const all = ["-r", join(folder, "memory.cjs"), program, "doctor", "--format", "json", ...words];
  const [, stdout, stderr] = await new Promise((done) =>
    execFile(process.execPath, all, options, (...result) => done(result)),
  );
  const seconds = (performance.now() - start) / 1000;
  const megabytes = Number(/^memory (\d+)/m.exec(stderr)?.[1]) / 1024;
  if (stdout === "") throw new Error(stderr);
  const { status, containers } = JSON.parse(stdout);
  const most = limit ?? (containers.length > 4 ? 15 : 5);
  const holds = seconds <= most && megabytes <= 200;
  process.stdout.write(
    `${title}: ${seconds.toFixed(1)} s (limit ${most}), ${megabytes.toFixed(0)} MB (limit 200), ` +
      `${containers.length} containers, ${status}${holds ? "" : "  ABOVE"}\n`,
  );
  if (!holds) process.exitCode = 1;
}

function container(service, index) {
  const isStore = /^(?:etcd|minio|kafka)/.test(service);
  const Labels = { "com.docker.compose.project": "bench", "com.docker.compose.service": service };
  return {
    Id: String(index).padStart(64, "0"),
    Name: `/bench-${service}-${index}`,
    // After a restart, the doctor asks for its largest number of lines.
    RestartCount: 1,
    State: { Status: "running", StartedAt: "2026-01-01T00:00:00Z" },
    Config: {
      Image: isStore ? service : "milvusdb/milvus:v2.6.27",
      Cmd: isStore ? [] : ["milvus", "run", service],
      Env: [
        "ETCD_ENDPOINTS=etcd:2379",
        "MINIO_ADDRESS=minio:9000",
        "MQ_TYPE=kafka",
        "KAFKA_BROKERLIST=kafka:9092",
      ],
      Labels,
    },
  };
}

/** `logs` is the shell command that prints a log, with the number of lines in $4. */
function standIn(title, limit, services, logs, first = ":") {
  const all = services.map(container);
  mkdirSync(join(folder, title));
  write(`${title}/inspect.json`, JSON.stringify(all));
  write(`${title}/ids`, all.map(({ Id }) => `${Id}\n`).join(""));
  const script = `#!/bin/sh
${first}
case $1 in
  info) echo '{"ServerVersion": "28.0.0"}' ;;
  ps) cat ids ;;
  container) cat inspect.json ;;
  image) echo '[]' ;;
  logs) ${logs} ;;
  exec) printf 'HTTP/1.1 200 OK\\r\\n\\r\\nOK' ;;
esac
`;
  for (const name of ["docker", "podman"]) write(`${title}/${name}`, script, 0o755);
  const cwd = join(folder, title);
  const env = { ...process.env, PATH: cwd + delimiter + process.env.PATH };
  return measure(title, limit, ["--project", "bench"], { cwd, env });
}

process.stdout.write(`${describeMachine()}\n`);
const real = process.argv.indexOf("--in");
if (real !== -1)
  await measure("the real deployment", undefined, [], { cwd: process.argv[real + 1] });
else {
  const line = (level) =>
    `2026-01-01T00:00:01.000000000Z [2026/01/01 00:00:01.000 +00:00] [${level}] [datacoord/services.go:1121] ` +
    '["get channel recovery info"] [traceID=dfc5caa2192fa2134924f97acf256add] [collection=456912756446872293]';
  // One line in ten is a warning.
  write("lines", [line("WARN"), ...Array(9).fill(line("INFO"))].join("\n"));
  const tail = 'yes "$(cat ../lines)" | head -n "$4"';
  const standalone = ["etcd", "minio", "standalone"];
  const roles = ["mixcoord", "proxy", "querynode", "datanode", "streamingnode"];
  const distributed = [
    ...["etcd", "minio", "kafka"].flatMap((one) => [one, one, one]),
    ...roles,
    ...roles,
  ];
  await standIn("standalone", 5, standalone, tail);
  const flood = `case $5 in *2) yes "$(cat ../lines)" | head -c 1000000000 ;; *) ${tail} ;; esac`;
  await standIn("standalone, and the engine sends 1 GB of log", 5, standalone, flood);
  await standIn("distributed", 15, distributed, tail);
  // These two only wait, so they do not disturb each other.
  await Promise.all([
    standIn("logs never come", 30, distributed, "exec sleep 60"),
    standIn("both engines hang", 30, standalone, ":", "exec sleep 60"),
  ]);
}
rmSync(folder, { recursive: true });
