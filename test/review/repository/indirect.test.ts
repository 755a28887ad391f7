/** Edits that reach Milvus through something that does not name it, each beside one that does not reach it. */
import { describe, expect, test } from "vitest";
import { warningsIn } from "../lines.ts";
import { argo, chart, flux, workload } from "./own-chart.ts";
import { diffOf, expectCases, release, resource, values } from "./support.ts";

const object = (kind, name, rest) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`;
const indented = (text, width) => text.replace(/^(?=.)/gm, " ".repeat(width));

describe("Flux", () => {
  const from = "postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}";
  const files = {
    "db/release.yaml": release(
      "",
      values.replace("standalone", `standalone, bucketName: "\${BUCKET:=a}"`),
    ),
    "other/milvus.yaml": resource,
    "eu/db.yaml": flux("db", from),
    "eu/sync.yaml": flux("eu"),
    "us/sync.yaml": flux("us"),
    "eu/settings.yaml": object("ConfigMap", "settings", "data: {BUCKET: photos, COLOR: red}"),
    "eu/charts.yaml": object(
      "HelmRepository",
      "zilliztech",
      "spec: {interval: 1h, url: https://milvus-io.github.io/milvus-helm}",
    ),
  };
  expectCases(files, [
    ["no more variables", { "eu/db.yaml": [from, ""] }, "unchecked"],
    ["other variables", { "eu/db.yaml": ["settings", "more"] }, "unchecked"],
    [
      "another cluster",
      { "eu/db.yaml": null, "us/db.yaml": files["eu/db.yaml"] },
      "deleted-deployment",
    ],
    ["another file", { "eu/db.yaml": null, "eu/milvus.yaml": files["eu/db.yaml"] }, "unchecked"],
    ["another publisher", { "eu/charts.yaml": ["milvus-io", "bitnami"] }, "unchecked"],
    ["the chart's new address", { "eu/charts.yaml": ["milvus-io", "zilliztech"] }, "unchecked"],
    ["Milvus is ignored", { ".sourceignore": "db/\n" }, "unchecked"],
    ["notes are ignored", { ".sourceignore": "*.md\n" }, "unchecked"],
    ["source code", { "main.py": "print(1)\n" }, "silent"],
    [
      "a new exclude",
      { ".milvusc.yaml": "exclude: [eu/]", "eu/settings.yaml": ["photos", "b"] },
      "unchecked",
    ],
  ]);
  const patch = `patches: [{target: {kind: Kustomization, labelSelector: "plain notin (true)"}, patch: "spec: {${from}}"}]`;
  expectCases({ ...files, "eu/db.yaml": flux("db"), "eu/sync.yaml": flux("eu", patch) }, [
    ["a variable from a parent's patch", { "eu/settings.yaml": ["photos", "b"] }, "unchecked"],
    ["another variable from there", { "eu/settings.yaml": ["red", "blue"] }, "unchecked"],
    [
      "a label that evades the patch",
      { "eu/db.yaml": ["sync,", 'sync, labels: {plain: "true"},'] },
      "unchecked",
    ],
  ]);
});

const application = argo("db").replace(
  "{name: db}",
  '{name: db, annotations: {argocd.argoproj.io/sync-options: "Prune=false"}}',
);
const set = `apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nspec:\n  generators: [{list: {elements: [{a: b}]}}]\n  syncPolicy: {applicationsSync: create-only}\n  template:\n${indented(argo("db"), 4)}`;

test.each([
  [release(), "interval: 10m", "upgrade: {remediation: {retries: 3}}"],
  [release(), "search}", "search, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}"],
  [application, "Prune=false", ""],
  [
    application,
    "spec:",
    "spec:\n  syncPolicy: {managedNamespaceMetadata: {annotations: {argocd.argoproj.io/tracking-id: a}}}",
  ],
  [set, "create-only", "sync"],
])("a field of a tool that is not harmless (%#)", async (text, from, to) => {
  const edited = await diffOf(
    { "app.yaml": text, "db/milvus.yaml": resource },
    { "app.yaml": [from, to] },
  );
  expect([
    ...JSON.parse(edited.json)
      .differences.flatMap(({ changes, unchecked = [] }) => [...changes, ...unchecked])
      .map(({ message }) => message),
    ...warningsIn(edited.text),
  ]).toMatchSnapshot();
});

describe("the file of a release", () => {
  expectCases(
    { "db.yaml": `${release()}---\n${object("StorageClass", "a", "parameters: {share: one}")}` },
    [
      ["has another object that changes", { "db.yaml": ["share: one", "share: two"] }, "counted"],
      ["has a harmless edit of the release", { "db.yaml": ["10m", "5m"] }, "silent"],
    ],
  );
});

describe("an overlay", () => {
  const [overlay, digest] = ["prod/kustomization.yaml", `@sha256:${"a".repeat(64)}`];
  expectCases(
    {
      "base/db.yaml": `${workload}          hostPath: {path: /srv/milvus}\n`,
      "base/kustomization.yaml": "resources: [db.yaml]\n",
      "shared/settings.yaml": object(
        "ConfigMap",
        "settings",
        "data: {service: /srv/a, color: red}",
      ),
      "shared/kustomization.yaml": "resources: [settings.yaml]\n",
      [overlay]: `resources: [../base, ../shared]
images: [{name: milvusdb/milvus, newTag: "v2.6.26${digest}"}]
patches: [{target: {kind: Deployment}, patch: "[{op: add, path: /spec/template/spec/nodeSelector/disk, value: ssd}]"}]
replacements:
  - source: {kind: ConfigMap, name: settings, fieldPath: data.service}
    targets: [{select: {kind: Deployment}, fieldPaths: [spec.template.spec.volumes.0.hostPath.path]}]
`,
    },
    [
      ["a copied value", { "shared/settings.yaml": ["/srv/a", "/srv/b"] }, "unchecked"],
      ["a value beside it", { "shared/settings.yaml": ["red", "blue"] }, "unchecked"],
      ["a later patch with its digest", { [overlay]: ["26@sha256:a", "27@sha256:b"] }, "unchecked"],
      ["an earlier patch", { [overlay]: ["26@sha256:a", "25@sha256:b"] }, "unchecked"],
      ["another node", { "base/db.yaml": ["node-a", "node-b"] }, "moved-volume"],
      ["another node in a patch", { [overlay]: ["ssd", "nvme"] }, "unchecked"],
    ],
  );
});

describe("the operator's resource", () => {
  const storage = "  dependencies: {storage: {external: true, endpoint: 's3:9000'}}\n";
  expectCases(
    {
      "db.yaml":
        resource.replace("config: {", "config: {common: {entityExpiration: 600}, ") + storage,
      "s3.yaml": object("Service", "s3", "spec: {type: ExternalName, externalName: nas-a}"),
      "mail.yaml": object("Service", "mail", "spec: {type: ExternalName, externalName: nas-a}"),
    },
    [
      ["the store's alias", { "s3.yaml": ["nas-a", "nas-b"] }, "unchecked"],
      ["another alias", { "mail.yaml": ["nas-a", "nas-b"] }, "counted"],
      ["rows expire sooner", { "db.yaml": ["600", "60"] }, "expired-rows"],
      ["rows expire later", { "db.yaml": ["600", "6000"] }, "passes"],
      ["rows never expire", { "db.yaml": ["600", "-1"] }, "passes"],
    ],
  );
});

describe("a chart above", () => {
  expectCases(
    {
      "boot/Chart.yaml": "name: boot\n",
      "boot/values.yaml": "metrics: true\nweb: true\n",
      "boot/templates/db.yaml": `{{- if .Values.metrics }}\n${argo("db")}{{- end }}\n`,
      "root.yaml": argo("boot", "helm: {valuesObject: {web: false}}"),
      "db/milvus.yaml": resource,
      "shop/Chart.yaml":
        "name: shop\ndependencies: [{name: ingest, condition: ingest.enabled}, {name: redis}]\n",
      "shop/values.yaml": `ingest:\n  enabled: true\n  workers: 2\n  milvus:\n${indented(values, 4)}`,
    },
    [
      ["turns the Application off", { "boot/values.yaml": ["true", "false"] }, "unchecked"],
      ["is told to turn it off", { "root.yaml": ["web", "metrics"] }, "unchecked"],
      ["turns another off", { "boot/values.yaml": ["web: true", "web: false"] }, "counted"],
      ["drops the chart in between", { "shop/Chart.yaml": "name: shop\n" }, "unchecked"],
      ["turns that chart off", { "shop/values.yaml": ["true", "false"] }, "unchecked"],
      ["scales that chart", { "shop/values.yaml": ["workers: 2", "workers: 3"] }, "passes"],
      ["drops another chart", { "shop/Chart.yaml": [", {name: redis}", ""] }, "passes"],
    ],
  );
});

describe("a template of a chart", () => {
  const path = "chart/templates/db.yaml";
  const annotations =
    "  {{- with .Values.notes }}\n  annotations:\n    team: a\n    {{- toYaml . | nindent 4 }}\n  {{- end }}\nspec:";
  const probe =
    "{{- if .Values.check }}\n          livenessProbe:\n            httpGet: {path: /healthz}\n          {{- end }}\n          env:";
  expectCases(chart, [
    ["gets annotations", { [path]: ["spec:", annotations] }, "unchecked"],
    ["gets a probe", { [path]: ["env:", probe] }, "unchecked"],
    ["gets another condition", { [path]: ["if .Values", "if not .Values"] }, "unchecked"],
    ["is ignored", { "chart/.helmignore": "db.yaml\n" }, "unchecked"],
    ["is renamed", { [path]: null, "chart/templates/milvus.yaml": chart[path] }, "unchecked"],
  ]);

  expectCases({ ...chart, [path]: `{{- define "a" }}b{{ end }}\n${chart[path]}` }, [
    ["also defines a helper", { "chart/values.yaml": ["vectors", "search"] }, "unchecked"],
  ]);

  test("is no deployment by itself", async () => {
    const { text } = await diffOf(
      { "db/milvus.yaml": resource },
      { ...chart, "chart/templates/more.yaml": chart[path] },
    );
    expect(text).toMatchSnapshot();
  });
});

describe("a module of Terraform", () => {
  const call = 'module "db" {\n  source = "../db"\n  bucket = module.s3.id\n}\n';
  const store =
    'module "s3" {\n  source = "acme/s3/aws"\n  name = "photos"\n  tags = { team = "a" }\n}\n';
  const installed =
    'resource "helm_release" "a" {\n  chart = "milvus"\n  values = [yamlencode({ externalS3 = { cloudProvider = "azure", accessKey = "one", bucketName = var.bucket } })]\n}\n';
  expectCases({ "db/main.tf": installed, "prod/main.tf": call + store, "test/main.tf": call }, [
    ["is no longer called", { "prod/main.tf": store }, "unchecked"],
    ["is renamed", { "prod/main.tf": ['"db"', '"search"'] }, "unchecked"],
    [
      "is moved",
      {
        "prod/main.tf": [
          'module "db"',
          'moved {\n  from = module.db\n  to = module.search\n}\nmodule "search"',
        ],
      },
      "unchecked",
    ],
    ["is turned off", { "prod/main.tf": ["  bucket", "  count = 0\n  bucket"] }, "unchecked"],
    ["is called once more", { "dev/main.tf": call }, "unchecked"],
    ["gets another bucket from a module", { "prod/main.tf": ["photos", "images"] }, "unchecked"],
    ["keeps the bucket with other tags", { "prod/main.tf": ['"a"', '"b"'] }, "unchecked"],
    ["gets another account", { "db/main.tf": ["one", "two"] }, "unchecked"],
  ]);
});

describe("a deployment is still in the files", () => {
  const pod = object(
    "Pod",
    "db, ownerReferences: [{name: db-1}]",
    "spec: {containers: [{name: a, image: milvusdb/milvus:v2.6.27}]}",
  );
  expectCases({ "pod.yaml": pod }, [
    ["a Pod gets a Service", { "service.yaml": object("Service", "milvus", "") }, "passes"],
  ]);
  const mounting = `${workload.replace("Mounts: [", "Mounts: [{name: own, mountPath: /milvus/configs/user.yaml, subPath: values.yaml}, ")}          persistentVolumeClaim: {claimName: a}\n        - {name: own, configMap: {name: milvus}}\n`;
  const renamed = ["values.yaml", "user.yaml"];
  expectCases(
    {
      "db.yaml": mounting,
      "map.yaml": object("ConfigMap", "milvus", `data:\n  values.yaml: |\n${indented(values, 4)}`),
    },
    [["a key is renamed with its subPath", { "db.yaml": renamed, "map.yaml": renamed }, "passes"]],
  );
  const parent = "name: shop\ndependencies: [{name: milvus, version: 5.0.19}]\n";
  const section = `milvus:\n${indented(values, 2)}`;
  const moved = {
    "Chart.yaml": "name: shop\ndependencies: [{name: db}]\n",
    "values.yaml": "web: 1\n",
    "charts/db/Chart.yaml": parent.replace("shop", "db"),
  };
  expectCases({ "Chart.yaml": parent, "values.yaml": `web: 1\n${section}` }, [
    ["values move into a subchart", { ...moved, "charts/db/values.yaml": section }, "unchecked"],
    [
      "they move and change",
      { ...moved, "charts/db/values.yaml": section.replace("Count: 1", "Count: 3") },
      "moved-metadata",
    ],
  ]);
});
