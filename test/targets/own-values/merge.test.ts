/** `values`, `set`, `defaults chart`, `omit` and `passwords`, through the API. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { build } from "../../../src/index.ts";
import { inlineValues } from "../../../src/ir/value-keys.ts";
import { described } from "../../support/compile.ts";
import { withSteps } from "../../support/printed.ts";

async function built(statements, own, settings = "defaults chart", target = "helm") {
  const text = `cluster p distributed < milvus 2.6.27; target ${target} { values "own.yaml"; ${settings} }; ${statements} >`;
  const options = { files: { "own.yaml": own }, targets: [target] };
  const { files, diagnostics } = await build([{ name: "p.mvs", text }], options);
  const errors = described({ diagnostics: diagnostics.filter((one) => one.severity === "error") });
  const output = withSteps(files);
  return {
    files,
    output,
    values: parse(output),
    errors: errors.replace(/ .* «/g, " «"),
    all: described({ diagnostics }),
  };
}

const userFile = (text) => `extraConfigFiles:\n  user.yaml: |\n${text.replace(/^(?=.)/gm, "    ")}`;
const login = "common:\n  security: { authorizationEnabled: yes } # audit\n";
const s3 = (more = "") => `external s3 "s3.example.com:443" { bucket data; ${more} }`;

describe("neither side hides the other", () => {
  test.each([
    ["querynode x2", "queryNode: { replicas: 2 }", "own-value-conflict] «replicas»"],
    [
      "querynode { memory 8Gi }",
      "queryNode: { resources: null }",
      "own-value-conflict] «resources»",
    ],
    ["", "fullnameOverride: other", "own-value-conflict] «fullnameOverride»"],
    ["config { log.level warn }", "customConfigMap: own", "shadowed-statement] «customConfigMap»"],
    [s3(), userFile("minio:\n  bucketName: other\n"), "shadowed-statement] «bucketName»"],
    ["", userFile("etcd.rootPath: other\n"), "shadowed-statement] «etcd.rootPath»"],
    ["", userFile("mq:\n  type: kafka\n"), "shadowed-statement] «type»"],
    ["", userFile(login), "shadowed-statement] «authorizationEnabled»"],
    ["querynode x5", "queryNode: { hpa: { enabled: true } }", "shadowed-statement] «enabled»"],
    [
      "target k8s { storage-class fast }",
      "global: { storageClass: slow }",
      "shadowed-statement] «storageClass»",
    ],
    ["", "a: 1\na: 2", "invalid-own-values] «a»"],
    ["", "- a", "invalid-own-values] «- a»"],
    ["", "a: 9007199254740993", "invalid-own-values] «9007199254740993»"],
    ["", userFile("a: [\n"), "invalid-own-values] «user.yaml»"],
  ])("%s beside %j", async (statements, own, expected) => {
    expect((await built(statements, own)).errors).toBe(`error[${expected}`);
  });

  test.each([
    ["spec: { components: { proxy: { image: other } } }", "shadowed-statement] «image»"],
    ["spec: { components: { proxy: { replicas: 2 } } }", "own-value-conflict] «replicas»"],
    [
      "spec: { components: { env: [{ name: ETCD_ROOTPATH, value: a }] } }",
      "shadowed-statement] «ETCD_ROOTPATH»",
    ],
  ])("the operator beside %j", async (own, expected) => {
    expect((await built("", own, "defaults chart", "operator")).errors).toBe(`error[${expected}`);
  });

  test("`omit` holds back one value only", async () => {
    const omitted = (count) =>
      built(`querynode ${count}`, "queryNode: { replicas: 0 }", "omit queryNode.replicas 2");
    expect((await omitted("x2")).values.queryNode.replicas).toBe(0);
    expect((await omitted("x3")).errors).toContain("stale-omit");
    expect((await built("", "", "omit kafka.replicaCount 3")).errors).toContain("stale-omit");
  });

  test("`config` replaces a key of user.yaml, and says so", async () => {
    const { all, values } = await built("config { log.level warn }", userFile("log.level: info\n"));
    expect(all).toMatch(/^warning\[own-value-conflict\] .*log\.level/m);
    expect(parse(values.extraConfigFiles["user.yaml"])).toEqual({ log: { level: "warn" } });
  });

  test("`place` warns of the selector that it replaces", async () => {
    const { all } = await built(
      "",
      "nodeSelector: { pool: a }",
      'place proxy { node-label "zone" "b" }',
    );
    expect(all).toMatch(/own-value-conflict\] nodeSelector\.pool .* proxy\b/);
  });
});

test("own values replace our defaults, and leave the rest", async () => {
  const { values } = await built("", "etcd: { resources: { requests: { memory: 4Gi } } }", "");
  expect(values.etcd.resources).toEqual({ requests: { memory: "4Gi" } });
  expect(values.minio.resources.limits).toEqual({ memory: "2Gi" });
});

test("what follows from a replaced default goes with it", async () => {
  const own = "minio: { secretKey: longenough }\netcd: { pdb: { create: true } }";
  const { output, files } = await built(
    "storage etcd(3), woodpecker, minio(4) { sync on; heal on }",
    own,
    "network-policies off",
  );
  expect(output).not.toContain("MINIO_SECRET_ACCESS_KEY");
  expect(files[1].text.match(/name: p-\w+/g)).toEqual(["name: p-minio"]);
});

test("user.yaml keeps its bytes, and carries `authorization`", async () => {
  const withConfig = (key) =>
    built(
      `authorization on { management open }; allow default-root-password "a test"; config { ${key} }`,
      userFile(login),
    );
  const textWith = async (key) => (await withConfig(key)).values.extraConfigFiles["user.yaml"];
  expect((await withConfig("")).output).not.toContain("AUTHORIZATIONENABLED");
  expect(await textWith("minio.bucketName other")).toBe(login);
  expect(await textWith("log.level warn")).toBe(`${login}log:\n  level: warn\n`);
  expect(parse(await textWith("common.gracefulTime 7"))).toEqual({
    common: { security: { authorizationEnabled: true }, gracefulTime: 7 },
  });
});

test("lists have the own items first, or else those of the chart", async () => {
  const namesWith = async (own) =>
    (await built('storage etcd(3) { variables { B "1" } }', own)).values.etcd.extraEnvVars.map(
      ({ name }) => name,
    );
  expect(await namesWith("etcd: { extraEnvVars: [{ name: A, value: a }] }")).toEqual(["A", "B"]);
  expect(await namesWith("")).toEqual([
    "ETCD_QUOTA_BACKEND_BYTES",
    "ETCD_HEARTBEAT_INTERVAL",
    "ETCD_ELECTION_TIMEOUT",
    "B",
  ]);
});

test("scalars mean what they mean to Helm", async () => {
  const { values } = await built(
    "",
    'own: [yes, "yes", 0644, 1_000, 1:30, e1, 2024-01-02, ~, 0x1F]',
  );
  expect(values.own).toEqual([true, "yes", 420, 1000, "1:30", "e1", "2024-01-02", null, 31]);
});

test("`set` can hold any tree", async () => {
  const own = JSON.parse(
    String.raw`{"a.b": "x\n\n  y\n\n", "__proto__": {"c": null}, "d": {"]": [{}, [], "on", "1", "it's \"\\\t"]}, "e": "", "f": {}}`,
  );
  const settings = inlineValues({ own }).map(
    ({ key, words, isLines }) =>
      `set "${key}" ${isLines ? "lines" : ""} ${words.map((one) => JSON.stringify(one)).join(", ")}`,
  );
  const { values, errors } = await built("", "", settings.join("; "));
  expect(errors).toBe("");
  expect(JSON.stringify(values.own)).toBe(JSON.stringify(own));
});

test.each(["helm", "operator"])(
  "%s gets no object and no patch unless a statement asks",
  async (target) => {
    const { files, output } = await built("proxy x2", "", "defaults chart", target);
    expect([files.length, /Then:|milvusc:patch/.test(output)]).toEqual([2, false]);
    const asked = await built("", "", "defaults chart; clients namespace shop", target);
    expect(asked.files[1].text).toContain("kind: NetworkPolicy");
  },
);

test("a newer chart gets no default of an older one, unless it locates the data", async () => {
  const { values } = await built(
    "storage etcd(3), woodpecker, minio(4) { sync on; heal on }; proxy x1",
    "",
    "defaults chart; chart 5.0.99",
  );
  const persistence = { enabled: true };
  expect(values.queryNode).toBeUndefined();
  expect(values.etcd).toEqual({ enabled: true, replicaCount: 3, persistence });
  expect(values.minio).toMatchObject({ mode: "distributed", replicas: 4, persistence });
  expect(Object.keys(values.minio)).not.toContain("image");
  expect([values.image, values.proxy]).toEqual([{ all: { tag: "v2.6.27" } }, { replicas: 1 }]);
});

test("given credentials need no Secret, and are no cloud identity", async () => {
  const passwords = 'passwords "my words.yaml" externalS3.accessKey externalS3.secretKey';
  const { output, values } = await built(s3("credentials given"), "", passwords);
  expect(output).toContain("-f values.yaml -f 'my words.yaml'");
  expect(output).not.toContain("s3-login");
  expect(values.externalS3.useIAM).toBe(false);
  const whole = 'passwords "p.yaml" "extraConfigFiles[user.yaml]" proxy.extraEnv';
  expect((await built("config { log.level warn }", "", whole)).errors).toContain(
    "«log.level warn»",
  );
});

test("the chart gets the key that it cannot render without", async () => {
  const text =
    "cluster p standalone < milvus 2.6.27; storage local; target helm { defaults chart } >";
  const { files } = await build([{ name: "p.mvs", text }], { targets: ["helm"] });
  expect(parse(files[0].text).minio).toEqual({ enabled: false, tls: { enabled: false } });
});
