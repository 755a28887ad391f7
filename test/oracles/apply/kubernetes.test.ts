/** The promise of `apply` on a real API server: for manifests, the operator's resource, and the real chart. */
import "./no-doctor.ts";
import { readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { afterAll, beforeAll, describe } from "vitest";
import { findApiServer, newest } from "../api-server.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { testRelease } from "./helm-releases.ts";
import { TestNamespace } from "./namespace.ts";
import { testPairs } from "./property.ts";
import { Server } from "./server.ts";

const { MILVUSC_HELM, MILVUSC_HELM_CHART, PATH } = process.env;
const findServer = () => findApiServer({ ...newest, port: 16543 });

withOracle("apply", findServer, (apiServer) => {
  const server = connect(apiServer);
  for (const target of ["k8s", "operator"])
    testPairs({ target, open: (name) => new TestNamespace(server, target, name) });
});

withOracle(
  "helm",
  () =>
    MILVUSC_HELM && MILVUSC_HELM_CHART
      ? findServer()
      : { reason: "set MILVUSC_HELM and MILVUSC_HELM_CHART" },
  (apiServer) => {
    const server = connect(apiServer);
    const helms = MILVUSC_HELM.split(":");
    let chart = null;

    // The releases of Helm take turns.
    const open = (name, number) => {
      process.env.PATH = `${dirname(helms[(number + (number >> 2)) % helms.length])}:${PATH}`;
      chart ??= packChart();
      return new TestNamespace(server, "helm", name, chart);
    };
    for (const [index, helm] of helms.entries())
      describe(`a release of ${helm}`, () => testRelease((name) => open(name, index)));
    // Other series need other charts, and a PVC that is not bound cannot grow.
    testPairs({ target: "helm", open, excluded: /milvus (?!2\.6\.)|log-files .*disk/ });
  },
);

function connect(apiServer) {
  const server = new Server();
  beforeAll(async () => {
    apiServer.start();
    process.env.KUBECONFIG = apiServer.kubeconfig();
    await server.connect(apiServer);
  }, 180_000);
  afterAll(() => {
    server.close();
    apiServer.stop();
  });
  return server;
}

function packChart() {
  const { stdout } = run("helm", [
    "package",
    MILVUSC_HELM_CHART,
    "--destination",
    oracleFolder("chart"),
  ]);
  const [path] = /\S+\.tgz/.exec(stdout);
  return { name: basename(path), bytes: readFileSync(path) };
}
