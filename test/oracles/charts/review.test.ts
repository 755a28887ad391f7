/** What the chart makes of our values passes our own `check`, apart from what `check` says of the program too. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { isAtLeast } from "../../../src/catalog/version.ts";
import { check } from "../../../src/index.ts";
import { helm } from "../../../targets/helm/target.ts";
import { compileProgram, emitted, isAccepted, isSupported } from "../../generator/compiled.ts";
import { oneCluster } from "../../generator/program.ts";
import { runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { programs } from "../../targets/helm/programs.ts";
import { withOracle } from "../support.ts";
import { findHelms, renderRelease } from "./render.ts";

const accepted = [
  // `log-files { claim shared }` names a PVC that exists.
  /^undefined-reference: .* PersistentVolumeClaim "shared"/,
  // Kafka's ZooKeeper has the chart's size. A limit would restart it.
  /^missing-memory-limit: StatefulSet \S+-zookeeper /,
];

withOracle("helm", findHelms, ([tool]) => {
  /** Returns the findings that only the rendered objects have. Undefined if the chart cannot deploy the program. */
  async function addedFindings(text) {
    const compiled = compileProgram(text);
    const [cluster] = compiled.resolved;
    if (!isAccepted(compiled) || !isSupported(helm, cluster)) return undefined;

    const files = emitted(cluster, helm).filter(({ path }) => path.endsWith(".yaml"));
    const objects = renderRelease(
      files.map((file) => file.text),
      tool,
    );
    if (objects === undefined) return undefined;

    const { environment, allowances, milvusVersion } = cluster.deployment;
    const ofProgram = await check([{ name: "main.mvs", text }], { targets: ["helm"] });
    const known = [...ofProgram, ...allowances].map(({ code }) => code);
    // Older charts have no value for what the liveness probe asks.
    if (!isAtLeast(/ chart=(\S+)/.exec(files[0].text)[1], "4.2.38")) known.push("strict-liveness");
    // The program has these findings under other codes.
    const isAttuWithoutTls = (finding) =>
      /^unreachable-milvus: Deployment "\S+-attu" connects to Milvus without TLS/.test(finding) &&
      ofProgram.some(({ message }) => /\bTLS\b.* attu\b/.test(message));
    // Before 2.4.7, Milvus ignores this variable, and only `apply` and `doctor` read it.
    const isUnreadPassword = (finding) =>
      finding.startsWith("unknown-variable: COMMON_SECURITY_DEFAULTROOTPASSWORD ") &&
      !isAtLeast(milvusVersion, "2.4.7") &&
      known.includes("default-root-password");
    const rendered = objects.map((object) => stringify(object, { version: "1.1" })).join("---\n");
    const findings = await check([{ name: "rendered.yaml", text: rendered }], { environment });
    return findings
      .filter(({ code, severity }) => severity !== "note" && !known.includes(code))
      .map(({ code, message }) => `${code}: ${message}`)
      .filter((finding) => !accepted.some((pattern) => pattern.test(finding)))
      .filter((finding) => !isAttuWithoutTls(finding) && !isUnreadPassword(finding));
  }

  test.each([
    ["3.0.7", "on"],
    ["3.0.7", "off"],
    ["2.9.5", "on"],
  ])(
    "Pulsar's pods have a limit, or the program a finding: Pulsar %s, limits %s",
    async (version, limits) => {
      const text = `cluster shop distributed <
      milvus 2.6.27; environment production; workload { vectors 1M; dim 768 }
      authorization on { root secret root }
      storage pulsar(3) { image "apachepulsar/pulsar:${version}" }
      storage etcd(3), woodpecker, minio(4) { sync on; heal on; credentials secret minio }
      target helm { pulsar-limits ${limits} }
    >`;
      const files = emitted(compileProgram(text).resolved[0], helm).filter(({ path }) =>
        path.endsWith(".yaml"),
      );
      const unlimited = renderRelease(
        files.map((file) => file.text),
        tool,
      )
        .filter(({ kind }) => kind === "StatefulSet")
        .filter(({ spec }) =>
          spec.template.spec.containers.some(({ resources }) => !resources?.limits?.memory),
        )
        .map(({ metadata }) => metadata.labels.component);
      const findings = await check([{ name: "main.mvs", text }], { targets: ["helm"] });

      expect(unlimited.sort()).toEqual(limits === "on" ? [] : ["proxy", "recovery"]);
      expect(findings.some(({ code }) => code === "missing-memory-limit")).toBe(limits === "off");
    },
  );

  test("over written and generated programs", async () => {
    // With one version of the chart, few programs render, so a sample is not smaller.
    const { seed, numRuns } = runs(120);
    const generated = (await fc.sample(oneCluster, { seed, numRuns: Math.max(120, numRuns) })).map(
      (program) => printProgram(program),
    );
    let count = 0;
    for (const text of [...Object.values(programs), ...generated]) {
      const findings = await addedFindings(text);
      if (findings === undefined) continue;
      count += 1;
      expect.soft(findings, text).toEqual([]);
    }
    expect(count).toBeGreaterThan(Object.keys(programs).length);
  }, 1_800_000);
});
