/** Keys with an old and a new name: which value Milvus uses, and what a running cluster has recorded. */
import { expect, test } from "vitest";
import { keysOf, normalizeKey } from "../../src/catalog/configuration.ts";
import { keyValues } from "../../src/catalog/keys/values.ts";
import { build, check, diff } from "../../src/index.ts";
import { storedData, storedValues } from "../../src/ir/data-line.ts";
import { compileProgram } from "../generator/compiled.ts";

const renamed = [...keysOf("2.6").values()].filter(({ replacedBy }) => replacedBy !== undefined);

test("each old name wins over a new one that is missing or has its default, and over no other", () => {
  expect(renamed.length).toBeGreaterThan(30);
  for (const { name, replacedBy } of renamed) {
    const used = (...values: [string, string][]) =>
      keyValues("2.6.27", new Map(values.map(([key, value]) => [normalizeKey(key), value]))).get(
        replacedBy,
      );
    const standard = used();
    expect(
      [
        used([name, "old"]),
        used([name, "old"], [replacedBy, standard]),
        used([name, "old"], [replacedBy, "new"]),
      ],
      name,
    ).toEqual(["old", "old", "new"]);
  }
});

const [now, old] = ["msgChannel", "common"].map((section) => `${section}.chanNamePrefix`);
const both = `${now}.cluster "by-dev"; ${old}.cluster old`;

// The fourth column is the variant of the finding. The last is what milvusc 0.4 recorded.
test.each([
  ["2.6.27", both, "old", "wins", "/by-dev"],
  ["2.4.11", both, "old", "wins", "/by-dev"],
  ["2.4.9", both, "by-dev", "both", "/by-dev"],
  ["2.6.27", `${now}.cluster own; ${old}.cluster old`, "own", "both", "/own"],
  ["2.6.27", `${now}.cluster own; ${old}.cluster own`, "own", "both", "/own"],
  ["2.6.27", `${old}.cluster old`, "old", "old", "/old"],
  ["2.6.27", `${old}.rootCoordDml old`, "by-dev", "old", "/by-dev"],
])("Milvus %s with %s uses the channels %s", (version, keys, prefix, variant, recorded) => {
  const { resolved, diagnostics } = compileProgram(
    `cluster a standalone < milvus ${version}; storage rocksmq; config { ${keys} } >`,
  );
  const { deployment } = resolved[0];
  expect(deployment.dataNames.channelPrefix).toBe(prefix);
  expect(diagnostics.find(({ code }) => code === "deprecated-config-key").variant).toBe(variant);
  const stores = "etcd(1)/by-dev minio(1)/a-bucket/files rocksmq";
  expect(storedValues(deployment).join("")).toBe(stores + recorded);
  expect(storedData(deployment)).toBe(stores + recorded.replace("/by-dev", ""));
});

test.each([both, `${old}.rootCoordDml old`])("no fix changes the record of %s", (keys) => {
  const { diagnostics } = compileProgram(
    `cluster a standalone < milvus 2.6.27; config { ${keys} } >`,
  );
  expect(diagnostics.map(({ code, fixes = [] }) => [code, fixes])).toEqual([
    ["deprecated-config-key", []],
  ]);
});

test("an upgrade after which Milvus reads the old name again moves the channels", async () => {
  const [before, after] = ["2.4.10", "2.4.11"].map((version) => [
    {
      name: "a.mvs",
      text: `cluster a standalone < milvus ${version}; config { ${old}.cluster old } >`,
    },
  ]);
  const { differences } = await diff(before, after);
  expect(differences[0].changes[0].code).toBe("moved-queue");
});

test.each(["2.3.5", "2.4.0", "2.4.23"])(
  "`check` accepts both names in our output for Milvus %s",
  async (version) => {
    const text = `cluster a standalone < milvus ${version}; external kafka "kafka:9092" { root-path own } >`;
    const { files } = await build([{ name: "a.mvs", text }], { targets: ["helm"] });
    const values = files[0].text.replace(/^#.*\n/gm, "");
    expect(values).toContain("COMMON_CHANNAMEPREFIX_CLUSTER");

    const findings = await check([{ name: "values.yaml", text: values }]);
    expect(findings.map(({ code }) => code)).not.toContain("deprecated-config-key");
  },
);
