/** Edits that leave the data where it is, each beside a similar one that may not. */
import { describe } from "vitest";
import { compose, type Edits, expectCases, values } from "./support.ts";

describe("MinIO gains a start script", () => {
  const script = (text: string, folder = "/data"): Edits => ({
    "compose.yaml": [
      "command: minio server /data",
      `entrypoint: [sh, -c, ${JSON.stringify(`${text}\nexec minio server ${folder}\n`)}]`,
    ],
  });
  const login = 'export MINIO_ROOT_PASSWORD="$$(cat /run/secrets/minio)"';

  expectCases({ "compose.yaml": compose }, [
    ["that reads a password", script(login), "passes"],
    [
      "that checks one",
      script('if [ -z "$$P" ]; then echo "set P; then start" >&2; exit 1; fi'),
      "passes",
    ],
    ["with cases", script('case "$$P" in\n  ""|minioadmin) exit 1 ;;\nesac'), "passes"],
    [
      "that makes a bucket",
      script("(until mc ready local; do sleep 1; done; mc mb local/b) &"),
      "passes",
    ],
    ["with another folder", script(login, "/data/new"), "moved-volume"],
    ["with a computed folder", script("d=new", "/data/$$d"), "unknown-data"],
    ["that deletes", script("rm -rf /data/*"), "unknown-data"],
    ["that deletes in a substitution", script('a="$$(rm -r /data/b)"'), "unknown-data"],
    ["that writes", script("echo >/data/.minio.sys/format.json"), "unknown-data"],
    ["that sets the drives", script("export MINIO_VOLUMES=/other"), "unknown-data"],
  ]);
});

describe("a chart makes the Application of Argo CD", () => {
  const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: milvus
spec:
  destination:
    namespace: {{ .Values.namespace }}
  sources:
    - repoURL: https://zilliztech.github.io/milvus-helm
      chart: milvus
      targetRevision: {{ .Values.chart }}
      helm:
        valueFiles: [$values/milvus/values.yaml]
    - repoURL: https://git.example.com/shop
      targetRevision: {{ .Values.branch }}
      ref: values
`;
  const files = {
    "apps/Chart.yaml": "{ apiVersion: v2, name: apps, version: 1.0.0 }",
    "apps/values.yaml": "branch: master\nchart: 4.2.58\nnamespace: search\n",
    "apps/templates/milvus.yaml": application,
    "milvus/values.yaml": values,
  };

  expectCases(files, [
    ["another branch", { "apps/values.yaml": ["master", "main"] }, "named"],
    ["another chart", { "apps/values.yaml": ["4.2.58", "5.0.19"] }, "chart"],
    ["another namespace", { "apps/values.yaml": ["search", "other"] }, "namespace"],
  ]);
});
