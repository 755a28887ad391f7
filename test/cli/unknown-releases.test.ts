/** What the commands say about a newer series of Milvus, and about pre-releases. */

import { describe, expect, test } from "vitest";
import { resource, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { lineName, lines, readPrerelease } from "../../src/catalog/version.ts";
import { milvusc } from "../support/command-line.ts";
import { linesWith } from "../support/printed.ts";

const run = (line, files) => milvusc(line.split(" "), { files });
const allow = 'allow invalid-version "a trial";';
const program = (version, body = "") => `cluster a standalone < milvus ${version}; ${body} >`;
const compose = (tag, more = [], others = {}) =>
  yamlOf({ standalone: [`image: milvusdb/milvus:v${tag}`, ...more], ...others });

async function check(name, text) {
  const { output } = await run(`check ${name} --format json`, { [name]: text });
  return JSON.parse(output).diagnostics.map(
    ({ severity, code, message }) => `${severity} ${code}: ${message}`,
  );
}

describe("a newer series", () => {
  const { newest } = lines.at(-1);

  test("is an error, which `allow` turns into a note", async () => {
    expect(await check("a.mvs", program("9.1.0"))).toEqual([
      expect.stringMatching(/^error invalid-version: Milvus 9\.1 /),
    ]);
    expect(await check("a.mvs", program("9.1.0", allow))).toEqual([
      expect.stringMatching(/^note unknown-patch: .*9\.1\.0/),
    ]);
  });

  test.each(["2.1.4", "2.9.0", "9.1.0-rc1"])(
    "is not %s, which no `allow` accepts",
    async (version) => {
      expect((await check("a.mvs", program(version, allow)))[0]).toMatch(/^error invalid-version/);
    },
  );

  test.each(["compose", "k8s", "helm", "operator"])(
    "builds like the newest on %s",
    async (target) => {
      const build = async (version) => {
        const files = { "a.mvs": program(version, `${allow} config { log.level warn }`) };
        const { exit, output } = await run(`build a.mvs --target ${target}`, files);
        expect(exit).toBe(0);
        return output
          .replaceAll(version, "VERSION")
          .replace(`|| echo ${lineName(version)})`, "|| echo LINE)")
          .replace(/.*milvusc:hash.*/g, "");
      };
      expect(await build("9.1.0")).toBe(await build(newest));
    },
  );

  test("may read keys and variables that milvusc does not know", async () => {
    const newKey = `${allow} config { proxy.brandNew 1 }; allow invalid-config "new"`;
    expect(await check("a.mvs", program("9.1.0", newKey))).toHaveLength(1);

    const findings = await check("compose.yaml", compose("9.1.0", ["MINIO_BUCKET: a"]));
    expect(linesWith(findings.join("\n"), "MINIO_BUCKET")).toMatchSnapshot();
  });

  test.each([
    ["--project a", compose("9.1.0")],
    ["--release a --namespace a --chart 5.0.22", "image: { all: { tag: v9.1.0 } }"],
    ["--namespace a", resource("components: { image: milvusdb/milvus:v9.1.0 }")],
  ])("is imported with its `allow`: %s", async (flags, text) => {
    const { output, errors } = await run(`import a.yaml ${flags}`, { "a.yaml": text });
    expect(output, errors).toMatch(/milvus 9\.1\.0\s+allow invalid-version/);
  });
});

test.each([
  ["2.6.0-rc1", "2.6.0"],
  ["2.4.0-rc.1-gpu", "2.4.0"],
  ["2.6.0RC2", "2.6.0"],
  ["3.0-beta", "3.0.0"],
  ["2.4.13-hotfix", undefined],
  ["2.6.27-gpu", undefined],
  ["2.6.27-prebuilt", undefined],
])("the tag %s is a pre-release of %s", (tag, release) => {
  expect(readPrerelease(tag)?.release).toBe(release);
});

test("a pre-release has the vulnerabilities of its release, but not its other findings", async () => {
  const minio = "image: minio/minio:RELEASE.2023-03-20T20-16-18Z";
  const findingsOf = async (tag) =>
    (await check("compose.yaml", compose(tag, ["MQ_TYPE: woodpecker"], { minio }))).join("\n");

  expect(await findingsOf("2.6.0")).toContain("missing-conditional-writes");
  const findings = await findingsOf("2.6.0-rc1");
  expect(findings).not.toContain("missing-conditional-writes");
  expect(findings).toMatch(/known-vulnerability: .*2\.6\.0-rc1.*CVE-2025-64513/);
  expect(await findingsOf("2.6.5-rc1")).toContain("CVE-2025-64513");
});

test("`upgrade` has no plan for a pre-release", async () => {
  const files = { "a.mvs": program("2.6.0", 'standalone { image "milvusdb/milvus:v2.6.0-rc1" }') };
  expect((await run("upgrade a.mvs --to 2.6.27", files)).errors).toContain("pre-release 2.6.0-rc1");
});

test("a patch that is newer than the catalog is only a note", async () => {
  expect(await check("a.mvs", program("2.6.99"))).toEqual([
    expect.stringMatching(/^note unknown-patch/),
  ]);
});
