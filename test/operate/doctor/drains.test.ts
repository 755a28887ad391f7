/** Drains that a disruption budget blocks, and pods that restarted with their node. */
import { describe, expect, test } from "vitest";
import { clock } from "./milvus.ts";
import { createCluster } from "./nodes.ts";

const ago = (seconds) => new Date((clock - seconds) * 1000).toISOString();

describe("a drain of node1 that has left minio-3 there", () => {
  /** With `needed` 5, the budget lets one member go, as that of `minio(4)` does. */
  async function drain({ needed = 5, ...options } = {}) {
    const cluster = await createCluster(options);
    const held = structuredClone(cluster.named("pods", "minio-3"));
    cluster.drain("node1");
    Object.assign(cluster.named("pods", "minio-3"), held);
    cluster.lists.poddisruptionbudgets = [
      {
        metadata: { name: "objects" },
        spec: { selector: cluster.named("statefulsets", "minio").spec.selector },
        status: { desiredHealthy: needed, expectedPods: 6 },
      },
    ];
    return cluster;
  }

  test.each([[[]], [["persistentvolumes"]]])(
    "is named first, without the rights %j",
    async (forbidden) => {
      const { diagnostics } = await (await drain()).examine({ forbidden });
      expect(diagnostics[0]).toMatchObject({
        code: "blocked-drain",
        params: { nodes: "node1", budget: "objects", who: "minio-3" },
        help: expect.stringContaining("outage"),
        commands: ["kubectl -n shop delete pod minio-3"],
      });
      expect(diagnostics[0].seen[1]).toMatchSnapshot();
    },
  );

  test("is not blocked if the budget only waits for a pod that starts", async () => {
    const cluster = await drain({ needed: 4 });
    cluster.named("pods", "minio-1").status = { phase: "Pending" };
    expect((await cluster.examine()).findings("blocked-drain")).toEqual([]);
  });

  test.each([
    ["Woodpecker", { queue: "woodpecker" }, () => {}],
    ["another drained node", { needed: 4 }, (cluster) => cluster.drain("node2")],
    ["a dead node", { needed: 4 }, (cluster) => cluster.switchOff("node2")],
    ["data in the pod", {}, (cluster) => cluster.named("pods", "minio-3").spec.volumes.pop()],
  ])("deletes no pod with %s", async (_, options, change) => {
    const cluster = await drain(options);
    change(cluster);
    expect((await cluster.examine()).findings("blocked-drain")).toMatchObject([
      { commands: ["kubectl -n shop uncordon node1"] },
    ]);
  });

  test("is a gap if the budgets cannot be read", async () => {
    const { notLookedAt } = await (await drain()).examine({ forbidden: ["poddisruptionbudgets"] });
    expect(notLookedAt.map(({ code }) => code)).toContain("disruption-budgets");
  });
});

describe("the pods of node2 have restarted 20 minutes ago", () => {
  async function examine(end, readyAge, forbidden = []) {
    const cluster = await createCluster();
    cluster.named("nodes", "node2").status.conditions[0].lastTransitionTime = ago(readyAge);
    for (const { metadata, status } of cluster.podsOn("node2")) {
      metadata.creationTimestamp = ago(7200);
      Object.assign(status.containerStatuses[0], {
        restartCount: 1,
        state: { running: { startedAt: ago(1200) } },
        lastState: { terminated: { ...end, finishedAt: ago(1210) } },
      });
    }
    return (await cluster.examine({ forbidden })).diagnostics;
  }

  test.each([
    ["a power cut", { exitCode: 255 }, 1220, []],
    ["a power cut, with unreadable nodes", { exitCode: 255 }, 1220, ["nodes"]],
    ["a shutdown that killed them", { exitCode: 137 }, 1205, []],
    ["a network cut that ended their sessions", { exitCode: 80 }, 1100, []],
  ])("after %s, the node is named, and memory is not", async (_, end, readyAge, forbidden) => {
    const diagnostics = await examine(end, readyAge, forbidden);
    expect(diagnostics).toMatchObject([
      { severity: "note", variant: "node", params: { nodes: "node2" } },
    ]);
    expect(JSON.stringify(diagnostics)).not.toContain("memory");
  });

  test.each([
    ["long after a reboot", { exitCode: 137 }, 3600],
    ["by the kernel, just after one", { exitCode: 137, reason: "OOMKilled" }, 1220],
  ])("killed %s, memory is still the cause", async (_, end, readyAge) => {
    const [first] = await examine(end, readyAge);
    expect(first).toMatchObject({
      severity: "warning",
      message: expect.stringContaining("memory"),
    });
  });
});
