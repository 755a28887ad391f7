/** Prometheus and Alertmanager accept their settings, and Grafana's types accept the dashboard. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { lines } from "../../src/catalog/version.ts";
import type { Target } from "../../src/compiler/target.ts";
import { compose } from "../../targets/compose/target.ts";
import { k8s } from "../../targets/k8s/target.ts";
import { compileText } from "../support/compile.ts";
import { emitFixture } from "../support/fixture.ts";
import { isThere, oracleFolder, run, withOracle } from "./support.ts";

const folder = oracleFolder("monitoring");

/** Each kind of store, with each kind of service that gets the alerts. */
const statements = [
  'storage etcd(3), minio(4), pulsar(3); monitor { alert "https://alerts.example.com/hook" }',
  'storage silo; monitor { alert "https://hooks.slack.com/services/T0/B0/x" }',
  'monitor { alert "https://discord.com/api/webhooks/1/x" }',
  'monitor { alert env ALERT_URL "https://prod-1.westeurope.logic.azure.com/workflows/x" }',
  "monitor",
  'monitor { from monitoring }; backup "0 * * * *" { to s3 "s3.example.com:443" { bucket "dumps"; credentials identity } }',
];

/** The documents in the output for the oldest and the newest minor version of Milvus. */
// biome-ignore lint/suspicious/noExplicitAny: read from YAML
function documentsFor(target: Target): readonly Record<string, any>[] {
  const programs = [lines[0]?.newest, lines.at(-1)?.newest].flatMap((version) =>
    statements.map((text) => `cluster a distributed < milvus ${version}; ${text} >`),
  );
  return programs.flatMap((text) =>
    compileText(text).resolved.flatMap((one) =>
      emitFixture(one, target, target.formToRead?.(one)).flatMap((file) =>
        parseAllDocuments(file.text, { merge: true }).map((document) => document.toJS()),
      ),
    ),
  );
}

/** The settings files in Compose files, as containers get them. */
function composed(): readonly Readonly<Record<string, string>>[] {
  return documentsFor(compose).map(({ configs }) =>
    Object.fromEntries(
      Object.entries(configs as Record<string, { content: string }>).map(([name, { content }]) => [
        name,
        content.replace(/\$\{\w+:-([^}]*)\}/g, "$1").replaceAll("$$", "$"),
      ]),
    ),
  );
}

function expectAccepted(tool: string, args: readonly string[], texts: Record<string, string>) {
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
  const { status, stdout, stderr } = run(tool, args, { cwd: folder });
  expect(status, stdout + stderr).toBe(0);
}

/** Of Prometheus 3, as in the emitted image. Release 2 rejects `fallback_scrape_protocol`. */
const findPromtool = () =>
  isThere("promtool") ? { oracle: "promtool" } : { reason: "no promtool in the PATH" };

withOracle("promtool", findPromtool, (promtool) => {
  test("settings and rules in Compose files", ({ task }) => {
    const all = composed();
    for (const { "prometheus.yml": settings = "", "alerts.yml": rules = "" } of all) {
      const texts = { "prometheus.yml": settings, "alerts.yml": rules };
      expectAccepted(promtool, ["check", "config", "prometheus.yml"], texts);
    }
    task.meta.cases = all.length;
  }, 600_000);

  test("rules in manifests", ({ task }) => {
    const rules = documentsFor(k8s).filter(({ kind }) => kind === "PrometheusRule");
    expect(rules.length).toBe(2 * statements.length);
    for (const { spec } of rules)
      expectAccepted(promtool, ["check", "rules", "rules.yml"], { "rules.yml": stringify(spec) });
    task.meta.cases = rules.length;
  }, 600_000);

  test("alerts fire in time", ({ task }) => {
    const { spec } = documentsFor(k8s).findLast(({ kind }) => kind === "PrometheusRule") ?? {};
    const job = '{namespace="a", cronjob="backup"}';
    const milvus =
      '{namespace="a", app_kubernetes_io_name="milvus", app_kubernetes_io_instance="a"}';
    /**
     * `values` has one value for each hour from 0:00 on. `7200x8` is 7200, repeated 8 times: the metric is a time in
     * seconds, here 2:00.
     */
    const cases = [
      [`kube_cronjob_created${job}`, "0x8", "MilvusJobOverdue", "1h", "2h"],
      [`kube_cronjob_status_last_successful_time${job}`, "7200x8", "MilvusJobOverdue", "3h", "4h"],
      [
        `milvus_rootcoord_collection_num${milvus}`,
        "0 3 0x8",
        "MilvusCollectionsGone",
        "2m",
        "2h2m",
      ],
    ] as const;
    const tests = cases.map(([series, values, alert, silent, firing]) => ({
      interval: "1h",
      input_series: [{ series, values }],
      promql_expr_test: [silent, firing].map((time) => ({
        expr: `count(ALERTS{alertname="${alert}", alertstate="firing"})`,
        eval_time: time,
        exp_samples: time === silent ? [] : [{ labels: "{}", value: 1 }],
      })),
    }));
    expectAccepted(promtool, ["test", "rules", "tests.yml"], {
      "rules.yml": stringify(spec),
      "tests.yml": stringify({ rule_files: ["rules.yml"], evaluation_interval: "2m", tests }),
    });
    task.meta.cases = tests.length;
  }, 600_000);

  test("a mistake is noticed", () => {
    const [{ "alerts.yml": rules = "" } = {}] = composed();
    const wrong = { "rules.yml": rules.replace("sum(", "summ(") };
    expect(() => expectAccepted(promtool, ["check", "rules", "rules.yml"], wrong)).toThrow();
  }, 600_000);
});

/** Part of Debian's package `prometheus-alertmanager`. Release 0.25 does not know Microsoft Teams. */
const findAmtool = () =>
  isThere("amtool") ? { oracle: "amtool" } : { reason: "no amtool in the PATH" };

withOracle("amtool", findAmtool, (amtool) => {
  test("settings in Compose files", ({ task }) => {
    const texts = composed().flatMap(({ "alertmanager.yml": text }) => text ?? []);
    const known = [...new Set(texts)].filter((text) => !text.includes("msteams"));
    expect(known.length).toBe(3);
    for (const text of known)
      expectAccepted(amtool, ["check-config", "alertmanager.yml"], { "alertmanager.yml": text });
    task.meta.cases = known.length;
  }, 600_000);
});
