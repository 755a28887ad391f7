/** Runs printed commands in a real shell. docker/machine.ts has a stand-in for Docker. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { milvusc } from "../../support/command-line.ts";

export const up = "docker compose up -d --wait";

export const program = (statements, name = "a") =>
  `cluster ${name} standalone < milvus 2.5.27; storage rocksmq; ${statements} >\n`;

export function build(text, { targets = ["compose"], files = {}, name = "a.mvs", out = "." } = {}) {
  const options = targets.flatMap((target) => ["--target", target]);
  return milvusc(["build", name, ...options, "--out", out], { files: { ...files, [name]: text } });
}

const standIns = 'docker() { false; }; milvusc() { cp -R "$BUILT/." .; }';

/** Runs the lines in a folder with the files `old`. `milvusc build` writes the files `now`. */
export function run({ old, now }, lines) {
  const root = mkdtempSync(join(tmpdir(), "milvusc-procedures-"));
  const volumes = { rows: "\n" };
  for (const [folder, files] of Object.entries({ work: old, built: now, volumes }))
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, folder, name)), { recursive: true });
      writeFileSync(join(root, folder, name), text);
    }
  const script = ["exec 2>&1", standIns, ...lines].join("\n");
  const { status, stdout } = spawnSync("sh", ["-c", script], {
    cwd: join(root, "work"),
    env: {
      PATH: process.env.PATH,
      VOLUMES: join(root, "volumes"),
      BUILT: join(root, "built"),
    },
    encoding: "utf8",
  });
  rmSync(root, { recursive: true });
  return { status, output: stdout };
}
