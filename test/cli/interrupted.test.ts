/** Several processes change the same files, and some of them are killed meanwhile. Needs `npm run build`. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, watch, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { program } from "../support/built.ts";

const rounds = Number(process.env.ROUNDS ?? 1);
const names = Array.from({ length: 400 }, (_, index) => `c${index}.mvs`);
let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "milvusc-interrupted-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function start(words: readonly string[]): ChildProcess {
  return spawn(process.execPath, [program, ...words], { cwd: folder, stdio: "ignore" });
}

function ended(child: ChildProcess): Promise<number | NodeJS.Signals | null> {
  return new Promise((done) => child.on("close", (code, signal) => done(code ?? signal)));
}

const loose = (name: string) => `cluster  ${name.replace(".mvs", "")} standalone<attu>\n`;
const laid = (name: string) => loose(name).replace("  ", " ").replace("<attu>", " < attu >");

test.each(["SIGINT", "SIGTERM"])("%s during a write leaves no temporary file", async (signal) => {
  const cwd = mkdtempSync(join(tmpdir(), "milvusc-signal-"));
  const sender = `const fs = require("node:fs"), { renameSync } = fs;
    fs.renameSync = (from, to) => {
      if (to.endsWith("a.mvs")) process.kill(process.pid, "${signal}");
      renameSync(from, to);
    };`;
  writeFileSync(join(cwd, "sender.cjs"), sender);
  for (const name of ["a.mvs", "b.mvs"]) writeFileSync(join(cwd, name), loose(name));

  const words = ["--require", "./sender.cjs", program, "fmt", "a.mvs", "b.mvs"];
  expect(await ended(spawn(process.execPath, words, { cwd, stdio: "ignore" }))).toBe(signal);
  expect(readdirSync(cwd).sort()).toEqual(["a.mvs", "b.mvs", "sender.cjs"]);
  expect(readFileSync(join(cwd, "b.mvs"), "utf8")).toBe(laid("b.mvs"));
  rmSync(cwd, { recursive: true });
});

test("no file is damaged, even if processes are killed", async () => {
  for (let round = 0; round < rounds; round += 1) {
    for (const name of names) writeFileSync(join(folder, name), loose(name));
    // Two processes change each file.
    const children = Array.from({ length: 8 }, (_, index) =>
      start(["fmt", ...[...names, ...names].slice(index * 50, index * 50 + 100)]),
    );
    // Files are created, grow and are renamed. At some of these moments, a process is killed.
    const victims = children.slice(0, 4);
    let moments = 0;
    const watcher = watch(folder, () => {
      moments += 1;
      if (moments % (50 + round) === 0) victims.pop()?.kill("SIGKILL");
    });
    const ends = await Promise.all(children.map(ended));
    watcher.close();
    const killed = ends.filter((end) => end === "SIGKILL");
    expect(killed).not.toEqual([]);
    expect(ends.filter((end) => end !== "SIGKILL" && end !== 0)).toEqual([]);

    const broken = names.filter(
      (name) => ![loose(name), laid(name)].includes(readFileSync(join(folder, name), "utf8")),
    );
    expect(broken).toEqual([]);
    const temporaries = readdirSync(folder).filter((name) => !name.endsWith(".mvs"));
    expect(temporaries.length).toBeLessThanOrEqual(killed.length * (round + 1));
    expect(await ended(start(["fmt", "."]))).toBe(0);
    expect(names.filter((name) => readFileSync(join(folder, name), "utf8") !== laid(name))).toEqual(
      [],
    );
  }
});
