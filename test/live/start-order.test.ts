/** A distributed cluster starts in the order of its `after`, and an order that the pass rejects really hangs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, withClusters } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_LIVE_PREPARE: prepare = ":" } = process.env;
const patience = { timeout: 1_500_000 };

const isSeparate = /^2\.[2-5]\./.test(milvusVersion);
const coordinators = isSeparate
  ? ["rootcoord", "datacoord", "querycoord", "indexcoord"]
  : ["mixcoord"];
const program = `cluster start-order distributed <
  milvus ${milvusVersion}
  storage etcd, minio, pulsar
  ${coordinators.join("; ")}
  datanode x2; querynode x2${isSeparate ? "; indexnode x2" : ""}
  proxy x2 { after ${coordinators.join(", ")} }
  expose client 127.0.0.1:19685
>`;

await withClusters(() => {
  test(
    "Compose starts the proxies once the coordinators are healthy",
    patience,
    async (context) => {
      const cluster = new Cluster(program);
      context.onTestFinished(() => cluster.remove(), 300_000);
      await cluster.emit(program);

      // The engine keeps too few events to ask for them afterwards.
      const filters = [
        "label=com.docker.compose.project=start-order",
        "event=start",
        "event=health_status",
      ];
      const watcher = spawn("docker", [
        "events",
        ...filters.map((filter) => `--filter=${filter}`),
        '--format={{index .Actor.Attributes "com.docker.compose.service"}} {{.Action}}',
      ]);
      context.onTestFinished(() => void watcher.kill());
      let events = "";
      watcher.stdout.on("data", (chunk) => {
        events += chunk;
      });
      await cluster.start();

      const [beforeProxies, ...starts] = events.split("proxy start\n");
      expect(starts.length).toBeGreaterThanOrEqual(2);
      for (const name of coordinators)
        expect(beforeProxies).toContain(`${name} health_status: healthy`);
      await smoke(cluster.place);
    },
  );

  test("a coordinator that waits for the proxy never starts", patience, async (context) => {
    const small = `cluster start-cycle distributed < milvus ${milvusVersion}; storage kafka; mixcoord; expose client off >`;
    const cluster = new Cluster(small);
    context.onTestFinished(() => cluster.remove(), 300_000);
    await expect(
      cluster.emit(small.replace("mixcoord", "mixcoord { after proxy }")),
    ).rejects.toThrow("mixcoord → proxy → mixcoord");

    await cluster.emit(small);
    const byHand = "services: {mixcoord: {depends_on: {proxy: {condition: service_healthy}}}}";
    await cluster.shell(`echo '${byHand}' >compose.override.yaml && ${prepare} compose.yaml`);
    const { errors } = await cluster.tryShell("docker compose up -d --wait mixcoord");
    expect(errors).toMatch(/proxy-1 is unhealthy/);
    expect(await cluster.shell("docker compose ps -a --format '{{.State}}' mixcoord")).toBe(
      "created\n",
    );

    // The order was the only cause: the same proxy becomes ready as soon as the coordinator runs.
    await cluster.shell(`docker start start-cycle-mixcoord-1
      timeout 300 sh -c 'until docker compose exec -T proxy curl -fs localhost:9091/healthz; do sleep 5; done'`);
  });
});

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test(
      "the manifests start the proxies once the coordinators are ready",
      patience,
      async (context) => {
        const options = [`--kubeconfig=${kubeconfig}`, "--namespace=start-order"];
        const cluster = new Cluster(program);
        const kubectl = (words: string) => cluster.shell(`kubectl ${options.join(" ")} ${words}`);
        context.onTestFinished(async () => {
          await kubectl("delete namespace start-order --wait=false");
        });

        cluster.write(program.replace(/expose .*/, ""));
        await cluster.shell("milvusc build cluster.mvs --target k8s --out manifests");
        await kubectl("apply -k manifests");
        await kubectl("wait deployment --all --for=condition=Available --timeout=850s");

        const readTimes = async (components: readonly string[], field: string) => {
          const selector = `app.kubernetes.io/component in (${components})`;
          const times = await kubectl(
            `get pods -l '${selector}' -o 'jsonpath={.items[*].status.${field}}'`,
          );
          return times.split(" ").map(Date.parse);
        };
        const ready = await readTimes(
          coordinators,
          'conditions[?(@.type=="Ready")].lastTransitionTime',
        );
        const started = await readTimes(["proxy"], "containerStatuses[0].state.running.startedAt");
        expect([ready.length, started.length]).toEqual([coordinators.length, 2]);
        expect(Math.min(...started)).toBeGreaterThanOrEqual(Math.max(...ready));

        const tunnel = spawn("kubectl", [
          ...options,
          "port-forward",
          "service/proxy",
          "19686:19530",
        ]);
        context.onTestFinished(() => void tunnel.kill());
        await once(tunnel.stdout, "data");
        await smoke({ host: "127.0.0.1", port: 19686, user: "", password: "" });
      },
    );
  },
);
