/** The steps of docs/start/tutorial.md: each block of commands, with the output that the page shows below it. */
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { program } from "../support/built.ts";
import { command } from "../support/command.ts";

const path = join(import.meta.dirname, "../../docs/start/tutorial.md");
const step = /```sh\n(.*?)```\n(?:\n```text\n(.*?)```\n)?/gs;

const page = readFileSync(path, "utf8");

export const steps = [...page.matchAll(step)].map(
  ({ 1: script, 2: shown, index: offset }, index) => ({
    index,
    heading: page
      .slice(0, offset)
      .match(/(?<=^## ).*/gm)
      .at(-1),
    script,
    shown,
    isLive: /^(?:docker |kubectl |sh backup|python3 |\.venv|milvusc (?:doctor|apply))/m.test(
      script,
    ),
  }),
);

/** The parts of long outputs that the page leaves out. */
const omissions = [
  // Around the remedy of a refused `build`.
  /(?<=^error\[data-left-behind\].*)^1 error\n.*?(?=^To migrate, run)/ms,
  /(?<=^To migrate, run[^\n]*\n).*/ms,
  // The progress of the first `apply`.
  /(?<=^Cluster .* new cluster\n.*--wait\n)\n.*?(?=^Milvus is ready)/ms,
  // The progress of a backup or a restore.
  /(?:^\[\d+:\d\d\] Step .*\n)+/m,
  // The doctor's list of questions.
  /^Inspecting (?!.* new cluster$).*?(?=^error|^Milvus is ready)/ms,
];

export function shortened(output: string): string {
  return omissions.reduce((text, omission) => text.replace(omission, "…\n"), output);
}

/** Replaces the output that the page shows for one step. */
export function show(index: number, output: string): void {
  let at = 0;
  const text = readFileSync(path, "utf8").replace(step, (whole, script) =>
    at++ === index ? `\`\`\`sh\n${script}\`\`\`\n\n\`\`\`text\n${output}\`\`\`\n` : whole,
  );
  writeFileSync(path, text);
}

/** A terminal in an empty folder, into which a reader pastes one block after the other. */
export class Terminal {
  readonly home = mkdtempSync(join(tmpdir(), "milvusc-tutorial-"));

  constructor() {
    mkdirSync(join(this.home, "bin"));
    symlinkSync(program, join(this.home, "bin/milvusc"));
    writeFileSync(join(this.home, "cwd"), this.home);
  }

  /** Stops at the first command that fails. The output has standard error too. */
  paste(script: string) {
    const start = `exec 2>&1; set -e; home=$PWD; export PATH="$home/bin:$PATH" NO_COLOR=1 LC_ALL=C.UTF-8
      cd "$(cat cwd)"; trap 'pwd >"$home/cwd"' EXIT`;
    // HOME stays, because Docker and pip have their settings there.
    const local = script.replaceAll('"~/', `"${this.home}/`);
    return command(["bash", "-c", `${start}\n${local}`], { cwd: this.home, timeoutSeconds: 900 });
  }
}
