/** `diff --against` with a real Git repository, from one of its subfolders. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeEach, expect, test } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { run } from "../../../src/cli/run.ts";
import { handWritten, standalone as S } from "../changes/support.ts";
import { inVolumes } from "../import/files.ts";
import { linesWith, warningsIn } from "../lines.ts";
import { resource } from "./support.ts";

const top = mkdtempSync(join(tmpdir(), "milvusc-git-"));
const cwd = join(top, "deploy");
const git = (...words: string[]) =>
  execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], { cwd });

function write(path: string, text: string) {
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  writeFileSync(join(cwd, path), text);
}

async function milvusc(...words: string[]) {
  let text = "";
  const print = (more) => {
    text += more;
  };
  const before = process.cwd();
  process.chdir(cwd);
  try {
    const host = Object.assign(createNodeHost(), { writeOutput: print, writeError: print });
    return `${await run(words, host)} ${text}`;
  } finally {
    process.chdir(before);
  }
}

const diff = (file: string, ref = "HEAD") =>
  milvusc("diff", file, "--against", ref, "--fail-on", "data");
const build = (out: string) =>
  milvusc("build", "c.mvs", "--target", "compose", "--out", out, "--new-cluster");

function commit() {
  git("add", "--all");
  git("commit", "--quiet", "--message", "more");
}

write("c.mvs", S());
write("shop/docker-compose.yml", `${handWritten}    env_file: local.env\n`);
write("shop/local.env", "MINIO_BUCKET_NAME=shop\n");
writeFileSync(join(cwd, "wide.mvs"), `\ufeff${S("", "wide")}`, "utf16le");
write("out/compose.yaml", `${handWritten}    env_file: .env\n`);
write("out/.env", "ETCD_ROOT_PATH=one\n");
write(".gitignore", "local.env\n");
git("init", "--quiet", top);
git("add", ".");
git("commit", "--quiet", "--message", "first");
git("tag", "first");
beforeEach(() => {
  git("checkout", "--force", "--quiet", "-B", "main", "first");
  git("clean", "-dfxq", top);
  write("shop/local.env", "MINIO_BUCKET_NAME=shop\n");
});
afterAll(() => rmSync(top, { recursive: true, force: true }));

test("a file that the commit lacks is new", async () => {
  write("d.mvs", S("", "d"));
  expect(await diff("d.mvs")).toMatchSnapshot();
});

test("a commit may hold UTF-16", async () => {
  expect(await diff("wide.mvs")).toBe('0 Cluster "wide" (Compose): nothing changes\n');
});

test("a program names a changed .env, with the command that compares it", async () => {
  write("out/.env", "ETCD_ROOT_PATH=two\n");
  expect(await diff("c.mvs")).toContain("milvusc diff out/.env --against HEAD");
  expect(await diff("out/.env")).toMatch(/^1 .*data at risk/);
});

test("a rename is followed, also if Git does not see it", async () => {
  git("mv", "c.mvs", "d e.mvs");
  expect(await diff("d e.mvs")).toBe('0 Cluster "a" (Compose): nothing changes\n');
  write("d e.mvs", S("", "b"));
  expect(await diff("d e.mvs")).toMatch(/^1 Cluster "b".*data at risk.*from "a" to "b"/s);
});

test("a hand-written file has its ignored files on both sides, and a new override file on one", async () => {
  expect(await diff("shop")).toBe("0 shop/docker-compose.yml (Compose): nothing changes\n");
  write(
    "shop/compose.override.yaml",
    "services: { standalone: { environment: [MINIO_BUCKET_NAME=x] } }",
  );
  expect(await diff("shop/docker-compose.yml")).toMatch(
    /^1 .*bucket from "<MINIO_BUCKET_NAME>" to "x"/s,
  );
});

test("a hand-written file in another folder is another project", async () => {
  write("store/local.env", "MINIO_BUCKET_NAME=shop\n");
  git("mv", "shop/docker-compose.yml", "store");
  expect(await diff("store/docker-compose.yml")).toMatch(/^1 .*from "shop" to "store"/s);
});

test("a cluster is followed into another program", async () => {
  write("c.mvs", S("", "z"));
  write("d.mvs", S("config { minio.bucketName other }"));
  expect(await diff("d.mvs")).toMatch(/^1 Cluster "a".*data at risk/);
});

test.each(["compose.yaml", "docker-compose.yml"])(
  "a new file is compared with the one it hides, for %s",
  async (name) => {
    write("shop/compose.yaml", handWritten);
    expect(await diff(`shop/${name}`)).toMatch(
      /^1 .*bucket from "<MINIO_BUCKET_NAME>" to "a-bucket"/s,
    );
  },
);

test("a file that CI lacks matters only if the cluster changes", async () => {
  rmSync(join(cwd, "shop/local.env"));
  const text = `${handWritten}    env_file: local.env\n  web: { image: nginx }\n`;
  write("shop/docker-compose.yml", text);
  expect(await diff("shop/docker-compose.yml")).toMatch(/^0 .*\nwarning: [^\n]*local.env/s);
  write("shop/docker-compose.yml", text.replace("{ ETCD", "{ MINIO_BUCKET_NAME: a-bucket, ETCD"));
  expect(await diff("shop/docker-compose.yml")).toMatch(/^0 .*\nnot checked: [^\n]*local\.env/s);
});

test("an override file stands for its deployment", async () => {
  write("shop/compose.override.yaml", "services: { etcd: { volumes: [./other:/etcd] } }");
  expect(await diff("shop/compose.override.yaml")).toMatch(
    /^1 .*data at risk:?\n+[^\n]*"\S*volumes\/etcd"/s,
  );
});

const withEnvFile = `${handWritten}    env_file: local.env\n`;

test.each([
  ["a memory limit", true, (text) => `${text}    mem_limit: 8g\n`],
  ["a port and a label", true, (text) => `${text}    ports: ["19530:19530"]\n    labels: [a=b]\n`],
  ["the patch", true, (text) => text.replace("2.6.27", "2.6.26")],
  ["the log level", true, (text) => text.replace("{ ETCD", "{ LOG_LEVEL: debug, ETCD")],
  [
    "an address that the file may set too",
    false,
    (text) => text.replace('ETCD_ENDPOINTS: "etcd:2379", ', ""),
  ],
  ["a volume", false, (text) => text.replace("volumes/minio", "other")],
  ["its name", false, (text) => text.replace("local.env", "other.env")],
  ["its line", false, () => handWritten],
])("if the env_file is missing, a change of %s is checked: %s", async (_, isChecked, edit) => {
  rmSync(join(cwd, "shop/local.env"));
  write("shop/docker-compose.yml", edit(withEnvFile));
  const result = await diff("shop/docker-compose.yml");
  expect(result).toMatch(isChecked ? /^0 .*\nwarning: [^\n]*local.env/s : /^0 .*\nnot checked: /s);
});

test("a branch is compared from where the checkout left it", async () => {
  write("c.mvs", S("milvus 2.5.27; storage rocksmq"));
  commit();
  git("branch", "--force", "topic");
  write("c.mvs", S("storage rocksmq"));
  commit();
  git("checkout", "--quiet", "topic");
  write("c.mvs", `// a comment\n${S("milvus 2.5.27; storage rocksmq")}`);
  expect(await diff("c.mvs", "main")).toMatch(
    /^0 Cluster "a" \(Compose\): nothing changes\nwarning: main .*git:main:c.mvs/,
  );
  // A tag or a commit names what is deployed.
  const deployed = String(git("rev-parse", "main")).trim();
  const said = await diff("c.mvs", deployed);
  expect(said).toMatch(/^1 .*2\.6\.27[^\n]* 2\.5\.27/s);
  expect(warningsIn(said.replaceAll(deployed, "HASH"))).toMatchSnapshot();
});

test.each([
  ["c.mvs", S(), S("storage etcd(3)"), "cluster a standalone < milvus"],
  ["shop/docker-compose.yml", withEnvFile, withEnvFile.replace("volumes/etcd", "x"), "services: ["],
])(
  "the repair of %s is compared with the last version without errors",
  async (file, good, risky, broken) => {
    write(file, broken);
    commit();
    write(file, good);
    const repaired = await diff(file);
    expect(repaired).toMatch(/^0 .*nothing changes\nwarning: /);
    expect(warningsIn(repaired.replace(/\b[0-9a-f]{7,}\b/g, "HASH"))).toMatchSnapshot();
    write(file, risky);
    expect(await diff(file)).toMatch(/^1 .*data at risk/);
  },
);

test.each([".", "far/away"])(
  "a program has the untracked .env of its output in %s",
  async (out) => {
    write("c.mvs", S('target compose { data all env DATA "/srv/a" }'));
    await build(out);
    commit();
    write(`${out}/.env`, "DATA=/mnt/big\n");
    write("c.mvs", S('target compose { data all env DAT "/srv/a" }'));
    expect(await diff("c.mvs")).toMatch(
      /^1 Cluster "a".*data at risk:?\n+[^\n]*\{DATA:-\/srv\/a\}\/etcd/s,
    );
    rmSync(join(cwd, out, ".env"));
    const said = await diff("c.mvs");
    expect(said).toMatch(/^0 /);
    expect(linesWith(".env", said)).toMatchSnapshot();
  },
);

test("a program that moves with its output leaves relative folders behind", async () => {
  write("c.mvs", S('target compose { data all "./v" }'));
  await build(".");
  commit();
  mkdirSync(join(cwd, "infra"));
  git("mv", "c.mvs", "infra");
  expect(await diff("infra/c.mvs")).toMatch(/^0 Cluster "a" \(Compose\): nothing changes/);
  git("mv", "compose.yaml", "data-check.yaml", "infra");
  for (const file of ["infra/c.mvs", "infra/compose.yaml"])
    expect(await diff(file)).toMatch(/^1 .*data at risk:?\n+[^\n]*"\.\/v\/etcd"/s);
});

test.each([
  [
    "a template sets it",
    "app/.env.example",
    "DIR=/mnt/big\n",
    /^0 .*\nnot checked: [^\n]*\bDIR\b[^\n]*\.env /s,
  ],
  [
    "Git ignores .env",
    "app/.gitignore",
    ".env\n",
    /^0 .*\nnot checked: [^\n]*\bDIR\b[^\n]*\.env /s,
  ],
  ["nothing hints at .env", "app/.env.example", "# DIR=.\n", /^0 /],
])("a renamed variable without .env, if %s", async (_, file, text, expected) => {
  const using = (name) =>
    handWritten.replace(/\.(\/volumes.*)\]/g, (_, rest) => `"\${${name}:-.}${rest}"]`);
  write(file, text);
  write("app/compose.yaml", using("DIR"));
  commit();
  write("app/compose.yaml", `${using("DIR")}    mem_limit: 8g\n`);
  expect(await diff("app/compose.yaml")).toMatch(/^0 .*outage/);
  write("app/compose.yaml", using("FOLDER"));
  expect(await diff("app/compose.yaml")).toMatch(expected);
});

test("a new cluster on the folders of another is a warning", async () => {
  const shop = S('target compose { data all "/srv/milvus" }', "shop");
  write("c.mvs", shop);
  commit();
  write("c.mvs", `${shop}\ncluster staging extends shop < expose client 127.0.0.1:19531 >`);
  expect(warningsIn(await diff("c.mvs"))).toMatchSnapshot();
  expect(await build("o")).toMatch(/^0 .*warning\[shared-data-folder\]/s);
});

const withApplication = inVolumes({ app: { image: "example/app:1", volumes: ["./uploads:/u"] } });

test("the commit of `import --in-place` passes, and is not told to move or find anything", async () => {
  write("mall/docker-compose.yml", withApplication);
  write("mall/.env", "THEME=dark\n");
  commit();
  expect(await milvusc("import", "mall/docker-compose.yml", "--in-place")).toMatch(/^0 /);

  const result = await diff("mall");
  expect(result).toMatch(/^0 Cluster "mall" \(Compose\): .*outage/);
  expect(result).not.toContain("warning");
});

async function expectTakeover(): Promise<void> {
  const said = await diff("mall");
  expect(said).toMatch(/^0 /);
  expect(warningsIn(said)).toMatchSnapshot();
}
test.each(["docker-compose.yml", "compose.yaml", "docker-compose.milvus.yml"])(
  "an imported program is compared with %s, which stays for the application",
  async (name) => {
    write(`mall/${name}`, withApplication);
    commit();
    await milvusc("import", `mall/${name}`, "--out", "mall/cluster.mvs");
    const program = readFileSync(join(cwd, "mall/cluster.mvs"), "utf8");
    await expectTakeover();

    for (const edited of [
      program.replace(/(?:data minio|volume-options) .*/g, ""),
      program.replace("project mall", 'project other; data etcd "mall_etcd"'),
    ]) {
      write("mall/cluster.mvs", edited);
      expect(await diff("mall")).toMatch(/^1 .*data at risk/s);
    }

    for (const block of ["target k8s { }", 'target compose { out "second"; project second }']) {
      write("mall/cluster.mvs", S(block, "mall"));
      const said = await diff("mall");
      expect(said).toMatch(/^0 /);
      expect(linesWith(/Cluster "mall"/, said)).toMatchSnapshot();
    }
  },
);

test.each([
  [
    "a store that stays",
    "compose.yaml",
    withApplication,
    ["--external", "minio", "--script", "switch.sh"],
    /a-bucket|(?<=external s3 ")minio/,
  ],
  ["a resource without a namespace", "milvus.yaml", resource, ["--namespace", "search"], /photos/],
])(
  "an import with %s passes after the old file is renamed, until it is edited",
  async (_, name, text, flags, word) => {
    write(`mall/${name}`, text);
    commit();
    await milvusc("import", `mall/${name}`, "--out", "mall/cluster.mvs", ...flags);
    git("mv", `mall/${name}`, `mall/before-import.${name}`);
    await expectTakeover();

    write(
      "mall/cluster.mvs",
      readFileSync(join(cwd, "mall/cluster.mvs"), "utf8").replace(word, "other"),
    );
    expect(await diff("mall")).toMatch(/^1 .*data at risk/s);
  },
);
