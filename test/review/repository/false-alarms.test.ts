/** Edits that leave the data where it is, each beside a similar one that may not. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compose, diffOf, type Edits, expectCases, resource, values } from "./support.ts";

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
    ["that uploads", script("/usr/bin/mc cp --recursive /icons/ local/$$BUCKET/icons/"), "passes"],
    ["that copies into the data folder", script("mc cp --recursive /old/ /data/"), "unchecked"],
    ["with another folder", script(login, "/data/new"), "moved-volume"],
    ["with a computed folder", script("d=new", "/data/$$d"), "unchecked"],
    ["that deletes", script("rm -rf /data/*"), "unchecked"],
    ["that deletes in a substitution", script('a="$$(rm -r /data/b)"'), "unchecked"],
    ["that writes", script("echo >/data/.minio.sys/format.json"), "unchecked"],
    ["that sets the drives", script("export MINIO_VOLUMES=/other"), "unchecked"],
  ]);
});

describe("MinIO's script is in a file, next to a folder of pictures", () => {
  const start = "mc cp --recursive /icons/ local/icons/ &\nexec minio server /data\n";
  const withMounts = (command: string, mounts: string) =>
    compose.replace("command: minio server /data", command).replace('"./minio:/data"', mounts);
  const mounts = '"./minio:/data", "./icons:/icons"';
  const inline = (text: string, own = mounts): Edits => ({
    "compose.yaml": withMounts(`entrypoint: [sh, -c, ${JSON.stringify(text)}]`, own),
    "start.sh": null,
  });
  const files = {
    "compose.yaml": withMounts("entrypoint: [sh, /start.sh]", `${mounts}, "./start.sh:/start.sh"`),
    "start.sh": start,
  };

  expectCases(files, [
    ["the script moves into the command", inline(start), "passes"],
    ["and gets another folder", inline(start.replace("/data", "/icons")), "unchecked"],
    ["and the data moves", inline(start, mounts.replace("./minio", "./new")), "moved-volume"],
    ["the pictures move", { "compose.yaml": ["./icons:", "./art:"] }, "passes"],
    ["the data moves", { "compose.yaml": ["./minio:", "./new:"] }, "moved-volume"],
  ]);
});

describe("the image of Milvus comes from a required variable, and its command from a script", () => {
  const service = compose.replace(/milvusdb\/milvus:[\w.]+/, '"$${MILVUS_IMAGE:?set it}"');
  const files = {
    "compose.yaml": service.replace(
      "command: [milvus, run, standalone]",
      "entrypoint: [sh, /start.sh]",
    ),
  };

  test("it is still found", async () => {
    expect(files["compose.yaml"]).not.toMatch(/milvus, run|milvusdb/);
    const { changes } = await diffOf(files, { "compose.yaml": ["./etcd:", "./new:"] });
    expect(changes).not.toEqual([]);
    expect(changes.map(({ code }) => code)).not.toContain("deleted-deployment");
  });
});

describe("Milvus has a start script", () => {
  const [data, script] = ['"./milvus:/var/lib/milvus"', '"./start.sh:/start.sh"'];
  const files = {
    "compose.yaml": compose
      .replace("command: [milvus, run, standalone]", "entrypoint: [/tini, --, sh, /start.sh]")
      .replace(data, `${data}, ${script}`),
    "start.sh": "./prepare\nexec milvus run standalone\n",
  };
  const edit = (from: string, to: string): Edits => ({ "compose.yaml": [from, to] });

  expectCases(files, [
    ["its mounts change places", edit(`${data}, ${script}`, `${script}, ${data}`), "passes"],
    ["it loses its init process", edit("/tini, --, ", ""), "passes"],
    ["its script gets an argument", edit("/start.sh]", "/start.sh, new]"), "unchecked"],
  ]);
});

describe("etcd has a script that can't be read, and the env_file is missing", () => {
  const start = "mc mb local/icons &\nexec minio server /data\n";
  const files = {
    "compose.yaml": compose
      .replace(
        "command: etcd --data-dir /etcd",
        'command: [sh, -c, "/setup.sh; etcd --data-dir /etcd"]',
      )
      .replace("command: minio server /data", "entrypoint: [sh, /start.sh]")
      .replace('"./minio:/data"', '$&, "./start.sh:/start.sh"')
      .replace("mem_limit", "env_file: missing.env\n    $&"),
    "start.sh": start,
  };
  const inline = (text: string): Edits => ({
    "compose.yaml": files["compose.yaml"]
      .replace("[sh, /start.sh]", `[sh, -c, ${JSON.stringify(text)}]`)
      .replace(', "./start.sh:/start.sh"', ""),
    "start.sh": null,
  });

  expectCases(files, [
    [
      "MinIO's script file gets a harmless line",
      { "start.sh": ["mc mb", "sleep 1; mc mb"] },
      "passes",
    ],
    ["its script moves into the command", inline(start), "passes"],
    ["and gets another folder", inline(start.replace("/data", "/data/new")), "unchecked"],
    ["its file gets another folder", { "start.sh": ["/data", "/data/new"] }, "unchecked"],
    [
      "etcd gets a variable",
      { "compose.yaml": ["  etcd:\n", "  etcd:\n    environment: {DIR: new}\n"] },
      "unchecked",
    ],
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
    ["another branch", { "apps/values.yaml": ["master", "main"] }, "unchecked"],
    ["another chart", { "apps/values.yaml": ["4.2.58", "5.0.19"] }, "unchecked"],
    ["another namespace", { "apps/values.yaml": ["search", "other"] }, "unchecked"],
  ]);
});

describe("Milvus is built from one stage of a Dockerfile", () => {
  const files = {
    "compose.yaml": compose.replace(
      "image: milvusdb/milvus:v2.6.27",
      "build: {context: ., target: milvus}",
    ),
    Dockerfile: `ARG PYTHON=3.12
ARG MILVUS=v2.6.27
FROM alpine AS settings
COPY user.yaml /
FROM milvusdb/milvus:\${MILVUS} AS milvus
COPY --from=settings /user.yaml /milvus/configs/
FROM python:\${PYTHON} AS web
COPY . /app
`,
    "user.yaml": "minio: {bucketName: photos}\n",
    "web.yaml": "workers: 2\n",
  };

  expectCases(files, [
    ["a file of another stage", { "web.yaml": ["2", "4"] }, "passes"],
    ["another stage", { Dockerfile: ["/app", "/srv"] }, "passes"],
    ["its argument", { Dockerfile: ["3.12", "3.13"] }, "passes"],
    ["a file of a stage that it copies from", { "user.yaml": ["photos", "other"] }, "unchecked"],
    ["its own argument", { Dockerfile: ["v2.6.27", "v3.0.6"] }, "unchecked"],
    ["the target", { "compose.yaml": ["target: milvus", "target: settings"] }, "unchecked"],
  ]);
});

describe("MinIO has a start script, and the project's env_file", () => {
  const filesWith = (script: string) => ({
    "compose.yaml": compose.replace(
      "command: minio server /data",
      `env_file: all.env\n    entrypoint: [sh, -c, "${script}; exec minio server /data/$$FOLDER"]`,
    ),
    "all.env": "APP_VERSION=1\nFOLDER=a\nMINIO_VOLUMES=/data\n",
  });
  const edit = (from: string, to: string): Edits => ({ "all.env": [from, to] });

  expectCases(filesWith("mc cp /logo.png local/pictures"), [
    ["a variable that nothing names", edit("=1", "=2"), "passes"],
    ["one that the script names", edit("=a", "=b"), "unchecked"],
    ["one of MinIO", edit("=/data", "=/other"), "unchecked"],
  ]);
  expectCases(filesWith(". /setup.sh"), [
    ["any variable, if the script runs another one", edit("=1", "=2"), "unchecked"],
  ]);
});

describe("Argo CD deploys a folder of manifests", () => {
  const manifests = readFileSync("fixtures/hand-written/manifests-careful/manifests.yaml", "utf8");
  const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: search, namespace: gitops}
spec:
  destination: {namespace: search}
  source: {repoURL: "https://git.example.com/shop", path: search}
`;
  const intoChart = (text: string): Edits => ({
    "search/all.yaml": null,
    "search/templates/all.yaml": text,
    "search/Chart.yaml": "apiVersion: v2\nname: search\nversion: 0.1.0\n",
  });
  const move: Edits = { "application.yaml": ["gitops", "argocd"] };

  expectCases({ "application.yaml": application, "search/all.yaml": manifests }, [
    ["that move into a chart", intoChart(manifests), "passes"],
    [
      "that move into a chart, with other claims",
      intoChart(manifests.replace(/(?<=claimName: )/g, "new-")),
      "moved-volume",
    ],
    ["and its Application moves", move, "passes"],
  ]);

  const cascading = application.replace(
    "gitops",
    "gitops, finalizers: [resources-finalizer.argocd.argoproj.io]",
  );
  expectCases({ "application.yaml": cascading, "search/all.yaml": manifests }, [
    ["and an Application that deletes its objects moves", move, "unchecked"],
  ]);
});

describe("a platform's template has the operator's resource", () => {
  const template = `apiVersion: platform.example.com/v1
kind: ResourceType
metadata: {name: vectors}
spec:
  template:
${resource.replace(/^(?=.)/gm, "    ")}    status: {}
`.replace("components: {", "$&resources: {limits: {memory: 8Gi}}, ");

  expectCases({ "platform.yaml": template }, [
    ["more memory", { "platform.yaml": ["8Gi", "16Gi"] }, "unchecked"],
    ["another bucket", { "platform.yaml": ["photos", "other"] }, "unchecked"],
  ]);
});

test.each([
  ["nightly-20240801", "2.4-20240901-abcdef12"],
  ["2.4-20240901-abcdef12", "nightly-20241001"],
])("the development tag %s becomes %s, and Pulsar stays as it is", async (from, to) => {
  const text = `image: {all: {tag: ${from}}}\ncluster: {enabled: false}\npulsar: {enabled: false}\n`;
  const { json } = await diffOf(
    { "milvus/values.yaml": text },
    { "milvus/values.yaml": [from, to] },
  );
  expect(json).toContain("standalone");
  expect(json).not.toContain("pulsar");
});

test.each(["constructor", "toString", "__proto__"])("a key can be named %s", async (key) => {
  const text = `${values}labels: {team: search}\n`;
  const edits: Edits = {
    "milvus/values.yaml": `${text.replace("search", `search, ${key}: a`)}${key}: {a: b}\n`,
  };
  expect((await diffOf({ "milvus/values.yaml": text }, edits)).exit).toBe(0);
});

describe("a folder has the values of several charts", () => {
  const files = {
    "hack/milvus_values.yaml": values,
    "hack/kong_values.yaml": "proxy: {enabled: true, http: {hostPort: 80}}\n",
    "hack/prod.yaml": "minio: {bucketName: photos}\n",
    "image/Containerfile": "FROM milvusdb/milvus:v2.6.27\n",
  };

  expectCases(files, [
    ["those of another chart go", { "hack/kong_values.yaml": null }, "passes"],
    ["further ones for Milvus change", { "hack/prod.yaml": ["photos", "other"] }, "unchecked"],
    ["a Dockerfile that nothing builds goes", { "image/Containerfile": null }, "passes"],
  ]);
});
