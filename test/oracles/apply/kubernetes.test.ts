/** The promise of `apply` on a real API server: for manifests, the operator's resource, and the real chart. */
import "./no-doctor.ts";
import { readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { afterAll, beforeAll, describe } from "vitest";
import { isSample } from "../../generator/runs.ts";
import { findApiServer, newest } from "../api-server.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { testRelease } from "./helm-releases.ts";
import { TestNamespace, UnfriendlyNamespace } from "./namespace.ts";
import { testOwnership } from "./ownership.ts";
import { testPairs } from "./property.ts";
import { Server } from "./server.ts";
import { labelSetting, openFront } from "./unfriendly.ts";

const { MILVUSC_HELM, MILVUSC_HELM_CHART, MILVUSC_KUBERNETES_OLDEST, PATH } = process.env;
const findServer = () => findApiServer({ ...newest, port: 16583 });

withOracle("apply", findServer, (apiServer) => {
  const server = connect(apiServer);
  for (const target of ["k8s", "operator"]) {
    const open = (name, number) => {
      chooseTools(number);
      return new UnfriendlyNamespace(server, target, name);
    };
    testOwnership({ target, open });
    if (target === "k8s" || !isSample) testPairs({ target, open, required: [labelSetting] });
  }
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
    const open = (name, number, Namespace = UnfriendlyNamespace) => {
      chooseTools(number, dirname(helms[(number + (number >> 2)) % helms.length]));
      chart ??= packChart();
      return new Namespace(server, "helm", name, chart);
    };
    for (const [index, helm] of helms.entries())
      describe(`a release of ${helm}`, () =>
        testRelease((name) => open(name, index, TestNamespace)));
    testOwnership({ target: "helm", open });
    // Other series need other charts, and a PVC that is not bound cannot grow.
    testPairs({
      target: "helm",
      open,
      required: [labelSetting],
      excluded: /milvus (?!2\.6\.)|log-files .*disk/,
    });
  },
);

/** Each odd pair gets the oldest kubectl. */
function chooseTools(number, ...folders) {
  const oldest = number % 2 === 1 && MILVUSC_KUBERNETES_OLDEST ? [MILVUSC_KUBERNETES_OLDEST] : [];
  process.env.PATH = [...oldest, ...folders, PATH].join(":");
}

function connect(apiServer) {
  const server = new Server();
  let closeFront = null;
  beforeAll(async () => {
    apiServer.start();
    process.env.KUBECONFIG = apiServer.kubeconfig();
    await server.connect(apiServer);
    closeFront = await openFront(server);
  }, 180_000);
  afterAll(async () => {
    await closeFront?.();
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
