/** The ranks of Helm values agree with what Kubernetes does with the workloads that the chart renders. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { diff } from "../../../src/index.ts";
import { targets } from "../../../targets/all.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { rankedEdits, rankOn } from "../../review/changes/ranked-edits.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";
import { withOracle } from "../support.ts";
import { findHelms, merged, renderRelease, skipWithoutChart } from "./render.ts";
import { interrupts, isRefused } from "./restarts.ts";

const helm = targets.find(({ name }) => name === "helm");

const written = `# milvusc:place release=shop namespace=a chart=5.0.19
image: { all: { tag: v2.6.27 } }
cluster: { enabled: false }
pulsarv3: { enabled: false }
etcd: { replicaCount: 1 }
minio: { mode: standalone, persistence: { size: 10Gi } }
`;

/** Lines that are laid over these values. */
const handEdits = [
  "minio: { persistence: { size: 50Gi } }",
  "minio: { persistence: { size: 5Gi } }",
  "minio: { persistence: { storageClass: fast } }",
  "minio: { resources: { requests: { memory: 3Gi } } }",
  "minio: { bucketName: milvus-bucket }",
  "minio: { service: { type: NodePort } }",
  "minio: { ingress: { enabled: true } }",
  "minio: { persistence: { annotations: { a: b } } }",
  "etcd: { persistence: { size: 20Gi } }",
  "etcd: { persistence: { size: 10Gi } }",
  "etcd: { pdb: { create: true } }",
  "etcd: { service: { annotations: { a: b } } }",
  "etcd: { enabled: true }",
  "standalone: { persistence: { persistentVolumeClaim: { size: 100Gi } } }",
  "standalone: { persistence: { persistentVolumeClaim: { size: 10Gi } } }",
  "standalone: { persistence: { persistentVolumeClaim: { storageClass: fast } } }",
  "standalone: { persistence: { annotations: { a: b } } }",
  "standalone: { resources: { limits: { memory: 8Gi } } }",
  "standalone: { disk: { enabled: true } }",
  "standalone: { replicas: 2 }",
  "queryNode: { resources: { limits: { memory: 8Gi } } }",
  "log: { level: info }",
  "log: { level: warn }",
  "image: { all: { pullPolicy: IfNotPresent } }",
  "service: { annotations: { a: b } }",
  "attu: { enabled: true }",
  "nodeSelector: { disk: ssd }",
  "nodeSelector: {}",
  "loglevel: warn",
];

const edits = [
  ...rankedEdits
    .filter((edit) => rankOn("helm", edit) !== "data")
    .map(({ before, after }) => ({
      title: `${before} becomes ${after}`,
      sides: () =>
        [before, after].map((text) =>
          emitted(compileProgram(text).resolved[0], helm).flatMap(({ path, text }) =>
            path.endsWith(".txt") ? [] : text,
          ),
        ),
    })),
  ...handEdits.map((line) => ({
    title: line,
    sides: () => [
      [written],
      [`${written.split("\n")[0]}\n${stringify(merged(parse(written), parse(line)))}`],
    ],
  })),
];

withOracle("helm", findHelms, ([tool]) => {
  const rendered = new Map<string, Tree[] | undefined>();
  const render = (texts: string[]) => {
    if (!rendered.has(texts.join())) rendered.set(texts.join(), renderRelease(texts, tool));
    return rendered.get(texts.join());
  };

  test.for(edits)("$title", { timeout: 120_000 }, async ({ sides }, context) => {
    const [old, now] = sides().map(render);
    if (!old || !now) return skipWithoutChart(context);
    const pairs = now.flatMap((object) => {
      const earlier = old.find(
        (one) => one.kind === object.kind && one.metadata.name === object.metadata.name,
      );
      return earlier ? [[earlier, object]] : [];
    });
    const replaced = pairs
      .filter(([, { kind }]) => kind === "Deployment" || kind === "StatefulSet")
      .filter(([one, other]) => !isDeepStrictEqual(one.spec.template, other.spec.template))
      .map(([, object]) => object);
    const [before, after] = sides().map((texts) =>
      texts
        .slice(0, 2)
        .map((text, index) => ({ name: ["values.yaml", "manifests.yaml"][index], text })),
    );
    const [{ changes }] = (await diff(before, after)).differences;
    const says = (...codes: string[]) => changes.some(({ code }) => codes.includes(code));
    const isRejected = pairs.some(([one, other]) => isRefused(one, other));
    const report = `${replaced.map(({ metadata }) => metadata.name)} / ${changes.map((one) => `${one.object}: ${one.message}`)}`;
    expect(says("immutable-field", "refused-claim"), report).toBe(isRejected);
    // Helm stops at the object that is rejected, so it is open which pods are replaced.
    if (isRejected) return;
    expect(says("replaced-together", "rolling-restart"), report).toBe(replaced.length > 0);
    expect(says("replaced-together"), report).toBe(replaced.some(interrupts));
  });
});
