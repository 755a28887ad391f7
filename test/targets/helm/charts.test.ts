/** The table of chart keys: queries answer like the chart. */
import { describe, expect, test } from "vitest";
import { chartFor, chartNamed, isKnownChart } from "../../../src/catalog/charts/index.ts";
import { compareVersions, lines } from "../../../src/catalog/version.ts";

describe("the chart of a Milvus version", () => {
  test("is in the table", () => {
    const defaults = lines.flatMap(({ charts }) => Object.values(charts.defaults));
    const unread = defaults.map(chartNamed).filter((chart) => !isKnownChart(chart));
    expect(unread).toEqual([]);
  });

  test.each([
    ["2.2.16", "4.0.34"],
    ["2.3.22", "4.1.28"],
    ["2.4.0", "4.1.36"],
    ["2.4.1", "4.2.20"],
    ["2.4.24", "4.2.20"],
    ["2.5.27", "4.2.58"],
    ["2.6.0", "5.0.19"],
    ["2.6.27", "5.0.19"],
    ["3.0.6", "5.0.33"],
  ])("never changes for a released patch: %s keeps %s", (milvus, chart) => {
    expect(chartFor(milvus)).toBe(chart);
  });

  test.each(lines)("is listed by rising patches in $name", ({ oldest, charts }) => {
    const patches = Object.keys(charts.defaults);
    expect(patches).toEqual(patches.toSorted(compareVersions));
    expect(patches[0]).toBe(oldest);
  });
});

describe("keys", () => {
  const has = (chart: string, path: string) => chartNamed(chart).reads(...path.split("."));

  test("that no template reads are missing", () => {
    for (const dead of ["standalone.replicas", "service.externalIPs", "indexNode.hpa.enabled"])
      expect(has("5.0.19", dead), dead).toBe(false);
  });

  test("differ between charts", () => {
    expect(has("4.2.20", "pulsarv3.enabled")).toBe(false);
    expect(has("4.2.21", "pulsarv3.enabled")).toBe(true);
    expect(has("4.2.33", "queryNode.topologySpreadConstraints")).toBe(false);
    expect(has("4.2.34", "queryNode.topologySpreadConstraints")).toBe(true);
    expect(has("5.0.19", "streaming.woodpecker.embedded")).toBe(true);
    expect(has("4.2.58", "streaming.woodpecker.embedded")).toBe(false);
  });

  test("include those of subcharts, and everything below maps that are used as a whole", () => {
    expect(has("5.0.19", "minio.replicas")).toBe(true);
    // Only later charts give this key a default.
    expect(has("4.2.21", "pulsarv3.bookkeeper.configData.nettyMaxFrameSizeBytes")).toBe(true);
    expect(has("5.0.19", "minio.nonsense")).toBe(false);
    expect(has("5.0.19", "queryNode.resources.limits.memory")).toBe(true);
    expect(has("5.0.19", "minio.resources.requests.cpu")).toBe(true);
    expect(has("5.0.19", "etcd.topologySpreadConstraints")).toBe(true);
    expect(has("5.0.4", "etcd.topologySpreadConstraints")).toBe(false);
  });

  test("can have other defaults in other charts", () => {
    const tag = (chart: string) => chartNamed(chart).defaultOf("etcd", "image", "tag");
    expect([tag("4.0.34"), tag("4.2.58"), tag("5.0.19"), tag("5.0.28")]).toEqual([
      "3.5.5-r2",
      "3.5.18-r1",
      "3.5.25-r1",
      "3.5.25-r1",
    ]);
  });
});
