/** Helm, with the official chart: lints and renders the values, and compares the result with the IR. */

import { cpSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse, parseDocument, stringify } from "yaml";
import { invariant } from "../../src/base/diagnostics/diagnostic.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { hasChartDefaults, hasParentChart } from "../../src/ir/own-values.ts";
import { isMilvus } from "../../src/ir/queries.ts";
import { helm } from "../../targets/helm/target.ts";
import { imagesOf } from "../../targets/shared/emitted.ts";
import { asDeployed } from "../../targets/shared/kubernetes/layout.ts";
import { compileProgram, emitted, isSupported } from "../generator/compiled.ts";
import { resolved } from "../generator/deployment.ts";
import { runs } from "../generator/runs.ts";
import { compileFixture } from "../support/fixture.ts";
import { componentOf, frontOf, onlyPublished, unknown } from "../targets/equivalence/chart.ts";
import { graphOf } from "../targets/equivalence/from-ir.ts";
import { readKubernetes, type Tree } from "../targets/equivalence/from-kubernetes.ts";
import { differences, shown } from "../targets/equivalence/graph.ts";
import { programs } from "../targets/helm/programs.ts";
import { hasRegistry } from "./charts/properties.ts";
import {
  findHelms,
  type Helm,
  objectsIn,
  placeOf,
  skipWithoutChart,
  template,
} from "./charts/render.ts";
import { oracleFolder, run, withOracle } from "./support.ts";

const fixtures = join(import.meta.dirname, "../../fixtures/valid");

/**
 * This warning only appears offline, because Helm then does not know which kinds Kubernetes has (zilliztech/milvus-helm
 * ingress.yaml).
 */
const offline = /extensions\/v1beta1 Ingress is deprecated/;
/** Helm 4 prints these two lines for older charts, with any values. */
const oldChart = /Chart\.yaml: failed to strictly parse|unknown field "engine"/;
/** `user-ids assigned` replaces this map of Pulsar with `false` on purpose. */
const withoutGroup = /non table for .*securityContext/;

interface Rendered {
  readonly problems: readonly string[];
  readonly objects: readonly Tree[];
}

type Change = (values: Tree) => void;

/** Returns a chart that has only this subchart, for programs with `parent`. */
function createParentOf(chart: string): string {
  const folder = oracleFolder("parents", basename(chart));
  cpSync(chart, join(folder, "charts/milvus"), { recursive: true });
  mkdirSync(join(folder, "templates"), { recursive: true });

  const dependencies = [{ name: "milvus", version: "*" }];
  const metadata = { apiVersion: "v2", name: "shop", version: "1.0.0", dependencies };
  writeFileSync(join(folder, "Chart.yaml"), stringify(metadata));
  return folder;
}

function render(one: Resolved, tool: Helm, change?: Change): Rendered | undefined {
  const [values = "", beside = ""] = emitted(one, helm).flatMap(({ path, text }) =>
    path.endsWith(".yaml") ? text : [],
  );
  const { release, namespace, chart: official } = placeOf(values, tool);
  if (official === undefined) return undefined;

  const chart = hasParentChart(one.deployment, helm.name) ? createParentOf(official) : official;
  const input = change === undefined ? values : changed(values, change);
  const lint = run(tool.program, ["lint", chart, "-f", "-", "--kube-version=1.34.0"], { input });
  const { objects, warnings } = template(tool, release, namespace, chart, input);
  const lines = `${lint.stdout}${lint.stderr}${warnings}`.split("\n");
  return {
    problems: lines.filter(
      (line) =>
        /warn|error/i.test(line) &&
        !offline.test(line) &&
        !oldChart.test(line) &&
        !withoutGroup.test(line),
    ),
    objects: [...objects, ...objectsIn(beside)],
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

/** Images without a registry, and those that only the chart or only `milvusc images` lists. */
function wrongImages(one: Resolved, objects: readonly Tree[]): readonly string[] {
  const pods = objects.map(({ spec }) => (spec?.jobTemplate?.spec ?? spec)?.template?.spec ?? {});
  const run = new Set<string>(
    pods.flatMap(({ containers, initContainers }) =>
      [...(containers ?? []), ...(initContainers ?? [])].map(({ image }) => image),
    ),
  );
  const listed = imagesOf(one, helm);
  return [...run, ...listed].filter(
    (image) => !run.has(image) || !listed.has(image) || !hasRegistry(image),
  );
}

/** Whether a warning says that this variable is dropped. */
function isReported(where: string, one: Resolved): boolean {
  const [component, part, name = ""] = where.split("/");
  const words = [`variable ${name} for`, `TLS settings to ${component}`];
  return (
    part === "settings" &&
    helm.supports(one).some(({ message }) => words.some((word) => message.includes(word)))
  );
}

function compared(one: Resolved, oracle: Helm, change?: Change) {
  const rendered = render(one, oracle, change);
  if (rendered === undefined) return undefined;
  const { problems, objects } = rendered;
  const { deployment } = one;
  // The chart has one image for all roles, which is the one for GPUs if a role needs it.
  const image = deployment.components.find(({ requirements }) => requirements.gpu)?.image;
  const components = deployment.components.map((each) =>
    image && isMilvus(each) ? { ...each, image } : each,
  );
  const wanted = graphOf(asDeployed({ ...deployment, components }));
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
    images: wrongImages(one, objects),
    differences: shown(
      unknown(differences(wanted, onlyPublished(wanted, found))).filter(
        ({ where }) => !isReported(where, one),
      ),
    ),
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

type Count = { readonly meta: { cases?: number } };

const withLogClaim = "cluster a standalone < milvus 2.6.27; log-files { claim shared; keep 3 } >";

const right = { problems: [], queues: 1, errors: [], images: [], differences: [] };

withOracle("helm", findHelms, (helms) => {
  const oracle = helms.at(-1) as Helm;
  const fromFixtures = readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture)).resolved.map(
      (one) => [`${fixture}/${one.deployment.name}`, one] as const,
    ),
  );
  const fromPrograms = Object.entries({
    ...programs,
    "an existing claim for logs": withLogClaim,
  }).map(([name, text]) => [name, compileProgram(text).resolved.at(-1) as Resolved] as const);

  describe("the chart renders what the IR contains", () => {
    // With `defaults chart`, the chart chooses images and sizes. charts/own-values.test.ts judges those programs.
    const all = [...fromFixtures, ...fromPrograms].filter(
      ([, one]) => isSupported(helm, one) && !hasChartDefaults(one.deployment, helm.name),
    );
    test.for(all)("%s", ([, one], context) => {
      expect(compared(one, oracle) ?? skipWithoutChart(context)).toEqual(right);
    });

    test.for(Object.entries(breaks))("the comparison fails when %s", ([, change], context) => {
      const [, one] = all.find(([name]) => name.startsWith("distributed-one-line/")) ?? [];
      invariant(one !== undefined, "the fixture has a cluster");
      expect(compared(one, oracle, change) ?? skipWithoutChart(context)).not.toEqual(right);
    });

    test("of random programs", { timeout: 600_000 }, async ({ task }: { task: Count }) => {
      task.meta.cases = 0;
      await fc.assert(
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
