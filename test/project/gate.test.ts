/** The gate of a release, with small test files in place of the journeys, and a script in place of Docker. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { skipWithoutChart } from "../oracles/charts/render.ts";
import { commandOrThrow } from "../support/command.ts";

vi.setConfig({ testTimeout: 300_000 });

const root = join(import.meta.dirname, "../..");
const home = mkdtempSync(join(tmpdir(), "milvusc-gate-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: 0o755 });
}

for (const name of ["python3", "openssl", "perl", "pgrep", "setsid", "timeout"])
  write(`${home}/bin/${name}`, "#!/bin/sh\n");
write(
  `${home}/bin/docker`,
  `#!/bin/sh\necho "$*" >>${home}/requests\ncase "$*" in *"$DOCKER_FAILS"*) exit 1 ;; esac\n`,
);

function start(cwd, words, variables = {}) {
  const env = {
    PATH: `${home}/bin:${process.env.PATH}`,
    HOME: home,
    DOCKER_FAILS: "nothing",
    ...variables,
  };
  const results = `--results=${cwd === root ? home : cwd}/gate-results`;
  const child = spawn(join(cwd, ".ci/release"), ["--no-install", results, ...words], { env });
  let text = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      text += chunk;
    });
  return Object.assign(
    once(child, "close").then(([exit]) => ({ exit, text })),
    { child },
  );
}

/** Returns a repository with the gate, whose journeys have these bodies. Each notes that it has started. */
async function repositoryWith(bodies) {
  const folder = mkdtempSync(join(home, "repository-"));
  for (const path of [
    ".ci",
    "scripts/gate",
    "scripts/parts.mjs",
    "src/README.md",
    "src/catalog/versions",
    "test/compat/releases.ts",
  ])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  mkdirSync(join(folder, "test/oracles"));
  write(join(folder, ".gitignore"), "gate-results\nstarts\nnode_modules\ndist\n");

  for (const [name, body] of Object.entries({ images: 'test("a", () => {})', ...bodies }))
    write(
      join(folder, `test/live/${name}.test.ts`),
      `import fs from "node:fs"; import { describe, test } from "vitest";
      fs.appendFileSync("starts", "${name} "); ${body}`,
    );
  const commit = "git -c user.name=Test -c user.email=test@example.com commit -qm first";
  await commandOrThrow(["sh", "-ec", `git init -q; git add .; ${commit}`], { cwd: folder });
  return folder;
}

test("a missing right is named before anything runs", async () => {
  const { exit, text } = await start(root, ["live/readme"], { DOCKER_FAILS: "info" });
  expect([exit, text]).toEqual([
    2,
    expect.stringMatching(/^missing: docker\. .*\nNothing has run/),
  ]);
});

test.each([
  [["--excuse", "argocd=none here"], "Nothing is named argocd"],
  [["--excuse", "argo-cd"], "Give the reason"],
  [["live/redme"], "There is no job live/redme"],
  [["--milvus", "2.1"], "no release of a supported series"],
])("%j is refused", async (words, message) => {
  expect(await start(root, words)).toEqual({ exit: 2, text: expect.stringContaining(message) });
});

test("an image that cannot be pulled fails it, and no journey starts", async () => {
  const { exit, text } = await start(root, ["live/readme"], {
    DOCKER_FAILS: "pull --quiet docker.io/apachepulsar",
  });
  expect(text).toMatch(
    /^\| live\/images \| FAILED .*\n\| live\/readme \| NOT RUN .* an image is missing/m,
  );
  expect(exit).toBe(1);
});

test("stand-ins hide no unreleased Milvus, and no registry is asked", async () => {
  rmSync(`${home}/requests`, { force: true });
  const { exit } = await start(root, ["live/readme", "--milvus=2.6.999"], {
    MILVUSC_LIVE_PREPARE: "true",
  });
  expect(readFileSync(`${home}/gate-results/live-images.log`, "utf8")).toContain(
    "this Milvus is not released",
  );
  expect(readFileSync(`${home}/requests`, "utf8")).not.toMatch(/pull|manifest/);
  expect(exit).toBe(1);
});

test("a skipped file or oracle fails it, unless it is excused by name", async () => {
  const folder = await repositoryWith({
    skipped: 'test.skip("a", () => {})',
    partly:
      'test("a", () => {}); describe("silo", () => test.skip("runs (skipped: no chart)", () => {}))',
  });
  const jobs = ["live/skipped", "live/partly"];
  const { exit, text } = await start(folder, jobs);
  expect(text).toMatch(/^\| live\/partly \| NOT RUN \| 1 \| .* \| `silo`: no chart \|$/m);
  expect(text).toMatch(/^\| live\/skipped \| NOT RUN \| 0 \| .* "a" was skipped \|$/m);
  expect(exit).toBe(1);

  const excused = await start(folder, [
    ...jobs,
    "--excuse=silo=not here",
    "--excuse=live/skipped=no image",
  ]);
  expect(excused.text).toMatch(
    /passed in part .* not here \|\n.* excused .* no image \|\n\n.* has passed with excuses/,
  );
  expect(excused.exit).toBe(0);
});

test("a test that lacks its chart has an excuse of its own", async () => {
  const folder = await repositoryWith({
    charts: `test("a", () => {}); test("b", ${skipWithoutChart})`,
  });
  expect(await start(folder, ["live/charts"])).toEqual({
    exit: 1,
    text: expect.stringMatching(/NOT RUN \| 1 .* `other-charts`/),
  });
  expect((await start(folder, ["live/charts", "--excuse=other-charts=too new"])).exit).toBe(0);
});

test("excuses alone pass nothing", async () => {
  const jobs = (await start(root, ["--list"])).text.match(/^(?:live|oracles)\/\S+$/gm);
  const excuses = jobs.map((job) => `--excuse=${job}=later`);

  for (const chosen of [[], ["live/readme"]]) {
    const { exit, text } = await start(root, [...chosen, ...excuses]);
    expect(text).toMatch(/has FAILED .*\nJobs: \d+ excused\. .*\nNo journey has run/);
    expect(text).not.toContain("official images");
    expect(exit).toBe(1);
  }
});

test("a result of another build is not reused", async () => {
  const folder = await repositoryWith({
    readme:
      'test("a", ({ expect }) => expect(fs.readFileSync("dist/main.js", "utf8")).toBe("good"))',
  });
  write(join(folder, "dist/main.js"), "good");
  expect(await start(folder, ["live/readme"])).toEqual({
    exit: 0,
    text: expect.stringContaining("`dist/` was not built anew"),
  });

  write(join(folder, "dist/main.js"), "broken");
  expect((await start(folder, ["live/readme"])).exit).toBe(1);
});

test("a file that does not load fails it", async () => {
  const folder = await repositoryWith({ broken: 'throw new Error("outdated")' });
  expect(await start(folder, ["live/broken"])).toEqual({
    exit: 1,
    text: expect.stringContaining("| live/broken | FAILED |"),
  });
});

test("after an interruption it goes on, and after an edit it begins anew", async () => {
  const waiting =
    'if (!fs.existsSync("gate-results/go")) await new Promise(() => setInterval(() => {}, 99));';
  const folder = await repositoryWith({
    readme: 'test("a", () => {})',
    slow: `${waiting} test("a", () => {})`,
  });
  // The two run side by side.
  const starts = () =>
    readFileSync(join(folder, "starts"), "utf8")
      .match(/readme|slow/g)
      .sort()
      .join(" ");
  const isReadmeDone = () => existsSync(join(folder, "gate-results/live-readme.result.json"));
  const jobs = ["live/readme", "live/slow"];

  const first = start(folder, jobs);
  onTestFinished(() => void first.child.kill());
  await expect.poll(starts, { timeout: 200_000 }).toContain("slow");
  await expect.poll(isReadmeDone, { timeout: 200_000 }).toBe(true);
  first.child.kill("SIGINT");
  expect(await first).toEqual({
    exit: 1,
    text: expect.stringMatching(/live\/slow \| NOT RUN .* interrupted/),
  });

  write(join(folder, "gate-results/go"), "");
  expect([(await start(folder, jobs)).exit, starts()]).toEqual([0, "readme slow slow"]);

  write(join(folder, "README.md"), "edited");
  expect([(await start(folder, jobs)).exit, starts()]).toEqual([0, "readme readme slow slow slow"]);
});
