/** A filled cluster that the last release built is rebuilt by this one. It keeps its rows, and etcd and MinIO keep running. */
import { expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { forward } from "./forward.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const program = (store) => `cluster last-release standalone <
  milvus ${milvusVersion}
  storage ${usualQueue}, etcd, ${store}
  expose client 127.0.0.1:21403
  target compose { data-check-script file }
>
`;
const lastRelease = 'node "$MILVUSC_LAST_RELEASE"';
const withLastRelease = test.skipIf(!process.env.MILVUSC_LAST_RELEASE);
const slow = { timeout: 1_800_000 };

await withClusters(() => {
  withLastRelease.for(["minio", "seaweedfs"])(
    "Compose with %s",
    slow,
    async (store, { onTestFinished }) => {
      const cluster = new Cluster(program(store));
      onTestFinished(() => cluster.remove(), 600_000);
      cluster.write(program(store));
      await cluster.shell(`${lastRelease} build --target compose --out .`);
      await cluster.start();
      await smoke(cluster.place, "--keep");
      // The changelog announces the restart of SeaweedFS.
      const kept = store === "minio" ? "etcd minio" : "etcd";
      const before = await cluster.starts(kept);

      expect(await cluster.build()).toMatchObject({ isGood: true });
      await cluster.start();
      expect(await cluster.starts(kept)).toBe(before);
      await smoke(cluster.place, "--check");
      await smoke(cluster.place, "--collection=later");
    },
  );
});

withNode(() => {
  withLastRelease("manifests with seaweedfs", slow, async ({ onTestFinished }) => {
    const cluster = new Cluster(program("seaweedfs"));
    const shell = (commands) =>
      cluster.shell(`set -e; export KUBECONFIG=$MILVUSC_NODE_KUBECONFIG
        k() { kubectl --namespace last-release "$@"; }; ${commands}`);
    const deploy = (milvusc) =>
      shell(`${milvusc} build --target k8s --out k8s; \${MILVUSC_NODE_PREPARE:-:} k8s/*.yaml
        kubectl apply -k k8s; k rollout status statefulset --timeout=14m`);
    const pods = () => shell("k get pods etcd-0 -o custom-columns=:.metadata.uid,:..restartCount");
    cluster.write(program("seaweedfs"));
    await shell("kubectl create namespace last-release");
    onTestFinished(() => shell('kubectl delete namespace last-release; rm -r "$PWD"'), 600_000);
    await deploy(lastRelease);
    const address = await forward(await shell("k get service standalone -o json"));
    const place = { ...cluster.place, ...address };
    await smoke(place, "--keep");
    const before = await pods();

    await deploy("milvusc");
    await smoke(place, "--check");
    await smoke(place, "--collection=later");
    expect(await pods()).toBe(before);
  });
});
