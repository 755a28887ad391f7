/** Repositories for Argo CD and Flux: with the manual's Application, and with the hand-written files of release 0.11. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { parse, stringify } from "yaml";
import { createRepository } from "./repository.ts";

export function readPage(name: string) {
  return readFileSync(join(import.meta.dirname, "../../docs", name), "utf8");
}

export function blockOf(page: string, word: string) {
  const blocks = [...readPage(page).matchAll(/```\w+\n(.*?)```/gs)].map(([, text]) => text);
  return blocks.find((text) => text.includes(word));
}

export const application = blockOf("deploy/gitops.md", "kind: Application");

export const officialCharts = "https://zilliztech.github.io/milvus-helm/";

const patches = [
  {
    target: {
      kind: "Deployment",
      name: "prod-milvus-(mixcoord|proxy|querynode|datanode|streamingnode)",
    },
    patch: "- { op: add, path: /spec/template/spec/terminationGracePeriodSeconds, value: 60 }\n",
  },
  {
    target: { kind: "Deployment", name: "prod-milvus-proxy" },
    patch:
      "- { op: add, path: /spec/template/spec/containers/0/lifecycle, " +
      'value: { preStop: { exec: { command: [sleep, "10"] } } } }\n',
  },
];

const print = (...documents) =>
  documents.map((one) => stringify(one, { lineWidth: 0 })).join("---\n");

const {
  spec: { source, ...spec },
  ...head
} = parse(application);
const creating = {
  ...spec,
  syncPolicy: { ...spec.syncPolicy, syncOptions: ["CreateNamespace=true"] },
};

const neverPruned = { "kustomize.toolkit.fluxcd.io/prune": "disabled" };

export const helmRelease = {
  apiVersion: "helm.toolkit.fluxcd.io/v2",
  kind: "HelmRelease",
  metadata: { name: "prod", namespace: "milvus", annotations: neverPruned },
  spec: {
    interval: "10m",
    timeout: "30m",
    releaseName: "prod",
    chart: {
      spec: {
        chart: "milvus",
        version: "5.0.19",
        sourceRef: { kind: "HelmRepository", name: "milvus" },
      },
    },
    valuesFrom: [{ kind: "ConfigMap", name: "prod-values" }],
    postRenderers: [{ kustomize: { patches } }],
  },
};

/** For each way: the files that install deploy/prod/values.yaml, and the manual's edit that replaces them. */
export const handWritten = {
  sources: {
    tool: "argo-cd",
    files: {
      "application.yaml": print({
        ...head,
        spec: {
          ...creating,
          sources: [
            {
              repoURL: officialCharts,
              chart: "milvus",
              targetRevision: "5.0.19",
              helm: { releaseName: "prod", valueFiles: ["$git/deploy/prod/values.yaml"] },
            },
            {
              ...source,
              ref: "git",
              directory: { include: "{network-policies.yaml,start-script.yaml}" },
            },
          ],
        },
      }),
    },
    replacement: { "application.yaml": application },
  },
  helmCharts: {
    tool: "argo-cd",
    files: {
      "application.yaml": print({
        ...head,
        spec: { ...creating, source: { ...source, path: "deploy" } },
      }),
      "deploy/kustomization.yaml": print({
        helmCharts: [
          {
            repo: officialCharts,
            name: "milvus",
            version: "5.0.19",
            releaseName: "prod",
            namespace: "milvus",
            valuesFile: "prod/values.yaml",
          },
        ],
        resources: ["prod/network-policies.yaml", "prod/start-script.yaml"],
        patches,
      }),
    },
    replacement: { "deploy/kustomization.yaml": "resources: [prod]\n" },
  },
  helmRelease: {
    tool: "flux",
    files: {
      "deploy/release.yaml": print(
        {
          apiVersion: "v1",
          kind: "Namespace",
          metadata: { name: "milvus", annotations: neverPruned },
        },
        {
          apiVersion: "source.toolkit.fluxcd.io/v1",
          kind: "HelmRepository",
          metadata: { name: "milvus", namespace: "milvus" },
          spec: { interval: "1h", url: officialCharts },
        },
        helmRelease,
      ),
      "deploy/kustomization.yaml": print({
        resources: ["release.yaml", "prod/network-policies.yaml", "prod/start-script.yaml"],
        configMapGenerator: [
          { name: "prod-values", namespace: "milvus", files: ["prod/values.yaml"] },
        ],
        configurations: ["names.yaml"],
      }),
      "deploy/names.yaml": print({
        nameReference: [
          {
            kind: "ConfigMap",
            fieldSpecs: [{ kind: "HelmRelease", path: "spec/valuesFrom/name" }],
          },
        ],
      }),
    },
    replacement: {
      "deploy/kustomization.yaml": "resources: [prod]\n",
      "deploy/release.yaml": null,
      "deploy/names.yaml": null,
    },
  },
};

export function programWith(
  settings: string,
  statements = "",
  target = "helm",
  mode = "distributed",
) {
  return `cluster prod ${mode} <
  ${statements.startsWith("milvus ") ? "" : "milvus 2.6.26"}
  ${statements}
  target ${target} { out "deploy/prod"; namespace milvus; ${settings} }
>
`;
}

/** Returns a repository in which the program is built and committed. */
export async function createProject(files: Record<string, string>) {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));
  const { milvusc, write, remove } = repository;

  function writeAll(texts) {
    for (const [path, text] of Object.entries<string>(texts))
      (text === null ? remove : write)(path, text);
  }

  /** Builds, and runs the manual's commands for CI. Returns what the first one that fails has printed. */
  async function review() {
    for (const line of [
      "build",
      "check --all .",
      "diff . --against main --fail-on refused",
      "build --check",
    ]) {
      const said = await milvusc(...line.split(" "));
      if (!said.startsWith("0 ")) return said;
    }
    return "passes";
  }

  writeAll(files);
  const firstBuild = await milvusc("build");
  expect(firstBuild).toMatch(/^0 /);
  repository.commit();
  return { ...repository, writeAll, review, firstBuild };
}
