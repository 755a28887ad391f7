/** What `diff` fails, only names, and only notes, in hand-written files that it can't fully compare. */
import { describe, expect, test } from "vitest";
import { fillTemplate } from "../../../src/review/repository/render/go-template.ts";
import { flux } from "./own-chart.ts";
import { compose, diffOf, expectCases, reachesHooks, resource, values } from "./support.ts";

const terraform = `resource "helm_release" "db" {
  chart  = "milvus"
  values = [file("values.yaml")]
}
`;
const other = { "other/compose.yaml": compose.replace("name: shop", "name: other") };

describe("a deleted file", () => {
  expectCases(
    { ...other, "compose.yaml": compose, "db/values.yaml": values, "k/m.yaml": resource },
    [
      ["a Compose file", { "compose.yaml": null }, "deleted"],
      ["plain values", { "db/values.yaml": null }, "deleted"],
      ["a manifest", { "k/m.yaml": null }, "deleted-deployment"],
    ],
  );
  expectCases({ ...other, "db/values.yaml": values, "db/main.tf": terraform }, [
    ["values with Terraform", { "db/values.yaml": null, "db/main.tf": null }, "deleted-deployment"],
    ["the block that installs values", { "db/main.tf": null }, "deleted-deployment"],
  ]);
});

describe("a namespace in Flux", () => {
  const files = { "db/milvus.yaml": resource, "sync/db.yaml": flux("db", "targetNamespace: a") };
  const edit = { "sync/db.yaml": flux("db", "targetNamespace: b") };
  expectCases(files, [
    ["changes", edit, "renamed-cluster"],
    ["is removed", { "sync/db.yaml": flux("db") }, "unchecked"],
    ["becomes a variable", { "sync/db.yaml": flux("db", "targetNamespace: $SPACE") }, "unchecked"],
  ]);
  expectCases({ ...files, "sync/kustomization.yaml": "resources: []\n" }, [
    ["changes in an object that nothing lists", edit, "unchecked"],
  ]);
});

describe("Milvus is built from a Dockerfile", () => {
  const built = compose.replace("image: milvusdb/milvus:v2.6.27", "build: .");
  expectCases({ "compose.yaml": built, Dockerfile: "FROM milvusdb/milvus:v2.6.27\n" }, [
    ["MinIO gets another folder", { "compose.yaml": ["./minio:", "./new:"] }, "moved-volume"],
    [
      "its mount misses the data",
      { "compose.yaml": ["minio:/data", "minio:/mnt"] },
      "moved-objects",
    ],
  ]);
});

test("JSON has an unchecked change apart from the others, and it doesn't count for the rank", async () => {
  const files = { "values.yaml": values, "main.tf": terraform };
  const { json, text } = await diffOf(files, { "main.tf": ["  values", "  count = 0\n  values"] });
  expect(JSON.parse(json).differences).toMatchObject([
    { rank: "nothing", changes: [], unchecked: [{ code: "unexplained-change" }] },
  ]);
  expect(text).toBe(
    "not checked: new/values.yaml: new/main.tf changed, but milvusc doesn't evaluate Terraform\n" +
      "result: no change found; 1 deployment not checked\n",
  );
});

test.each([
  ["{{ .Values.s3.bucket | quote }}", '"photos"'],
  ['{{ .Values | get "s3.root" "files" }}', "files"],
  ['{{ if eq (.Values.s3.bucket | default "a") "b" }}x{{ else }}y{{ end }}', "y"],
  [
    "a:\n  {{- with .Values.s3 }}{{ toYaml . | nindent 2 }}{{ end -}}\n",
    'a:\n  "bucket": "photos"',
  ],
  ["{{ .Values.missing }}", undefined],
  ['{{ exec "id" }}', undefined],
  ["{{ range .Values }}a{{ end }}", undefined],
  ["{{ if .Values }}", undefined],
])("the helmfile template %j gives %j", (template, text) => {
  expect(fillTemplate(template, { Values: { s3: { bucket: "photos" } } })).toBe(text);
});

test.each([
  ["README.md", "Milvus runs here."],
  ["web/app.py", "import pymilvus"],
  ["web/package.json", '{ "version": "1.0.0" }'],
  ["web/Dockerfile", "FROM python:3.15"],
  ["apps/web/deployment.yaml", "kind: Deployment\nmetadata:\n  name: web"],
  ["apps/web/kustomization.yaml", "resources: [deployment.yaml]"],
])("the hooks skip a change to %s", (path, text) => {
  const files = {
    "compose.yaml": compose,
    "apps/kustomization.yaml": "resources: [db, web]",
    "apps/db/kustomization.yaml": "resources: [search.yaml]",
    "apps/db/search.yaml": resource,
    [path]: text,
  };
  expect(reachesHooks(files, { ...files, [path]: `${text}\n` })).toBe(false);
});
