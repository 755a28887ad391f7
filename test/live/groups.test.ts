/** Resource groups appear with their nodes, without an API call. Needs Milvus 2.6.8, and 3.0 for streaming nodes. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hasFeature } from "../../src/compiler/catalog/version.ts";
import { withOracle } from "../oracles/support.ts";
import { command, lastOf } from "../support/command.ts";
import { emit, resolveText } from "../targets/k8s/manifests.ts";
import { Cluster } from "./cluster.ts";
import { forward } from "./forward.ts";
import { milvusVersion, type Place, python, smoke, withClusters } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;
const name = `groups-${process.pid}`;
const hasStreamingGroups = milvusVersion.startsWith("3.");
const options = { timeout: 1_800_000, skip: !hasFeature(milvusVersion, "queryGroups") };
const patience = { timeout: 120_000, interval: 3000 };

const hot = `group hot { default; querynode { memory ..2Gi }; ${hasStreamingGroups ? "streamingnode" : ""} }`;
const cold = "group cold { querynode { memory ..1Gi } }";
const program = (body: string) => `cluster ${name} distributed <
  milvus ${milvusVersion}
  ${body}
>`;

async function run(...words: string[]): Promise<string> {
  const ended = await command(words, { timeoutSeconds: 900 });
  if (!ended.isGood) throw new Error(`${words.join(" ")}: ${lastOf(ended, 8)}`);
  return ended.output.trim();
}

const groupsAt = async ({ host, port }: Place) =>
  JSON.parse(await run(python, join(import.meta.dirname, "groups.py"), host, String(port)));

await withClusters(() => {
  test(
    "Compose: each node joins its group, and a new group restarts no container",
    options,
    async ({ onTestFinished }) => {
      const first = `querynode; ${hot}; expose client 127.0.0.1:28530`;
      const cluster = new Cluster(program(first));
      onTestFinished(() => cluster.remove(), 300_000);
      const start = async (body: string) => {
        cluster.write(program(body));
        for (const ended of [await cluster.build(), await cluster.up()])
          expect(ended.isGood, lastOf(ended, 30)).toBe(true);
      };
      const inside = async (service: string, line: string) =>
        (await cluster.shell(`docker compose exec -T ${service} ${line}`)).trim();
      const hostOf = async (service: string) => [await inside(service, "cat /etc/hostname")];
      await start(first);
      const services = (await cluster.containers()).map((one) => one.split(" ")[0]).join(" ");
      const starts = await cluster.starts(services);

      await start(`${first}; ${cold}`);
      expect(await cluster.starts(services)).toBe(starts);
      const expected = {
        __default_resource_group: await hostOf("querynode"),
        hot: await hostOf("querynode-hot"),
        cold: await hostOf("querynode-cold"),
      };
      await expect.poll(() => groupsAt(cluster.place), patience).toEqual(expected);
      // The coordinator has taken the variables as its defaults for loading.
      expect(
        await cluster.shell("docker compose logs mixcoord | grep 'apply load config'"),
      ).toMatch(/resourceGroups="?\[\\?"?hot\\?"?\]/);
      if (hasStreamingGroups)
        expect(
          await inside("etcd", "etcdctl get --prefix by-dev/meta/session/streamingnode"),
        ).toContain('"RESOURCE_GROUP":"hot"');
      await smoke(cluster.place);
      const report = await cluster.shell("milvusc doctor");
      expect(report).toContain("Milvus is ready");
      expect(report).not.toContain("unapplied-change");
    },
  );
});

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    const kubectl = (...words: string[]) =>
      run("kubectl", `--kubeconfig=${kubeconfig}`, `--namespace=${name}`, ...words);

    test("Kubernetes: each node joins its group", options, async ({ onTestFinished }) => {
      const folder = mkdtempSync(join(tmpdir(), "milvusc-node-"));
      onTestFinished(async () => {
        rmSync(folder, { recursive: true });
        await kubectl("delete", "namespace", name, "--wait=false");
      });
      const files = emit(resolveText(program(`${hot}; ${cold}`)), "files");
      for (const { path, text } of files) writeFileSync(join(folder, path), text);
      writeFileSync(join(folder, "all"), files.map(({ text }) => text).join("---\n"));
      await run("bash", "-c", `${prepare} "$0"`, join(folder, "all"));
      await kubectl("apply", "-k", folder);
      await kubectl("wait", "deployment", "--all", "--for=condition=Available", "--timeout=800s");

      const address = await forward(await kubectl("get", "service/proxy", "-o", "json"));
      const place = { ...address, user: "", password: "" };
      const podOf = async (component: string) => [
        await kubectl(
          "get",
          "pod",
          `--selector=app.kubernetes.io/component=${component}`,
          "--output=jsonpath={.items[*].metadata.name}",
        ),
      ];
      const expected = {
        __default_resource_group: [],
        hot: await podOf("querynode-hot"),
        cold: await podOf("querynode-cold"),
      };
      await expect.poll(() => groupsAt(place), patience).toEqual(expected);
      await smoke(place);
    });
  },
);
