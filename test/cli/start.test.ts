/** The start of the built program works with any cache. Needs `npm run build`. */

import { spawn, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { program } from "../support/built.ts";
import { linesWith } from "../support/printed.ts";

const built = dirname(program);
const work = mkdtempSync(join(tmpdir(), "milvusc-start-"));
const home = join(work, "home");
const dist = join(work, "dist");
const invalid = "cluster a standalone < milvus 2.6.27; proxi >\n";

afterAll(() => rmSync(work, { recursive: true, force: true }));

beforeEach(() => {
  for (const folder of [home, dist]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { mode: 0o755 });
  }
  for (const file of readdirSync(built).filter((name) => /\.(?:js|json|zst)$/.test(name)))
    cpSync(join(built, file), join(dist, file));
});

/** With this file, every exit looks at whether the cache has grown. */
const measuresAlways = join(work, "measures-always.cjs");
writeFileSync(measuresAlways, "Math.random = () => 0;\n");

const env = { ...process.env, XDG_CACHE_HOME: home, NODE_OPTIONS: `--require "${measuresAlways}"` };

function check(...options: string[]): string {
  const words = [...options, join(dist, "milvusc.js"), "check", "-"];
  const { status, stderr } = spawnSync(process.execPath, words, {
    input: invalid,
    encoding: "utf8",
    env,
  });
  expect({ status, stderr }).toMatchObject({ status: 1, stderr: expect.stringContaining("proxi") });
  return stderr;
}

/** Returns the caches of one script. The others follow the same rules. */
function cachesIn(folder: string, script = "program"): string[] {
  return readdirSync(folder)
    .filter((name) => name.includes(".cache") && name.includes(`-${script}-`))
    .map((name) => join(folder, name));
}

function onlyCacheIn(folder: string): string {
  const [cache = "", ...others] = cachesIn(folder);
  expect(others).toEqual([]);
  expect(cache).toMatch(/\.cache$/);
  return cache;
}

describe("an older Node.js", () => {
  function startOld(path: readonly string[], ...words: string[]) {
    const old = join(work, "old.cjs");
    writeFileSync(old, 'Object.defineProperty(process.versions, "node", { value: "24.1.0" });\n');
    writeFileSync(join(home, "node"), "#!/bin/sh\necho v24.1.0\n", { mode: 0o755 });
    return spawnSync(process.execPath, ["--require", old, join(dist, "milvusc.js"), ...words], {
      cwd: dirname(process.execPath),
      input: invalid,
      encoding: "utf8",
      env: { ...env, PATH: path.join(delimiter) },
    });
  }

  test("hands the command to a newer one, wherever that is on the PATH", () => {
    expect(startOld([home, work, dirname(process.execPath)], "check", "-")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("proxi"),
    });
  });

  test("never runs one from a relative folder, and names the required version and the wheel", () => {
    expect(startOld([home, "."], "--version")).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(/^milvusc: Node\.js 26 .*wheel.*\n$/),
    });
  });
});

describe("the stack of a crash", () => {
  const inCompiler = "WeakMap.prototype.get = undefined;";

  function crash(fault, words = ["check", "-"]) {
    const file = join(work, "fault.cjs");
    writeFileSync(file, `Error.stackTraceLimit = 50;\n${fault}\n`);
    const { status, stderr } = spawnSync(
      process.execPath,
      ["--require", file, join(dist, "milvusc.js"), ...words],
      { input: invalid, encoding: "utf8", env },
    );
    expect(status, stderr).toBe(70);
    return stderr;
  }

  test("has the functions, files and lines of the source", () => {
    const stack = crash(inCompiler);
    expect(stack).not.toContain("program.js");
    expect(stack).toContain("at async dispatch (src/cli/run.ts:");

    const [, line] = /at parseParts \(src\/compiler\/syntax\/parse\.ts:(\d+):/.exec(stack);
    expect(readFileSync("src/compiler/syntax/parse.ts", "utf8").split("\n")[line - 1]).toContain(
      "parsePart(",
    );
  });

  test("names the source in the other scripts too", () => {
    const stack = crash(inCompiler, ["import", "fixtures/hand-written/README.md"]);
    expect(stack).toMatch(/\(src\/cli\/commands\/import\.ts:\d+/);
    expect(stack).not.toMatch(/(?:review|operate)\.js/);
  });

  test("has those of the bundle if the map is missing", () => {
    rmSync(join(dist, "program.js.map.zst"));
    expect(crash(inCompiler)).toMatch(/TypeError.*\n +at .*program\.js:\d+/);
  });

  test("is also printed for an exception outside of the command", () => {
    const stack = crash("process.nextTick(() => missing());", ["lsp"]);
    const line = linesWith(stack, /^milvusc.*: missing is not defined/);
    expect(line.replace(/\d+\.\d+\.\d+\S*?(?=[):, ])/, "VERSION")).toMatchSnapshot();
  });
});

// esbuild escapes strings, but not regular expressions. One other character doubles the time to read the bundle.
test.each(["program.js", "review.js", "operate.js"])("%s is ASCII", (script) => {
  expect(readFileSync(join(dist, script), "utf8").match(/.{0,30}[^\p{ASCII}]/gu)).toBeNull();
});

test.each(["compose", "k8s", "helm", "operator"])(
  "printing the output for %s only needs the first script",
  (target) => {
    for (const script of ["review.js", "operate.js"]) rmSync(join(dist, script));
    const input =
      "cluster prod distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3) >";
    const words = [join(dist, "milvusc.js"), "build", "-", "--target", target];
    const { status, stderr } = spawnSync(process.execPath, words, { input, encoding: "utf8", env });
    expect(status, stderr).toBe(0);
  },
);

describe("the cache of compiled code", () => {
  test("grows if the first run used little of the program, and is then complete", () => {
    spawnSync(process.execPath, [join(dist, "milvusc.js"), "check", "-h"], { env });
    const sizes = cachesIn(dist).map((cache) => statSync(cache).size);
    check();
    const { ino, size } = statSync(onlyCacheIn(dist));
    expect(size).toBeGreaterThan(Math.max(0, ...sizes) + 100_000);
    check();
    expect(statSync(onlyCacheIn(dist)).ino).toBe(ino);
  });

  test("of check is not changed by other commands, and mistyped commands share one", () => {
    check();
    const cache = onlyCacheIn(dist);
    const { ino } = statSync(cache);
    for (const words of ["explain even-quorum", "build - --target k8s", "fmt -", "chek", "../a"]) {
      const input = "cluster a standalone < milvus 2.6.27 >\n";
      spawnSync(process.execPath, [join(dist, "milvusc.js"), ...words.split(" ")], {
        cwd: work,
        env,
        input,
      });
    }
    expect(cachesIn(dist)).toHaveLength(5);
    expect(statSync(cache).ino).toBe(ino);
  });

  test("is replaced if it is damaged", () => {
    check();
    const cache = onlyCacheIn(dist);
    const whole = readFileSync(cache);
    const changed = Buffer.from(whole).fill(0xff, whole.length >> 1, (whole.length >> 1) + 1000);
    for (const damaged of [changed, whole.subarray(0, whole.length >> 1)]) {
      writeFileSync(cache, damaged);
      check();
      expect(readFileSync(cache).equals(damaged)).toBe(false);
    }
  });

  test("is replaced if another version of Node wrote it", () => {
    const other = join(work, "other.cjs");
    writeFileSync(other, 'Object.defineProperty(process, "version", { value: "v20.0.0" });\n');
    check("--require", other);
    const foreign = onlyCacheIn(dist);
    const { ino } = statSync(foreign);
    renameSync(foreign, foreign.replace("v20.0.0", process.version));
    check();
    expect(statSync(onlyCacheIn(dist)).ino).not.toBe(ino);
  });

  // V8 itself only compares the length of the program.
  test("is replaced if another program of the same length wrote it", () => {
    const bundle = join(dist, "program.js");
    const original = readFileSync(bundle, "utf8");
    writeFileSync(bundle, original.replaceAll("unknown statement", "UNKNOWN STATEMENT"));
    expect(check()).toContain("UNKNOWN STATEMENT");
    writeFileSync(bundle, original);
    expect(check()).toContain("unknown statement");
  });

  test("is in a folder where only this user can write, or there is none", () => {
    const own = join(home, "milvusc");
    chmodSync(dist, 0o777);
    check();
    expect(cachesIn(dist)).toEqual([]);
    expect(statSync(own).mode & 0o777).toBe(0o700);
    rmSync(onlyCacheIn(own));
    chmodSync(own, 0o777);
    check();
    expect([...cachesIn(dist), ...cachesIn(own)]).toEqual([]);
  });

  test("is complete after several first starts at the same time", async () => {
    const starts = Array.from({ length: 4 }, () => {
      const child = spawn(process.execPath, [join(dist, "milvusc.js"), "explain"], { env });
      return new Promise((done) => child.on("close", (code, signal) => done(signal ?? code)));
    });
    expect(await Promise.all(starts)).toEqual([0, 0, 0, 0]);
    onlyCacheIn(dist);
    check();
  });
});
