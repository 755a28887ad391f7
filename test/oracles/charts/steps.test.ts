/** Without Helm, `diff` names the workloads that the step from one chart to the next restarts. */
import { expect, test } from "vitest";
import { listKnownCharts } from "../../../src/catalog/charts/index.ts";
import { withOracle } from "../support.ts";
import { findHelms, skipWithoutChart } from "./render.ts";
import { askChart, askDiff } from "./restarts.ts";

const charts = listKnownCharts().slice(listKnownCharts().indexOf("5.0.19"));
const steps = charts.slice(1).map((chart, index) => [charts[index], chart]);

const pinned = "image: { all: { tag: v2.6.28 } }";
const bases = {
  "the chart's own Milvus": "{}",
  "a cluster": pinned,
  "a standalone instance": `${pinned}
cluster: { enabled: false }
pulsarv3: { enabled: false }
minio: { mode: standalone, image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z } }
etcd: { replicaCount: 1, image: { tag: 3.5.25-r1 } }`,
  "resource groups on Woodpecker": `${pinned}
fullnameOverride: shop-milvus
replicaResourceGroups: [hot, cold]
pulsarv3: { enabled: false }
woodpecker: { enabled: true }
labels: { team: search }
nodeSelector: { pool: a }
proxy: { volumes: [{ name: a, emptyDir: {} }], extraEnv: [{ name: A, value: b }] }
queryNode: { volumes: [{ name: b, emptyDir: {} }], nodeSelector: { pool: b } }
mixCoordinator: { labels: { tier: one } }`,
};

withOracle("helm", findHelms, ([helm]) => {
  test.for(steps)("from chart %s to %s", { timeout: 300_000 }, async (versions, context) => {
    if (!versions.every((version) => helm.charts.has(version))) return skipWithoutChart(context);

    for (const [name, values] of Object.entries(bases)) {
      const texts = versions.map(
        (version) => `# milvusc:place release=shop namespace=a chart=${version}\n${values}\n`,
      );
      expect((await askDiff(texts)).restarted, name).toEqual(askChart(texts, helm)?.restarted);
    }
  });
});
