/** The setting `out`, and the commands without arguments. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const cluster = (name, body, mode = "standalone") =>
  `cluster ${name} ${mode} <\n  milvus 2.6.27\n  ${body}\n>\n`;
const dev = (out, more = "") =>
  cluster("dev", `expose client 127.0.0.1:19530\n  target compose { out "${out}"${more} }`);
const prod = (out) => cluster("prod", `target helm { out "${out}" }`);

/** Runs a command after the program has changed. `files` are those of an earlier run. */
function run(words, program, files = {}) {
  return milvusc(words.split(" "), { files: { ...files, "cluster.mvs": program } });
}

function moved(files, from, to) {
  const entries = Object.entries(files).map(([path, text]) => [
    path.startsWith(from) ? to + path.slice(from.length) : path,
    text,
  ]);
  return Object.fromEntries(entries);
}

describe("a plain build", () => {
  test("writes what init describes, and --check agrees", async () => {
    const { files } = await milvusc(["init"]);
    expect((await milvusc(["build", "--check"], { files })).exit).toBe(1);
    const built = await milvusc(["build"], { files });
    expect(Object.keys(built.files).sort()).toEqual([
      ".gitattributes",
      "cluster.mvs",
      "compose.yaml",
      "data-check.yaml",
    ]);
    expect(await milvusc(["build", "--check"], built)).toMatchObject({ exit: 0, errors: "" });
  });

  test("writes each cluster for its own targets, with the bytes of --out", async () => {
    const program = dev("deploy/dev") + prod("deploy/prod");
    const plain = await run("build", program);
    expect(plain.exit).toBe(0);
    const first = await run("build --cluster dev --target compose --out deploy/dev", program);
    const both = await run(
      "build --cluster prod --target helm --out deploy/prod",
      program,
      first.files,
    );
    expect(plain.files).toEqual(both.files);
    expect(plain.errors).toMatch(/^Next\b.* dev:$/m);
  });

  test.each(["compose", "k8s", "helm", "operator"])(
    "`out` changes no byte for %s",
    async (target) => {
      const backup = target === "compose" ? 'backup { to "./backups" }' : "";
      const built = async (out) => {
        const program = cluster("a", `${backup}\n  target ${target} { ${out} }`);
        const { exit, files } = await run(`build --target ${target} --out x`, program);
        return { exit, files: { ...files, "cluster.mvs": "" } };
      };
      expect(await built('out "a-new"')).toEqual({ ...(await built("")), exit: 0 });
    },
  );

  test("writes the goldens of the fixture with Compose and Helm", async () => {
    const folder = "fixtures/valid/development-and-production";
    const { exit, files } = await run("build", readFileSync(`${folder}/main.mvs`, "utf8"));
    expect([exit, ...Object.keys(files).sort()]).toMatchInlineSnapshot(`
      [
        0,
        "cluster.mvs",
        "deploy/dev/.gitattributes",
        "deploy/dev/compose.yaml",
        "deploy/dev/data-check.yaml",
        "deploy/prod/install-milvus.txt",
        "deploy/prod/network-policies.yaml",
        "deploy/prod/values.yaml",
      ]
    `);
    const values = files["deploy/prod/values.yaml"];
    expect(readFileSync(`${folder}/expected/prod.helm.yaml`, "utf8")).toContain(
      values.slice(values.indexOf("\n\n") + 2),
    );
  });

  test("`out` is relative to the program", async () => {
    const { files } = await milvusc(["build", "infra/a.mvs"], {
      files: { "infra/a.mvs": dev("../x") },
    });
    expect(Object.keys(files)).toContain("x/compose.yaml");
  });

  test("in a linked folder, `..` goes up from the real one", async () => {
    const { files } = await milvusc(["build", "link/a.mvs"], {
      files: { "far/away/a.mvs": dev("../x") },
      links: { link: "far/away" },
    });
    expect(Object.keys(files)).toContain("far/x/compose.yaml");
  });

  test("a child has only its own `out`, and is not checked for its parent's target", async () => {
    const child = (body) => `${dev(".")}cluster prod extends dev < expose client off; ${body} >`;
    const lacking = await run("build", child("target compose { project other }"));
    expect(lacking.exit).toBe(2);
    expect(lacking.errors).toContain('target compose { out "deploy/prod" }');
    expect(Object.keys(lacking.files)).toEqual(["cluster.mvs"]);
    const { files } = await run("build", child('target helm { out "prod" }'));
    expect(
      Object.keys(files)
        .filter((path) => /(compose|values)\.yaml/.test(path))
        .sort(),
    ).toEqual(["compose.yaml", "prod/values.yaml"]);
  });

  test("--cluster needs only that cluster's `out`", async () => {
    const { exit, files } = await run(
      "build --cluster dev",
      dev("d") + cluster("other", "expose client off"),
    );
    expect([exit, "d/compose.yaml" in files]).toEqual([0, true]);
  });

  test("without `out`, it shows the line for the folder that has the files", async () => {
    const program = cluster("dev", "");
    const { files } = await run("build --target k8s --out ops/milvus", program);
    const { exit, errors } = await run("build", program, files);
    expect(exit).toBe(2);
    expect(errors).toContain('cluster "dev" (cluster.mvs:1:9):\n  target k8s { out "ops/milvus" }');
  });

  test.each([
    ["of two clusters", dev("x") + prod("./x/")],
    ["of two targets", cluster("a", 'target k8s { out "x" }; target helm { out "x" }')],
    ["above the root", dev("../x")],
    ["with an absolute path", dev("/etc/x")],
    ["in the home folder", dev("~/x")],
    ["that is a file", dev("cluster.mvs")],
    ["that is named like a file", dev("compose.yaml")],
  ])("refuses a folder %s", async (_, program) => {
    const { exit, errors, files } = await run("build", program);
    const [message] = errors.split("\n");
    expect(message).toMatchSnapshot();
    expect([exit, Object.keys(files)]).toEqual([1, ["cluster.mvs"]]);
    expect(await run("diff", program)).toMatchObject({
      exit: 1,
      errors: expect.stringContaining(message),
    });
  });

  test("writes no folder if the guard refuses one", async () => {
    const { files } = await run("build", prod("prod") + dev("dev"));
    const program = prod("prod").replace("2.6.27", "2.6.26") + dev("dev", "; project other");
    const second = await run("build", program, files);
    expect(second.errors).toContain("data-left-behind");
    expect(second).toMatchObject({ exit: 1, files: { ...files, "cluster.mvs": program } });
  });

  test("names the cluster that a change concerns", async () => {
    const program = (memory) =>
      dev("d") +
      cluster("prod", `proxy x2 { memory ${memory} }; target k8s { out "p" }`, "distributed");
    const { files } = await run("build", program("2Gi"));
    expect((await run("build", program("3Gi"), files)).errors).toMatch(
      /"prod" \(Kubernetes\):\n\S/,
    );
  });

  test("the guard judges a rename in the same folder", async () => {
    const { files } = await run("build", dev("d") + prod("p"));
    const renamed = (more) => dev("d", more).replace("cluster dev", "cluster test") + prod("p");
    expect((await run("build", renamed(""), files)).errors).toContain("data-left-behind");
    const kept = await run("build", renamed("; project dev"), files);
    expect([kept.exit, kept.errors]).toEqual([0, expect.stringContaining("wrote d/compose.yaml")]);
  });

  test("takes over the subfolders that --out wrote", async () => {
    const other = (out) => cluster("other", `expose client off; target compose { ${out} }`);
    const { files } = await run("build --target compose --out deploy", dev("x") + other(""));
    const second = await run("build", dev("deploy/dev") + other('out "deploy/other"'), files);
    expect(second.exit, second.errors).toBe(0);
    expect(Object.keys(second.files).sort()).toEqual(Object.keys(files).sort());
  });

  test("leaves alone the folder of another cluster inside its own", async () => {
    const program =
      dev(".") + cluster("other", 'expose client off; target compose { out "other" }');
    const first = await run("build", program);
    expect(await run("build", program, first.files)).toMatchObject({ exit: 0, files: first.files });
  });

  test("does not overwrite the files of another program", async () => {
    const { files } = await milvusc(["build", "b.mvs"], { files: { "b.mvs": dev("x") } });
    const { exit, errors } = await run("build", dev("x"), files);
    expect([exit, errors]).toEqual([1, expect.stringMatching(/"dev".* \.\.\/b\.mvs/)]);
  });
});

describe("a changed `out`", () => {
  const withData = (out) => dev(out, '; data all "./volumes"; data minio "../objects"');

  test("writes nothing, and says what to move", async () => {
    const first = await run("build", withData("deploy"));
    const data = { "deploy/volumes/etcd/db": "", "objects/a": "", "deploy/.env": "A=1" };
    const second = await run("build", withData("ops/dev"), { ...first.files, ...data });
    expect(second.exit).toBe(1);
    expect(Object.keys(second.files).filter((path) => path.startsWith("ops"))).toEqual([]);
    expect(second.errors).toMatchInlineSnapshot(`
      "milvusc: cluster.mvs:4:20: \`out\` points to ops/dev, but the generated files of cluster "dev" are in deploy
      To leave the files where they are, use \`out "deploy"\`.
      To move them together with volumes/etcd and ../objects, run:

        (cd deploy && docker compose down) &&
        mkdir -p ops/dev/volumes && mv deploy/volumes/etcd ops/dev/volumes &&
        mkdir -p ops && mv objects ops &&
        mkdir -p ops/dev &&
        cp -p deploy/.env ops/dev/.env &&
        mv deploy/.gitattributes deploy/compose.yaml deploy/data-check.yaml ops/dev &&
        (cd ops/dev && docker compose up -d --wait) &&
        milvusc build cluster.mvs

      You may need \`sudo mv\` for folders that a container has written to.
      Then update the path in cron jobs and scripts.
      If "dev" is a new cluster that doesn't need the old data, run:
        milvusc build cluster.mvs --cluster dev --new-cluster
      No files were written.
      "
    `);
  });

  test.each([
    ['target compose { data all env DATA "./vol" }', "vol/etcd", ""],
    ['target compose { data all env DATA "./vol" }', "other/etcd", "DATA=./other"],
    ['target compose { data etcd "./db/etcd" below env TOP "." }', "db/etcd", ""],
    ['backup { to "./backups/" }', "backups", ""],
    ['log-files { folder "./logs" }', "logs", ""],
    ['standalone { mount "/milvus/dicts" { from "./dicts" } }', "dicts", ""],
    ['tls server { certificate secret "certs" }', "secrets", ""],
  ])("moves what `%s` keeps in %s", async (statement, path, variables) => {
    const program = (out) => cluster("dev", `${statement}\n  target compose { out "${out}" }`);
    const first = await run("build", program("a"));
    expect(first.exit, first.errors).toBe(0);
    const files = { ...first.files, [`a/${path}/x`]: "", "a/.env": variables, "a/notes.txt": "" };
    const { errors } = await run("build", program("b"), files);
    expect(errors).toContain(`mv a/${path} `);
    expect(linesWith("notes.txt", errors)).toMatchSnapshot();
  });

  test("does not suggest moving the repository or its project file", async () => {
    const { files } = await run("build", dev("."));
    const project = { ".git/HEAD": "", ".gitignore": "", ".milvusc.yaml": "", "notes.txt": "" };
    const { errors } = await run("build", dev("deploy"), { ...files, ...project });
    expect(linesWith("notes.txt", errors)).toMatchSnapshot();
  });

  test("gets no commands while another change would leave data behind", async () => {
    const { files } = await run("build", dev("."));
    const { exit, errors } = await run("build", dev("deploy/dev", "; project other"), files);
    expect(errors).toMatchSnapshot();
    expect([exit, errors.includes("docker compose")]).toEqual([1, false]);
  });

  test("builds once the files have moved, at any depth", async () => {
    const { files } = await run("build", withData("deploy"));
    const second = await run("build", withData("ops/dev"), moved(files, "deploy/", "ops/dev/"));
    expect(second.exit, second.errors).toBe(0);
    expect(second.files["ops/dev/compose.yaml"]).toContain("from ../../cluster.mvs");
  });

  test("prints no command that would overwrite a file", async () => {
    const { files } = await run("build", dev("deploy"));
    const { errors } = await run("build", dev("."), {
      ...files,
      "deploy/.env": "A=1",
      ".env": "B=2",
    });
    expect(linesWith(".env", errors)).toMatchSnapshot();
    expect(errors).not.toMatch(/^ +(cp|mv) /m);
  });

  test.each([
    ["on Kubernetes", prod("a"), prod("b"), "Flux, Argo CD"],
    [
      "with a rename",
      dev("a"),
      dev("b").replace("cluster dev", "cluster b"),
      'renamed "dev" to "b"',
    ],
    [
      "swapped",
      prod("a") + prod("b").replace("prod", "two"),
      prod("b") + prod("a").replace("prod", "two"),
      'files of cluster "prod" are in a',
    ],
  ])("is found %s", async (_, before, after, message) => {
    const { files } = await run("build", before);
    const second = await run("build", after, files);
    expect(second.errors).toContain(message);
    expect(second).toMatchObject({ exit: 1, files: { ...files, "cluster.mvs": after } });
  });

  test("is found after the program has moved, and in a folder that Git ignores", async () => {
    const { files } = await run("build", dev("gen"));
    const after = { ...moved(files, "cluster.mvs", "ops/a.mvs"), ".gitignore": "gen\n" };
    const { exit, errors } = await milvusc(["build", "ops/a.mvs"], { files: after });
    expect([exit, errors]).toEqual([1, expect.stringContaining('`out "../gen"`')]);
  });

  test("is found in the folder that build wrote, and not in a copy", async () => {
    const { files } = await run("build", dev("ops/a"));
    const all = { ...files, "copy/compose.yaml": files["ops/a/compose.yaml"] };
    expect((await run("build", dev("b"), all)).errors).toMatch(/"dev".* ops\/a\n/);
    const { errors } = await run("build", cluster("dev", ""), all);
    expect(errors.match(/out "[^"]*"/g)).toEqual(['out "ops/a"']);
  });

  test("is not seen in a namesake of another program", async () => {
    const { files } = await milvusc(["build", "b/a.mvs"], { files: { "b/a.mvs": dev(".") } });
    expect((await run("build", dev("x"), files)).exit).toBe(0);
  });

  test("another target gets a warning, since it starts without the data", async () => {
    const { files } = await run("build", dev("a"));
    const { exit, errors } = await run("build", cluster("dev", 'target helm { out "b" }'), files);
    expect(exit).toBe(0);
    expect(linesWith(/"dev".*\bcompose\b/, errors)).toMatchSnapshot();
  });
});

describe("a cluster that the program no longer has", () => {
  const old = cluster(
    "old",
    'expose client off; target compose { out "deploy/old"; data etcd "./e" }',
  );

  test.each([
    ["one of two", dev("deploy/dev")],
    ["the only one", ""],
  ])("%s: build says how to remove it, and deletes nothing", async (_, rest) => {
    const { files } = await run("build", rest + old);
    const second = await run("build", rest, files);
    expect(second).toMatchObject({ exit: 0, files: { ...files, "cluster.mvs": rest } });
    expect(second.errors).toMatch(
      /--project-name old down.*DELETE.*deploy\/old\/e.*\nrm \S+ deploy\/old\/compose.yaml deploy\/old\/data-check.yaml\n/s,
    );
    expect((await run("build --check", rest, files)).exit).toBe(1);
  });

  test("gets no commands if another cluster runs in its place", async () => {
    const { files } = await run("build", old);
    const renamed = dev("dev", "; project old");
    const forced = await run("build --target compose --out dev", renamed, files);
    const { errors } = await run("build", renamed, forced.files);
    expect(errors).toMatch(/^rm .*deploy\/old\/compose.yaml/m);
    expect(errors).not.toContain("docker");
  });

  test("does not hide the move of another one into its folder", async () => {
    const { files } = await run("build", dev("dev") + old);
    const { exit, errors } = await run("build --force", dev("deploy/old"), files);
    expect([exit, errors]).toEqual([1, expect.stringMatching(/`out`.*"dev".* dev\n/)]);
  });
});

describe("without a file", () => {
  const commands = ["build", "check", "graph", "images", "fmt --check", "upgrade --to 3.0.6"];

  test.each(commands)("%s takes the only program", async (command) => {
    const { files } = await milvusc(["fmt", "a.mvs"], { files: { "a.mvs": dev("x") } });
    const { exit, errors } = await milvusc(command.split(" "), { files });
    expect(exit, errors).toBe(0);
  });

  test("cluster.mvs comes before other programs, and check takes them all", async () => {
    const files = { "cluster.mvs": dev("x"), "a.mvs": "cluster" };
    expect((await milvusc(["build"], { files })).exit).toBe(0);
    expect((await milvusc(["check"], { files })).exit).toBe(1);
  });

  test.each([
    [{}, "create cluster.mvs with `milvusc init`"],
    [{ "a.mvs": "", "b.mvs": "" }, "no cluster found"],
  ])("no program, or no cluster, is a usage error: %#", async (files, help) => {
    const { exit, errors } = await milvusc(["build"], { files });
    expect([exit, errors]).toEqual([2, expect.stringContaining(help)]);
  });

  test("upgrade plans for the folder and target of `out`", async () => {
    const program = dev("deploy/dev").replace(">", "target k8s { namespace a }\n>");
    const { files } = await run("build", program);
    const { output } = await run("upgrade --to 3.0.6", program, files);
    expect(output).toContain("--target compose --out deploy/dev --check");
  });
});
