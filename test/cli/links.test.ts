/** A link in place of any file or folder that a command opens gets nothing out of the checkout, and nothing into it. */

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { Host } from "../../src/base/host/host.ts";
import { createNodeHost } from "../../src/base/host/node.ts";
import { EditorFiles } from "../../src/cli/lsp/files.ts";
import { run } from "../../src/cli/run.ts";
import { sampleOf } from "../generator/runs.ts";
import { linesWith } from "../support/printed.ts";

// A row of the table runs its command up to 30 times.
vi.setConfig({ testTimeout: 180_000 });

const home = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "milvusc-links-")));
const [top, outside, tools] = ["repo", "outside", "tools"].map((name) => join(home, name));
// `import` looks for Compose projects in the neighbours of the checkout.
const faraway = join(outside, "far/away");
const marker = "private-marker";
const realGit = String(execFileSync("sh", ["-c", "command -v git"])).trim();
const compose = fs.readFileSync("fixtures/hand-written/getting-started/compose.yaml", "utf8");

const programs = {
  ".gitignore": "*.log\n",
  ".milvusc.yaml": "exclude: [old]\n",
  "shared/base.mvs": "cluster   base <\n  milvus 2.6.20\n>\n",
  "shared/own.yaml": "log:\n  level: warn\n",
  "cluster.mvs": `import "shared/base.mvs"
cluster   shop standalone extends base <
  config file "shared/own.yaml"
  authorization on { root secret "root" }
  target compose { out "deploy"; data all "./data" }
  target helm { out "chart"; passwords "../shared/passwords.secret" minio.secretKey }
>
`,
  "shared/passwords.secret": "minio:\n  secretKey: abcdefgh12345\n",
  "deploy/.env": "ROOT_PASSWORD=abcdefgh12345\n",
  "deploy/compose.override.yaml": "services: {}\n",
};
const handWritten = {
  ".gitignore": "*.log\n",
  ".milvusc.yaml": "exclude: [old]\n",
  "app/compose.yaml": `include: [more.yaml]\n${compose.replace("  standalone:\n", "$&    env_file: vars/milvus.env\n")}`,
  "app/compose.override.yaml": "services: {}\n",
  "app/more.yaml": "services: {}\n",
  "app/vars/milvus.env": "A=b\n",
  "app/.env": "B=c\n",
};

function write(path: string, text: string, mode?: number): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text, { mode });
}

function link(path: string, target: string): void {
  fs.mkdirSync(dirname(resolve(top, path)), { recursive: true });
  fs.symlinkSync(target, resolve(top, path));
}

function git(...words: string[]): void {
  execFileSync(realGit, ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], {
    cwd: top,
  });
}

function lay(files: Record<string, string>, { hasGit = true } = {}): void {
  for (const folder of [top, outside]) {
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder);
  }
  for (const [path, text] of Object.entries(files)) write(join(top, path), text);
  if (!hasGit) return;

  git("init", "--quiet", "--template=");
  git("add", "--all");
  git("commit", "--quiet", "--message", "start");
}

function contentsOutside(): Record<string, string> {
  const entries = fs.readdirSync(outside, { recursive: true, withFileTypes: true });
  const paths = entries.map(
    (entry) => [join(entry.parentPath, entry.name), entry.isFile()] as const,
  );
  return Object.fromEntries(
    paths.map(([path, isFile]) => [path, isFile ? fs.readFileSync(path, "utf8") : ""]),
  );
}

/** Runs a command line, or for `lsp` what an editor asks. Returns also the real paths that the disk was asked for. */
async function milvusc(line: string, cwd = top) {
  const opened = new Set<string>();
  let text = "";
  const before = process.cwd();
  process.chdir(cwd);
  try {
    const disk = createNodeHost();
    const recording = (name: string) => [
      name,
      (path: string, ...rest: unknown[]) => {
        opened.add(disk.realPath(path) ?? resolve(path));
        return disk[name](path, ...rest);
      },
    ];
    const print = (more: string) => {
      text += more;
    };
    const host: Host = {
      ...disk,
      ...Object.fromEntries(["read", "list", "entries", "writeTemporary"].map(recording)),
      variable: (name) =>
        name === "PRE_COMMIT" && line.startsWith("hook ") ? "1" : disk.variable(name),
      writeOutput: print,
      writeError: print,
    };
    if (line !== "lsp") {
      const exit = await run(line.replace(/^hook /, "").split(" "), host);
      return { exit, text, opened };
    }

    const files = new EditorFiles(host, top);
    files.change({
      uri: `file://${top}/new.mvs`,
      getText: () => 'import "shared/base.mvs"',
    } as never);
    print(JSON.stringify([files.programs(), (await files.projects()).diagnostics]));
    return { exit: 0, text, opened };
  } finally {
    process.chdir(before);
  }
}

// Each run of `apply` listens for signals.
process.setMaxListeners(0);

// No command reaches a real engine.
write(join(tools, "docker"), "#!/bin/sh\nexit 1\n", 0o755);
fs.symlinkSync(realGit, join(tools, "git"));
beforeEach(() => void vi.stubEnv("PATH", tools));
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => fs.rmSync(home, { recursive: true, force: true }));

/** Returns the files in the checkout that a command has opened, and their folders. */
function placesOf(opened: ReadonlySet<string>): readonly string[] {
  const places = new Set<string>();
  for (const path of opened)
    for (let place = path; place.startsWith(`${top}/`); place = dirname(place))
      places.add(relative(top, place));
  return [...places].filter((place) => !/^\.git(?:\/|$)/.test(place)).sort();
}

/** Moves a file or folder to the outside, and leaves a link. For one that does not exist, the link dangles. */
function moveOutside(place: string, secret?: string): void {
  const [path, target] = [join(top, place), join(faraway, basename(place))];
  fs.mkdirSync(faraway, { recursive: true });
  if (fs.existsSync(path)) fs.renameSync(path, target);
  if (secret !== undefined) write(target, secret);
  link(place, relative(dirname(path), target));
}

const table: readonly (readonly [line: string, files: Record<string, string>])[] = [
  ...[
    "check",
    "check . --fix --format github",
    "fmt .",
    "build",
    "build --force",
    "diff . --against HEAD",
    "upgrade --to 2.6.27 --target compose",
    "graph",
    "images --target compose",
    "apply --target compose --engine docker --dry-run",
    "destroy --target compose --engine docker --dry-run",
    "doctor --engine docker",
    "hook fmt cluster.mvs shared/base.mvs",
    "hook build --check",
    "lsp",
  ].map((line) => [line, programs] as const),
  ...[
    "check . --fix-yaml --unsafe-fixes",
    "check app/compose.yaml",
    "diff . --against HEAD",
    "import app/compose.yaml --in-place",
    "hook check --against HEAD --tracked --related app/compose.yaml app/.env",
    "init",
  ].map((line) => [line, handWritten] as const),
];

test.each(table)("milvusc %s", async (line, files) => {
  lay(files);
  const start = join(home, "start");
  fs.rmSync(start, { recursive: true, force: true });
  fs.cpSync(top, start, { recursive: true });

  const plain = await milvusc(line);
  // The user may name a link, or a path through one.
  const named = line.startsWith("hook ") ? [] : line.split(" ");
  const isNamed = (place: string) => named.some((word) => `${word}/`.startsWith(`${place}/`));
  const places = placesOf(plain.opened).filter((place) => !isNamed(place));
  expect(places.length, plain.text).toBeGreaterThan(0);
  expect(plain.text).not.toContain("error[invalid");

  const faults: string[] = [];
  for (const place of await sampleOf(places, 4, line.length)) {
    const secrets = Object.hasOwn(files, place)
      ? [undefined, `${marker}: ${marker}\n`]
      : [undefined];
    for (const secret of secrets) {
      lay({}, { hasGit: false });
      fs.cpSync(start, top, { recursive: true });
      moveOutside(place, secret);
      const before = contentsOutside();

      const { exit, text, opened } = await milvusc(line);
      const report = (fault: string) => faults.push(`${place}: ${fault}`);
      if (text.includes(marker)) report("quoted");
      if ([...opened].some((path) => path.startsWith(faraway))) report("opened");
      if (JSON.stringify(contentsOutside()) !== JSON.stringify(before)) report("changed");
      if (exit === 70) report(text);

      const isSkipped =
        Object.hasOwn(files, place) && !new RegExp(`(?<!\\w)${basename(place)}`).test(text);
      if (isSkipped) report(`skipped in silence: ${exit} ${text.slice(0, 200)}`);
    }
  }
  expect(faults).toEqual([]);
});

const untidy = "cluster   a standalone < milvus 2.6.20 >\n";

describe("a link is followed", () => {
  test.each([true, false])("inside the checkout, which has Git: %s", async (hasGit) => {
    lay({ "real/a.txt": untidy }, { hasGit });
    link("middle", "real");
    link("sub/a.mvs", "../middle/a.txt");
    expect(await milvusc("fmt sub")).toMatchObject({ exit: 0, text: "" });
    expect(fs.readFileSync(join(top, "real/a.txt"), "utf8")).not.toBe(untidy);
  });

  test("if the user names it, or adds the --root of the warning, or lets Git ignore it", async () => {
    lay({ "a.mvs": untidy });
    moveOutside("a.mvs");
    const refused = await milvusc("check .");
    expect(refused.exit).toBe(2);
    expect(refused.text).toMatch(/\.gitignore.*`--root \.\.`/);
    expect((await milvusc("check a.mvs")).exit).toBe(0);
    expect((await milvusc("check . --root ..")).exit).toBe(0);

    write(join(top, ".gitignore"), "a.mvs\n");
    expect((await milvusc("check .")).exit, "it is still tracked").toBe(2);
    git("rm", "--quiet", "--cached", "a.mvs");
    expect((await milvusc("check .")).exit).toBe(0);
  });

  test("on the way to the checkout", async () => {
    lay(handWritten, { hasGit: false });
    link("../outside/current", top);
    const { text, opened } = await milvusc("check current/app/compose.yaml", outside);
    expect(text).not.toContain("link");
    expect(opened).toContain(join(top, "app/.env"));
  });

  test("to a data folder on another disk", async () => {
    lay(programs, { hasGit: false });
    link("deploy/data", outside);
    for (const line of ["build", "check ."]) {
      const { exit, text } = await milvusc(line);
      expect(text).not.toContain("link");
      expect(exit).toBe(0);
    }
  });
});

test.each([
  ["a chain", { "a.mvs": "b", b: "../outside/token" }],
  ["a link to a folder and `..`", { "a.mvs": "up/../token", up: "../outside/sub" }],
  ["a link through an ignored one", { "a.mvs": "disk.log/token", "disk.log": "../outside" }],
  ["a link into .git", { "a.mvs": ".git/token" }],
])("%s is not followed, wherever the command runs", async (_, links) => {
  lay({ ".gitignore": "*.log\n" });
  for (const path of ["outside/token", "outside/sub/a", "repo/.git/token"])
    write(join(home, path), marker);
  for (const [path, target] of Object.entries(links)) link(path, target);

  for (const { text } of [await milvusc("check ."), await milvusc("check repo", home)]) {
    expect(linesWith(text, "a.mvs").replaceAll(home, "HOME")).toMatchSnapshot();
    expect(text).not.toContain(marker);
  }
});

test.each([
  [
    'passwords "../../outside/token.yaml"',
    "cluster.mvs",
    '"../shared/passwords.secret"',
    '"../../outside/token.yaml"',
  ],
  ["passwords in .git", "cluster.mvs", '"../shared/passwords.secret"', '"../.git/token.yaml"'],
  ["an import from .git", "cluster.mvs", '"shared/base.mvs"', '".git/token.yaml"'],
  [
    "an `include` of the override",
    "deploy/compose.override.yaml",
    "{}",
    "{}\ninclude: [../../outside/token.yaml]",
  ],
  [
    "an `include` of the application",
    "compose.yaml",
    "",
    "include: [deploy/compose.yaml, ../outside/token.yaml]",
  ],
])("%s is not quoted", async (_, path, old, now) => {
  lay(programs);
  await milvusc("build");
  write(join(top, path), (programs[path] ?? "").replace(old, now));
  const secret = `${marker}: 1\nservices:\n  ${marker}: { image: milvusdb/milvus:latest, ${marker}: 1, ports: ["19530:19530"] }\n`;
  for (const file of ["outside/token.yaml", "repo/.git/token.yaml"])
    write(join(home, file), secret);

  for (const line of ["check", "check .", "build", "diff . --against HEAD"])
    expect((await milvusc(line)).text, line).not.toContain(marker);
});

test("an `env_file` outside the checkout is read only if it belongs to a Compose project there", async () => {
  lay({
    ...programs,
    "compose.yaml": "include: [{ path: [deploy/compose.yaml, deploy/compose.override.yaml] }]\n",
  });
  await milvusc("build");
  write(
    join(top, "deploy/compose.override.yaml"),
    "services: { standalone: { env_file: ../../outside/a.env } }\n",
  );
  write(join(outside, "a.env"), `MINIO_BUCKET_NAME=${marker}_\n`);
  expect((await milvusc("check")).text).not.toContain(marker);

  write(join(outside, "compose.yaml"), "services: {}\n");
  expect((await milvusc("check")).text).toContain(marker);
});

test("the keys of passwords outside the checkout are shown with the --root of the help", async () => {
  lay({
    "a.mvs":
      'cluster a standalone < target helm { out "b"; passwords "../../outside/c.yaml" minio.secretKey } >',
  });
  write(join(outside, "c.yaml"), `${marker}: 1\n`);
  expect(await milvusc("check")).toMatchObject({
    exit: 1,
    text: expect.stringContaining("add `--root ..`"),
  });
  expect((await milvusc("check --root ..")).text).toContain(marker);
});

test.each([
  ["node_modules/.bin", join(top, "node_modules/.bin")],
  ["bin", join(top, "bin")],
  ["bin", "bin"],
  [".", ""],
  ["bin", join(outside, "linked")],
])("no program in %s is started, with %j on the PATH", async (folder, searched) => {
  lay(programs);
  link("../outside/linked", join(top, "bin"));
  for (const name of ["git", "docker", "podman", "kubectl", "helm"])
    write(join(top, folder, name), `#!/bin/sh\n: >"${outside}/ran"\n`, 0o755);
  vi.stubEnv("PATH", `${searched}:${tools}`);

  expect((await milvusc("diff . --against HEAD")).text).toMatch(/won't run \S*git,/);
  expect((await milvusc("doctor --engine docker")).text).toMatch(/won't run \S*docker,/);
  await milvusc("apply --target helm --dry-run");
  await milvusc("check repo", home);
  expect(fs.existsSync(join(outside, "ran"))).toBe(false);
});
