/** `apply` does not wait for a node that is not ready, and counts the nodes before a first start. */

import { expect, test } from "vitest";
import { renderNotice } from "../../../../src/base/diagnostics/notice.ts";
import { build } from "../../../../src/index.ts";
import { planRollout } from "../../../../src/operate/apply/kubernetes/checks/planned-rollout.ts";
import { isReady, selectPods } from "../../../../src/operate/apply/kubernetes/checks/pods.ts";
import {
  checkSpread,
  checkUnreadyNodes,
} from "../../../../src/operate/apply/kubernetes/checks/spread.ts";
import { judgeResource } from "../../../../src/operate/apply/kubernetes/operator-rollout.ts";
import { progressOf, readRunning } from "../../../../src/operate/apply/kubernetes/rollout.ts";
import {
  describeUnreadyNodes,
  stopIfAllStranded,
} from "../../../../src/operate/apply/kubernetes/unready-nodes.ts";
import { findSame } from "../../../../src/operate/cluster/kubernetes/objects.ts";
import { clock } from "../../doctor/milvus.ts";
import { createCluster, createNode, statementsOf } from "../../doctor/nodes.ts";

const obstacle = describeUnreadyNodes(["node2"]);

async function watch({ lists, workloads }, mayReadNodes = true) {
  for (const workload of workloads) {
    const { replicas } = workload.spec;
    const readyReplicas = selectPods(workload, lists.pods).filter(isReady).length;
    workload.status = { observedGeneration: 1, replicas, updatedReplicas: replicas, readyReplicas };
  }
  const readable = [...lists.persistentvolumeclaims, ...(mayReadNodes ? lists.nodes : [])];
  const namespace = {
    instance: "shop",
    tools: { environment: { machine: { now: () => clock } } },
    list: async () => [...workloads, ...lists.pods],
    tryList: async () => ({ objects: [] }),
    tryFind: async (named) => ({ objects: readable.filter((object) => findSame(named, object)) }),
  };
  const live = await readRunning(namespace);
  return { namespace, live, ...progressOf(namespace, workloads, live) };
}

test.each([true, false])(
  "the wait ends at a dead node. Nodes can be read: %s",
  async (mayReadNodes) => {
    const cluster = await createCluster();
    cluster.switchOff("node2");
    cluster.named("pods", "etcd-1").metadata.deletionTimestamp = "2026-03-01T11:00:00Z";

    const progress = await watch(cluster, mayReadNodes);
    expect(progress.obstacle).toBe(obstacle);
    expect(new Set(progress.causes.map(({ reason }) => reason))).toEqual(new Set([obstacle]));

    const rollouts = cluster.workloads.map((workload) => planRollout(workload, workload));
    expect(checkUnreadyNodes({ rollouts, live: progress.live }).warnings[0].params.cause).toContain(
      obstacle,
    );
    expect(() => stopIfAllStranded(cluster.podsOn("node2"))).toThrow(obstacle);
    expect(() => stopIfAllStranded(cluster.lists.pods)).not.toThrow();
  },
);

test("the wait goes on for a pod that starts on another node", async () => {
  const cluster = await createCluster();
  cluster.switchOff("node2");
  cluster.named("pods", "proxy-0").status = { phase: "Pending" };
  expect((await watch(cluster)).obstacle).toBeUndefined();
});

test("a drained node ends the wait only once it is off", async () => {
  const cluster = await createCluster();
  cluster.drain("node2");
  expect((await watch(cluster)).obstacle).toBeUndefined();
  cluster.switchOff("node2");
  expect((await watch(cluster)).obstacle).toBe(obstacle);
});

test.each([
  [1, undefined],
  [2, obstacle],
])("the operator has seen generation %i of 2", async (observedGeneration, expected) => {
  const cluster = await createCluster();
  cluster.switchOff("node2");
  cluster.named("statefulsets", "etcd").metadata.annotations = {
    "meta.helm.sh/release-name": "shop-etcd",
  };

  const { namespace, live } = await watch(cluster);
  const resource = { metadata: { name: "shop", generation: 2 }, status: { observedGeneration } };
  expect((await judgeResource(namespace, resource, live)).obstacle).toBe(expected);
});

const controlPlane = { taints: [{ key: "control-plane", effect: "NoSchedule" }] };

test.each([
  ["host", createNode(3, {}, "zone1"), false],
  ["host", createNode(3, controlPlane), true],
  ["host", createNode(3, { unschedulable: true }), true],
  ["zone", createNode(3), false],
  ["zone", createNode(3, {}, "zone1"), true],
])("a first start for `survive %s`, case %#", async (unit, third, isShort) => {
  const text = `cluster shop distributed < milvus 2.6.27 ${statementsOf({ unit })} >`;
  const [{ deployment }] = (await build([{ name: "a.mvs", text }], { targets: [] })).resolved;
  const { workloads } = await createCluster({ unit });
  const check = (isInstalled, forbidden = []) => {
    const rollouts = workloads.map((wanted) =>
      planRollout(wanted, isInstalled ? wanted : undefined),
    );
    return checkSpread(
      { rollouts, live: [createNode(1), createNode(2), third], forbidden },
      deployment,
      "k8s",
    );
  };

  const warnings = check(false).warnings.map(renderNotice);
  expect(warnings).toEqual(isShort ? [expect.stringContaining(`\`survive ${unit}\``)] : []);
  if (isShort) expect(warnings[0]).toMatchSnapshot();
  expect(check(false, ["nodes"]).unchecked).toHaveLength(1);
  expect(check(true)).toEqual({});
});
