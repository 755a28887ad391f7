/** The manual's upgrade of a chart that Argo CD installs. The test renders and applies the folder as Argo CD does. */
import { expect, test } from "vitest";
import { ownValues, serveChart } from "./chart.ts";
import { openJourney } from "./cluster.ts";
import { withNode } from "./node.ts";
import { chartVersion, gitopsPrograms } from "./programs.ts";

withNode(() => {
  const cluster = openJourney("gitops");
  cluster.service = "shop-milvus";
  const programs = gitopsPrograms(cluster.version);
  const runStep = (step) => cluster.shell(`SUSPENDED=1 sh upgrade.sh ${step} 2>&1`);

  /** Kustomize downloads no chart that is in its folder already. */
  const sync = () =>
    cluster.shell(`copy=$(mktemp -d ../sync.XXXX); cp deploy/* $copy
      mkdir -p $copy/charts/milvus-${chartVersion}; cp -r "$MILVUSC_HELM_CHART" $copy/charts/milvus-${chartVersion}/milvus
      kustomize build --enable-helm $copy |
        kubectl annotate --local -f - -o yaml argocd.argoproj.io/tracking-id=shop:synced |
        sed 's/^apiVersion:/---\\n&/' | k apply -f -
      k rollout status deployments,statefulsets --timeout=5m`);

  test("Argo CD installs it, and `apply` leaves it alone", async () => {
    await serveChart(cluster);
    cluster.write("cluster.mvs", programs.older);
    cluster.write("own.yaml", ownValues);
    await cluster.shell("milvusc build");
    await sync();
    await cluster.fill();
    expect(await cluster.refusalOf("milvusc apply --yes")).toContain("code: gitops-owner");
  });

  let copiedRows = 0;

  test("the script upgrades it while Argo CD is suspended, and the next sync restarts nothing", async () => {
    await cluster.shell(`milvusc upgrade --to ${cluster.version} --script upgrade.sh`);
    expect(await cluster.refusalOf("sh upgrade.sh copy")).toContain("SUSPENDED=1");

    copiedRows = cluster.rows;
    await runStep("check");
    await runStep("copy");
    cluster.write("cluster.mvs", programs.newer);
    await runStep("upgrade");
    await cluster.shell("milvusc build --check");

    expect(await cluster.restartedBy(sync)).toEqual([]);
    await cluster.expectRows();
    expect(await cluster.shell("k get deployments -o wide")).toContain(`:v${cluster.version}`);
  });

  test("the script rolls it back", async () => {
    cluster.write("cluster.mvs", programs.older);
    await runStep("rollback");
    await runStep("delete-copy");
    await cluster.shell("milvusc build --check");

    expect(await cluster.restartedBy(sync)).toEqual([]);
    await cluster.expectRows(copiedRows);
  });
});
