/** The route from Milvus to each store is broken: `milvusc doctor` names it, and its remedy repairs it. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { examine, expectFirst, until } from "./doctor.ts";
import { forward } from "./forward.ts";
import { milvusVersion, smoke, withClusters } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;
const name = "doctor-routes";
const small = "{ memory 512Mi..1Gi }";
const program = `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage kafka ${small}, etcd ${small}, minio ${small}
  standalone { memory 512Mi..2Gi }
  expose client 127.0.0.1:21412
>
`;
const stores = [
  ["etcd", 2379],
  ["minio", 9000],
  ["kafka", 9092],
] as const;

/** Expects the evidence, runs the printed commands, and waits for a cluster without findings. */
async function repair(cluster: Cluster, saved: string, evidence: RegExp, options = "") {
  const report = await expectFirst(
    cluster,
    `unreachable-store.${saved}`,
    "unreachable-store",
    options,
    240,
  );
  const { seen, commands } = report.diagnostics.find(({ code }) => code === "unreachable-store");
  expect(report.status).toBe("failing");
  expect(seen.join("\n")).toMatch(evidence);
  await cluster.shell(`set -e\n${commands.join("\n").replace("milvusc apply", "$& --yes")}`);
  await until(cluster, "ready", options);
}

async function expectHealthy(cluster: Cluster, options = "") {
  await until(cluster, "ready", options);
  const { checks, diagnostics } = await examine(cluster, options);
  expect(
    diagnostics.filter(({ severity, seen }) => severity === "error" && seen.length > 0),
  ).toEqual([]);
  expect(checks.filter(({ text }) => text.includes("Milvus reaches it at"))).toHaveLength(3);
}

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    describe("on Kubernetes", { timeout: 900_000 }, () => {
      process.env.KUBECONFIG = kubeconfig;
      const cluster = new Cluster(program);
      const shell = (script: string) =>
        cluster.shell(`set -e; k() { kubectl --namespace ${name} "$@"; }\n${script}`);
      const place = async () => ({
        ...cluster.place,
        ...(await forward(await shell("k get service standalone -o json"))),
      });
      const setPort = (service: string, field: string, value: number) =>
        shell(
          `k patch service ${service} --type=json -p '[{"op":"replace","path":"/spec/ports/0/${field}","value":${value}}]'`,
        );
      beforeAll(async () => {
        cluster.write(program);
        await shell(`milvusc build cluster.mvs --target k8s --out k8s; ${prepare} k8s/*.yaml; k apply -k k8s
          k rollout status statefulset/standalone --timeout=800s`);
        await smoke(await place(), "--keep");
      }, 900_000);
      afterAll(() => shell(`k delete namespace ${name} --wait=false`));

      test("a healthy cluster, with and without its files", async () => {
        await expectHealthy(cluster, "k8s");
        await expectHealthy(cluster, `bin --namespace ${name}`);
      });

      describe.each(stores)("%s", (service, port) => {
        test("its Service selects no pod", async () => {
          await shell(`k patch service ${service} -p '{"spec": {"selector": {"app": "typo"}}}'`);
          if (service === "minio") await shell("k delete pod minio-0");
          const evidence = new RegExp(`:${port}\nthe Service ${service} selects no pod`);
          await repair(cluster, "selector", evidence, `bin --namespace ${name}`);
        });

        test("its Service has other ports", async () => {
          await setPort(service, "targetPort", 1234);
          await repair(
            cluster,
            "port",
            new RegExp(`leads to port 1234, and ${service}-\\d listens on ${port}`),
            "k8s",
          );
          await setPort(service, "port", 1234);
          await repair(cluster, "port", new RegExp(`has no port ${port}, only 1234`), "k8s");
        });

        test("no Service has its name", async () => {
          await shell(`k delete service ${service}`);
          await repair(
            cluster,
            "name",
            new RegExp(`the namespace has no Service ${service}`),
            "k8s",
          );
        });
      });

      test.each([
        ["KAFKA_BROKER_LIST=kafka:1234", /the Service kafka has no port 1234, only 9092/],
        [
          "ETCD_ENDPOINTS=ectd:2379",
          /cannot resolve the name of ectd:2379\nthe namespace has no Service ectd/,
        ],
      ])("Milvus starts with %s", async (variable, evidence) => {
        // `apply` cannot know that no etcd has the mistyped name, so it asks for this.
        const allow = 'allow data-left-behind for etcd "a typo"';
        if (variable.includes("ectd")) cluster.write(program.replace(/>\n$/, `${allow}\n$&`));
        await shell(
          `k set env statefulset/standalone ${variable}; k delete pod standalone-0 --grace-period=5`,
        );
        await repair(cluster, "name", evidence, "k8s");
      });

      test("a client has its rows, and writes", async () => {
        await smoke(await place(), "--check");
        await smoke(await place(), "--collection", "afterwards");
      });
    });
  },
);

await withClusters(() => {
  describe("on Compose", { timeout: 900_000 }, () => {
    const cluster = new Cluster(program);
    beforeAll(async () => {
      cluster.write(program);
      await cluster.build();
      await cluster.start();
      await smoke(cluster.place, "--keep");
    }, 900_000);
    afterAll(() => cluster.remove(), 900_000);

    test("a healthy cluster", () => expectHealthy(cluster));

    test.each(stores)("%s has left the network", async (store, port) => {
      await cluster.shell(`docker network disconnect ${name}_backend ${name}-${store}-1`);
      await repair(cluster, "network", new RegExp(`${store}:${port}`));
    });

    test("minio has lost its name on the network", async () => {
      // Docker also resolves the hostname of a container.
      await cluster.shell(`set -e; echo 'services: {minio: {hostname: other}}' >other.yaml
        docker compose -f compose.yaml -f other.yaml up -d --wait minio
        docker network disconnect ${name}_backend ${name}-minio-1
        docker network connect ${name}_backend ${name}-minio-1`);
      await repair(cluster, "alias", /standalone .* minio:9000/);
    });

    test("a client has its rows", () => smoke(cluster.place, "--check"));
  });
});
