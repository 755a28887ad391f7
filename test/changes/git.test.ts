/** `diff --against` with a real Git repository, from one of its subfolders. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeEach, expect, test } from "vitest";
import { program } from "../support/built.ts";
import { handWritten, standalone as S } from "./support.ts";

const top = mkdtempSync(join(tmpdir(), "milvusc-git-"));
const cwd = join(top, "deploy");
const git = (...words: string[]) =>
  execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], { cwd });

function write(path: string, text: string) {
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  writeFileSync(join(cwd, path), text);
}

function diff(file: string) {
  const words = [program, "diff", file, "--against", "HEAD", "--fail-on", "data"];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
  return `${status} ${stderr}${stdout}`;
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
beforeEach(() => {
  git("reset", "--hard", "--quiet");
  git("clean", "-dfq");
  write("shop/local.env", "MINIO_BUCKET_NAME=shop\n");
});
afterAll(() => rmSync(top, { recursive: true, force: true }));

test("a file that the commit lacks is new", () => {
  write("d.mvs", S("", "d"));
  expect(diff("d.mvs")).toBe("0 d, compose: new\n");
});

test("a commit may hold UTF-16", () => {
  expect(diff("wide.mvs")).toBe("0 wide, compose: nothing changes\n");
});

test("a program names a changed .env, with the command that compares it", () => {
  write("out/.env", "ETCD_ROOT_PATH=two\n");
  expect(diff("c.mvs")).toContain("milvusc diff out/.env --against HEAD");
  expect(diff("out/.env")).toMatch(/^1 .*data at risk/);
});

test("a rename is followed, also if Git does not see it", () => {
  git("mv", "c.mvs", "d e.mvs");
  expect(diff("d e.mvs")).toBe("0 a, compose: nothing changes\n");
  write("d e.mvs", S("", "b"));
  expect(diff("d e.mvs")).toMatch(/^1 b, compose: data at risk.*project a becomes b/s);
});

test("a hand-written file has its ignored files on both sides, and a new override file on one", () => {
  expect(diff("shop")).toBe("0 shop/docker-compose.yml, compose: nothing changes\n");
  write(
    "shop/compose.override.yaml",
    "services: { standalone: { environment: [MINIO_BUCKET_NAME=x] } }",
  );
  expect(diff("shop/docker-compose.yml")).toMatch(/^1 .*shop\/files becomes minio\(1\)\/x\/files/s);
});

test("a hand-written file in another folder is another project", () => {
  write("store/local.env", "MINIO_BUCKET_NAME=shop\n");
  git("mv", "shop/docker-compose.yml", "store");
  expect(diff("store/docker-compose.yml")).toMatch(/^1 .*project shop becomes store/s);
});

test("a cluster is followed into another program", () => {
  write("c.mvs", S("", "z"));
  write("d.mvs", S("config { minio.bucketName other }"));
  expect(diff("d.mvs")).toMatch(/^1 a, compose: data at risk/);
});

test.each(["compose.yaml", "docker-compose.yml"])(
  "a new file is compared with the one it hides, for %s",
  (name) => {
    write("shop/compose.yaml", handWritten);
    expect(diff(`shop/${name}`)).toMatch(/^1 .*shop\/files becomes minio\(1\)\/a-bucket/s);
  },
);

test("a file that CI lacks matters only if the cluster changes", () => {
  rmSync(join(cwd, "shop/local.env"));
  const text = `${handWritten}    env_file: local.env\n  web: { image: nginx }\n`;
  write("shop/docker-compose.yml", text);
  expect(diff("shop/docker-compose.yml")).toMatch(/^0 .*\nwarning: .*local.env/);
  write("shop/docker-compose.yml", text.replace("{ ETCD", "{ MINIO_BUCKET_NAME: a-bucket, ETCD"));
  expect(diff("shop/docker-compose.yml")).toMatch(/^1 .*the place is unknown/s);
});

test("an override file stands for its deployment", () => {
  write("shop/compose.override.yaml", "services: { etcd: { volumes: [./other:/etcd] } }");
  expect(diff("shop/compose.override.yaml")).toMatch(/^1 .*volumes\/etcd is no longer used/s);
});
