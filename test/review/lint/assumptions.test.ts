/** What `check` has only assumed, or could not read, is never passed off as known. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { findChartLimit } from "../../../src/catalog/charts/assumed.ts";
import { milvusc } from "../../support/command-line.ts";

const archive = "https://milvus-io.github.io/milvus-helm/";
const standalone =
  "{ cluster: { enabled: false }, pulsar: { enabled: false }, etcd: { replicaCount: 2 } }";

async function check(files, ...words) {
  const { output, exit } = await milvusc(["check", "--no-render", "--format", "json", ...words], {
    files,
  });
  return { exit, findings: JSON.parse(output).diagnostics };
}

test.each([
  [archive, "", "4.0.31"],
  [archive, ">=4.0.0", "4.0.31"],
  [archive, "^5.0.0", undefined],
  ["", "4.0.x", "4.0.34"],
  ["", "~4.0.3", "4.0.34"],
  ["", "^4.1.0", "4.2.58"],
  ["", ">=4.1 <5", "4.2.58"],
  ["", "4.0.0 - 4.2.12", "4.2.12"],
  ["", "^4 || ^5", undefined],
  ["", "*", undefined],
])("the newest chart of %j in the range %j is %s", (repository, range, version) => {
  expect(findChartLimit(repository, range)?.version).toBe(version);
});

test.each([
  {
    "Chart.yaml": `apiVersion: v2\nname: app\ndependencies: [{ name: milvus, version: "*", repository: "${archive}" }]`,
    "values.yaml": `milvus: ${standalone}`,
  },
  {
    "app.yaml": `source: { repoURL: "${archive}", chart: milvus, targetRevision: "*", helm: { valuesObject: ${standalone} } }`,
  },
  {
    "fleet.yaml": `helm: { repo: "${archive}", chart: milvus, valuesFiles: [milvus-values.yaml] }`,
    "milvus-values.yaml": standalone,
  },
])("the archived repository has neither Woodpecker nor Pulsar 3: %#", async (files) => {
  const messages = (await check(files)).findings.map(({ message }) => message).join("\n");
  expect(messages).toContain("chart 4.0.31");
  expect(messages).not.toMatch(/woodpecker|pulsarv3/i);
});

test("only a finding that rests on the assumed chart says so", async () => {
  const files = { "milvus-values.yaml": standalone };
  const { findings } = await check(files);
  const { help } = findings.find(({ message }) => /pulsarv3/.test(message));
  expect(help).toMatchSnapshot();
  expect(help).toContain("--chart");
  expect(findings.find(({ code }) => code === "even-quorum").help).not.toContain("--chart");
  expect(JSON.stringify(await check(files, "--chart", "5.0.19"))).not.toContain("--chart");
});

test.each([2_000_000, 4_200_000])("a file of %d characters is no success", async (length) => {
  const files = { "big/compose.yaml": `${yamlOf({})}#${"a".repeat(length)}` };
  expect(await check(files)).toMatchObject({ exit: 1, findings: [{ severity: "error" }] });
  expect((await check(files, "big/compose.yaml")).exit).toBe(1);

  const withOther = { ...files, "compose.yaml": yamlOf({}) };
  expect(await check(withOther)).toMatchObject({ exit: 0, findings: [{ severity: "warning" }] });
  expect(await check({ ...withOther, ".milvusc.yaml": "exclude: [big/]" })).toEqual({
    exit: 0,
    findings: [],
  });
});
