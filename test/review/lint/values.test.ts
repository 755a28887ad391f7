/** Which files `check` takes for values of the Milvus chart, and which other files it reads with them. */
import { expect, test } from "vitest";
import { manifests, object, resource, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { textOfSpan } from "../../../src/base/text/source.ts";
import { check, diff, importDeployment } from "../../../src/index.ts";

/** Each finding as its code and the words that it underlines. */
async function found(text, { name = "values.yaml", files = {} } = {}) {
  const all = await check([{ name, text }], { files });
  return all.map(({ code, primary }) => `${code} ${textOfSpan(primary)}`.trim());
}

const short = "cluster: { enabled: false }\npersistence: { size: 20Gi }\n";
const chart = (lines) => ({ files: { "Chart.yaml": `apiVersion: v2\n${lines}\n` } });
const parent = (more) =>
  chart(`name: shop\ndependencies: [{ name: milvus, version: 5.0.19, ${more} }]`);
const repository = "repository: https://zilliztech.github.io/milvus-helm";

test("short values are checked if the tag, the image or the path names Milvus", async () => {
  expect(await found(`${short}image: { tag: v2.4.24 }`)).toContain("unknown-chart-key tag");
  expect(await found(`${short}image: { repository: milvusdb/milvus }`)).toContain(
    "unknown-chart-key repository",
  );
  expect(await found(`${short}service: { port: 19530 }`, { name: "milvus/values.yaml" })).toContain(
    "unknown-chart-key persistence",
  );
});

test.each([
  ["cluster: { enabled: true }\nqueryNode: { replica: 3 }", "replica"],
  ["queryNode: { replica: 3 }", "replica"],
  ["standalone: { resource: { limits: { cpu: 1 } } }", "resource"],
])("short values that the user names are checked: %s", async (text, key) => {
  expect(await found(text)).toContain(`unknown-chart-key ${key}`);
});

test.each([
  "queryNode: { replicaCount: 3 }",
  "queryNode: { mmap: { vectorField: true } }",
  "dataNode: { size: 3 }\nnameNode: { size: 1 }",
])("the same sections in another kind of file are not checked: %s", async (text) => {
  expect((await found(text)).join()).toMatch(/^(?:no-milvus|partly-checked \w+)$/);
});

const forked =
  "cluster: { enabled: true }\netcd: { replicaCount: 1 }\nminio: { rootUser: admin }\n";

test.each([forked, `milvus:\n${forked.replace(/^(?=.)/gm, "  ")}`])(
  "values with the login for SUSE's registry are not judged as ours: %s",
  async (text) => {
    const withSecret = (name) => `global: { imagePullSecrets: [${name}] }\n${text}`;
    expect(await found(withSecret("ours"))).toContain("unknown-chart-key rootUser");
    expect((await found(withSecret("application-collection"))).join()).toMatch(
      /^partly-checked [^,]*$/,
    );
  },
);

test.each([
  ["oci://dp.apps.rancher.io/charts", "values.yaml", false],
  ["oci://dp.apps.rancher.io/charts", "other.yaml", true],
  ["https://zilliztech.github.io/milvus-helm", "values.yaml", true],
  ["oci://mirror.example.com/charts", "values.yaml", true],
])("Terraform installs from %s with %s: values.yaml is ours is %s", async (url, name, isOurs) => {
  const release = `resource "helm_release" "milvus" {
  repository = "${url}"
  chart      = "milvus"
  values     = [file("\${path.module}/${name}")]
}`;
  const findings = await found(forked, { files: { "main.tf": release } });
  expect(findings).toContain(isOurs ? "unknown-chart-key rootUser" : `partly-checked ${url}`);
  expect(findings.length > 1).toBe(isOurs);
});

test("a file whose name says so is values of Milvus, even if the chart reads little of it", async () => {
  const text =
    "service: { type: ClusterIP }\nimage: { tag: 2.2.9 }\npersistence: { enabled: false }";
  expect(await found(text, { name: "milvus-values.yaml" })).toContain("unknown-chart-key tag");
  expect(await found(text, { name: "milvus/values.yaml" })).toEqual(["no-milvus"]);
});

test("values of other charts pass with a note", async () => {
  const own =
    "standalone: { resources: { limits: { cpu: 1 } } }\netcd: { enabled: true }\nreplicaCount: 1\n";
  expect(await found(`${short}image: { tag: 7.2.4 }`)).toEqual(["no-milvus"]);
  expect(await found(`${short}image: { repository: redis, tag: v2.4.24 }`)).toEqual(["no-milvus"]);
  expect(await found("milvus: { auth: { enabled: true } }\nqueryNode: { resources: {} }")).toEqual([
    "partly-checked queryNode",
  ]);
  expect(await found(own, chart("name: milvus\nversion: 0.1.0"))).toEqual(["no-milvus"]);
  expect(
    await found(
      `milvus: { queryNode: { resources: {} } }`,
      parent("repository: oci://bitnamicharts"),
    ),
  ).toEqual(["partly-checked queryNode"]);
});

test("Chart.yaml tells the version of a copied chart, and the key of a dependency", async () => {
  const old = "queryNode: { replicas: 2 }\nindexNode: { replicas: 2 }";
  expect(await found(old, chart("name: milvus\nversion: 5.0.19"))).toContain(
    "ignored-section indexNode",
  );
  expect(await found(old, chart("name: milvus\nversion: 4.2.58"))).not.toContain(
    "ignored-section indexNode",
  );
  expect(await found("vectors: { auth: true }", parent(`${repository}, alias: vectors`))).toContain(
    "unknown-chart-key auth",
  );
});

test("a parent does not pass on its top-level keys", async () => {
  const text = "milvus: { enabled: true }\nattu: { enabled: true }\nweb: { replicas: 2 }";
  const all = await found(text, parent(repository));
  expect(all.filter((one) => one.startsWith("unknown-chart-key"))).toEqual([
    "unknown-chart-key attu",
  ]);
});

const installer = (kind, spec) =>
  `apiVersion: example.com/v1\nkind: ${kind}\nmetadata: { name: search }\nspec:\n${spec}\n`;
const argo = (helm, origin = "zilliztech") =>
  installer(
    "Application",
    `  source:\n    repoURL: ${origin}\n    chart: milvus\n    targetRevision: 5.0.19\n    helm:\n      ${helm}`,
  );

test("values inside an object of Argo CD, Flux or k3s are checked where they stand", async () => {
  for (const text of [
    argo("values: |\n        # two\n        proxy:\n          replicaCount: 2"),
    argo("valuesObject: { proxy: { replicaCount: 2 } }"),
    installer(
      "HelmRelease",
      "  chart: { spec: { chart: milvus, version: 5.x } }\n  values: { proxy: { replicaCount: 2 } }",
    ),
    installer("HelmChart", "  chart: milvus\n  valuesContent: |-\n    proxy: { replicaCount: 2 }"),
  ]) {
    const all = await found(text);
    expect(all, text).toContain("unknown-chart-key replicaCount");
    expect(all, text).not.toContain("no-milvus");
  }
});

test.each([
  ["Fleet", "helm: { chart: milvus, version: 4.2.58, values: VALUES }"],
  ["Kustomize", "helmCharts: [{ name: milvus, repo: zilliztech, valuesInline: VALUES }]"],
  ["Helmfile", "releases: [{ name: search, chart: milvus/milvus, values: [VALUES] }]"],
  [
    "DevSpace",
    "deployments: { milvus: { helm: { chart: { name: milvus, repo: a }, values: VALUES } } }",
  ],
  [
    "Argo CD, from Git",
    "source: { repoURL: milvus-helm.git, path: charts/milvus, helm: { valuesObject: VALUES } }",
  ],
  ["Ansible", "- kubernetes.core.helm: { chart_ref: zilliztech/milvus, values: VALUES }"],
])("values in a file of %s are checked as a whole", async (_, text) => {
  const all = await found(text.replace("VALUES", "{ standalone: { replicaCount: 2 } }"));
  expect(all).toEqual(
    expect.arrayContaining(["unknown-chart-key replicaCount", "ignored-section standalone"]),
  );
});

const part = "{ standalone: { resources: { limits: { cpu: 1 } }, replicaCount: 2 }, pulsarv3: {} }";

test.each([
  ["Argo CD with files", argo(`valueFiles: [prod.yaml]\n      valuesObject: ${part}`)],
  ["Helmfile with files", `releases: [{ chart: milvus/milvus, values: [prod.yaml, ${part}] }]`],
  ["a chart in a folder", `helm: { chart: { path: ./charts/milvus }, values: ${part} }`],
  ["a chart two levels above", `ingest:\n  milvus: ${part}`],
  ["a ConfigMap", object("ConfigMap search", `data:\n  values.yaml: |\n    ${part}`)],
])(
  "a part of the values gets only the findings that no other part changes: %s",
  async (_, text) => {
    const all = await found(text);
    expect(all.map((one) => one.replace(/(?<=partly-checked).*/, "")).sort()).toEqual([
      "partly-checked",
      "unknown-chart-key replicaCount",
    ]);
  },
);

test.each([
  "spring: { ai: { vectorstore: { milvus: { client: { host: localhost } } } } }",
  "services: { milvus: { image: example/app } }",
  object("Service search", "spec: { selector: { chart: milvus } }"),
  object("ConfigMap search", "data:\n  values.yaml: |\n    replicaCount: 2"),
])("the word milvus alone makes no values: %s", async (text) => {
  expect(await found(text)).toEqual(["no-milvus"]);
});

test.each([
  `helm: { chart: "oci://example.com/milvus", values: ${part} }`,
  "releases: [{ chart: bitnami/milvus, values: [{ proxy: { replicaCount: 2 } }] }]",
  "rootCoord: { replicaCount: 1 }\nqueryNode: { resourcesPreset: small }",
])("another publisher's chart gets one note that says so: %s", async (text) => {
  const all = await check([{ name: "values.yaml", text }]);
  expect(all).toHaveLength(1);
  expect(all[0].message).toMatchSnapshot();
});

test("an object that has its values elsewhere gets a note with the way on", async () => {
  const [note, ...more] = await check([
    { name: "app.yaml", text: argo("valueFiles: [prod.yaml]") },
  ]);
  expect([note.code, more]).toEqual(["partly-checked", []]);
  expect(note.help).toContain("helm get values");
  expect(await found(argo("valuesObject: { proxy: { replicaCount: 2 } }", "bitnami"))).toEqual([
    "partly-checked milvus",
  ]);
});

test("a resource is checked with the Secrets of its folder", async () => {
  const all = await check([
    { name: "secret.yaml", text: object("Secret s3", "stringData: { user: a, password: b }") },
    {
      name: "milvus.yaml",
      text: resource(
        "dependencies: { storage: { external: true, endpoint: s3.example.com:80, secretRef: s3 } }",
      ),
    },
  ]);
  expect(all.map(({ code }) => code)).toContain("missing-value");
  expect(all.map(({ code }) => code)).not.toContain("no-milvus");
});

test("a claim that etcd's chart does not take is no change of data", async () => {
  const before = { name: "values.yaml", text: "image: { all: { tag: v2.6.27 } }\n" };
  const after = { ...before, text: `${before.text}etcd: { persistence: { existingClaim: own } }` };
  const { differences } = await diff([before], [after]);
  expect(differences.map(({ rank }) => rank)).not.toContain("data");
});

test("a key that no program can write does not spoil the one before it", async () => {
  const text = resource('config: { log: { level: debug }, "a b": 1, cluster: 2 }');
  expect((await found(text)).join()).not.toContain("invalid-config");
});

test("only `check` takes a file for values by its name alone", async () => {
  const text = "replicaCount: 3\nconfig: { index: HNSW }\npersistence: { size: 20Gi }\n";
  const finding = "unknown-chart-key replicaCount";
  expect(await found(text, { name: "milvus-values.yaml" })).toContain(finding);
  expect(await found(`# values-milvus.yaml\n${text}`)).toContain(finding);
  expect(await found(text)).toEqual(["no-milvus"]);
  const { program } = await importDeployment([{ name: "milvus-values.yaml", text }], {
    release: "search",
    namespace: "shop",
  });
  expect(program).toBeUndefined();
});

test("with --chart, the image of Milvus is enough, however few keys the chart reads", async () => {
  const keys = Array.from({ length: 12 }, (_, index) => `own${index}: 1`).join("\n");
  const text = `image: { repository: milvusdb/milvus }\n${keys}\n`;
  const all = await check([{ name: "values.yaml", text }], { chart: "5.0.19" });
  expect(all.map(({ code }) => code)).toContain("unknown-chart-key");
  expect(await found(text)).toEqual(["partly-checked milvusdb/milvus"]);
});

test("a workload without a selector is a patch only where Kustomize is used", async () => {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec: { template: { spec: { containers: [{ name: milvus, image: "milvusdb/milvus:v2.6.27" }] } } }
`;
  const codes = async (name, files) => (await found(text, { name, files })).join();
  expect(await codes("milvus.yaml")).toContain("invalid-field spec");
  expect(await codes("milvus.yaml")).toContain("missing-command");
  expect(await codes("milvus.yaml", { "kustomization.yaml": "" })).not.toMatch(/invalid|missing/);
  expect(await codes("overlays/milvus.yaml")).not.toMatch(/invalid|missing/);
});

test.each(["servics", "service", "Services"])(
  "a Compose file that says %s is refused at that key",
  async (key) => {
    const text = `${key}:\n  milvus: { image: "milvusdb/milvus:v2.6.27" }\n`;
    expect(await found(text, { name: "compose.yaml" })).toContain(`unknown-field ${key}`);
    expect(await found(text, { name: "settings.yaml" })).not.toContain(`unknown-field ${key}`);
  },
);

const withImage = resource("components: { image: milvusdb/milvus:v2.6.27 }");
const withoutKind = (text) => text.replace(/^kind: .*\n/m, "");
const namespace = "apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n---\n";

test.each([
  ["apiVersion", withImage.replace("apiV", "apiv"), "Milvus"],
  ["kind", withoutKind(withImage), "milvus.io/v1beta1"],
  ["kind or an image", withoutKind(resource("mode: standalone")), "milvus.io/v1beta1"],
  [
    "kind, after another object",
    namespace + withoutKind(resource("mode: standalone")),
    "milvus.io/v1beta1",
  ],
])("only `check` reads a resource without %s", async (_, text, place) => {
  expect(await found(text)).toContain(`invalid-field ${place}`);
  const { program } = await importDeployment([{ name: "a.yaml", text }], { namespace: "shop" });
  expect(program).toBeUndefined();
});

test.each([
  ["19530", undefined],
  ["29530", "start"],
])("in the host's network, a port with the default %s has the harm %s", async (port, harm) => {
  const lines = ["network_mode: host", `ports: ["\${PORT:-${port}}:19530"]`];
  const all = await check([{ name: "a.yaml", text: yamlOf({ standalone: lines }) }]);
  expect(all.filter(({ code }) => code === "wrong-port").map((one) => one.harm)).toEqual([harm]);
});

test("a key of user.yaml is underlined where it stands, also after a repeated one", async () => {
  const lines = ["", "# 😀", "log:", "  level: warn", "proxy:", "  wrong: 3", "log:", "  other: 1"];
  const text = `extraConfigFiles:\r\n  user.yaml: |+2 # own\r\n${lines.map((one) => `    ${one}\r\n`).join("")}`;
  expect(await found(text)).toEqual(
    expect.arrayContaining([
      "invalid-config wrong",
      "ignored-config-file log",
      "invalid-config other",
    ]),
  );
});

test("a key in the Base64 of a Secret is reported at the name of the file", async () => {
  const encoded = Buffer.from("log:\n  level: warn\n\n\n  wrong: 1\n").toString("base64");
  const text = manifests(
    "/var/lib/milvus }]\n      volumes: [",
    "/var/lib/milvus }, { name: own, mountPath: /milvus/configs/user.yaml, subPath: user.yaml }]\n" +
      "      volumes: [{ name: own, secret: { secretName: own } }, ",
    object("Secret own", `data:\n  user.yaml: |\n    ${encoded}`),
  );
  expect(await found(text)).toContain("invalid-config user.yaml");
});

test("broken YAML in a block of values is an error on its line, unless it is a template", async () => {
  const text = argo("values: |\n        proxy:\n          replicas: 2\n         dataNode: {}");
  const [only, ...more] = await check([{ name: "app.yaml", text }]);
  expect([only.code, only.severity, more]).toEqual(["invalid-yaml", "error", []]);
  expect(text.slice(only.primary.start).trim()).toBe("dataNode: {}");
  expect(await found(text.replace("dataNode: {}", "{{ toYaml .more }}: ["))).toEqual([
    "partly-checked milvus",
  ]);
});

test("each map in a list of Helmfile is checked", async () => {
  const maps = "{ queryNode: { replicaCount: 2 } }, { dataNode: { replicaz: 2 } }";
  expect(await found(`releases: [{ chart: milvus/milvus, values: [${maps}] }]`)).toEqual([
    "partly-checked milvus/milvus",
    "unknown-chart-key replicaCount",
    "unknown-chart-key replicaz",
  ]);
});

const claimTemplate = (enabled) =>
  `volumeMounts: [{ name: cache, mountPath: /cache }], statefulSet: { enabled: ${enabled}, volumeClaimTemplates: [{ metadata: { name: cache } }] }`;

test.each([
  [`queryNode: { ${claimTemplate(true)} }`, []],
  [`queryNode: { ${claimTemplate(false)} }`, ["missing-value"]],
  [`queryNode: { ${claimTemplate(true).replace("cache", "other")} }`, ["missing-value"]],
  ["rollingUpdate: { maxSurge: 1 }, mixCoord: { toolResources: { limits: { cpu: 1 } } }", []],
  ["proxy: { hpa: { maxReplicas: 3 }, serviceIPFamilyPolicy: PreferDualStack }", []],
  ["proxy: { hpa: { minReplicas: 2 } }", ["invalid-field"]],
])("the newer fields of the operator: %s", async (fields, codes) => {
  const text = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop }
spec: { mode: cluster, components: { image: "milvusdb/milvus:v2.6.27", ${fields} }, dependencies: { storage: { inCluster: { values: { image: { repository: pgsty/silo, tag: RELEASE.2026-11-12T00-00-00Z } } } } } }`;
  expect((await check([{ name: "milvus.yaml", text }])).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ["9000-9002", "--console-address :9001", ["exposed-console", "exposed-store"]],
  ["9000-9002", "--console-address :9002", ["exposed-console", "exposed-store"]],
  ["9000-9001", "--console-address :9002", ["exposed-store"]],
  ["9000-9001", "", ["exposed-store"]],
  ["9001", "", []],
])(
  "of MinIO's ports %s with `%s`, only those that it listens on are open",
  async (ports, flag, open) => {
    const minio = [`command: minio server /data ${flag}`, `ports: ["${ports}:${ports}"]`];
    const findings = await check([{ name: "a.yaml", text: yamlOf({ minio }) }]);
    const codes = findings.map(({ code }) => code);
    expect(codes).toContain("wrong-port");
    expect(codes.filter((code) => code.startsWith("exposed-")).sort()).toEqual(open);
  },
);

test.each([
  ["0", "config-value-out-of-range"],
  ["1h", "invalid-config"],
])("an interval of %s, at which Milvus panics, harms the start", async (interval, code) => {
  const text = yamlOf({ standalone: `DATACOORD_GC_INTERVAL: "${interval}"` });
  expect(await check([{ name: "a.yaml", text }])).toMatchObject([{ code, harm: "start" }]);
});
