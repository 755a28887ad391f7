/**
 * Helm, with the official chart: lints and renders the values, and reads the result back. Helm is built from its
 * module. `MILVUSC_HELM_CHART` is a folder with the chart, or one with a folder for each version.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments, parseDocument, stringify } from "yaml";
import { chartNamed } from "../../src/catalog/charts/index.ts";
import { invariant } from "../../src/diagnostics/diagnostic.ts";
import { imagesOf } from "../../src/emit/emitted.ts";
import type { Resolved } from "../../src/model/origins.ts";
import { isMilvus, onKubernetes } from "../../src/model/queries.ts";
import { helm } from "../../targets/helm/target.ts";
import { componentOf, frontOf, onlyPublished, unknown } from "../equivalence/chart.ts";
import { graphOf } from "../equivalence/from-ir.ts";
import { readKubernetes, type Tree } from "../equivalence/from-kubernetes.ts";
import { differences, shown } from "../equivalence/graph.ts";
import { compileProgram, emitted, isSupported } from "../generator/compiled.ts";
import { resolved } from "../generator/deployment.ts";
import { runs } from "../generator/runs.ts";
import { compileFixture } from "../support/fixture.ts";
import { programs } from "../targets/helm/programs.ts";
import { type Availability, isThere, lastLines, oracleFolder, run, withOracle } from "./support.ts";

const helmModule = "helm.sh/helm/v3/cmd/helm@v3.18.6";
const fixtures = join(import.meta.dirname, "../../fixtures/valid");

interface Helm {
  readonly program: string;
  /** Folders of the chart by version. */
  readonly charts: ReadonlyMap<string, string>;
}

function find(): Availability<Helm> {
  const charts = findCharts(process.env.MILVUSC_HELM_CHART);
  if (charts.size === 0)
    return { reason: "MILVUSC_HELM_CHART names no folder with the chart milvus" };
  const given = process.env.MILVUSC_HELM;
  if (given !== undefined) return { oracle: { program: given, charts } };
  const folder = oracleFolder("helm-3.18.6");
  const program = join(folder, "helm");
  if (!existsSync(program)) {
    if (!isThere("go", "version")) return { reason: "go is not there to build Helm" };
    const built = run("go", ["install", helmModule], {
      env: { GOBIN: folder, CGO_ENABLED: "0" },
      timeoutSeconds: 900,
    });
    if (built.status !== 0) return { reason: `Helm cannot be built: ${lastLines(built)}` };
  }
  return { oracle: { program, charts } };
}

function findCharts(folder: string | undefined): ReadonlyMap<string, string> {
  const charts = new Map<string, string>();
  if (folder === undefined || !existsSync(folder)) return charts;
  const inner = readdirSync(folder).map((name) => join(folder, name));
  for (const one of [folder, ...inner]) {
    const file = join(one, "Chart.yaml");
    if (existsSync(file)) charts.set(String(parse(readFileSync(file, "utf8")).version), one);
  }
  return charts;
}

/**
 * This warning only appears offline, because Helm then does not know which kinds Kubernetes has (zilliztech/milvus-helm
 * ingress.yaml).
 */
const offline = /extensions\/v1beta1 Ingress is deprecated/;
/** Helm 4 prints these two lines for older charts, with any values. */
const oldChart = /Chart\.yaml: failed to strictly parse|unknown field "engine"/;
const kubernetes = [
  "--kube-version=1.34.0",
  "--api-versions=networking.k8s.io/v1/Ingress",
  "--api-versions=policy/v1/PodDisruptionBudget",
];

interface Rendered {
  readonly problems: readonly string[];
  readonly objects: readonly Tree[];
}

type Change = (values: Tree) => void;

function render(one: Resolved, { program, charts }: Helm, change?: Change): Rendered | undefined {
  const [values, beside] = emitted(one, helm).map(({ text }) => text);
  const found = /--install (\S+) .*--version (\S+) --namespace (\S+) /.exec(values ?? "");
  const [, release = "", version = "", namespace = ""] = found ?? [];
  const chart = charts.get(version) ?? charts.get(chartNamed(version).keysOf);
  if (chart === undefined) return undefined;
  const file = join(mkdtempSync(join(oracleFolder("values"), "one-")), "values.yaml");
  writeFileSync(file, change === undefined ? (values ?? "") : changed(values ?? "", change));
  const lint = run(program, ["lint", chart, "-f", file, "--kube-version=1.34.0"]);
  const templated = run(program, [
    "template",
    release,
    chart,
    "--namespace",
    namespace,
    "-f",
    file,
    ...kubernetes,
  ]);
  const lines = `${lint.stdout}${lint.stderr}${templated.stderr}`.split("\n");
  return {
    problems: lines.filter(
      (line) => /warn|error/i.test(line) && !offline.test(line) && !oldChart.test(line),
    ),
    objects: [templated.stdout, beside ?? ""].flatMap((text) =>
      parseAllDocuments(text)
        .map((document) => document.toJS())
        .filter((object) => object !== null),
    ),
  };
}

function changed(text: string, change: Change): string {
  const values = parse(text);
  change(values);
  return stringify(values);
}

/**
 * Counts the queue settings in the chart's configuration. If a key is there twice, a strict parser rejects the file.
 */
function queuesOf(objects: readonly Tree[]): { queues: number; errors: readonly string[] } {
  const texts = objects.flatMap(({ kind, data }) =>
    kind === "ConfigMap" && data?.["default.yaml"] !== undefined
      ? [data["default.yaml"] as string, data["user.yaml"] as string]
      : [],
  );
  return {
    queues: (texts[0]?.match(/^mq:/gm) ?? []).length,
    errors: texts.flatMap((text) => parseDocument(text).errors.map(({ message }) => message)),
  };
}

/** Images that only the chart or only `milvusc images` lists. */
function unlistedImages(one: Resolved, objects: readonly Tree[]): readonly string[] {
  const pods = objects.map(({ spec }) => (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? {});
  const run = new Set<string>(
    pods.flatMap(({ containers, initContainers }) =>
      [...(containers ?? []), ...(initContainers ?? [])].map(({ image }) => image),
    ),
  );
  const listed = imagesOf(one, helm);
  return [...run, ...listed].filter((image) => !run.has(image) || !listed.has(image));
}

function compared(one: Resolved, oracle: Helm, change?: Change) {
  const rendered = render(one, oracle, change);
  if (rendered === undefined) return undefined;
  const { problems, objects } = rendered;
  const { deployment } = one;
  const wanted = graphOf(onKubernetes(deployment));
  const found = readKubernetes({
    objects,
    nameOf: componentOf(deployment),
    frontOf: frontOf(deployment),
    isConfigured: (name) =>
      deployment.components.some((each) => each.name === name && isMilvus(each)),
    ignoresCommands: true,
  });
  return {
    problems,
    ...queuesOf(objects),
    images: unlistedImages(one, objects),
    differences: shown(unknown(differences(wanted, onlyPublished(wanted, found)))),
  };
}

const breaks: Readonly<Record<string, Change>> = {
  "a copy is missing": (values) => {
    values.proxy.replicas = 1;
  },
  "the image is another one": (values) => {
    values.image.all.tag = "v2.6.14";
  },
  "a member is missing": (values) => {
    values.etcd.replicaCount = 1;
  },
  "a disk is smaller": (values) => {
    values.minio.persistence.size = "1Gi";
  },
  "memory is not limited": (values) => {
    delete values.minio.resources;
  },
  "no queue is on": (values) => {
    values.pulsarv3.enabled = false;
  },
  "the store has another address": (values) => {
    values.minio.enabled = false;
    Object.assign(values, { externalS3: { enabled: true, host: "elsewhere", port: 9000 } });
  },
  "etcd keeps its history": (values) => {
    values.etcd.autoCompactionRetention = "1";
  },
};

/** Why a test is skipped. It must not pass, because nothing was checked. */
const noChart = "the folder has no chart of this version";

type Count = { readonly meta: { cases?: number } };

const right = { problems: [], queues: 1, errors: [], images: [], differences: [] };

withOracle("helm", find, (oracle) => {
  const fromFixtures = readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture)).resolved.map(
      (one) => [`${fixture}/${one.deployment.name}`, one] as const,
    ),
  );
  const fromPrograms = Object.entries(programs).map(
    ([name, text]) => [name, compileProgram(text).resolved.at(-1) as Resolved] as const,
  );

  describe("the chart renders what the IR contains", () => {
    const all = [...fromFixtures, ...fromPrograms].filter(([, one]) => isSupported(helm, one));
    test.for(all)("%s", ([, one], { skip }) => {
      expect(compared(one, oracle) ?? skip(noChart)).toEqual(right);
    });

    test.for(Object.entries(breaks))("the comparison fails when %s", ([, change], { skip }) => {
      const [, one] = all.find(([name]) => name.startsWith("distributed-one-line/")) ?? [];
      invariant(one !== undefined, "the fixture has a cluster");
      expect(compared(one, oracle, change) ?? skip(noChart)).not.toEqual(right);
    });

    test("of random programs", { timeout: 600_000 }, ({ task }: { task: Count }) => {
      task.meta.cases = 0;
      fc.assert(
        fc.property(resolved, (one) => {
          fc.pre(isSupported(helm, one));
          const result = compared(one, oracle);
          fc.pre(result !== undefined);
          expect(result).toEqual(right);
          task.meta.cases = (task.meta.cases ?? 0) + 1;
        }),
        runs(20),
      );
    });
  });
});
