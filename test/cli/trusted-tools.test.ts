/** Ordinary set-ups inside a checkout: pinned tools, plugins and unrelated links. links.test.ts has the dangers. */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { confine } from "../../src/base/host/confine.ts";
import { extendHost } from "../../src/base/host/host.ts";
import { createNodeHost } from "../../src/base/host/node.ts";
import { run } from "../../src/cli/run.ts";
import { includersIn } from "../../src/review/includers/candidates.ts";

const start = process.cwd();
const git = String(execFileSync("sh", ["-c", "command -v git"])).trim();
let home: string;
let pinned: string;
let printed: string;

function write(path: string, text: string): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text, { mode: 0o755 });
}

function createHost() {
  const print = (text: string) => {
    printed += text;
  };
  return extendHost(createNodeHost(), { writeOutput: print, writeError: print });
}

const doctor = () => run(["doctor", "--engine", "docker"], createHost());
const hasRun = () => fs.existsSync(join(home, "ran"));
const recorder = () => `#!/bin/sh\n: >"${home}/ran"\nexit 1\n`;

beforeEach(() => {
  home = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "milvusc-trust-")));
  pinned = join(home, "repo/.venv/bin");
  printed = "";
  write(
    join(home, "repo/cluster.mvs"),
    "cluster a standalone < milvus 2.6.27; target compose { project a } >",
  );
  write(join(home, "tools/docker"), "#!/bin/sh\nlogin-plugin\nexit 1\n");
  fs.symlinkSync(git, join(home, "tools/git"));
  process.chdir(join(home, "repo"));
  execFileSync(git, ["init", "--quiet", "--template="]);
  vi.stubEnv("PATH", `${pinned}:${join(home, "tools")}`);
});

afterEach(() => {
  vi.unstubAllEnvs();
  process.chdir(start);
  fs.rmSync(home, { recursive: true });
});

test.each(["docker", "login-plugin"])(
  "a %s in the checkout runs with the setting that the warning gives",
  async (name) => {
    write(join(pinned, name), recorder());
    await doctor();
    expect(hasRun()).toBe(false);
    expect(printed).toContain(`MILVUSC_TRUSTED_PATH=${pinned}`);

    vi.stubEnv("MILVUSC_TRUSTED_PATH", pinned);
    printed = "";
    await doctor();
    expect(hasRun()).toBe(true);
    expect(printed).not.toContain("MILVUSC_TRUSTED_PATH");
  },
);

test("no file, relative path or parent folder turns the trust on", async () => {
  write(join(pinned, "docker"), recorder());
  write(".env", `MILVUSC_TRUSTED_PATH=${pinned}\n`);
  for (const value of ["", "1", ".venv/bin", dirname(pinned)]) {
    vi.stubEnv("MILVUSC_TRUSTED_PATH", value);
    await doctor();
    expect(hasRun(), value).toBe(false);
  }
});

test("a command doesn't warn about a tool that it never starts", async () => {
  write(join(pinned, "kubectl"), recorder());
  await doctor();
  expect(printed).not.toContain(join(pinned, "kubectl"));
});

test("the shortened PATH is named if Git fails, but not if a commit is unknown", async () => {
  fs.mkdirSync(pinned, { recursive: true });
  expect(await run(["check", "--against", "mian"], createHost())).toBe(1);
  expect(printed).not.toContain("MILVUSC_TRUSTED_PATH");

  write(".git/config", "[broken");
  expect(await run(["check", "--against", "mian"], createHost())).toBe(1);
  expect(printed).toContain(`MILVUSC_TRUSTED_PATH=${pinned}`);
});

test("the search for an including file skips a link out of the checkout, which apply still can't read", () => {
  write(join(home, "outside.yml"), "include: [deploy/compose.yaml]\n");
  write("stack.yml", "include: [deploy/compose.yaml]\n");
  fs.symlinkSync("../outside.yml", "linked.yml");

  const host = confine(createHost(), { named: [], isStrict: true });
  expect(includersIn(host, ".")).toEqual(["stack.yml"]);
  expect(printed).toContain("linked.yml");
  expect(() => host.read("linked.yml")).toThrow();
});

test("only a tracked link gets the advice to untrack it", async () => {
  write(join(home, "outside.mvs"), "cluster b standalone < milvus 2.6.27 >");
  fs.symlinkSync("../outside.mvs", "b.mvs");
  await run(["check", "."], createHost());
  expect(printed).not.toContain("git rm");

  execFileSync(git, ["add", "b.mvs"]);
  await run(["check", "."], createHost());
  expect(printed).toContain("git rm --cached b.mvs");
});
