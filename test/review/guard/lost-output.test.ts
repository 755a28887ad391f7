/** The guard of `build` after the earlier files were deleted, ignored or moved. */

import { execSync } from "node:child_process";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { run } from "../../../src/cli/run.ts";
import { build, diff } from "../../../src/index.ts";
import { deal, sampleOf } from "../../generator/runs.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { createRepository } from "../../support/repository.ts";
import { rankedEdits } from "../changes/ranked-edits.ts";
import { linesWith } from "../lines.ts";

const folders = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

const shop = (body = "", { name = "shop", out = "deploy", target = "compose" } = {}) =>
  `cluster ${name} standalone <\n  milvus 2.6.27\n  ${body}\n  target ${target} { out "${out}" }\n>\n`;
const grown = "storage etcd(3)";

/** A repository with a program and its files, not yet committed. */
async function built(program, ...words) {
  const repository = createRepository();
  folders.push(repository.top);
  const shell = (commands) =>
    execSync(
      `set -e; commit() { git add -A; git -c user.name=a -c user.email=a@example.com commit -qm more; }\n${commands}`,
      { cwd: repository.top, stdio: "pipe" },
    );
  repository.write("cluster.mvs", program);
  const first = await repository.milvusc("build", ...words);
  expect(first).toMatch(/^0 /);
  return { ...repository, shell, first };
}

/**
 * What happens to the files, what happens after the edit, and whether Git or the disk still has them. `program` and
 * `out` are the names afterwards. With `looksChosen`, nothing tells `--out` from a deliberate second folder.
 */
const ways = [
  { name: "deleted", before: "commit; rm -r deploy" },
  { name: "deleted with Git", before: "commit; git rm -rq deploy" },
  { name: "only staged", before: "git add -A; rm -r deploy" },
  { name: "deleted in a commit", before: "commit; rm -r deploy; commit" },
  { name: "deleted with the edit", before: "commit; rm -r deploy", after: "commit" },
  { name: "deleted before the edit", before: "commit; rm -r deploy; commit", after: "commit" },
  {
    name: "emptied",
    before: "commit; for file in deploy/*; do : >$file; done",
    flags: ["--force"],
  },
  { name: "ignored later", before: "commit; rm -r deploy; echo deploy >.gitignore; commit" },
  { name: "moved", before: "mv deploy old", looksChosen: true },
  { name: "moved deeper, without Git", before: "rm -rf .git; mkdir a; mv deploy a/old" },
  { name: "moved out of the repository", before: "commit; mv deploy .git/old" },
  { name: "left behind by `out`", before: "", out: "ops", looksChosen: true },
  { name: "deleted, and `out` changed", before: "commit; rm -r deploy", out: "ops" },
  {
    name: "deleted, and the program renamed",
    before: "commit; rm -r deploy cluster.mvs",
    program: "store.mvs",
  },
  {
    name: "deleted, and the program moved in a commit",
    before: "commit; rm -r deploy cluster.mvs",
    after: "commit",
    program: "infra/store.mvs",
    out: "infra/deploy",
  },
  {
    name: "left behind by the program",
    before: "rm cluster.mvs",
    program: "infra/store.mvs",
    out: "infra/deploy",
  },
  { name: "never committed", before: "rm -r deploy; commit" },
  { name: "always ignored", before: "echo deploy >.gitignore; commit; rm -r deploy" },
  {
    name: "ignored, and the edit committed",
    before: "echo deploy >.gitignore; commit; rm -r deploy",
    after: "commit",
    isGone: true,
  },
  { name: "deleted, without Git", before: "rm -rf .git deploy", isGone: true },
];

/** The first line tells a first build from one that only assumes that the cluster is new. */
function expectFirstBuild(said: string): void {
  expect(said).toMatch(/^0 /);
  expect(said.split("\n")[0]).toMatchSnapshot();
}

describe("an edit that puts data at risk is refused, or the build says that it takes the cluster for new", async () => {
  const source = (text) => [{ name: "cluster.mvs", text }];
  const withOut = (text, target, out) =>
    text.replace(/>\s*$/, `\ntarget ${target} { out "${out}" }\n>`);
  const risky = [];
  for (const { before, after } of rankedEdits.filter(({ rank }) => rank === "data"))
    for (const target of ["compose", "k8s", "helm", "operator"])
      risky.push({ before, after, target });
  const isAtRisk = async ({ before, after, target }) => {
    const options = { targets: [target] };
    if ((await build(source(before), options)).files.length === 0) return false;
    if ((await build(source(after), options)).files.length === 0) return false;
    const { differences } = await diff(source(before), source(after), options);
    return differences.some(({ changes }) =>
      changes.some((one) => one.rank === "data" && !one.allowed),
    );
  };
  // ranks.test.ts judges each edit, so CI draws some for each way. With EVERY=1, each way gets all of them.
  const hands = await deal(await sampleOf(risky, 4), ways.length);

  test.each(ways.map((way, index) => ({ ...way, index })))(
    "$name",
    { timeout: 1_800_000 },
    async (way) => {
      const { program = "cluster.mvs", out = "deploy", flags = [], index } = way;
      const own = [
        {
          before: shop().replace(/ *target.*/, ""),
          after: shop(grown).replace(/ *target.*/, ""),
          target: "compose",
        },
        ...(process.env.EVERY ? risky : hands[index]),
      ];
      for (const edit of own) {
        if (!(await isAtRisk(edit))) continue;
        const { before, after, target } = edit;
        const { shell, write, milvusc, top } = await built(withOut(before, target, "deploy"));
        shell(way.before);
        write(program, withOut(after, target, out.replace("infra/", "")));
        shell(way.after ?? "");
        const shown = await milvusc("diff", program, "--fail-on", "data");
        expect(shown, `plain diff\n${before}\n${after}`).toMatch(
          way.isGone ? /^0 .*a new cluster\n/ : /^1 .*data at risk/,
        );
        const explicit = ["build", program, ...flags, "--target", target, "--out", out];
        for (const words of [explicit, ["build", program, ...flags]]) {
          const said = await milvusc(...words);
          const about = `${words.join(" ")}\n${before}\n${after}\n${said}`;
          if (way.isGone) {
            expect(said, about).toMatch(/^0 /);
            expect(said.match(/first build of |assumed that cluster/g), about).toHaveLength(1);
            rmSync(join(top, out), { recursive: true });
          } else if (way.looksChosen && words === explicit) {
            expect(said, about).toMatch(/^0 .*warning: don't apply these files/s);
            rmSync(join(top, out), { recursive: true });
          } else expect(said, about).toMatch(/^1 .*(?:data-left-behind|--new-cluster).*/s);
        }
      }
    },
  );
});

describe("a program that moves into a subfolder, and is built there", () => {
  async function buildInSubfolder(steps, program) {
    const { shell, write, milvuscIn } = await built(shop());
    shell(`commit; mkdir infra; cp cluster.mvs infra; ${steps}`);
    write("infra/cluster.mvs", program);

    return await milvuscIn("infra", "build");
  }

  test.each(["rm cluster.mvs", "rm cluster.mvs; commit"])(
    "is compared after `%s`",
    async (steps) => {
      expect(await buildInSubfolder(steps, shop(grown))).toMatch(/^1 .*data-left-behind/s);
      const said = await buildInSubfolder(steps, shop());
      expect(said).toMatch(/^0 /);
      expect(linesWith("../deploy", said)).toMatchSnapshot();
    },
  );

  test("is compared after a rename too", async () => {
    expect(await buildInSubfolder("rm cluster.mvs", shop("", { name: "store" }))).toMatch(
      /^1 .*data-left-behind/s,
    );
  });

  test("is compared with its own last commit if Git shows no move", async () => {
    const said = await buildInSubfolder("commit; rm cluster.mvs; commit", shop(grown));
    expect(said).toMatch(/^1 .*data-left-behind/s);
  });

  test("is new while the old program stays", async () => {
    expectFirstBuild(await buildInSubfolder("", shop(grown)));
  });
});

describe.each(["compose", "k8s", "helm", "operator"])(
  "`build` and a plain `diff` agree on %s",
  (target) => {
    const losses = ["rm", "git rm -q", ": >"];

    test("whichever file is lost, with and without an edit that moves data", {
      timeout: 600_000,
    }, async () => {
      const { shell, write, milvusc, top } = await built(shop("", { target }));
      shell("commit");
      const names = readdirSync(join(top, "deploy"));
      for (const [turn, name] of (await sampleOf(names, 2)).entries())
        for (const loss of await sampleOf(losses, 3, turn)) {
          shell(`git reset -q --hard; ${loss} deploy/${name}`);
          for (const [body, exit] of [
            [grown, "1"],
            ["", "0"],
          ]) {
            write("cluster.mvs", shop(body, { target }));
            const said = [
              await milvusc("diff", "--fail-on", "data"),
              await milvusc("build", "--force"),
            ];
            expect(
              said.map((text) => text[0]),
              `${loss} ${name}\n${said.join("\n")}`,
            ).toEqual([exit, exit]);
          }
        }
    });
  },
);

test.each([
  ["deleted", "commit; rm -r deploy", "cluster.mvs", {}],
  ["deleted in a commit", "commit; rm -r deploy; commit", "cluster.mvs", {}],
  ["left by a rename", "commit; rm cluster.mvs", "store.mvs", { name: "store", out: "store" }],
])(
  "no failed call of Git lets data be lost, if the files were %s",
  async (_, commands, file, names) => {
    const { shell, write, top } = await built(shop());
    shell(commands);
    write(file, shop(grown, names));
    for (const words of [["build"], ["diff", "--fail-on", "data"]])
      for (let failing = 0; ; failing += 1) {
        const { exit, calls } = await withFailingGit(top, words, failing);
        expect(exit, `${words[0]}, call ${failing}`).toBe(1);
        if (calls <= failing) break;
      }
  },
);

async function withFailingGit(top, words, failing) {
  const before = process.cwd();
  process.chdir(top);
  const host = Object.assign(createNodeHost(), { writeOutput() {}, writeError() {} });
  const { runGit } = host;
  let calls = 0;
  host.runGit = (...call) =>
    calls++ === failing
      ? { status: 128, output: "", errors: "fatal: index file corrupt" }
      : runGit(...call);
  const exit = await run(words, host);
  process.chdir(before);
  return { exit, calls };
}

describe("the build says what it compared with", () => {
  test("the folder, Git, a commit, or nothing", async () => {
    const { first, shell, write, milvusc } = await built(shop());
    const lineAfter = async (commands, memory) => {
      shell(commands);
      write("cluster.mvs", shop(`standalone { memory ${memory}Gi }`));
      const said = await milvusc("build");
      expect(said).toMatch(/^0 /);
      return said.match(/(?:Compared|first build) .*/g).map(withoutCommit);
    };
    const withoutCommit = (line: string): string => line.replace(/\b[0-9a-f]{10}\b/, "HASH");

    expectFirstBuild(first);
    expect({
      folder: await lineAfter("commit", 9),
      git: await lineAfter("rm -r deploy", 10),
      commit: await lineAfter("rm -r deploy; commit", 11),
      nothing: await lineAfter("rm -rf deploy .git", 12),
    }).toMatchSnapshot();
  });

  test("Git is not started while the earlier files are there, except for the advice to undo an upgrade", async () => {
    const host = createMemoryHost({
      files: { "cluster.mvs": shop("storage rocksmq").replace("2.6", "2.5") },
    });
    await milvuscOn(host, ["build"]);
    const calls = [];
    host.runGit = (words) => void calls.push(words);
    host.writeFile("cluster.mvs", shop("storage rocksmq"));
    expect((await milvuscOn(host, ["build"])).exit).toBe(0);
    expect(calls.splice(0)).toHaveLength(1);

    for (const body of ["", "", "attu", grown]) {
      host.writeFile("cluster.mvs", shop(`storage rocksmq; ${body}`));
      expect((await milvuscOn(host, ["build"])).exit).toBe(body === grown ? 1 : 0);
    }
    expect(calls).toEqual([]);
  });

  test("a repository of another user does not stop a first build", async () => {
    const host = createMemoryHost({ files: { "cluster.mvs": shop() } });
    host.runGit = () => ({
      status: 128,
      output: "",
      errors: "fatal: detected dubious ownership\nhint",
    });
    const { exit, errors } = await milvuscOn(host, ["build"]);
    expect([exit, errors]).toEqual([
      0,
      expect.stringMatching(/couldn't query Git.*\(.*detected dubious ownership/),
    ]);
  });

  test("Git's last copy of ignored files still counts after one commit of the program", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy; echo deploy >.gitignore; commit");
    write("cluster.mvs", shop(grown));
    shell("commit");
    expect(await milvusc("build")).toMatch(/^1 .*data-left-behind/s);
  });

  test("one deleted cluster of several is found", async () => {
    const other = "cluster other standalone < milvus 2.6.27; expose client off >\n";
    const words = ["--target", "compose", "--out", "all"];
    const { shell, write, milvusc } = await built(shop() + other, ...words);
    shell("commit; rm -r all/shop");
    write("cluster.mvs", shop(grown) + other);
    const said = await milvusc("build", ...words);
    expect(said).toMatch(/^1 .*\[data-left-behind\][^\n]*etcd/s);
    expect(linesWith(/all\/shop.*Git/, said)).toMatchSnapshot();
  });

  test("one deleted object is taken from Git", async () => {
    const program = (body) => shop(body, { target: "k8s" });
    const { shell, write, milvusc } = await built(program(""));
    shell("commit; rm deploy/statefulset-etcd.yaml");
    write("cluster.mvs", program(grown));
    expect(await milvusc("build")).toMatch(
      /^1 .*\[data-left-behind\].*git restore deploy\/statefulset-etcd.yaml\n/s,
    );
    write("cluster.mvs", program(""));
    const said = await milvusc("build");
    expect(said).toMatch(/^0 /);
    expect(linesWith("Git", said)).toMatchSnapshot();
  });

  test("a plain diff agrees", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy");
    const said = await milvusc("diff", "--fail-on", "restart");
    expect(said).toMatch(/^0 /);
    expect(linesWith("Git", said)).toMatchSnapshot();
    write("cluster.mvs", shop(grown));
    expect(await milvusc("diff", "--fail-on", "data")).toMatch(/^1 .*git restore deploy/s);
  });

  test("another target is refused in the same folder, and named in another", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy");
    write("cluster.mvs", shop("", { target: "k8s" }));
    expect(await milvusc("build")).toMatch(/^1 [^\n]*\bcompose\b[^\n]*\bk8s\b/);
    write("cluster.mvs", shop("", { target: "k8s", out: "other" }));
    const said = await milvusc("build");
    expect(said).toMatch(/^0 /);
    expect(linesWith(/"shop".*\bcompose\b/, said)).toMatchSnapshot();
  });

  test("an override file that was deleted with the folder counts", async () => {
    const { shell, write, milvusc } = await built(shop());
    write("deploy/compose.override.yaml", "services: { etcd: { volumes: [/srv/etcd:/etcd] } }\n");
    shell("commit; rm -r deploy");
    expect(await milvusc("build")).toMatch(/^1 .*\/srv\/etcd/s);
  });

  test("a relative data folder stays behind when `out` changes", async () => {
    const program = (out) => shop('target compose { data all "./volumes" }', { out });
    const { shell, write, milvusc } = await built(program("deploy"));
    shell("commit; rm deploy/compose.yaml");
    write("cluster.mvs", program("ops"));
    expect(await milvusc("build")).toMatch(
      /^1 .*\[data-left-behind\][^\n]*"\S*deploy\/volumes\/etcd"/s,
    );
  });

  test("a second --out gets a warning only once the first has data", async () => {
    const { write, milvusc, remove } = await built(shop('target compose { data all "./volumes" }'));
    const words = ["build", "--target", "compose", "--out", "second"];
    expect(await milvusc(...words)).not.toContain("warning");
    remove("second");
    write("deploy/volumes/etcd/member", "");
    expect(await milvusc(...words)).toMatch(/^0 .*warning.*deploy\/volumes\/etcd/s);
  });
});

describe("a cluster, its program and its folder are renamed together", () => {
  test.each([
    ["the files stay", "commit; rm cluster.mvs", ""],
    ["the files stay, and all is committed", "commit; rm cluster.mvs", "commit"],
    ["the files stay, without Git", "rm -rf .git cluster.mvs", ""],
    ["the files are deleted", "commit; rm -r cluster.mvs deploy", ""],
    ["the files are deleted, and all is committed", "commit; rm -r cluster.mvs deploy", "commit"],
  ])("%s", async (_, before, after) => {
    const { shell, write, milvusc } = await built(shop());
    shell(before);
    write("store.mvs", shop("", { name: "store", out: "store" }));
    shell(after);
    expect(await milvusc("build")).toMatch(/^1 .*"shop"[^\n]*"store"/s);
    expectFirstBuild(await milvusc("build", "--new-cluster"));
  });
});

describe("a first build succeeds", () => {
  const second = shop(grown, { name: "second", out: "second" });

  test.each([
    ["beside another program", "commit"],
    ["beside another program whose files are deleted", "commit; rm -r deploy"],
    [
      "beside a copy of another cluster's files",
      "mkdir deploy/copy; cp deploy/compose.yaml deploy/copy",
    ],
    ["beside files that were given up earlier", "commit; rm cluster.mvs; commit"],
    ["beside files from another repository", "rm cluster.mvs; commit"],
    ["after a cluster was removed", "commit; rm -r cluster.mvs deploy; commit"],
  ])("%s", async (_, commands) => {
    const { shell, write, milvusc } = await built(shop());
    shell(commands);
    write("second.mvs", second);
    expectFirstBuild(await milvusc("build", "second.mvs"));
  });

  test.each([
    ["its name", shop(grown)],
    ["another name", shop(grown, { name: "second" })],
  ])("in the folder of a removed cluster, under %s", async (_, program) => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r cluster.mvs deploy; commit");
    write("cluster.mvs", program);
    expectFirstBuild(await milvusc("build"));
  });

  test("for a namesake in another program", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy");
    write("test/cluster.mvs", shop(grown));
    expectFirstBuild(await milvusc("build", "test/cluster.mvs"));
  });

  test("long after Git began to ignore the files", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy; echo deploy >.gitignore; commit");
    for (const body of [`${grown}; allow data-left-behind "copied"`, grown]) {
      write("cluster.mvs", shop(body));
      shell("commit");
    }
    const said = await milvusc("build");
    expect(said).toMatch(/^0 /);
    expect(linesWith(/"shop".*Git/, said)).toMatchSnapshot();
  });
});

describe("the advice of a refusal works", () => {
  const gitCommand = (said) => /^ *(git restore .*)/m.exec(said)[1];

  test.each(["commit; rm -r deploy", "commit; git rm -q deploy/compose.yaml; commit"])(
    "restored files lead to the commands that move the data: %s",
    async (commands) => {
      const { shell, write, milvusc } = await built(shop());
      shell(commands);
      write("cluster.mvs", shop(grown));
      const said = await milvusc("build");
      expect(said).not.toContain("docker");
      shell(gitCommand(said));
      const again = await milvusc("build");
      expect(again).toMatch(/^1 .*milvusc apply .*--move\n/s);
      expect(again).toContain('allow data-left-behind for etcd "REASON"');
    },
  );

  test("for files that never ran", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit");
    write("cluster.mvs", shop(grown));
    const beside = await milvusc("build", "--new-cluster");
    expect(beside).toMatch(/^1 /);
    expect(linesWith("--new-cluster", beside)).toMatchSnapshot();
    shell("rm -r deploy");
    const without = await milvusc("build");
    expect(without).toMatch(/^1 /);
    expect(linesWith("--new-cluster", without)).toMatchSnapshot();
    expect(await milvusc("build", "--new-cluster")).toMatch(/^0 /);
    expect(await milvusc("build")).toMatch(/^0 .*unchanged/s);
  });

  test("`allow` accepts a change against the files in Git", async () => {
    const { shell, write, milvusc } = await built(shop());
    shell("commit; rm -r deploy");
    write("cluster.mvs", shop(`${grown}; allow data-left-behind "starts empty"`));
    const said = await milvusc("build");
    expect(said).toMatch(/^0 .*data at risk[^\n]*starts empty/s);
    expect(said).not.toContain("unused");
  });

  describe.each(["compose", "k8s"])("a newer Milvus that was never applied, on %s", (target) => {
    const at = (version) =>
      `cluster shop distributed < milvus ${version}; storage pulsar; target ${target} { out "deploy" } >`;

    test.each([
      ["the build of the upgrade", ""],
      ["the refusal", ""],
      ["the refusal, after a commit", "commit"],
    ])("is taken back as %s says", async (who, commands) => {
      const { shell, write, milvusc, top } = await built(at("2.5.27"));
      shell("commit");
      write("cluster.mvs", at("2.6.27"));
      const upgrade = await milvusc("build");
      expect(upgrade).toMatch(/^0 /);
      shell(commands);
      write("cluster.mvs", at("2.5.27"));
      const refusal = await milvusc("build");
      expect(refusal).toMatch(/^1 /);
      shell(gitCommand(who.includes("refusal") ? refusal : upgrade));
      expect(await milvusc("build", "--check")).toMatch(/^0 /);
      expect(existsSync(join(top, "deploy/deployment-streamingnode.yaml"))).toBe(false);
    });

    test.each([
      ["the build of the upgrade", "rm -rf .git"],
      ["the build of the upgrade", ""],
      ["the refusal", "rm -rf .git"],
    ])("is taken back as %s says, if Git lacks the old files after `%s`", async (who, commands) => {
      const { shell, write, milvusc } = await built(at("2.5.27"));
      shell(`tar cf before.tar deploy; ${commands}`);
      write("cluster.mvs", at("2.6.27"));
      const upgrade = await milvusc("build");
      write("cluster.mvs", at("2.5.27"));
      const said = who.includes("refusal") ? await milvusc("build") : upgrade;
      expect(said).not.toContain("git restore");

      shell(/^ *(rm .*)/m.exec(said)[1]);
      expect(await milvusc("build", "--new-cluster")).toMatch(/^0 /);
      shell("mkdir before; tar xf before.tar -C before; diff -r before/deploy deploy");
    });
  });
});
