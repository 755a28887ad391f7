/** A disk grows while a client searches. The class only claims to expand: no driver resizes the node's volumes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Checkouts } from "./checkouts.ts";
import { forward } from "./forward.ts";
import { canSearch, python, usualQueue } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const targets = [
  ["k8s", "standalone"],
  ...(process.env.MILVUSC_HELM_CHART ? [["helm", "shop-milvus"]] : []),
];

withNode(() => {
  test.runIf(canSearch).each(targets)(
    "%s: no pod restarts, and no search fails",
    { timeout: 3_600_000 },
    async (target, service) => {
      const disk = "{ disk 10Gi }";
      const cluster = new Checkouts(
        target,
        "standalone",
        `storage ${usualQueue}, etcd ${disk}, minio ${disk}; standalone ${disk}`,
      );
      onTestFinished(() => cluster.shell("kubectl delete storageclass $name"), 120_000);
      await cluster.shell(`printf '%s\\n' "apiVersion: storage.k8s.io/v1" "kind: StorageClass" "metadata: {name: $name}" \\
        "provisioner: example.com/test" "allowVolumeExpansion: true" | kubectl create -f -
      sed -i "s/out \\"deploy\\"/&; storage-class $name/" cluster.mvs`);
      await cluster.install();

      const readPods = () =>
        cluster.shell(
          "k get pods -l app!=web -o jsonpath='{.items[*].metadata.uid} {..restartCount}'",
        );
      const pods = await readPods();
      const { host, port } = await forward(await cluster.shell(`k get service ${service} -o json`));
      const words = ["-W", "ignore", join(import.meta.dirname, "searches.py"), host, String(port)];
      const client = spawn(python, words, { stdio: ["pipe", "pipe", "ignore"] });
      onTestFinished(() => void client.kill());
      const answers = [];
      client.stdout.on("data", (chunk) => answers.push(chunk));
      await once(client.stdout, "data");

      await cluster.shell("sed -i s/10Gi/20Gi/g cluster.mvs; milvusc apply --yes --fail-on outage");
      await cluster.shell("milvusc apply --dry-run --fail-on restart");
      client.stdin.end();
      await once(client, "close");

      const lines = answers.join("").trim().split("\n");
      process.stdout.write(`${target}: ${lines.length} searches\n`);
      expect(await cluster.shell("k get pvc -o jsonpath={..requests.storage}")).toBe(
        "20Gi 20Gi 20Gi",
      );
      expect(await readPods()).toBe(pods);
      expect(lines.filter((line) => line !== "ok")).toEqual([]);
    },
  );
});
