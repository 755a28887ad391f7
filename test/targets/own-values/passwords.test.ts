/** The file of passwords holds passwords and nothing else. No message has one of them. */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { withoutValues } from "../../../src/review/changes/procedures/passwords.ts";
import { milvusc } from "../../support/command-line.ts";
import { createRepository } from "../../support/repository.ts";

const program = (settings = "", statements = "") => `cluster p standalone <
  milvus 2.6.27; storage minio { credentials given }; ${statements}
  target helm { out "out"; defaults chart; passwords "../passwords.yaml" minio.accessKey minio.secretKey ${settings} }
>`;
const login = "minio: {accessKey: shop, secretKey: hunter222}\n";

async function run(command, passwords, text = program(), more = {}) {
  const files = { "cluster.mvs": text, "passwords.yaml": passwords, ...more };
  const ran = await milvusc([command, "cluster.mvs"], { files });
  expect(ran.errors).not.toContain("hunter2");
  return ran;
}

test.each([
  ["minio: {accessKey: shop}"],
  ['minio: {accessKey: shop, secretKey: ""}'],
  [""],
  ["minio: hunter222"],
  ["minio.accessKey: shop\nminio.secretKey: hunter222"],
  [`${login}standalone: {replicas: 2}`],
  ["minio: {accessKey: a, secretKey: hunter222, mode: standalone}"],
  ["minio: {accessKey: shop, secretKey hunter222}"],
  ["minio:\n  secretKey: *hunter222"],
  ["minio: {accessKey: shop}\nminio: {secretKey: hunter222}"],
  ["hunter222"],
])("check and build refuse %j", async (passwords) => {
  for (const command of ["check", "build"]) {
    const { exit, errors, files } = await run(command, passwords);
    expect([exit, files["out/values.yaml"]]).toEqual([1, undefined]);
    expect(errors.match(/(?<=^error\[invalid-passwords\]: ).*/m)?.[0]).toMatchSnapshot(command);
  }
});

test.each([
  [login, ""],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a placeholder of envsubst
  ["minio: {accessKey: shop, secretKey: '${KEY}'}", ""],
  ["minio: {accessKey: 'ENC[a]', secretKey: 'ENC[b]'}\nsops: {mac: 'ENC[c]'}", ""],
  [`milvus: {${login.trim()}}\npostgres: {password: hunter222}`, '; parent "shop"'],
])("build accepts %j", async (passwords, settings) => {
  const { exit, errors } = await run("build", passwords, program(settings));
  expect(exit, errors).toBe(0);
});

test.each([['"@hunter222"'], ['"#hunter222"'], ["12345678"], ["hunter2"]])(
  "check and build warn about the password %s",
  async (password) => {
    for (const command of ["check", "build"]) {
      const { exit, errors } = await run(command, login.replace("hunter222", password));
      expect(exit).toBe(0);
      expect(errors.match(/(?<=^warning\[invalid-passwords\]: ).*/m)?.[0]).toMatchSnapshot(command);
      expect(errors).not.toContain(password);
    }
  },
);

test("with a parent, the keys stand below milvus", async () => {
  const withParent = program('; parent "shop"');

  const beside = await run("build", login, withParent);
  expect(beside.errors).toMatch(/warning\[invalid-passwords.* "milvus"/);
  expect(beside.files["out/install-milvus.txt"]).toMatch(
    /^Before: .*minio\.secretKey, .* milvus\./m,
  );

  const incomplete = await run("build", "milvus: {minio: {accessKey: shop}}", withParent);
  expect(incomplete.errors).toMatch(/error\[invalid-passwords.* missing milvus.minio.secretKey/);
});

const rootKey = '"extraConfigFiles[user.yaml][common.security.defaultRootPassword]"';
const userFile = (security) =>
  `extraConfigFiles: {user.yaml: "common: {security: {${security}}}"}\n`;
const own = { "own.yaml": userFile("authorizationEnabled: true") };
const withRoot = (statements = "") =>
  program(`${rootKey}; values "own.yaml"`, `authorization on { management open }; ${statements}`);

test.each([
  ["defaultRootPassword: hunter222", "in common.security.authorizationEnabled"],
  ["authorizationEnabled: true", "missing common.security.defaultRootPassword in user.yaml"],
  ["authorizationEnabled: true, defaultRootPassword: hunter222, a: 1", "in common.security.a"],
])("its user.yaml must be that of the own values: %s", async (security, problem) => {
  const { errors } = await run("check", login + userFile(security), withRoot(), own);
  expect(errors).toContain(problem);
});

test.each([
  [withRoot("config { log.level warn };"), own],
  [program('"extraConfigFiles[user.yaml]"', "config { log.level warn };"), {}],
])("`config` reaches Milvus although the file has user.yaml", async (text, more) => {
  const passwords = login + userFile("authorizationEnabled: true, defaultRootPassword: hunter222");
  const { files, errors } = await run("build", passwords, text, more);
  expect(files["out/values.yaml"], errors).toBeDefined();
  const { standalone } = parse(files["out/values.yaml"]);
  expect(standalone.extraEnv).toEqual([{ name: "LOG_LEVEL", value: "warn" }]);
});

test("Git must ignore the file", async () => {
  const { top, write, commit, git, milvusc } = createRepository();
  onTestFinished(() => rmSync(top, { recursive: true }));
  write("cluster.mvs", program());
  write("passwords.yaml", login);
  expect(await milvusc("check")).toMatch(/committed-passwords.*passwords\.yaml .* ignored/);

  commit();
  write(".gitignore", "passwords.yaml\n");
  expect(await milvusc("build")).toMatch(/^0 .*passwords\.yaml .* tracked/s);

  write("cluster.mvs", program("", 'allow committed-passwords "git-crypt";'));
  expect(await milvusc("check")).not.toMatch(/committed-passwords|unused-allow/);

  write("cluster.mvs", program());
  git("rm", "--cached", "passwords.yaml");
  expect(await milvusc("check")).not.toContain("committed-passwords");
});

test("a comparison shows keys, and only harmless values", () => {
  const lines = [
    ["@@ -1 +1 @@"],
    ["-            memory: 3Gi"],
    ["+# Source: milvus/templates/pvc.yaml"],
    ["+  resources:"],
    ["-  secretkey: aHVudGVyMg==", "-  secretkey: (hidden)"],
    ["+    - value: hunter2", "+    - value: (hidden)"],
    ["+    - --password=hunter2", "+    - --(hidden)"],
    ["     # old: hunter2", "     (hidden)"],
    ["+    https://a:hunter2@proxy", "+    (hidden)"],
  ];
  const input = lines.map(([line]) => `${line}\n`).join("");
  const { stdout } = spawnSync("sh", ["-c", withoutValues], { input, encoding: "utf8" });
  expect(stdout.trimEnd().split("\n")).toEqual(lines.map((line) => line.at(-1)));
});
