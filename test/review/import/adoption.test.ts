/** An import of values or of a resource changes nothing. test/oracles/import/adoption.test.ts lets Helm judge that. */
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { locatesData } from "../../../src/catalog/charts/data-values.ts";
import { previewYaml } from "../../../src/editor/pasted.ts";
import { valueAt, valueEntries } from "../../../src/ir/value-keys.ts";
import { differingKeys, withoutLeaves } from "../../../src/review/import/adopt/compare.ts";
import { mutations } from "../../oracles/import/mutations.ts";
import { resourceAdditions, resourceSamples } from "../../oracles/import/samples.ts";
import { milvusc } from "../../support/command-line.ts";
import { resource } from "./files.ts";
import { adopted, installed, refused } from "./support.ts";

const toFile = [...installed("5.0.19"), "--out", "cluster.mvs"];
const ofValues = (text) => adopted({ "values.yaml": text }, ...toFile);

/** The own values, without the chart's defaults that stand in for a value of the program. */
function withoutImplied(created) {
  const usual = {
    "pulsarv3.broker.replicaCount": 2,
    "pulsarv3.enabled": true,
    "metrics.enabled": true,
  };
  return withoutLeaves(
    parse(created["cluster.values.yaml"] ?? "{}"),
    (path, value) => usual[path.join(".")] === value,
  );
}

test.each([
  [
    "queryNode: {replicas: 3, resources: {limits: {cpu: 0.5, memory: 2048Mi}}}",
    "querynode x3 { cpu ..0.5; memory ..2048Mi }",
  ],
  ["labels: {team: shop}", 'label deployment roles "team" "shop"'],
  ["etcd: {podLabels: {team: shop}}", 'label pod etcd "team" "shop"'],
  ["nodeSelector: {pool: large}", 'place roles { node-label "pool" "large" }'],
  [
    "queryNode: {tolerations: [{key: spot, operator: Exists}]}",
    'place querynode { tolerate "spot" }',
  ],
  [
    "queryNode: {tolerations: [{key: spot, operator: Exists, effect: NoExecute}]}",
    'tolerate "spot" { effect no-execute }',
  ],
  [
    'extraConfigFiles: {user.yaml: "log:\\n  level: warn\\nproxy:\\n  maxFieldNum: 128\\n"}',
    "proxy.maxFieldNum 128",
  ],
  ["proxy: {extraEnv: [{name: TZ, value: UTC}]}", "variables { TZ UTC }"],
  [
    "image: {all: {repository: r.example.com/milvusdb/milvus}}",
    'registry "docker.io" "r.example.com"',
  ],
  [
    "service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}",
    'source-ranges "10.0.0.0/8"',
  ],
  ["service: {type: NodePort, nodePort: 30530, port: 443}", "expose client 443"],
  [
    `cluster: {enabled: false}\nstandalone: {extraEnv: [{name: COMMON_SECURITY_AUTHORIZATIONENABLED, value: "true"},
      {name: COMMON_SECURITY_DEFAULTROOTPASSWORD, valueFrom: {secretKeyRef: {name: logins, key: root}}}]}`,
    'root secret logins "root"',
  ],
])("what the language can say needs no own file: %s", async (text, statement) => {
  const { program, created, report } = await ofValues(text);
  expect(program, report).toContain(statement);
  expect(withoutImplied(created)).toEqual({});
});

test.each([
  "queryNode: {tolerations: [{key: spot, operator: Exists, effect: NoExecute, tolerationSeconds: 9}]}",
  "queryNode: {hpa: {enabled: true, minReplicas: 2}}",
  "metrics: {serviceMonitor: {enabled: true}}",
  "minio: {securityContext: {runAsUser: 2500}, drivesPerNode: 2, persistence: {subPath: inner}}",
  "etcd: {image: {repository: containers/etcd}, persistence: {storageClass: null}}",
  "pulsarv3: {broker: {replicaCount: 5, configData: {PULSAR_MEM: -Xmx2g}}}",
  "pulsarv3: {broker: {resources: {limits: {memory: 16Gi}}}, components: {bookkeeper: false}}",
  "replicaResourceGroups: [a, b]",
  "tei: {enabled: true}\nqueryNode: {replicaz: 2}",
  "global: {imageRegistry: r.example.com}",
  "volumes: [{name: own, secret: {secretName: own, items: [{key: password, path: password}]}}]",
])("the rest stays as it is: %s", async (text) => {
  const { created, emitted, report } = await ofValues(text);
  expect(created && withoutImplied(created), report).toEqual(parse(text));
  expect(parse(emitted)).toMatchObject(parse(text));
});

test("user.yaml keeps its bytes and its lines, in the own file and without one", async () => {
  const text =
    "extraConfigFiles:\n  user.yaml: |+\n    # Agreed. \n    etcd:   {rootPath: 'shop'}\n\n";
  const [apart, inline] = [
    await ofValues(text),
    await adopted({ "values.yaml": text }, ...installed("5.0.19")),
  ];
  expect(apart.created["cluster.values.yaml"]).toContain(text);
  expect(apart.program).toContain("etcd.rootPath shop");
  expect(parse(inline.emitted)).toEqual(parse(apart.emitted));
  expect(parse(inline.emitted)).toMatchObject(parse(text));
});

test.each([
  ["minio: {secretKey: hunter222}", "minio.secretKey"],
  ["etcd: {auth: {rbac: {rootPassword: hunter2}}}", "etcd.auth.rbac.rootPassword"],
  ["proxy: {tls: {key: hunter2}}", "proxy.tls.key"],
  ["proxy: {extraEnv: [{name: MODEL_KEY, value: hunter2}]}", "proxy.extraEnv"],
  ["proxy: {extraEnv: [{name: HTTPS_PROXY, value: 'http://a:hunter2@proxy'}]}", "proxy.extraEnv"],
  [
    'extraConfigFiles: {user.yaml: "common: {security: {defaultRootPassword: hunter2}}"}',
    "extraConfigFiles[user.yaml]",
  ],
  ['extraConfigFiles: {user.yaml: "# saslPassword: hunter2"}', "extraConfigFiles[user.yaml]"],
])("a password reaches no new file: %s", async (text, key) => {
  const result = await ofValues(text);
  expect(JSON.stringify(result)).not.toContain("hunter2");
  expect(result.report).toContain(`values.yaml:1: ${key}\n`);
  expect(result.report).toContain("Save this as search-passwords.yaml");
  expect(result.created["search-helm/install-milvus.txt"]).toContain("-f ../search-passwords.yaml");
});

test("a password does not take the place of the data out of the program", async () => {
  const text = `cluster: {enabled: false}
standalone: {extraEnv: [{name: MINIO_ROOT_PATH, value: own}, {name: MINIO_SECRET_ACCESS_KEY, value: hunter2}]}`;
  expect(await refused({ "values.yaml": text }, ...installed("5.0.19"))).toContain(
    "and minio.rootPath",
  );
});

test("a newer chart gets the values of the file, and only those that locate the data besides", async () => {
  const text =
    "image: {all: {tag: v3.0.6}}\nminio: {mode: distributed, image: {tag: own}}\nnodeSelector: {a: b}\nlater: 1";
  const { program, emitted } = await adopted({ "values.yaml": text }, ...installed("5.0.99"));
  const added = valueEntries(parse(emitted)).filter(([path]) => !valueAt(parse(text), path));
  expect(parse(emitted)).toMatchObject(parse(text));
  expect(added.filter(([path]) => !locatesData(path))).toEqual([]);
  expect(program).not.toMatch(/minio\/minio|disk /);
});

test("Attu gets no selector of its own, which its template would break", async () => {
  const { emitted } = await ofValues("attu: {enabled: true}\nnodeSelector: {a: b, c: d}");
  const { nodeSelector, attu } = parse(emitted);
  expect([nodeSelector, attu.nodeSelector]).toEqual([{ a: "b", c: "d" }, undefined]);
});

test("the comparison names the folder if the program lies elsewhere", async () => {
  const words = ["import", "old/values.yaml", ...installed("5.0.19"), "--out", "new/a.mvs"];
  const files = { "old/values.yaml": "log: {level: warn}" };
  expect((await milvusc(words, { files })).errors).toContain("milvusc apply new/a.mvs --dry-run\n");
  expect((await milvusc([...words, "--script", "s.sh"], { files })).files["s.sh"]).toContain(
    "cd -- old\n  milvusc build ../new/a.mvs --target helm --out search-helm\n",
  );
});

test("data inside a pod is a warning", async () => {
  const { report } = await ofValues("etcd: {persistence: {enabled: false}}");
  expect(report.match(/.*\n {2}values.yaml:1: etcd .*/)?.[0]).toMatchSnapshot();
});

test("a file in the place of the own file is not replaced", async () => {
  const files = { "cluster.values.yaml": "log: {level: warn}" };
  expect(await milvusc(["import", "cluster.values.yaml", ...toFile], { files })).toMatchObject({
    exit: 1,
    files,
  });
});

test("the comparison finds a changed, a missing and an added value", () => {
  const old = { a: { b: 1, c: null, usual: 1 }, list: [1, 2], empty: {} };
  const now = { a: { b: "1" }, list: [2, 1], more: { d: false } };
  const keys = differingKeys(old, now, (path) => path.includes("usual"));
  expect(keys.map((path) => path.join("."))).toEqual(["a.b", "a.c", "list", "empty", "more.d"]);
});

test("a resource stays equal", async () => {
  const samples = [
    ...resourceSamples,
    ...(await mutations(resourceSamples, () => resourceAdditions)),
  ];
  const refusals = [];
  for (const { name, tree } of samples) {
    const { emitted, report } = await adopted({ "m.yaml": stringify(tree) }, "--namespace", "shop");
    const wanted = {
      ...tree,
      metadata: { ...tree.metadata, namespace: tree.metadata.namespace || "shop" },
    };
    if (emitted === undefined) refusals.push(report);
    else if (!report.includes("passwords")) expect(parse(emitted), name).toEqual(wanted);
  }
  expect(refusals.join()).not.toContain("would change");
  expect(refusals.length, refusals.join()).toBeLessThan(samples.length / 3);
});

test("a statement that would be an error stays in the own values", async () => {
  const text = resource({ config: { dataCoord: { gc: { interval: "1h" } } } });
  const { program, report } = await adopted({ "m.yaml": text });
  expect(program, report).toContain(`set "spec.config.dataCoord.gc.interval" "'1h'"`);
});

test.for([
  ["the cluster's own etcd", {}, "etcd.auth.enabled true"],
  ["an external etcd", { etcd: { external: true, endpoints: ["e:2379"] } }, "credentials given"],
])("a login to %s is imported without its password", async ([, dependencies, statement]) => {
  const auth = { enabled: true, userName: "root", password: "hunter2" };
  const result = await adopted({
    "m.yaml": resource({ config: { etcd: { auth } }, dependencies }),
  });
  expect(result.program, result.report).toContain(statement);
  expect(result.program).toMatch(/passwords \S+ "spec.config.etcd.auth.password"/);
  expect(JSON.stringify(result)).not.toContain("hunter2");
});

test("what the cluster has added to a resource is left out", async () => {
  const written = parse(resource());
  const annotations = { "kubectl.kubernetes.io/last-applied-configuration": "{}" };
  const metadata = { ...written.metadata, uid: "1", resourceVersion: "2", annotations };
  const { emitted } = await adopted({
    "m.yaml": stringify({
      ...written,
      metadata,
      spec: { ...written.spec, hookConfig: null },
      status: { status: "Healthy" },
    }),
  });
  expect(parse(emitted)).toEqual(written);
});

test("pasted values give a program that says what it assumes", async () => {
  const source = {
    name: "values.yaml",
    text: "cluster: {enabled: false}\nlog: {level: warn}\npulsarv3: {enabled: false}",
  };
  const { files, assumed } = await previewYaml(source, { release: "shop" });
  expect(Object.keys(assumed)).toEqual(["namespace", "chart"]);
  expect(files[0].text).toMatch(
    /^\/\/ .*namespace default, chart .*release shop.*set "log.level" "warn"/s,
  );
  expect(files[0].text.split("\n")[0]).toMatchSnapshot();
});
