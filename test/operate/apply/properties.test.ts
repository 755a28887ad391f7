/** Whatever fails, `apply` claims no success that it does not have, finishes next time, and spares the neighbours. */
import { describe, expect, test } from "vitest";
import { drawFrom, isSample } from "../../generator/runs.ts";
import { program, targets, World } from "./world.ts";

const words = ["--yes", "--timeout=30s"];
/** `FAULTS=all` tries each fault at each call, which takes minutes. */
const usualShare = isSample ? 1 / 17 : 1 / 7;
const share = process.env.FAULTS === "all" ? 1 : usualShare;

const stores = "querynode x2; storage pulsar, minio, etcd(3)";
const distributed = (block) => program("helm", stores, { mode: "distributed", block });

/** Each has the programs that were applied before, and then the one under test. */
const histories = [
  ...targets.flatMap((target) => [
    [`${target}, from nothing`, [program(target)]],
    [`${target}, an edit`, [program(target), program(target, "standalone { memory 4Gi }")]],
  ]),
  ["helm, with patches", [distributed("")]],
  [
    "helm, after a first installation that never started",
    [distributed("place all { node-label a b }"), distributed("")],
  ],
];

/** Objects with all labels that ours have, and that `kubectl apply` has installed. */
function addNeighbours(world) {
  const labels = {
    "app.kubernetes.io/instance": "shop",
    "app.kubernetes.io/name": "milvus",
    "app.kubernetes.io/part-of": "shop",
    "app.kubernetes.io/managed-by": "milvusc",
    release: "shop",
  };
  const containers = [{ name: "main", image: "example.com/app:1" }];
  const template = { metadata: { labels }, spec: { nodeSelector: { a: "b" }, containers } };
  for (const kind of [
    "Deployment",
    "StatefulSet",
    "Job",
    "Service",
    "ConfigMap",
    "PersistentVolumeClaim",
  ])
    world.kubernetes.apply({
      kind,
      metadata: { name: `neighbour-${kind.toLowerCase()}`, labels },
      spec: { template },
    });
  world.kubernetes.reconcile();
  // Its pod is now Pending and outdated, like one of ours that would be replaced.
  world.kubernetes.patch("statefulset/neighbour-statefulset", {
    spec: { template: { metadata: { annotations: { a: "b" } } } },
  });
  world.docker.add("neighbour", {
    "com.docker.compose.project": "shop",
    "com.docker.compose.service": "app",
  });
}

async function prepared(texts) {
  const world = new World(texts[0]);
  for (const text of texts.slice(1)) {
    await world.apply(words);
    world.pass(3600);
    world.edit(text);
  }
  return world;
}

/** A run that needs a second attempt also has one more revision. */
const withoutLock = (world) =>
  JSON.parse(
    JSON.stringify(world.state(), (_, value) => {
      if (typeof value === "string") return value.replace(/,\\"revisions\\":\[.*\}\]/, "");
      return Array.isArray(value)
        ? value.filter((item) => !/milvusc-(?:lock|revisions)/.test(item) || Array.isArray(item))
        : value;
    }),
  );

describe.each(histories)("%s", (_, texts) => {
  test("no neighbour with our labels is changed, and no volume", async () => {
    const world = await prepared(texts);
    addNeighbours(world);
    const { steps, changed } = await world.apply(words);
    expect(steps.length).toBeGreaterThan(0);
    expect(changed.filter((name) => /neighbour|PersistentVolumeClaim/.test(name))).toEqual([]);
  });

  test("if any one call fails, it exits with 0 only when finished, and the next run finishes", async () => {
    const start = await prepared(texts);
    const model = start.copy();
    const { exit, said } = await model.apply(words);
    expect(exit, said).toBe(0);
    const finished = withoutLock(model);

    // The doctor's calls come after the lock is gone, and change nothing.
    const end = model.calls.findLastIndex((call) => / (?:delete configmap|rm) /.test(call));
    const isChange = (call) => / (?:apply|create|replace|upgrade|patch|delete|up|rm) /.test(call);
    const faults = model.calls.slice(0, end + 1).flatMap((call, index) =>
      ["refused", ...(isChange(call) ? ["lost", "ctrl-c", "killed"] : [])].map((fault) => ({
        call,
        index,
        fault,
      })),
    );

    for (const { call, index, fault } of await drawFrom(faults, share)) {
      const world = start.copy();
      world.fault = (__, at) => (at === index ? fault : undefined);
      const first = await world.apply(words);
      const title = `${fault}: ${call}\n${first.said}`;
      if (first.exit === 0) expect(withoutLock(world), title).toEqual(finished);
      if (fault === "ctrl-c") expect(first.exit, title).toBe(130);

      world.fault = () => undefined;
      const next = await world.apply(words);
      expect(next.exit, title + next.said).toBe(0);
      expect(withoutLock(world), title + next.said).toEqual(finished);
    }
  });
});

test.each(targets)("%s: no failed read lets a changed bucket through", async (target) => {
  const world = await prepared([program(target), program(target)]);
  world.clone(program(target, "config { minio.bucketName other }"));
  await world.apply(words);

  for (const index of [...world.calls.keys()]) {
    world.fault = (_, at) => (at === index ? "refused" : undefined);
    const { exit, changed, output } = await world.apply(words);
    expect([exit, changed, output.includes("new cluster\n")]).toEqual([1, [], false]);
  }
});
