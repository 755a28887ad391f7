/** A folder with a program, in which commands run with the real tools. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createMachine } from "../../../src/base/host/machine.ts";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { createUser } from "../../../src/base/host/user.ts";
import { applyProgram, destroyProgram } from "../../../src/cli/apply/run.ts";
import { parseArguments } from "../../../src/cli/arguments.ts";
import { apply } from "../../../src/cli/commands/apply.ts";
import { destroy } from "../../../src/cli/commands/destroy.ts";
import { run } from "../../../src/cli/run.ts";
import { oracleFolder } from "../support.ts";

const user = createUser();

export class Checkout {
  readonly #start = process.cwd();
  readonly #folder = mkdtempSync(join(oracleFolder(), "apply-"));
  readonly #machine;

  /** `reconcile` does the work of the controllers, before each pause and each command that waits. */
  constructor(reconcile) {
    process.chdir(this.#folder);
    const machine = createMachine(process.env.PATH);
    this.#machine = {
      ...machine,
      wait: (seconds) => (reconcile ? reconcile().then(() => sleep(50)) : machine.wait(seconds)),
      run: async (program, words, limits) => {
        if (words.includes("wait") || words.includes("rollout")) await reconcile?.();
        return await machine.run(program, words, limits);
      },
    };
  }

  write(path, text) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }

  /** Makes it a clone that has no emitted files. */
  forgetOutput() {
    for (const name of readdirSync("deploy"))
      if (/\.(?:yaml|sh|py|txt|example)$/.test(name)) rmSync(join("deploy", name));
  }

  milvusc(...words) {
    return capture((host) => run(words, host));
  }

  async apply(...words) {
    const options = ["--yes", "--format=json", "--timeout=5m", ...words];
    const ran = await capture((host) =>
      applyProgram(parseArguments(apply, options, host), this.#machine, user),
    );
    return { ...ran, report: JSON.parse(ran.output) };
  }

  destroy() {
    return capture((host) =>
      destroyProgram(parseArguments(destroy, ["--yes", "--timeout=2m"], host), this.#machine, user),
    );
  }

  remove() {
    process.chdir(this.#start);
    rmSync(this.#folder, { recursive: true });
  }
}

async function capture(command) {
  const [output, errors] = [[], []];
  const exit = await command({
    ...createNodeHost(),
    writeOutput: (text) => output.push(text),
    writeError: (text) => errors.push(text),
  });
  return { exit, output: output.join(""), errors: errors.join("") };
}
