/** Which pods `apply` replaces on Kubernetes, when it stops waiting, and when it allows an older Milvus. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readDowngrade } from "../../../../src/operate/apply/kubernetes/downgrade.ts";
import { judgeResource } from "../../../../src/operate/apply/kubernetes/operator-rollout.ts";
import { progressOf } from "../../../../src/operate/apply/kubernetes/rollout.ts";
import { printStep } from "../../../../src/operate/apply/steps/print.ts";
import { known } from "../../../../src/view/value.ts";

const now = 1000;
const ago = (seconds) => new Date((now - seconds) * 1000).toISOString();
const namespaceWith = (tools = {}, more = {}) => ({
  name: "shop",
  instance: "shop",
  kubectl: (...words) => words,
  advice: (words) => words.join(" "),
  tools: { environment: { machine: { now: () => now } }, ...tools },
  ...more,
});
const namespace = namespaceWith();

const status = (phase, isReady, seconds, container) => ({
  phase,
  conditions: [
    { type: "Ready", status: isReady ? "True" : "False", lastTransitionTime: ago(seconds) },
  ],
  containerStatuses: [{ name: "main", ready: isReady, restartCount: 1, ...container }],
});
const lastState = { terminated: { exitCode: 2 } };
const running = { started: true, state: { running: {} }, lastState };
const states = {
  ready: status("Running", true, 500, running),
  electing: status("Running", false, 5, running),
  hanging: status("Running", false, 500, running),
  crashing: status("Running", false, 5, {
    state: { waiting: { reason: "CrashLoopBackOff" } },
    lastState,
  }),
  pending: status("Pending", false, 5, { state: { waiting: { reason: "ContainerCreating" } } }),
  misnamed: status("Pending", false, 5, { state: { waiting: { reason: "InvalidImageName" } } }),
};
const specWith = (image) => ({
  containers: [{ name: "main", image, envFrom: [{ secretRef: { name: "keys" } }] }],
});

const etcd = {
  kind: "StatefulSet",
  metadata: { name: "etcd", uid: "etcd", generation: 2 },
  spec: { replicas: 3, template: { spec: specWith("new") } },
  status: { observedGeneration: 2, currentRevision: "old", updateRevision: "new" },
};

/** Each is `REVISION STATE [terminating | foreign]`. */
const members = (text) =>
  text.split(", ").map((member, index) => {
    const [revision, state, mark] = member.split(" ");
    const metadata = {
      name: `etcd-${index}`,
      uid: `uid-${index}`,
      resourceVersion: "7",
      labels: { "controller-revision-hash": revision },
      ownerReferences: [
        { kind: "StatefulSet", name: "etcd", uid: mark === "foreign" ? "other" : "etcd" },
      ],
      deletionTimestamp: mark === "terminating" ? ago(1) : undefined,
    };
    return { kind: "Pod", metadata, spec: specWith(revision), status: states[state] };
  });

const texts = ({ steps }) =>
  steps.map((step) => printStep(step).replace("kubectl --namespace shop ", ""));

describe("a StatefulSet", () => {
  test.each([
    ["old ready, old ready, old ready", []],
    ["old ready, old ready, bad crashing", [2]],
    ["old crashing, old crashing, old crashing", [0]],
    ["old pending, old pending, old pending", [0]],
    ["old crashing terminating, old crashing, old crashing", []],
    ["new crashing, old crashing, old crashing", [1]],
    ["old hanging, old crashing, old ready", [1]],
    ["old ready, old electing, new ready", []],
    ["old hanging, old hanging, new crashing", []],
    ["old hanging, old hanging, new electing", []],
    ["old hanging", [0]],
    ["bad electing", [0]],
    ["new crashing", []],
    ["old crashing foreign", []],
  ])("with %s loses the pods %j", (pods, deleted) => {
    const progress = progressOf(namespace, [etcd], [etcd, ...members(pods)]);
    expect(texts(progress)).toEqual(deleted.map((index) => `delete pod etcd-${index}`));
  });

  test.each([
    ["has not seen the change", { status: { ...etcd.status, observedGeneration: 1 } }],
    ["is updated by hand", { spec: { ...etcd.spec, updateStrategy: { type: "OnDelete" } } }],
  ])("that %s keeps its pods", (_, fields) => {
    expect(
      texts(progressOf(namespace, [etcd], [{ ...etcd, ...fields }, ...members("old crashing")])),
    ).toEqual([]);
  });

  test("loses only the very pod that was judged", () => {
    expect(progressOf(namespace, [etcd], [etcd, ...members("old crashing")]).steps).toMatchObject([
      { action: "replace-pod", pod: { uid: "uid-0" }, version: "7" },
    ]);
  });

  test.each([
    ["new misnamed", true],
    ["old misnamed", false],
    ["new crashing", false],
  ])("with %s ends the wait: %s", (pods, ends) => {
    const { causes } = progressOf(namespace, [etcd], [etcd, ...members(pods)]);
    expect(causes.map(({ isPermanent }) => isPermanent === true)).toEqual([ends]);
  });

  const unplaced = {
    ...members("new pending")[0],
    status: {
      phase: "Pending",
      conditions: [
        { type: "PodScheduled", status: "False", reason: "Unschedulable", message: "no node" },
      ],
    },
  };
  const scaleUp = {
    kind: "Event",
    metadata: {},
    reason: "TriggeredScaleUp",
    involvedObject: { uid: "uid-0" },
  };

  test.each([
    ["a crash", members("new crashing"), true],
    ["a crash of the old template", members("old crashing"), false],
    ["a pod without a node", [unplaced], true],
    ["a pod for which a node is being added", [unplaced, scaleUp], false],
    [
      "a pod that waits for another to end",
      [unplaced, members("old ready, old ready terminating")[1]],
      false,
    ],
  ])("with %s can break down", (_, objects, counts) => {
    const { causes, unready } = progressOf(namespace, [etcd], [etcd, ...objects]);
    const [{ replica, isUnderWay }] = causes;
    expect([replica !== undefined && !isUnderWay, unready[0].isDown]).toEqual([counts, true]);
  });

  test.each([
    [0, { waiting: {} }, true],
    [1, { running: {} }, true],
    [1, { waiting: {} }, false],
  ])("with %i restarts and %j has crashed only once: %s", (restartCount, state, isFirstCrash) => {
    const container = { restartCount, state, lastState, started: false };
    const pod = { ...members("new crashing")[0], status: status("Running", false, 5, container) };
    expect(progressOf(namespace, [etcd], [etcd, pod]).causes).toMatchObject([{ isFirstCrash }]);
  });

  test("shows the reason of a crash, without the stack and the values of Secrets", async () => {
    const read = () =>
      `panic: hunter222 is wrong\n${"goroutine 1 [running]:\n\tmain.go:1\n".repeat(50)}`;
    const objects = [{ kind: "Secret", data: { key: btoa("hunter222") } }];
    const tryFind = () => ({ objects, forbidden: [] });
    const [cause] = progressOf(
      namespaceWith({ read }, { tryFind }),
      [etcd],
      [etcd, ...members("new crashing")],
    ).causes;
    expect(await cause.readLog()).toEqual(["panic: HIDDEN is wrong"]);
  });
});

describe("MinIO", () => {
  const plain = (value) => ({ env: [{ name: "MINIO_ROOT_PASSWORD", value }] });
  const secret = (name, key = "secretkey") => ({
    env: [{ name: "MINIO_SECRET_KEY", valueFrom: { secretKeyRef: { name, key } } }],
  });
  const chart = (secrets, config) => ({
    ...secret("minio"),
    annotations: { "checksum/secrets": secrets, "checksum/config": config },
  });
  const template = ({ annotations, ...container }) => ({
    metadata: { annotations },
    spec: {
      containers: [
        { name: "main", image: "minio/minio", args: ["minio", "server", "/data"], ...container },
      ],
    },
  });

  function judge(versions, text) {
    const store = { ...etcd, spec: { replicas: 3, template: template(versions.new) } };
    const pods = members(text).map((pod, index) => {
      const { metadata, spec } = template(
        versions[pod.metadata.labels["controller-revision-hash"]],
      );
      return { ...pod, spec, metadata: { ...pod.metadata, ...metadata, name: `minio-${index}` } };
    });
    return progressOf(namespace, [store], [store, ...pods]);
  }
  const deletedPods = (progress) => texts(progress).map((text) => text.match(/minio-\d/g).join());

  test.each([
    ["another password", plain("a"), plain("b"), true],
    ["a first Secret", plain("a"), secret("a"), true],
    ["another Secret", secret("a"), secret("b"), true],
    ["another key", secret("a"), secret("a", "other"), true],
    ["another password in the chart's Secret", chart("1", "1"), chart("2", "1"), true],
    ["another chart", chart("1", "1"), chart("2", "2"), false],
    ["another image", plain("a"), { ...plain("a"), image: "minio/minio:2" }, false],
  ])("with %s", (_, old, now, isTogether) => {
    const progress = judge({ old, new: now }, "old ready, old ready, old ready");
    expect(deletedPods(progress)).toEqual(isTogether ? ["minio-0,minio-1,minio-2"] : []);
  });

  test.each([
    ["old ready, old electing, new hanging", ["minio-0,minio-1"]],
    ["old ready, old ready foreign, old ready terminating", ["minio-0"]],
    ["old ready terminating, new electing, new ready", []],
  ])("after an interrupted change of credentials, with %s", (pods, deleted) => {
    expect(deletedPods(judge({ old: plain("a"), new: plain("b") }, pods))).toEqual(deleted);
  });

  test.each([
    ["MINIO_FS_OSYNC", "old ready, old ready, new electing"],
    ["MINIO_FS_OSYNC", "old ready, new electing, new ready"],
    ["GOGC", "old ready, old ready, new electing"],
  ])("with a new %s and %s, the cause says what the member waits for", (name, pods) => {
    const env = [{ name: "HEAL_SERVICE", value: "minio" }];
    const { causes } = judge({ old: { env }, new: { env: [...env, { name, value: "on" }] } }, pods);
    expect(causes).toHaveLength(1);
    expect(causes[0].reason).toMatchSnapshot();
  });
});

describe("the operator", () => {
  const resource = (current, rollingId, updated = {}) => ({
    metadata: {
      name: "shop",
      uid: "shop",
      generation: 3,
      annotations: { "milvus.io/querynode-current-group-id": current },
      labels: rollingId ? { "milvus.io/querynode-rolling-id": rollingId } : {},
    },
    spec: { components: { image: "common", queryNode: { replicas: 1, image: "own" } } },
    status: {
      observedGeneration: rollingId ? 1 : 3,
      conditions: [
        { type: "MilvusReady", status: "True" },
        { type: "MilvusUpdated", status: "False", ...updated },
      ],
    },
  });
  const deployment = (id, pods, image = "own") => {
    const [name, replicas] = [`shop-milvus-querynode-${id}`, pods.length];
    const readyReplicas = pods.filter((state) => state === "ready").length;
    return [
      {
        kind: "Deployment",
        metadata: { name, ownerReferences: [{ kind: "Milvus", name: "shop", uid: "shop" }] },
        spec: { replicas, template: { spec: specWith(image) } },
        status: { observedGeneration: 1, replicas, updatedReplicas: replicas, readyReplicas },
      },
      ...pods.map((state, index) => ({
        kind: "Pod",
        metadata: {
          name: `${name}-abc-${index}`,
          ownerReferences: [{ kind: "ReplicaSet", name: `${name}-abc` }],
        },
        spec: specWith(image),
        status: states[state],
      })),
    ];
  };

  test.each([
    [
      "an undo",
      "0",
      "2",
      ["crashing", "crashing"],
      ["scale deployment/shop-milvus-querynode-1 --replicas=1"],
    ],
    ["a rollout that goes well", "0", "3", ["ready"], []],
    ["a pod that is starting", "1", "2", ["pending"], []],
    ["a bad edit", "1", "3", ["crashing"], []],
    ["a correction", "1", "2", ["crashing"], ["label milvus/shop milvus.io/querynode-rolling-id-"]],
    ["an unknown state", undefined, "2", ["crashing"], []],
  ])("after %s", async (_, current, rollingId, pods, steps) => {
    const live = [...deployment(0, ["ready"]), ...deployment(1, pods)];
    expect(texts(await judgeResource(namespace, resource(current, rollingId), live))).toEqual(
      steps,
    );
  });

  test.each([
    ["True", ["ready"], []],
    ["True", [], ["milvus/shop"]],
    ["False", ["ready"], ["milvus/shop"]],
  ])("calls it ready, with StorageReady %s and the pods %j", async (status, pods, waiting) => {
    const live = resource("0", undefined, { status: "True" });
    live.status.conditions.push({ type: "StorageReady", status });
    const running = [...deployment(0, pods), ...deployment(1, [])];
    expect((await judgeResource(namespace, live, running)).waiting).toEqual(waiting);
  });

  test("says which store it cannot use", async () => {
    const live = resource("0");
    live.status.conditions.push({ type: "StorageReady", status: "False", message: "no bucket" });
    const { causes } = await judgeResource(namespace, live, []);
    expect(causes.map(({ reason }) => reason)).toEqual([
      expect.stringMatching(/StorageReady.*no bucket$/),
    ]);
  });

  test.each([
    ["own", []],
    ["older", ["milvus/shop"]],
  ])("never calls mixed images updated, so the image %s decides", async (image, waiting) => {
    const live = resource("0", undefined, { reason: "MilvusUpgradingImage" });
    expect((await judgeResource(namespace, live, deployment(0, ["ready"], image))).waiting).toEqual(
      waiting,
    );
  });
});

const record = JSON.parse(readFileSync(new URL("../record-1.json", import.meta.url), "utf8"));

test.each([
  ["pending", 1, "apply", "unfinished", true],
  ["pending", 1, "apply", "the first", true],
  ["pending", 1, "apply", "finished", false],
  ["pending", 1, "kubectl", "unfinished", false],
  ["pending", 2, "apply", "unfinished", false],
  ["misnamed", 2, "apply", "unfinished", true],
  ["misnamed", 1, "kubectl", "unfinished", true],
  ["misnamed", 1, "kubectl", "finished", false],
  ["misnamed", 2, "kubectl", "unfinished", false],
  ["crashing", 1, "apply", "unfinished", false],
  ["ready", 1, "apply", "unfinished", false],
])(
  "a newer Milvus that is %s, with %i revisions by %s, whose rollout is %s, can be undone: %s",
  async (state, count, tool, rollout, isHarmless) => {
    const spec = {
      containers: [
        { name: "main", image: "milvusdb/milvus:v2.6.27", args: ["milvus", "run", "standalone"] },
      ],
    };
    const workload = { ...structuredClone(etcd), spec: { template: { spec } } };
    if (rollout !== "unfinished") {
      workload.status.currentRevision = "new";
      Object.assign(workload.metadata, {
        generation: 1,
        creationTimestamp: ago(rollout === "finished" ? 500 : 6),
      });
    }
    const pod = { ...structuredClone(members(`new ${state}`)[0]), spec };
    if (pod.status.phase === "Pending") pod.status.containerStatuses[0].restartCount = 0;
    pod.metadata.creationTimestamp = ago(5);
    const revision = {
      metadata: { ownerReferences: [{ uid: "etcd" }] },
      data: { spec: workload.spec },
    };
    const readAs = () => ({ items: Array(count).fill(revision) });

    const cluster = { ...record.cluster, milvus: tool === "apply" ? "2.6.27" : "2.6.20" };
    const data = { record: JSON.stringify({ ...record, cluster, ready: "2.6.20" }) };
    const withRecord = {
      withLabels: (object) => object,
      find: ([object]) => [{ ...object, data }],
      tryList: () => ({ objects: [], forbidden: [] }),
    };

    const view = { milvus: known("2.6.20"), workloads: [] };
    const downgrade = await readDowngrade(
      { view },
      namespaceWith({ readAs }, withRecord),
      [workload],
      [pod],
    );
    expect([downgrade.isHarmless, downgrade.refusals.length]).toEqual([
      isHarmless,
      isHarmless ? 0 : 1,
    ]);
  },
);

test("the crash of a reused ReplicaSet counts, although the Deployment's message names another", () => {
  const annotations = (revision) => ({ "deployment.kubernetes.io/revision": revision });
  const proxy = {
    kind: "Deployment",
    metadata: { name: "proxy", uid: "proxy", generation: 4, annotations: annotations("4") },
    spec: {
      replicas: 1,
      selector: { matchLabels: { app: "proxy" } },
      template: { spec: specWith("new") },
    },
    status: {
      observedGeneration: 4,
      updatedReplicas: 1,
      conditions: [{ type: "Progressing", message: 'ReplicaSet "proxy-good" has progressed.' }],
    },
  };
  const owner = { kind: "ReplicaSet", name: "proxy-bad", uid: "bad" };
  const pod = {
    kind: "Pod",
    metadata: { name: "proxy-bad-x", uid: "x", labels: { app: "proxy" }, ownerReferences: [owner] },
    spec: specWith("new"),
    status: states.crashing,
  };
  const countsWith = (revision) => {
    const ownerReferences = [{ kind: "Deployment", name: "proxy", uid: "proxy" }];
    const metadata = {
      name: "proxy-bad",
      uid: "bad",
      annotations: annotations(revision),
      ownerReferences,
    };
    const { causes } = progressOf(
      namespace,
      [proxy],
      [proxy, { kind: "ReplicaSet", metadata }, pod],
    );
    return causes[0].replica !== undefined;
  };
  expect([countsWith("4"), countsWith("2")]).toEqual([true, false]);
});
