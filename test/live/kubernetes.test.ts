/**
 * A distributed cluster at work beside a foreign pod. Run it as root on a single Kubernetes node that is made for
 * tests, with MILVUSC_NODE_KUBECONFIG: it reads the connections of its pods from the node's connection tracking, so
 * the node need not enforce policies.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { command, lastOf } from "../support/command.ts";
import { emit, resolveText, type Tree } from "../targets/k8s/manifests.ts";
import { mayReach, type Pod, selects } from "../targets/k8s/policies.ts";
import { forward } from "./forward.ts";
import { milvusVersion, smoke } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig } = process.env;
const namespace = `k8s-neighbours-${process.pid}`;
const program = `cluster live distributed <
  milvus ${milvusVersion}
  querynode x2
  storage kafka, etcd(3), minio
  target k8s { namespace ${namespace} }
>`;

async function kubectl(...words: string[]): Promise<string> {
  const line = ["kubectl", `--kubeconfig=${kubeconfig}`, `--namespace=${namespace}`, ...words];
  const ended = await command(line, { timeoutSeconds: 900 });
  if (!ended.isGood) throw new Error(`kubectl ${words.join(" ")}: ${lastOf(ended, 8)}`);
  return ended.output;
}

const list = async (kind: string): Promise<Tree[]> =>
  JSON.parse(await kubectl("get", kind, "-o", "json")).items;

/** `PROTOCOL FROM TO PORT`. The source of the reply is the real destination, also behind a Service. */
function trackedConnections(): string[] {
  const entry = /\b(tcp|udp) .*?src=(\S+) .*?src=(\S+) dst=\S+ sport=(\d+)/g;
  return [...readFileSync("/proc/net/nf_conntrack", "utf8").matchAll(entry)].map((found) =>
    found.slice(1).join(" "),
  );
}

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test("policies allow all that the cluster does, and leave a foreign root pod alone", {
      timeout: 1_800_000,
    }, async ({ onTestFinished }) => {
      const folder = mkdtempSync(join(tmpdir(), "milvusc-node-"));
      const seen = new Set<string>();
      const look = () => {
        for (const one of trackedConnections()) seen.add(one);
      };
      const timer = setInterval(look, 2000);
      onTestFinished(async () => {
        clearInterval(timer);
        rmSync(folder, { recursive: true });
        await kubectl("delete", "namespace", namespace, "--wait=false");
      });
      const cluster = resolveText(program);
      for (const { path, text } of emit(cluster, "files")) writeFileSync(join(folder, path), text);
      await kubectl("apply", "-k", folder);
      await kubectl("wait", "deployment", "--all", "--for=condition=Available", "--timeout=800s");

      const image = cluster.deployment.components.find(({ name }) => name === "proxy")?.image;
      const asRoot = '--overrides={"spec":{"securityContext":{"runAsUser":0}}}';
      await kubectl(
        "run",
        "foreign",
        `--image=${image}`,
        asRoot,
        "--command",
        "--",
        "sleep",
        "3600",
      );
      await kubectl("wait", "pod/foreign", "--for=condition=Ready", "--timeout=120s");
      expect(await kubectl("exec", "foreign", "--", "id", "-u")).toBe("0\n");

      const address = await forward(await kubectl("get", "service/proxy", "-o", "json"));
      await smoke({ ...address, user: "", password: "" });
      look();

      const policies = await list("networkpolicy");
      const pods = new Map<string, Pod>(
        (await list("pod")).map(({ status, metadata }) => [status.podIP, metadata]),
      );
      const free = [...pods.values()].filter(
        ({ labels }) => !policies.some(({ spec }) => selects(spec.podSelector, labels)),
      );
      expect(free.map(({ name }) => name)).toEqual(["foreign"]);

      const between = [...seen].flatMap((line) => {
        const [protocol = "", source = "", destination = "", port] = line.split(" ");
        const [from, to] = [pods.get(source), pods.get(destination)];
        if (from === undefined || to === undefined) return [];
        const isAllowed = mayReach(policies, from, to, {
          port: Number(port),
          protocol: protocol.toUpperCase(),
        });
        return [{ connection: `${from.name} -> ${to.name}:${port}`, isAllowed }];
      });
      process.stdout.write(`${between.length} connections between ${pods.size - 1} pods\n`);
      expect(between.length).toBeGreaterThan(2 * pods.size);
      expect(between.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
    });
  },
);
