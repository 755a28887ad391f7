/** Runs the emitted data check in bash. Folders stand for the mounts of its container. */
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { plain } from "../../src/compiler/artifact.ts";
import { targets } from "../../targets/all.ts";
import { compileText } from "./compile.ts";

export function documentsOf(program, name) {
  const [resolved] = compileText(program).resolved;
  const files = targets
    .find((one) => one.name === name)
    .emit(
      resolved,
      name === "compose" && !program.includes("data-check-script") ? "stream" : "files",
    );
  return files.flatMap((file) => (file.kind === "yaml" ? file.documents.map(plain) : []));
}

/** The script and the variables of a Milvus container. `values` are those of `.env` or of ConfigMaps. */
export function containerOf(program, target = "compose", role = "standalone", values = {}) {
  const documents = documentsOf(program, target);
  if (target === "compose") {
    const { command, environment } = documents[0].services[role];
    const filled = (text) =>
      text.replace(/\$\$|\$\{(\w+):[-?]([^}]*)\}/g, (_, key, rest) =>
        key ? (values[key] ?? rest) : "$",
      );
    const variables = Object.entries(environment).map(([key, value]) => [key, filled(value)]);
    const script = command[command.indexOf("data-check") - 1];
    return { script: filled(script), variables: Object.fromEntries(variables) };
  }
  const named = (name, kinds) =>
    documents.find(({ kind, metadata }) => kinds.includes(kind) && metadata.name === name);
  const [{ env }] = named(role, ["Deployment", "StatefulSet"]).spec.template.spec.containers;
  const variables = env.map(({ name, value, valueFrom }) => [
    name,
    value ?? values[valueFrom.configMapKeyRef?.name] ?? "",
  ]);
  const script = named("data-check-script", ["ConfigMap"]).data["data-check.sh"];
  return { script, variables: Object.fromEntries(variables) };
}

/** The paths in the container. The script tells its own apart from a message's `/data/is`. */
const paths = /(?<=[= >])\/(?:data-check|var\/lib\/milvus|milvus\/configs|dev\/termination-log)/g;

export class Machine {
  readonly folder = mkdtempSync(join(tmpdir(), "data-check-"));
  /** Only those that still run: the ID of an ended group may be another test's by now. */
  readonly #groups = new Set();

  constructor() {
    for (const path of ["data-check", "data-check-names", "dev"]) mkdirSync(this.at(path));
  }

  at(path) {
    return join(this.folder, path);
  }

  /** Starts the script before `words`. Like a container, everything ends with the first process. */
  start({ script, variables }, words = ["true"]) {
    const inside = (text) => text.replace(paths, (path) => this.at(path));
    const env = Object.entries(variables).map(([key, value]) => [
      key,
      inside(` ${value}`).slice(1),
    ]);
    const child = spawn("bash", ["-c", inside(script), "data-check", ...words], {
      env: { PATH: process.env.PATH, ...Object.fromEntries(env) },
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    const running = { log: "", child, ended: undefined };
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk) => {
        running.log += String(chunk).replaceAll(this.folder, "");
      });
    this.#groups.add(child.pid);
    child.on("exit", () => {
      killGroup(child.pid);
      this.#groups.delete(child.pid);
    });
    running.ended = new Promise((resolve) =>
      child.on("close", (code, signal) => resolve(code ?? signal)),
    );
    return running;
  }

  /** "starts" and what the check says, or only what it says if Milvus does not start. */
  async run(container, words) {
    const running = this.start(container, words);
    return (await running.ended) === 0 ? `starts ${running.log}`.trim() : running.log;
  }

  remove() {
    for (const group of this.#groups) killGroup(group);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function killGroup(leader) {
  try {
    process.kill(-leader, "SIGKILL");
  } catch {
    // It has ended already.
  }
}
