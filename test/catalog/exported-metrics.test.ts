/** Holds the table of Milvus' metrics against all that reads them. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { exportedMetrics, hasMetric } from "../../src/catalog/milvus/exported-metrics.ts";
import { replicationAlerts } from "../../src/catalog/milvus/replication.ts";
import { isAtLeast, lines } from "../../src/catalog/version.ts";
import { lastOf } from "./clusters.ts";

const metricsIn = (text: string): string[] => [
  ...new Set(text.match(/\b(?:milvus|internal|process|go)_[a-z]+_[a-z_]+/g)),
];

const monitoringOf = (version: string, mode: string, body: string) =>
  lastOf(`cluster a ${mode} < milvus ${version}; monitor; ${body} >`).monitoring;

const programs = [
  ["standalone", "standalone { memory 4Gi }"],
  ["distributed", "querynode x2 { memory 4Gi }"],
] as const;

const metricsOfRules = (version: string): string[] =>
  metricsIn(JSON.stringify(programs.map(([mode, body]) => monitoringOf(version, mode, body))));

const metricsOfDoctor = metricsIn(
  readdirSync("src/operate/doctor", { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => readFileSync(`src/operate/doctor/${name}`, "utf8"))
    .join("\n"),
);

const metricsOfStandby = metricsIn(
  JSON.stringify(replicationAlerts) + readFileSync("targets/shared/standby/standby.py.ejs", "utf8"),
);

/** The ends of each series, and each release in which a metric changes. */
const versions = [
  ...new Set([
    ...lines.flatMap(({ oldest, newest }) => [oldest, newest]),
    ...Object.values(exportedMetrics).flatMap(({ from, until }) =>
      [from ?? [], until ?? []].flat(),
    ),
  ]),
];

test("the table has exactly the metrics that something reads", () => {
  const read = [...versions.flatMap(metricsOfRules), ...metricsOfDoctor, ...metricsOfStandby];
  expect([...new Set(read)].sort()).toEqual(Object.keys(exportedMetrics).sort());
});

test.each(versions)(
  "the rules for Milvus %s read no metric that means something else",
  (version) => {
    const isKnownToLack = ({ from, earlier }): boolean =>
      earlier !== undefined && !isAtLeast(version, from);
    const misread = metricsOfRules(version).filter(
      (name) => !hasMetric(version, name) && !isKnownToLack(exportedMetrics[name]),
    );
    expect(misread).toEqual([]);
  },
);

test.each([
  ["", 0.8],
  ["queryNode.segcore.tieredStorage.evictionEnabled true", 0.9],
  ["queryCoord.overloadedMemoryThresholdPercentage 80", 0.7],
])("with the settings `%s`, the memory alert begins at %f of the limit", (settings, share) => {
  const body = `standalone { memory 32Gi }; config { ${settings} }`;
  expect(JSON.stringify(monitoringOf("2.6.27", "standalone", body))).toContain(
    ` ${share} * cluster:memory:limit`,
  );
});

test.each([
  ["2.6.7", "distributed", false],
  ["2.6.8", "distributed", true],
  ["3.0.0", "distributed", true],
  ["2.6.8", "standalone", false],
])(
  "Milvus %s, %s, needs the coordinator's tasks to tell a lost copy: %s",
  (version, mode, needs) => {
    const rules = JSON.stringify(monitoringOf(version, mode, ""));
    expect(rules.includes("milvus_querycoord_task_latency_count")).toBe(needs);
  },
);
