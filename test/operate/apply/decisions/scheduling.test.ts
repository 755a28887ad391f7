/** Whether the prediction of `apply` agrees with the Kubernetes scheduler. */

import { describe, expect, test } from "vitest";
import { checkNodes } from "../../../../src/operate/apply/kubernetes/checks/nodes.ts";
import { planRollout } from "../../../../src/operate/apply/kubernetes/checks/planned-rollout.ts";
import {
  parsePodSpec,
  sumResources,
} from "../../../../src/operate/apply/kubernetes/checks/pods.ts";
import { setUp } from "../refusals/example.ts";
import { program } from "../world.ts";

const gpu = "nvidia.com/gpu";
const container = (name, memory, more = {}) => ({
  name,
  image: "a",
  resources: { requests: { memory, ...more } },
});

function node(name, memory, { labels = {}, taints = [], ...more } = {}) {
  const status = { allocatable: { memory, ...more } };
  return { kind: "Node", metadata: { name, labels }, spec: { taints }, status };
}

function statefulSet(name, memory, { replicas = 1, requests = {}, ...pod } = {}) {
  return {
    kind: "StatefulSet",
    metadata: { name, uid: name },
    spec: {
      replicas,
      template: { spec: { containers: [container("main", memory, requests)], ...pod } },
      volumeClaimTemplates: [{ metadata: { name: "data" } }],
    },
    status: { replicas, updatedReplicas: replicas, readyReplicas: replicas },
  };
}

function podOf({ metadata: { name }, spec }, nodeName, additions = {}, index = 0) {
  return {
    kind: "Pod",
    metadata: { name: `${name}-${index}`, ownerReferences: [{ kind: "StatefulSet", uid: name }] },
    spec: { ...spec.template.spec, nodeName, ...additions },
    status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] },
  };
}

/** Returns the refusals, the codes of the warnings, and those of the skipped checks. */
function predict(changes, others, admitted = undefined) {
  const rollouts = changes.map(([old, wanted = old]) => planRollout(wanted, old));
  const live = [...changes.map(([old]) => old), ...others];
  const found = checkNodes({ rollouts, live, forbidden: [], removed: [] }, admitted);
  return [
    ...(found.refusals ?? []).map(({ reason }) => `refused: ${reason}`),
    ...[...(found.warnings ?? []), ...(found.unchecked ?? [])].map(({ code }) => code),
  ];
}

const refusal = (pattern) => [expect.stringMatching(new RegExp(`^refused: .*${pattern}`))];

describe("a bound volume", () => {
  const nodes = [
    node("old", "16Gi", { labels: { zone: "a" } }),
    node("near", "16Gi", { labels: { zone: "a", pool: "near" } }),
    node("far", "64Gi", { labels: { zone: "b", pool: "far" } }),
  ];
  const claim = (index) => ({
    kind: "PersistentVolumeClaim",
    metadata: { name: `data-store-${index}` },
    spec: { volumeName: `pv-${index}` },
  });
  const volume = (index, zone) => {
    const matchExpressions = [{ key: "zone", operator: "In", values: [zone] }];
    const spec = { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
    return { kind: "PersistentVolume", metadata: { name: `pv-${index}` }, spec };
  };
  const old = statefulSet("store", "8Gi");
  const inPool = (pool, more) => statefulSet("store", "8Gi", { nodeSelector: { pool }, ...more });
  const present = [...nodes, podOf(old, "old"), claim(0)];

  test.each([
    [inPool("near"), []],
    [inPool("far"), refusal("zone=a")],
    [statefulSet("store", "32Gi"), refusal("only has 16Gi")],
  ])("keeps its pod in its zone (%#)", (wanted, expected) => {
    expect(predict([[old, wanted]], [...present, volume(0, "a")])).toEqual(expected);
  });

  test("counts for each member of a StatefulSet", () => {
    const pair = statefulSet("store", "8Gi", { replicas: 2 });
    const members = [podOf(pair, "old"), podOf(pair, "far", {}, 1), claim(0), claim(1)];
    const live = [...nodes, ...members, volume(0, "a"), volume(1, "b")];
    expect(predict([[pair, inPool("near", { replicas: 2 })]], live)).toEqual(refusal("zone=b"));
  });

  test("that can't be read is named only if its pod must move", () => {
    expect(predict([[old, inPool("far")]], present)).toEqual(["volume-reach"]);
    expect(predict([[old, statefulSet("store", "9Gi")]], present)).toEqual([]);
  });

  test("is read by `apply`", async () => {
    const world = await setUp({
      installed: program("k8s"),
      program: program("k8s", "", { block: "place standalone { node-label pool far }" }),
    });
    const allocatable = { cpu: "64", memory: "256Gi", "ephemeral-storage": "1Ti" };
    const standalone = world.kubernetes.objects.get("statefulset/standalone");
    const name = `${standalone.spec.volumeClaimTemplates[0].metadata.name}-standalone-0`;
    for (const object of [
      ...nodes.map((each) => ({ ...each, status: { allocatable } })),
      { ...claim(0), metadata: { name } },
      volume(0, "a"),
    ])
      world.kubernetes.put(object);

    const { refusals } = JSON.parse((await world.apply(["--dry-run", "--format=json"])).output);
    expect(refusals.map(({ code }) => code)).toEqual(["unschedulable-pod"]);
  });
});

describe("what admission adds", () => {
  const taints = [{ key: gpu, effect: "NoSchedule" }];
  const nodes = [
    node("cpu", "16Gi"),
    node("gpu", "16Gi", { labels: { pool: "gpu" }, taints, [gpu]: "1" }),
  ];
  const tolerations = [{ key: gpu, operator: "Exists" }];
  const withGpus = (memory, count = "1") =>
    statefulSet("milvus", memory, { requests: { [gpu]: count } });
  const old = withGpus("8Gi");
  const live = [...nodes, podOf(old, "gpu", { tolerations })];

  test.each([
    [withGpus("12Gi"), []],
    [withGpus("8Gi", "2"), refusal("only has 1")],
    [statefulSet("milvus", "8Gi", { nodeSelector: { pool: "gpu" } }), refusal("taint")],
  ])("a toleration lasts while the pod requests the GPU (%#)", (wanted, expected) => {
    expect(predict([[old, wanted]], live)).toEqual(expected);
  });

  test("a toleration that the user removes is gone", () => {
    const written = statefulSet("milvus", "8Gi", { requests: { [gpu]: "1" }, tolerations });
    expect(predict([[written, old]], [...nodes, podOf(written, "gpu")])).toEqual(refusal("taint"));
  });

  test("the dry run shows the toleration of a first GPU", () => {
    const plain = statefulSet("milvus", "8Gi");
    const admitted = new Map([["milvus", podOf(old, undefined, { tolerations })]]);
    expect(predict([[plain, old]], [...nodes, podOf(plain, "cpu")], admitted)).toEqual([]);
  });

  test.each([
    [{ containers: [container("main", "8Gi"), container("mesh", "1Gi")] }],
    [{ overhead: { memory: "1Gi" } }],
  ])("%j takes memory", (additions) => {
    const plain = statefulSet("milvus", "8Gi");
    const present = [nodes[0], podOf(plain, "cpu", additions)];
    expect(predict([[plain, statefulSet("milvus", "15Gi")]], present)).toEqual([]);
    expect(predict([[plain, statefulSet("milvus", "16Gi")]], present)).toEqual(refusal("17Gi"));
  });
});

describe("other pods", () => {
  const [milvus, store] = [statefulSet("milvus", "8Gi"), statefulSet("store", "3Gi")];
  const grown = statefulSet("milvus", "14Gi");
  const full = [node("one", "15Gi"), podOf(milvus, "one"), podOf(store, "one")];

  test("leave a replacement only the rest of the node", () => {
    expect(predict([[milvus, statefulSet("milvus", "12Gi")], [store]], full)).toEqual([]);
    expect(predict([[milvus, grown], [store]], full)).toEqual(refusal("has 12Gi.* take 3Gi"));
  });

  test("give back what they no longer request", () => {
    const shrunk = (memory) => [store, statefulSet("store", memory)];
    expect(predict([[milvus, grown], shrunk("1Gi")], full)).toEqual([]);
    expect(predict([[milvus, grown], shrunk("2Gi")], full)).toEqual(refusal("16Gi"));
  });

  test("don't move to a node that has space for them", () => {
    expect(predict([[milvus, grown], [store]], [...full, node("two", "8Gi")])).toEqual(
      refusal("14Gi"),
    );
    expect(predict([[milvus, grown], [store]], [...full, node("two", "14Gi")])).toEqual([]);
  });

  test("may be preempted by a pod with a PriorityClass", () => {
    const urgent = statefulSet("milvus", "14Gi", { priorityClassName: "high" });
    expect(predict([[milvus, urgent], [store]], full)).toEqual(["pods-do-not-fit"]);
  });

  test("take nothing once they have ended", () => {
    const ended = { ...podOf(store, "one"), status: { phase: "Failed" } };
    expect(predict([[milvus, grown]], [...full.slice(0, 2), ended])).toEqual([]);
  });
});

test("an init container runs beside the sidecars that precede it", () => {
  const sidecar = (name) => ({ ...container(name, "1Gi"), restartPolicy: "Always" });
  const initContainers = [sidecar("before"), container("init", "4Gi"), sidecar("after")];
  const amounts = sumResources(parsePodSpec(statefulSet("milvus", "2Gi", { initContainers })));
  expect(amounts.get("requests.memory")).toBe(5 * 2 ** 30);
});
