/** The folder for Flux: its CLI builds it, its schemas accept it, and its patches apply to the rendered chart. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { blockOf, createProject, programWith } from "../../support/gitops.ts";
import { find } from "../../targets/k8s/manifests.ts";
import { addDefinitions, findApiServer, newest } from "../api-server.ts";
import { isThere, lastLines, run, withOracle } from "../support.ts";
import { expectPatches, placed, statements } from "./patches.ts";
import { findHelms, objectsIn, placeOf } from "./render.ts";

function findTools() {
  if (!isThere("flux") || !process.env.MILVUSC_CRDS)
    return { reason: "needs flux, and its definitions in MILVUSC_CRDS" };
  const [helms, server] = [findHelms(), findApiServer({ ...newest, port: 16693 })];
  const reason = helms.reason ?? server.reason;
  return reason ? { reason } : { oracle: { helm: helms.oracle[0], server: server.oracle } };
}

withOracle("flux", findTools, ({ helm, server }) => {
  beforeAll(() => {
    server.start();
    addDefinitions(server);
    server.kubectl(["create", "namespace", "milvus"]);
  }, 300_000);
  afterAll(() => server.stop());

  test.each(statements)("%s", async (statement) => {
    const url = `${statement.includes("kafka") ? "oci" : "http"}://127.0.0.1:5000/charts`;
    const { top, write } = await createProject({
      "cluster.mvs": programWith(`gitops flux { repository "${url}" }; ${placed}`, statement),
      "clusters/prod/milvus.yaml": "",
    });
    const shell = (line: string, input?: string) => {
      const result = run("sh", ["-c", line], {
        cwd: top,
        input,
        env: { KUBECONFIG: server.kubeconfig() },
      });
      expect(result.status, lastLines(result)).toBe(0);
      return result.stdout;
    };

    shell(blockOf("deploy/gitops.md", "flux create"));
    const built = shell(
      "flux build kustomization prod --path deploy/prod --kustomization-file clusters/prod/milvus.yaml --dry-run",
    );
    shell("kubectl apply --server-side --dry-run=server --validate=strict -f -", built);

    const objects = objectsIn(built);
    const { spec, metadata } = find(objects, "HelmRelease", "prod");
    expect(find(objects, "HelmRepository", spec.chart.spec.sourceRef.name).spec.url).toBe(url);
    const values = find(objects, "ConfigMap", spec.valuesFrom[0].name).data["values.yaml"];
    const chart = placeOf(values, helm).chart ?? helm.charts.get("5.0.19");
    shell(
      `${helm.program} template ${spec.releaseName} ${chart} --namespace ${metadata.namespace} -f - >all.yaml`,
      values,
    );
    write(
      "kustomization.yaml",
      JSON.stringify({ resources: ["all.yaml"], ...spec.postRenderers[0].kustomize }),
    );
    expectPatches(objectsIn(shell("kubectl kustomize .")), values);
  });
});
