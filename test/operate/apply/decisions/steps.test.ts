/** The executor of steps, on a namespace in memory. */
import { expect, test } from "vitest";
import { deletionSteps } from "../../../../src/operate/apply/kubernetes/removal.ts";
import { executeStep } from "../../../../src/operate/apply/steps/execute.ts";
import { secondSignal } from "../../../../src/operate/apply/steps/final-stop.ts";
import { identify } from "../../../../src/operate/apply/steps/step.ts";
import { World } from "../world.ts";

function createNamespace(...objects) {
  const world = new World("");
  const { kubernetes } = world;
  for (const [kind, name, metadata, spec] of objects)
    kubernetes.put({ kind, metadata: { name, ...metadata }, spec });
  world.changed = [];

  const call = async ([, ...words], options = {}) => kubernetes.run(words, options);
  const machine = { now: () => world.time, wait: (seconds) => (world.time += seconds) };
  const environment = { machine, seconds: 5, onOutput() {} };
  const tools = { read: call, change: call, environment, stopIfInterrupted() {} };
  const live = [...kubernetes.objects.values()];
  return { world, live, tools, execute: (step) => executeStep(tools, step) };
}

const deletionOf = (objects) => deletionSteps({ name: "shop" }, objects)[0];

test("workloads go first, and then the policy that denies all", async () => {
  const { world, live, execute } = createNamespace(
    ["NetworkPolicy", "allow", {}, { ingress: [{}] }],
    ["NetworkPolicy", "deny", {}, {}],
    ["Job", "init"],
  );
  await execute(deletionOf(live));
  expect(world.changed).toEqual(["Job init", "NetworkPolicy deny", "NetworkPolicy allow"]);
});

test("a ConfigMap stays as long as a pod of the deleted workload runs", async () => {
  const { world, live, execute } = createNamespace(
    ["Job", "init"],
    ["ConfigMap", "settings"],
    [
      "Pod",
      "init-1",
      {
        finalizers: ["a.test/slow"],
        ownerReferences: [{ kind: "Job", name: "init", uid: "uid-0" }],
      },
    ],
  );
  await expect(execute(deletionOf(live.slice(0, 2)))).rejects.toThrowErrorMatchingSnapshot();
  expect(world.changed).toEqual(["Job init"]);
});

/** A query node and etcd, whose pods go on stopping until they get a signal. */
function createStoppingPods(errors = "") {
  const spec = { template: { spec: { containers: [] } } };
  const podOf = (name, uid, image, args) => [
    "Pod",
    `${name}-0`,
    { finalizers: ["a.test/slow"], ownerReferences: [{ kind: "StatefulSet", name, uid }] },
    { containers: [{ name, image, args }] },
  ];
  const { world, live, tools, execute } = createNamespace(
    ["StatefulSet", "querynode", {}, spec],
    ["StatefulSet", "etcd", {}, spec],
    podOf("querynode", "uid-0", "milvusdb/milvus:v2.6.11", ["milvus", "run", "querynode"]),
    podOf("etcd", "uid-1", "quay.io/coreos/etcd:v3.5.18", []),
  );

  const [began, signals, warnings] = [world.time, [], []];
  Object.assign(tools.environment, { seconds: 60, onWarning: (text) => warnings.push(text) });
  tools.attempt = async (command) => {
    signals.push([world.time - began, command.slice(3).join(" ")]);
    if (!errors) world.kubernetes.remove(`pod/${command[4]}`);
    return { errors };
  };
  return { live, execute, signals, warnings };
}

test("when all of Milvus stops, a node that waits for a successor is ended after 15 seconds", async () => {
  const { live, execute, signals } = createStoppingPods();
  await execute({ ...deletionOf([live[0]]), isFinal: true });
  expect(signals).toEqual([
    [15, `exec querynode-0 --container=querynode -- sh -c ${secondSignal}`],
  ]);
});

test.each([
  ["a node whose peers go on", 0, undefined],
  ["a store", 1, true],
])("%s has its whole time to stop", async (_, index, isFinal) => {
  const { live, execute, signals } = createStoppingPods();
  await expect(
    execute({ ...deletionOf([live[index]]), isFinal }),
  ).rejects.toThrowErrorMatchingSnapshot();
  expect(signals).toEqual([]);
});

test("without the right to exec, the long stop is named once", async () => {
  const { live, execute, warnings } = createStoppingPods('cannot create resource "pods/exec"');
  await expect(
    execute({ ...deletionOf([live[0]]), isFinal: true }),
  ).rejects.toThrowErrorMatchingSnapshot();
  expect(warnings).toEqual([expect.stringContaining("pods/exec")]);
});

test("a namesake stays, and an object that is gone is no error", async () => {
  const { world, live, execute } = createNamespace(["Service", "attu"]);
  world.kubernetes.remove("service/attu");
  await execute(deletionOf(live));

  world.kubernetes.put({ kind: "Service", metadata: { name: "attu" } });
  await expect(execute(deletionOf(live))).rejects.toThrowErrorMatchingSnapshot();
  expect(world.kubernetes.objects.has("service/attu")).toBe(true);
});

test.each([
  ["1", ["Pod etcd-0"]],
  ["0", []],
])("a pod is replaced only in the version that was judged (%s)", async (version, changed) => {
  const { world, live, execute } = createNamespace(["Pod", "etcd-0"]);
  await execute({ action: "replace-pod", pod: identify(live[0], "shop"), version });
  expect(world.changed).toEqual(changed);
});

test("a step waits for the operator, and is skipped for a resource that was created anew", async () => {
  const {
    world,
    live: [resource, ingress],
    execute,
  } = createNamespace(["Milvus", "shop"], ["Ingress", "shop"]);
  const afterOperator = identify(resource, "shop");
  const step = { ...deletionOf([ingress]), afterOperator };
  await expect(execute(step)).rejects.toThrowErrorMatchingSnapshot();

  resource.status = { observedGeneration: 1 };
  await execute({ ...step, afterOperator: { ...afterOperator, uid: "earlier" } });
  expect(world.changed).toEqual([]);
  await execute(step);
  expect(world.changed).toEqual(["Ingress shop"]);
});
