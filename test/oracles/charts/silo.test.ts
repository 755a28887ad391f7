/** The starters' object store, in both charts of the operator. `MILVUSC_SILO_CHART` is helm/silo of pgsty/silo. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { starter, starterModes } from "../../../src/cli/starters.ts";
import { milvusc } from "../../support/command-line.ts";
import { findApiServer, newest } from "../api-server.ts";
import { lastLines, run, withOracle } from "../support.ts";
import {
  findHelms,
  merged,
  objectsIn,
  operatorChart,
  renderDependencies,
  template,
} from "./render.ts";

const siloChart = process.env.MILVUSC_SILO_CHART;

function findTools() {
  if (!siloChart) return { reason: "set MILVUSC_SILO_CHART" };
  const [helms, server] = [findHelms(), findApiServer({ ...newest, port: 16753 })];
  const reason = helms.reason ?? server.reason;
  return reason ? { reason } : { oracle: { helm: helms.oracle[0], server: server.oracle } };
}

/** With the values that the operator adds in GetChartRequest of pkg/helm/helm.go. */
function renderSilo(resource, helm) {
  const { metadata, spec } = parse(resource);
  const defaults = parse(readFileSync(join(helm.charts.get(operatorChart), "values.yaml"), "utf8"));
  const own = merged(defaults.minio, spec.dependencies.storage.inCluster.values);
  const name = `${metadata.name}-minio`;
  const values = merged(own, {
    rootUser: own.accessKey,
    rootPassword: own.secretKey,
    fullnameOverride: name,
    nameOverride: "minio",
    serviceAccount: { name },
  });
  return template(helm, name, metadata.namespace, siloChart, JSON.stringify(values)).objects;
}

const cases = starterModes.flatMap((mode) => [
  [mode, "development", ""],
  [mode, "production", ""],
  [mode, "production", "pull-secret login"],
]);

withOracle("silo", findTools, ({ helm, server }) => {
  beforeAll(() => server.start(), 300_000);
  afterAll(() => server.stop());

  function shell(line, input = undefined) {
    const result = run("sh", ["-c", line], { input, env: { KUBECONFIG: server.kubeconfig() } });
    expect(result.status, lastLines(result)).toBe(0);
    return result.stdout;
  }

  test.each(cases)(
    "%s for %s %s",
    async (mode, environment, setting) => {
      const program = starter(mode, "operator", "work", environment).replace(
        'out "deploy"',
        `$&; ${setting}`,
      );
      const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
      const resource = files["deploy/milvus.yaml"];
      const secrets = (files["deploy/install-milvus.txt"].match(/for name in .*/g) ?? []).flatMap(
        (line) => objectsIn(shell(`${line} --dry-run=client -o yaml`)),
      );
      const ofMinio = renderDependencies([resource], helm).filter(
        ({ metadata }) => metadata.labels?.app === "minio",
      );

      for (const items of [renderSilo(resource, helm), ofMinio]) {
        const list = items.map((item) => merged(item, { metadata: { namespace: "default" } }));
        shell(
          "kubectl create --dry-run=server --validate=strict -f -",
          JSON.stringify({ apiVersion: "v1", kind: "List", items: list }),
        );

        const { kind, spec } = items.find((item) => item.spec?.template);
        const { containers, imagePullSecrets } = spec.template.spec;
        expect(containers[0].image).toContain("pgsty/silo:");
        expect(imagePullSecrets).toEqual(setting ? [{ name: "login" }] : undefined);
        if (kind === "Deployment")
          expect(spec.strategy.rollingUpdate).toEqual({ maxSurge: 0, maxUnavailable: 1 });

        const { data, metadata } = [...items, ...secrets].find(
          (object) => object.kind === "Secret" && object.metadata.name.endsWith("-minio"),
        );
        const login = containers[0].env
          .flatMap(({ valueFrom }) => valueFrom?.secretKeyRef ?? [])
          .map(({ name, key }) => name === metadata.name && atob(data[key]));
        expect(login).toEqual(
          environment === "production"
            ? [data.accesskey, data.secretkey].map(atob)
            : ["minioadmin", "minioadmin"],
        );
      }
    },
    120_000,
  );
});
