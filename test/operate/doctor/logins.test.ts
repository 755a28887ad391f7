/** Which login the doctor uses, where it sends it, and what it reports of it. */
import { expect, test } from "vitest";
import { normalizeKey } from "../../../src/catalog/configuration.ts";
import { readRootPassword } from "../../../src/operate/cluster/root-password.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { known, symbolic } from "../../../src/view/value.ts";
import { milvusc } from "../../support/command-line.ts";
import { examine, summary } from "./cluster.ts";

const password = "Planted7password";

async function examineProgram({
  accepted = password,
  stored = password,
  project = "work",
  token,
  ...more
}) {
  const program = `cluster dev standalone <
    milvus 2.6.27; storage woodpecker, etcd, minio; authorization on { root env ROOT_PW }
    target compose { out "."; project ${project} } >`;
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
  const report = await examine({
    milvus: { token: `root:${accepted}` },
    words: token ? ["--token-env", "LOGIN"] : [],
    options: {
      files: { ...files, ...(stored && { ".env": `ROOT_PW="${stored}"\n` }) },
      variables: { LOGIN: token },
    },
    answers: { "volume ls --quiet": "" },
    ...more,
  });

  expect(JSON.stringify([report.calls, report.seen])).not.toContain(password);
  return { ...report, request: report.seen.containers.at(-1).request };
}

test("the program's password is the only login that a healthy cluster gets", async () => {
  const { line, milvus } = await examineProgram({ log: [`[WARN] ${password}`] });
  expect(line("request")).toMatch(/^passed/);
  expect(new Set(milvus.logins)).toEqual(new Set([`Bearer root:${password}`]));
});

test.each([
  [
    { accepted: "changed" },
    {
      outcome: "login",
      loginProblem: expect.stringMatching(/rejects .*ROOT_PW/),
    },
  ],
  [{ accepted: "Milvus" }, { outcome: "login", takesDefaultLogin: true }],
  [
    { accepted: "Milvus", stored: "Milvus" },
    { outcome: "answered", takesDefaultLogin: true },
  ],
  [{ accepted: "changed", token: "root:changed" }, { outcome: "answered" }],
  [{ token: "root:wrong" }, { isFlagRejected: true }],
  [{ stored: "" }, { loginProblem: expect.stringMatching(/ROOT_PW .*a password/) }],
  [
    { stored: "", env: [`COMMON_SECURITY_DEFAULTROOTPASSWORD=${password}`] },
    { outcome: "answered" },
  ],
])("%j gives %j", async (situation, request) => {
  expect((await examineProgram(situation)).request).toMatchObject(request);
});

test("a password that ends with a space arrives whole", async () => {
  const { milvus } = await examineProgram({ stored: `${password} ` });
  expect(milvus.logins[0]).toBe(`Basic ${btoa(`root:${password} `)}`);
});

test("the Milvus of another project does not get the password", async () => {
  const { milvus } = await examineProgram({ project: "shop" });
  expect(milvus.logins).toEqual([undefined, "Bearer root:Milvus"]);
});

test.each([
  ["root:Milvus", [], "running public-root-password"],
  ["root:Milvus", ["--token-env", "LOGIN"], "ready public-root-password"],
  ["root:own", [], "running"],
  [undefined, ["--token-env", "LOGIN"], "ready"],
])("a Milvus that takes %s, asked with %j, is %s", async (token, words, expected) => {
  const options = { variables: { LOGIN: "root:Milvus" } };
  expect(summary(await examine({ milvus: { token }, words, options }))).toBe(expected);
});

test("an outdated password of the program is only a warning", async () => {
  const { seen } = await examineProgram({ accepted: "changed" });
  // The containers of this test differ from the files in other ways too.
  expect(summary(await analyse({ ...seen, files: undefined }))).toBe(
    "running unusable-root-password",
  );
});

test.each([
  [{ output: JSON.stringify({ data: { password: btoa(password) } }) }, { value: password }],
  [{ output: '{"data":{}}' }, { problem: expect.stringContaining('key "password"') }],
  [{}, { problem: expect.stringContaining("exist") }],
  [
    { status: 1, errors: 'User "a" cannot get resource "secrets"' },
    { problem: expect.stringContaining("permission") },
  ],
  [{ status: "late" }, { problem: expect.stringContaining("kubectl") }],
])("kubectl's answer %j gives %j", async (answer, expected) => {
  const value = symbolic({ kind: "secret", name: "root", key: "password" });
  const settings = new Map([[normalizeKey("common.security.defaultRootPassword"), { value }]]);
  const getSecret = async () => ({ status: 0, output: "", errors: "", ...answer });
  const view = { milvus: known("2.6.27"), workloads: [], settings };
  expect(await readRootPassword(view, getSecret)).toEqual({
    source: 'Secret "root"',
    ...expected,
  });
});
