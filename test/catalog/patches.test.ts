/** What changes from one patch of Milvus to the next. */
import { expect, test } from "vitest";
import { build, check } from "../../src/index.ts";

const program = (version, body = "", mode = "standalone") => ({
  name: "a.mvs",
  text: `cluster a ${mode} < milvus ${version}; ${body} >`,
});

async function codesOf(file, options = {}) {
  return (await check([file], options)).map(({ code }) => code);
}

async function outputOf(file, target) {
  const { files, diagnostics } = await build([file], { targets: [target] });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return files.map(({ text }) => text).join("\n");
}

const nodeRole = "AWS_EC2_METADATA_ENABLE";
const s3 = (more = "", host = "s3.eu-west-1.amazonaws.com") =>
  `external s3 "${host}:443" { bucket all; ${more} }`;
const irsa = 'target k8s { identity aws "arn:aws:iam::123456789012:role/milvus" }';

test.each([
  ["2.6.26", s3(), []],
  ["2.6.27", s3(), ["compose", "k8s", "helm", "operator"]],
  ["3.0.5", s3(), []],
  ["3.0.6", s3(), ["compose", "k8s", "helm", "operator"]],
  ["2.6.28", s3("credentials secret s3"), []],
  ["2.6.28", s3("", "oss-cn-hangzhou.aliyuncs.com"), []],
  ["2.6.28", `${s3()}; ${irsa}`, ["compose"]],
])("Milvus %s with `%s` may use the role of its machine on %j", async (version, body, expected) => {
  for (const target of ["compose", "k8s", "helm", "operator"]) {
    const output = await outputOf(program(version, body), target);
    // For the operator, a variable without a value removes an earlier one.
    const isSet = new RegExp(`${nodeRole}\\W+(?:value\\W+)?true`).test(output);
    expect(isSet, target).toBe(expected.includes(target));
  }
});

test.each([
  ["2.6.28", s3(), "helm", true],
  ["2.6.28", s3(), "compose", false],
  ["2.6.26", s3(), "helm", false],
  ["2.6.28", `${s3()}; ${irsa}`, "helm", false],
])(
  "Milvus %s with `%s` on %s warns about Pod Identity: %s",
  async (version, body, target, warns) => {
    const codes = await codesOf(program(version, body), { targets: [target] });
    expect(codes.includes("unsupported-identity")).toBe(warns);
  },
);

test("a variable that `identity` removes is reported", async () => {
  const [plain, written] = await Promise.all(
    ["", `roles { variables { ${nodeRole} "true" } }`].map((more) =>
      codesOf(program("2.6.28", `${s3()}; ${irsa}; ${more}`), { targets: ["k8s"] }),
    ),
  );
  expect(written.length).toBe(plain.length + 1);
});

test.each([
  ["2.5.27", true],
  ["2.6.27", true],
  ["2.6.28", false],
  ["3.0.6", true],
  ["3.0.7", false],
])("Milvus %s gets a shorter keep-alive timeout: %s", async (version, isSet) => {
  const output = await outputOf(program(version, "", "distributed"), "compose");
  expect(output.includes("GRPC_CLIENT_KEEPALIVETIMEOUT")).toBe(isSet);
});

test.each([
  ["3.0.6", "v0.1.46"],
  ["3.0.7", "v0.1.50"],
])("Milvus %s gets the Woodpecker service %s", async (version, tag) => {
  const output = await outputOf(program(version, "storage woodpecker(4)", "distributed"), "k8s");
  expect(output).toContain(`milvusdb/woodpecker:${tag}`);
});

test.each([
  ["2.5.27", "", false],
  ["2.5.27", "authorization on", true],
  ["2.6.25", "", true],
  ["2.6.26", "authorization on", false],
  ["3.0.8", "authorization on", false],
])("Milvus %s with `%s` is reported for grants across databases: %s", async (version, body, is) => {
  expect((await codesOf(program(version, body))).includes("known-vulnerability")).toBe(is);
});

test.each([
  ["3.0.8", "", false],
  ["3.0.8", 'image "milvusdb/milvus-backup:v0.6.2"', true],
  ["3.0.8", 'image "milvusdb/milvus-backup:v0.6.3"', false],
  ["2.6.28", 'image "milvusdb/milvus-backup:v0.6.2"', false],
])("a backup of Milvus %s with `%s` may mix up columns: %s", async (version, image, is) => {
  const backup = `backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps }; ${image} }`;
  expect((await codesOf(program(version, backup))).includes("known-data-loss")).toBe(is);
});
