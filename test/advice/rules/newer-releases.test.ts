/** What is newer than a table of milvusc is at most a warning that says so, and `--fix` leaves it alone. */
import { expect, test } from "vitest";
import { stableVersion } from "../../../src/catalog/version.ts";
import { build, check, fix } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const program = (version, body) => ({
  name: "a.mvs",
  text: `cluster a standalone < milvus ${version}; ${body} >`,
});

const values = (version, more, chart = "5.0.19") => ({
  name: "values.yaml",
  text: `# milvusc:place chart=${chart}
cluster: { enabled: true }
image: { all: { repository: milvusdb/milvus, tag: v${version} } }
${more}
`,
});

const compose = (version, variable, etcd = "v3.5.25", flag = "") => ({
  name: "compose.yaml",
  text: `services:
  etcd:
    image: quay.io/coreos/etcd:${etcd}
    command: etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379 ${flag}
  milvus:
    image: milvusdb/milvus:v${version}
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local, ${variable} }
`,
});

const resource = (version) => ({
  name: "milvus.yaml",
  text: `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: a }
spec:
  components: { image: "milvusdb/milvus:v${version}", volumeMount: [{ name: a }] }
`,
});

const key = "config { proxy.http.enabledV3 false; proxy.maxNameBytes 9 }";
const userYaml = 'extraConfigFiles: { user.yaml: "proxy: { maxNameBytes: 9 }" }';
const chartKey = "queryNode: { replicaz: 2 }";

test.each([
  ["invalid-config", program("2.6.28", key), program("2.6.99", key)],
  ["invalid-config", program("3.0.8", key), program("3.0.99", key)],
  ["invalid-config", values("2.6.22", userYaml), values("2.6.99", userYaml)],
  [
    "invalid-config-value",
    program("2.6.27", "config { log.level debugs }"),
    program("2.6.99", "config { log.level debugs }"),
  ],
  [
    "unknown-variable",
    program("2.6.22", 'standalone { variables { PROXY_NEW_KEY "1" } }'),
    program("2.6.99", 'standalone { variables { PROXY_NEW_KEY "1" } }'),
  ],
  [
    "unknown-variable",
    compose("2.6.22", "PROXY_NEW_KEY: 1"),
    compose("2.6.99", "PROXY_NEW_KEY: 1"),
  ],
  ["unknown-chart-key", values("2.6.27", chartKey), values("2.6.27", chartKey, "5.0.40")],
  ["unknown-field", resource("2.6.27"), resource("2.6.99")],
  [
    "invalid-command",
    compose("2.6.27", "", "v3.6.5", "--new-flag"),
    compose("2.6.27", "", "v3.7.0", "--new-flag"),
  ],
])("%s (%#)", async (code, known, newer) => {
  const findings = async (source) => (await check([source])).filter((one) => one.code === code);
  const [old, found] = [await findings(known), await findings(newer)];
  expect(old.length).toBeGreaterThan(0);
  expect(found).toHaveLength(old.length);
  for (const { message } of old) expect(message).not.toContain("milvusc");
  for (const { severity, message } of found)
    expect(`${severity}: ${message}`).toMatch(/^warning: .*milvusc/);
  expect((await fix([newer])).sources[0].text).toBe(newer.text);
});

test("the keys of Milvus 2.6.25 are known", async () => {
  const body = "config { common.security.managementMetricsOnly true; proxy.http.enableV1 false }";
  expect(await check([program("2.6.27", body)])).toEqual([]);
});

test.each([stableVersion, "2.6.99", "3.0.99"])(
  "a typo of a known key is an error on Milvus %s",
  async (version) => {
    const source = program(version, "config { log.levle debug }");
    const found = (await check([source])).filter(({ code }) => code === "invalid-config");
    expect(found).toMatchObject([{ severity: "error" }]);
    expect((await fix([source])).sources[0].text).toContain("log.level debug");
  },
);

test("`import` carries an unknown key over", async () => {
  const imported = async (version) => {
    const files = { "values.yaml": values(version, userYaml).text };
    const { output } = await milvusc(
      ["import", "values.yaml", "--release", "a", "--namespace", "a"],
      { files },
    );
    return output;
  };
  for (const version of ["2.6.27", "2.6.22"])
    expect(await imported(version)).toContain("maxNameBytes: 9");
});

test.each([
  ["2.6.15", false],
  ["2.6.16", true],
  ["2.6.24", true],
  ["2.6.25", false],
  ["3.0.2", true],
  ["3.0.3", false],
])("the advisory about port 9091 is named for Milvus %s: %s", async (version, isNamed) => {
  const found = await check([program(version, "")]);
  const { message = "", help = "" } =
    found.find(({ code }) => code === "known-vulnerability") ?? {};
  expect(message.includes("GHSA-v48h-wg8v-4qxq")).toBe(isNamed);
  expect(help.includes("port 9091")).toBe(isNamed);
});

test.each([
  ["", false],
  ["authorization off", false],
  ["authorization on { root secret root }", true],
  ["authorization on { root secret root; management open }", false],
])("the advice about port 9091 fits a cluster with `%s`", async (body, isProtectedByUpgrade) => {
  const found = await check([program("2.6.24", body)]);
  expect(found.find(({ code }) => code === "known-vulnerability")?.help).toMatchSnapshot();

  const upgraded = JSON.stringify(await build([program("2.6.27", body)], { targets: ["compose"] }));
  expect(/management_?MetricsOnly/i.test(upgraded)).toBe(isProtectedByUpgrade);
});
