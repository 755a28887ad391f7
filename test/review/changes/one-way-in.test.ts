/** Whatever `check` reads, `diff` reads too, and `import` reads it or says what to pass. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { listFiles } from "../../support/fixture.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn, handWritten } from "./support.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");

function fixture(folder: string): Record<string, string> {
  const paths = listFiles(join(fixtures, folder)).filter((path) => !/^expected|\.mvs$/.test(path));
  return Object.fromEntries(
    paths.map((path) => [path, readFileSync(join(fixtures, folder, path), "utf8")]),
  );
}

const values = "{ image: { all: { tag: v2.6.27 } }, queryNode: { replicas: 2 } }";
const repo = "https://zilliztech.github.io/milvus-helm";
const object = (kind: string, body: string) =>
  `apiVersion: example.com/v1\nkind: ${kind}\nmetadata: { name: milvus, namespace: a }\n${body}\n`;
const flux = (more: string) =>
  object(
    "HelmRelease",
    `spec:\n  chart: { spec: { chart: milvus, sourceRef: { name: z } } }\n  ${more}`,
  );
const argo = (helm: string) =>
  `{ repoURL: "${repo}", chart: milvus, targetRevision: 5.0.19, helm: ${helm} }`;
const parent = `apiVersion: v2\nname: app\ndependencies: [{ name: milvus, version: 5.0.19, repository: "${repo}" }]`;
const resource = (name: string, tag: string) =>
  `apiVersion: milvus.io/v1beta1\nkind: Milvus\nmetadata: { name: ${name} }\nspec: { components: { image: "milvusdb/milvus:${tag}" } }\n`;

/** The ways to keep a deployment that the fixtures lack. */
const forms: Record<string, Record<string, string>> = {
  "Flux with valuesFrom": {
    "m.yaml": flux(`valuesFrom: [{ kind: Secret, name: s }]\n  values: ${values}`),
  },
  "Flux with chartRef": {
    "m.yaml": object(
      "HelmRelease",
      `spec:\n  chartRef: { kind: OCIRepository, name: milvus }\n  values: ${values}`,
    ),
  },
  "a patch of a HelmRelease": { "m.yaml": object("HelmRelease", `spec:\n  values: ${values}`) },
  "a ConfigMap of values": {
    "m.yaml": object("ConfigMap", `data:\n  values.yaml: |\n    ${values}`),
  },
  "Argo CD with a file of values": {
    "app.yaml": object(
      "Application",
      `spec:\n  sources: [${argo("{ valueFiles: [$values/v.yaml] }")}]`,
    ),
    "v.yaml": "image:\n  all: { tag: v2.6.27 }\nqueryNode: { replicas: 2 }\n",
  },
  ApplicationSet: {
    "m.yaml": object(
      "ApplicationSet",
      `spec:\n  template:\n    spec:\n      source: ${argo(`{ valuesObject: ${values} }`)}`,
    ),
  },
  k3s: {
    "m.yaml": object(
      "HelmChart",
      `spec:\n  repo: ${repo}\n  chart: milvus\n  valuesContent: |\n    ${values}`,
    ),
  },
  Fleet: { "fleet.yaml": `helm:\n  repo: ${repo}\n  chart: milvus\n  values: ${values}\n` },
  Helmfile: {
    "helmfile.yaml": `releases:\n  - name: m\n    chart: milvus/milvus\n    values: [{ log: { level: info } }, ${values}]\n`,
  },
  Kustomize: {
    "kustomization.yaml": `helmCharts:\n  - name: milvus\n    repo: ${repo}\n    valuesInline: ${values}\n`,
  },
  Ansible: {
    "play.yaml": `- tasks:\n    - kubernetes.core.helm:\n        name: m\n        chart_ref: milvus/milvus\n        values: ${values}\n`,
  },
  "a chart two levels above": { "values.yaml": `ingest:\n  milvus: ${values}\n` },
  "values in a subfolder of a parent chart": {
    "Chart.yaml": parent,
    "values.yaml": "milvus:\n  cluster: { enabled: false }\n  pulsarv3: { enabled: false }\n",
    "sizes/values-big.yaml": `milvus: ${values}\n`,
  },
  "values that only their name shows": {
    "milvus-values.yaml": "image: { tag: v2.6.27 }\nlog: { level: info }\n",
  },
  "a Compose file with another name": { "deploy/vectors.yml": handWritten },
  "the second of two resources": {
    "m.yaml": `${resource("a", "v2.5.27")}---\n${resource("b", "v2.6.27")}`,
  },
  "the second of two standalones": {
    "compose.yaml": handWritten.replace(
      "  standalone:",
      "  first:\n    image: milvusdb/milvus:v2.5.27\n    command: milvus run standalone\n    volumes: [./first:/var/lib/milvus]\n  standalone:",
    ),
  },
};

const inputs = {
  ...Object.fromEntries(
    readdirSync(join(fixtures, "hand-written"))
      .filter((name) => name !== "README.md")
      .map((name) => [name, fixture(`hand-written/${name}`)]),
  ),
  repository: fixture("repository"),
  gitops: fixture("gitops"),
  ...forms,
};

/** The inputs in which `diff` compares one file more than `check` counts, each with the reason. */
const comparedAlone: Record<string, string> = {
  "values in a subfolder of a parent chart":
    "the chart may also be installed with its values.yaml alone",
};

/** The inputs in which the edit below is no downgrade, each with the reason. */
const withoutEffect: Record<string, string> = {
  "values that only their name shows": "the chart does not read `image.tag`",
};

/** The same edit works in every format: the last Milvus of a file goes back to 2.1. */
function downgraded(text: string): string {
  return text.replace(/^([\s\S]*(?:milvus:|tag: *"?))v[23]\.\d\.\d+/, "$1v2.1.4");
}

test.each(Object.entries(inputs))("%s", async (name, files) => {
  const copy = (folder: string) =>
    Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]);
  const host = createMemoryHost({ files: Object.fromEntries([...copy("a/x"), ...copy("b/x")]) });
  const { errors: checked } = await milvuscOn(host, ["check", "b/x", "--as", "production"]);
  const count = Number(/^checked (\d+) deployment/m.exec(checked)?.[1]);
  expect(count, checked).toBeGreaterThan(0);

  const same = await diffOn(host, "a/x", "b/x");
  const read = same.differences.filter(
    ({ rank, note }) => rank === "nothing" && note === undefined,
  );
  expect(read.length).toBe(count + (name in comparedAlone ? 1 : 0));
  expect(same.exit).toBe(0);

  const mains = read.map(({ cluster }) => cluster.replace(/^b\/x\/| \(.*/g, ""));
  const versioned = Object.keys(files).filter(
    (path) => downgraded(files[path]) !== files[path] && (mains.includes(path) || name in forms),
  );
  // Only one fixture names no version.
  expect(versioned.length > 0).toBe(name !== "values-no-mode");
  for (const path of versioned) {
    host.writeFile(`b/x/${path}`, downgraded(files[path]));
    const expected = name in withoutEffect ? [] : ["older-milvus"];
    for (const below of ["", `/${path}`]) {
      const { data, errors } = await diffOn(host, `a/x${below}`, `b/x${below}`);
      expect(
        data.filter((code) => code === "older-milvus"),
        `${below} ${errors}`,
      ).toEqual(expected);
    }
    host.writeFile(`b/x/${path}`, files[path]);

    const imported = await milvuscOn(host, ["import", `b/x/${path}`]);
    expect(imported.exit).toBeLessThan(2);
    // This answer is for files that `check` does not read either, unless it names the missing flag.
    if (!imported.errors.includes("--chart VERSION") || !(name in withoutEffect))
      expect(imported.errors).not.toContain("doesn't deploy Milvus");
  }
});
