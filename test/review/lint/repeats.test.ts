/** What `check` says once, although several files have it. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";

const open = yamlOf({ standalone: "ports: [9091:9091]" });
const files = Object.fromEntries(["a", "b", "c"].map((name) => [`${name}/compose.yaml`, open]));

test("a finding of several files is shown once, with its other places", async () => {
  const { errors } = await milvusc(["check", "."], { files });
  expect(errors.match(/\[exposed-metrics\]/g)).toHaveLength(1);
  expect(errors).toMatch(
    /a\/compose\.yaml:(\d+:\d+)\n[^=]*= also: b\/compose\.yaml:\1\n +c\/compose\.yaml:\1\n/,
  );
  expect(errors).toContain("3 warnings");
});

test.each(["json", "sarif"])("%s has each of them", async (format) => {
  const { output } = await milvusc(["check", ".", "--format", format], { files });
  const report = JSON.parse(output);
  const codes =
    format === "json"
      ? report.diagnostics.map(({ code }) => code)
      : report.runs[0].results.map(({ ruleId }) => ruleId);
  expect(codes.filter((code) => code === "exposed-metrics")).toHaveLength(3);
});

test("another chart gets one note for its values and templates, and its subchart one", async () => {
  const values =
    "image: { repository: milvusdb/milvus, tag: v2.5.27 }\nqueryNode: { replicaCount: 2 }\nauth: {}\n";
  const template =
    'kind: Deployment\nspec:\n  {{- include "pods" . }}\n  image: milvusdb/milvus:{{ .Values.tag }}\n';
  const chart = {
    "own/Chart.yaml": "name: vectors\n",
    "own/values.yaml": values.replace("milvusdb", "bitnami"),
    "own/templates/proxy/deployment.yaml": template,
    "own/templates/query/deployment.yaml": template,
    "own/charts/extra/Chart.yaml": "name: extra\n",
    "own/charts/extra/templates/deployment.yaml": template,
  };
  const { errors, exit } = await milvusc(["check", "."], { files: chart });
  expect(errors.match(/^note\[.*/gm)).toMatchSnapshot();
  const verbose = await milvusc(["check", ".", "--verbose"], { files: chart });
  expect(verbose.errors).toContain("helm template own | milvusc check -");
  expect(exit).toBe(0);
});

test("an Ingress in a file beside the values is checked with them", async () => {
  const { errors } = await milvusc(["check", "."], {
    files: {
      "values.yaml": "image: { all: { tag: v2.6.27 } }\n",
      "web.yaml":
        "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: web\nspec:\n  defaultBackend:\n" +
        "    service:\n      name: shop-milvus\n      port: { name: metrics }\n",
    },
  });
  expect(errors).toMatch(/\[exposed-metrics\].*"proxy".* Ingress web/);
});
