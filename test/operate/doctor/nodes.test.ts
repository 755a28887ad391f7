/** Nodes that are off, drained or replaced, and pods that crowd on one. */
import { describe, expect, test } from "vitest";
import { clock } from "./milvus.ts";
import { affinityTo, createCluster, createNode, zoneKey } from "./nodes.ts";

const commandsOf = ({ commands }) =>
  commands.map((line) => line.replaceAll("kubectl -n shop ", ""));
const retain = `-p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' &&`;

test("an even cluster has no finding, and its goal is judged", async () => {
  const { codes, notLookedAt } = await (await createCluster()).examine();
  expect(codes).toEqual([]);
  expect(notLookedAt.filter(({ what }) => /survive|healed/.test(what))).toEqual([]);
});

test.each([
  ["a drain", { state: { running: { startedAt: new Date((clock - 600) * 1000).toISOString() } } }],
  ["a reboot", { restartCount: 1 }],
])("after %s, the doctor says that MinIO may need healing", async (_, status) => {
  const cluster = await createCluster();
  Object.assign(cluster.named("pods", "minio-4").status.containerStatuses[0], status);

  expect((await cluster.examine()).notLookedAt).toContainEqual(
    expect.objectContaining({
      code: "object-healing",
      why: expect.stringContaining("milvusc explain drain"),
    }),
  );
});

test("timeouts of a working etcd lead to a restart of Milvus", async () => {
  const line = '{"level":"warn","msg":"retrying of unary invoker failed","target":"etcd-0:2379"}';
  const repeated = [line, line, line].join(`\n${new Date((clock - 4) * 1000).toISOString()} `);
  const { findings } = await (await createCluster()).examine({ logs: { "proxy-0": repeated } });

  expect(findings("unreachable-store").map(({ help }) => help)).toMatchSnapshot();
});

describe("a node that is off", () => {
  test.each([
    [[], false],
    [["nodes"], false],
    [["nodes"], true],
  ])("is named without the rights %j, after the eviction: %s", async (forbidden, isEvicted) => {
    const cluster = await createCluster();
    cluster.switchOff("node2");
    for (const { metadata } of isEvicted ? cluster.podsOn("node2") : [])
      metadata.deletionTimestamp = "2026-03-01T11:00:00Z";

    const { status, codes, diagnostics, containers, calls } = await cluster.examine({ forbidden });
    expect([status, ...codes]).toEqual(["failing", "unready-node"]);
    expect(diagnostics[0].message).toContain('"node2"');
    expect(diagnostics[0].seen).toContainEqual(expect.stringMatching(/^"minio" has 4 of 6 .* 4 /));
    expect(containers).toContainEqual({ name: "etcd-1", condition: "down", restarts: 0 });
    expect(calls.filter((words) => words.includes("etcd-1"))).toEqual([]);
  });

  test("is not inferred from a readiness gate, and does not count without pods", async () => {
    const cluster = await createCluster();
    cluster.lists.nodes.push(createNode(4));
    cluster.switchOff("node4");
    const [readiness] = cluster.named("pods", "proxy-0").status.conditions;
    Object.assign(readiness, { status: "False", reason: "ReadinessGatesNotReady" });

    // The pod gets no requests, so it is reported, but its node isn't.
    for (const forbidden of [[], ["nodes"]])
      expect((await cluster.examine({ forbidden })).codes).toEqual(["unknown-failure"]);
  });
});

describe("volumes without their node", () => {
  const replace = (cluster, spec = {}, zone = "zone2") => {
    cluster.remove("node2");
    cluster.lists.nodes.push(createNode(5, spec, zone));
  };
  const pin = (key, value) => (cluster) => {
    replace(cluster, {}, "zone1");
    for (const { spec } of cluster.lists.persistentvolumes)
      spec.nodeAffinity = affinityTo(key, value);
  };

  test("are renewed once the new node is there, for one member of each store at a time", async () => {
    const cluster = await createCluster();
    replace(cluster);
    const { codes, diagnostics } = await cluster.examine();
    expect(codes).toEqual(["stranded-volume"]);
    expect(commandsOf(diagnostics[0])).toEqual([
      `patch pv pv-etcd-1 pv-minio-1 pv-kafka-1 ${retain}`,
      "delete pvc data-etcd-1 data-minio-1 data-kafka-1 --wait=false &&",
      "delete pod etcd-1 minio-1 kafka-1",
    ]);
  });

  test("are renewed on a new node with the old name", async () => {
    const cluster = await createCluster();
    cluster.named("pods", "etcd-1").status = { phase: "Pending" };
    cluster.lists.events.push({
      metadata: { creationTimestamp: "2026-03-01T12:00:00Z" },
      involvedObject: { kind: "Pod", name: "etcd-1" },
      reason: "FailedMount",
      message:
        'MountVolume.NewMounter initialization failed for volume "pv-etcd-1" : path "/a" does not exist',
    });
    const [finding] = (await cluster.examine()).findings("stranded-volume");
    expect(commandsOf(finding)).toContain("delete pvc data-etcd-1 --wait=false &&");
  });

  const taints = [{ key: "gpu", effect: "NoSchedule" }];
  test.each([
    ["a drain", (cluster) => cluster.drain("node2")],
    ["a reboot", (cluster) => [cluster.drain("node2"), cluster.switchOff("node2")]],
    ["no new node", (cluster) => cluster.remove("node2")],
    ["a cordoned new node", (cluster) => replace(cluster, { unschedulable: true })],
    ["a tainted new node", (cluster) => replace(cluster, { taints })],
    ["a new node in a full zone", (cluster) => replace(cluster, {}, "zone1"), { unit: "zone" }],
    ["two lost nodes", (cluster) => [replace(cluster), cluster.remove("node3")]],
    ["a cloud's disks", pin(zoneKey, "zone2")],
    ["an unknown affinity", pin("example.com/rack", "7")],
    ["unreadable nodes", replace, { forbidden: ["nodes"] }],
    ["unreadable volumes", replace, { forbidden: ["persistentvolumes"] }],
  ])("are kept with %s", async (_, change, options = {}) => {
    const cluster = await createCluster(options);
    change(cluster);
    const { codes, diagnostics } = await cluster.examine(options);
    expect(codes).toEqual(["stranded-volume"]);
    expect(diagnostics[0].help).toMatchSnapshot();
    expect(diagnostics[0].commands.join()).not.toContain("delete");
  });

  test("an empty bookie is recovered only while the others are ready, and its log is read first", async () => {
    const cluster = await createCluster({ queue: "pulsar(3) { spread host }" });
    const logs = { "pulsar-bookie-1": "ERROR There are directories without a cookie" };
    cluster.crash("pulsar-bookie-1");
    const { findings, calls } = await cluster.examine({ logs });
    expect(findings("lost-bookie")[0].commands.join("\n")).toMatch(
      /exec pulsar-bookie-0 .* recover /,
    );
    expect(calls.find(([, , verb]) => verb === "logs" || verb === "exec")).toContain(
      "pulsar-bookie-1",
    );

    cluster.crash("pulsar-bookie-2");
    expect((await cluster.examine({ logs })).findings("lost-bookie")[0].commands).toEqual([]);
  });
});

describe("the real placement", () => {
  test.each([[[]], [["nodes"]]])(
    "moves the surplus of each role, without the rights %j",
    async (forbidden) => {
      const cluster = await createCluster({
        moved: { "streamingnode-1": "node1", "querynode-1": "node1" },
      });
      const [finding] = (await cluster.examine({ forbidden })).findings("crowded-pods");
      expect(finding.message).toMatchSnapshot();
      expect(commandsOf(finding)).toEqual([
        "delete pod streamingnode-1 &&",
        "rollout status deployment/streamingnode &&",
        "delete pod querynode-1 &&",
        "rollout status deployment/querynode",
      ]);
    },
  );

  test("that only costs a reload is a note", async () => {
    const cluster = await createCluster({ moved: { "streamingnode-1": "node1" } });
    expect((await cluster.examine()).diagnostics).toMatchObject([
      { code: "crowded-pods", severity: "note" },
    ]);
  });

  test("renews one member in a report", async () => {
    const cluster = await createCluster({ moved: { "minio-1": "node1", "minio-4": "node3" } });
    expect((await cluster.examine()).findings("crowded-pods").map(commandsOf)).toEqual([
      [
        `patch pv pv-minio-3 ${retain}`,
        "delete pvc data-minio-3 --wait=false &&",
        "delete pod minio-3",
      ],
      [],
    ]);
  });

  test("goes by zones, and says if they are unknown or too few", async () => {
    const cluster = await createCluster({ unit: "zone" });
    cluster.named("nodes", "node2").metadata.labels[zoneKey] = "zone1";
    const [finding] = (await cluster.examine()).findings("crowded-pods");
    expect(finding.seen).toContainEqual(expect.stringMatching(/zone1.*etcd\D*1\D*3\D*2$/));
    expect(finding.help).toMatchSnapshot();

    expect((await cluster.examine({ forbidden: ["nodes"] })).notLookedAt).toContainEqual(
      expect.objectContaining({ code: "survival", why: expect.stringContaining("zone") }),
    );
  });
});

test("Woodpecker on minio(6) is a risk to data, and no remedy restarts a member", async () => {
  const cluster = await createCluster({ queue: "woodpecker", moved: { "minio-1": "node1" } });
  const logs = { "proxy-0": "[ERROR] The request signature we calculated does not match" };
  const { codes, findings, diagnostics } = await cluster.examine({ logs });

  expect(codes).toEqual(["refused-store-login", "unsafe-woodpecker-store", "crowded-pods"]);
  expect(findings("unsafe-woodpecker-store")).toMatchObject([
    { severity: "warning", harm: "data" },
  ]);
  expect(diagnostics[0].help).toMatchSnapshot();
  expect(diagnostics.flatMap(({ commands }) => commands).join()).not.toContain("minio");
});
