/** A real Git repository in a temporary folder, and the command line in it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { createNodeHost } from "../../src/base/host/node.ts";
import { run } from "../../src/cli/run.ts";

export function createRepository() {
  const top = realpathSync(mkdtempSync(join(tmpdir(), "milvusc-repository-")));
  const identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
  const git = (...words: string[]) => execFileSync("git", [...identity, ...words], { cwd: top });
  const read = (path: string) => readFileSync(join(top, path), "utf8");
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text);
  };
  const remove = (path: string) => rmSync(join(top, path), { recursive: true });
  /** Returns the exit code, a space, and all that was printed. */
  async function milvuscIn(folder: string, ...words: string[]) {
    let text = "";
    const print = (more) => {
      text += more;
    };
    const before = process.cwd();
    process.chdir(join(top, folder));
    try {
      const host = Object.assign(createNodeHost(), { writeOutput: print, writeError: print });
      return `${await run(words, host)} ${text}`;
    } finally {
      process.chdir(before);
    }
  }
  git("init", "--quiet", "--initial-branch", "main");
  return {
    top,
    git,
    read,
    write,
    remove,
    edit(path: string, old: string, now: string) {
      expect(read(path)).toContain(old);
      write(path, read(path).replace(old, now));
    },
    /** Git is not told, as when a file manager moves the file. */
    move(from: string, to: string) {
      write(to, read(from));
      remove(from);
    },
    commit() {
      git("add", "--all");
      git("commit", "--quiet", "--message", "more");
    },
    milvusc: (...words: string[]) => milvuscIn(".", ...words),
    milvuscIn,
  };
}
