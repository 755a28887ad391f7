/** A change that brings Milvus down, and how `apply` gets back to the revision that worked. */

import { describe, expect, test } from "vitest";
import { drawFrom } from "../../generator/runs.ts";
import { better, changed, good, historyOf, panic, sabotage, withMemory } from "./sabotage.ts";
import { addStore, program, targets, World } from "./world.ts";

function outputOf(world: World): unknown {
  const { "cluster.mvs": _, ...generated } = world.host.files();
  return generated;
}

const reverted = ["1 apply succeeded", "2 apply failed", "3 revert succeeded"];

describe.each(targets)("on %s", (target) => {
  test.each([
    ["5Gi", `  | ${panic}`],
    ["3Gi", "ran out of memory"],
  ])("a change to %s is reverted within a minute", async (size, cause) => {
    const world = await changed(target, withMemory(target, size));
    const [files, began] = [outputOf(world), world.time];
    const { exit, output, errors, said } = await world.apply();

    expect(output).toContain("If this change fails, milvusc will revert to revision 1");
    expect(errors.slice(errors.indexOf("Revision 2 failed, because")), said).toContain(cause);
    expect(errors).toMatch(/Revision 1 is running again.* Milvus was down for about \d\d seconds/);
    expect([exit, historyOf(world), outputOf(world)]).toEqual([1, reverted, files]);
    expect(world.time - began).toBeLessThan(60);
    expect(world.read(".", "cluster.mvs")).toBe(withMemory(target, size));

    world.edit(good(target));
    expect((await world.apply()).steps).toEqual([]);
    expect(historyOf(world)).toEqual(reverted);
  });

  test("--revision returns to a revision from a new clone, and leaves the cluster file alone", async () => {
    const world = await changed(target, better(target));
    const files = outputOf(world);
    await world.apply();
    world.clone(better(target));

    const { exit, said } = await world.apply(["--yes", "--revision", "1"]);
    expect(exit, said).toBe(0);
    expect(said).toContain("8Gi -> 4Gi");
    expect([outputOf(world), world.read(".", "cluster.mvs")]).toEqual([files, better(target)]);
    expect(historyOf(world).at(-1)).toBe("3 apply succeeded");
  });
});

describe.each(["compose", "k8s"])("on %s", (target) => {
  test("--no-revert leaves the failure, and a repair that fails is not reverted either", async () => {
    const world = await changed(target, withMemory(target, "5Gi"));
    const { exit, errors } = await world.apply(["--yes", "--no-revert"]);
    expect([exit, historyOf(world).at(-1)]).toEqual([1, "2 apply failed"]);
    expect(errors).toContain("run `milvusc apply --revision 1`");

    world.edit(withMemory(target, "3Gi"));
    expect((await world.apply()).output).toContain("the change may be the repair");
    expect(historyOf(world).at(-1)).toBe("3 apply failed");
  });

  test("a start of four minutes is only reverted if --timeout allows less", async () => {
    const world = await changed(target, withMemory(target, "7Gi"));
    const impatient = await changed(target, withMemory(target, "7Gi"));
    expect((await world.apply()).exit).toBe(0);
    expect(historyOf(world).at(-1)).toBe("2 apply succeeded");

    expect((await impatient.apply(["--yes", "--timeout", "2m"])).exit).toBe(1);
    expect(historyOf(impatient).at(-1)).toBe("3 revert succeeded");
  });

  test("a crash after an upgrade is not reverted, the plan says so, and --revision is refused", async () => {
    const world = await changed(target, withMemory(target, "5Gi", "2.6.28"));
    const { exit, output } = await world.apply();
    expect(output).toContain("This change cannot be undone");
    expect([exit, historyOf(world).at(-1)]).toEqual([1, "2 upgrade failed"]);

    const back = await world.apply(["--yes", "--revision", "1"]);
    expect([back.exit, back.changed]).toEqual([1, []]);
    expect(back.errors).toContain("code: older-milvus");
  });

  test("Ctrl-C reverts nothing, and the same command then does", async () => {
    const world = await changed(target, withMemory(target, "5Gi"));
    const began = world.time;
    world.fault = () => (world.time > began + 5 ? "ctrl-c" : undefined);
    expect((await world.apply()).exit).toBe(130);
    expect(historyOf(world).at(-1)).toBe("2 apply unfinished");

    world.fault = () => undefined;
    expect((await world.apply()).exit).toBe(1);
    expect(historyOf(world)).toEqual(reverted);
  });
});

test("a revert doesn't overwrite the repair that a colleague has applied meanwhile", async () => {
  const world = await changed("k8s", withMemory("k8s", "5Gi"));
  world.beforeCall = () => {
    if (!world.host.written.errors.includes("Reverting to revision 1")) return undefined;
    world.beforeCall = undefined;

    const colleague = new World(better("k8s"));
    colleague.time = world.time;
    Object.assign(colleague.kubernetes, { ...world.kubernetes, world: colleague });
    // The copied `run` and `reconcile` would still read the first checkout.
    for (const method of ["run", "reconcile"]) delete colleague.kubernetes[method];
    return colleague.apply().then(({ exit, said }) => expect(exit, said).toBe(0));
  };

  const { exit, said } = await world.apply();
  expect([exit, historyOf(world)], said).toEqual([
    1,
    ["1 apply succeeded", "2 apply failed", "3 apply succeeded"],
  ]);
  expect(JSON.stringify(world.kubernetes.objects.get("statefulset/standalone").spec)).toContain(
    '"8Gi"',
  );
});

test("a pod that no node takes is reverted", async () => {
  const world = await changed(
    "k8s",
    program("k8s", "standalone { memory 4Gi }", {
      block: "place standalone { node-label pool typo }",
    }),
  );
  const { errors, said } = await world.apply();
  expect(errors, said).toMatch(/Revision 2 failed, because .* can't be scheduled/);
  expect(historyOf(world)).toEqual(reverted);
});

const waiting = (reason: string) => ({
  containerStatuses: [
    { name: "minio", restartCount: 0, state: { waiting: { reason, message: reason } } },
  ],
});

test.each([
  ["ImagePullBackOff", waiting("ImagePullBackOff")],
  ["CreateContainerError", waiting("CreateContainerError")],
  [
    "Unschedulable",
    {
      containerStatuses: [],
      conditions: [
        { type: "Ready", status: "False" },
        { type: "PodScheduled", status: "False", reason: "Unschedulable", message: "0/1 nodes" },
      ],
    },
  ],
])("a pod that was in %s before the change doesn't cause a revert", async (_, status) => {
  const world = await changed("k8s", better("k8s"));
  const { kubernetes } = world;
  const reconcile = kubernetes.reconcile.bind(kubernetes);
  kubernetes.reconcile = () => {
    reconcile();
    kubernetes.objects.get("statefulset/minio").status.readyReplicas = 0;
    Object.assign(kubernetes.objects.get("pod/minio-0").status, {
      phase: "Pending",
      conditions: [{ type: "Ready", status: "False" }],
      ...status,
    });
  };
  world.pass(1);

  const { exit, said } = await world.apply();
  expect([exit, historyOf(world)], said).toEqual([1, ["1 apply succeeded", "2 apply failed"]]);
});

test("an hour after Ctrl-C, the change is no longer known to be the cause, and stays", async () => {
  const world = await changed("compose", withMemory("compose", "5Gi"));
  const began = world.time;
  world.fault = () => (world.time > began + 5 ? "ctrl-c" : undefined);
  await world.apply();
  world.fault = () => undefined;
  world.pass(3600);

  expect((await world.apply()).exit).toBe(1);
  expect(historyOf(world).join()).not.toContain("revert");
});

test("a repair that follows an unfinished revert is not reverted", async () => {
  const world = await changed("compose", withMemory("compose", "5Gi"));
  world.fault = () => (historyOf(world).at(-1) === "3 revert unfinished" ? "killed" : undefined);
  await world.apply();
  world.fault = () => undefined;
  world.pass(30);

  world.edit(withMemory("compose", "3Gi"));
  const { exit, said } = await world.apply();
  expect([exit, historyOf(world).at(-1)], said).toEqual([1, "4 apply failed"]);
});

test("a first installation that fails is left as it is", async () => {
  const world = sabotage(new World(withMemory("k8s", "5Gi")));
  const { exit, errors } = await world.apply();
  expect([exit, historyOf(world)]).toEqual([1, ["1 apply failed"]]);
  expect(errors).toContain(panic);
});

test("a change whose undoing a guard would refuse says so in its plan", async () => {
  const world = await changed(
    "k8s",
    program("k8s", "standalone { memory 4Gi }; storage woodpecker, etcd { disk 50Gi }, minio"),
  );
  const { said } = await world.apply(["--dry-run"]);
  expect(said).toContain(
    "cannot be undone automatically, because going back to revision 1 would be refused",
  );
});

test("an `allow` accepts the user's change, but never the revert of that change", async () => {
  const moved = 'config { minio.bucketName other }; allow data-left-behind "starts empty"';
  const world = await changed("compose", program("compose", `standalone { memory 5Gi }; ${moved}`));
  const { exit, said } = await world.apply();
  expect([exit, historyOf(world)], said).toEqual([1, ["1 apply succeeded", "2 apply failed"]]);
});

test("a cluster without revisions has nothing to go back to, until an apply records what runs", async () => {
  const world = await changed("k8s", better("k8s"));
  const { data } = world.kubernetes.objects.get("configmap/milvusc-record-shop");
  data.record = JSON.stringify({ ...JSON.parse(data.record), revisions: undefined });
  world.kubernetes.remove("secret/milvusc-revisions-shop");
  expect((await world.apply(["--dry-run"])).output).toContain("no earlier revision to go back to");

  world.edit(good("k8s"));
  await world.apply();
  world.edit(better("k8s"));
  expect((await world.apply(["--dry-run"])).output).toContain("will revert to revision 1");
});

test.each([
  [["--revision", "9"], "the cluster's history has no revision 9"],
  [["--revision", "2"], "revision 2 stopped the cluster"],
])("after a stop, %j is an error", async (words, error) => {
  const world = await changed("compose", good("compose"));
  await world.stop();
  expect(historyOf(world)).toEqual(["1 apply succeeded", "2 stop succeeded"]);
  const { exit, errors } = await world.apply(words);
  expect([exit, errors]).toEqual([1, expect.stringContaining(error)]);
});

test.each(["compose", "k8s", "helm"])(
  "on %s, after a kill at any step of a revert, status tells the truth and the revert can be finished",
  async (target) => {
    const model = await changed(target, withMemory(target, "5Gi"));
    const files = outputOf(model);
    let first: number | undefined;
    model.fault = (_, index) => {
      if (model.host.written.errors.includes("Reverting to")) first ??= index;
      return undefined;
    };
    await model.apply();
    const isChange = (call: string) =>
      / (?:apply|create|replace|upgrade|patch|delete|up|rm) /.test(call) &&
      !call.includes("dry-run");
    const kills = model.calls.flatMap((call, index) =>
      index >= (first as number) && isChange(call) ? index : [],
    );
    expect(kills.length).toBeGreaterThan(4);

    for (const kill of await drawFrom(kills, process.env.FAULTS === "all" ? 1 : 0.2)) {
      const world = await changed(target, withMemory(target, "5Gi"));
      world.fault = (_, index) => (index === kill ? "killed" : undefined);
      await world.apply();
      world.fault = () => undefined;
      world.pass(30);

      const { output } = await world.status();
      const last = historyOf(world).at(-1);
      const isDone = last === "3 revert succeeded";
      expect(output.includes("(not finished)"), output).toBe(!isDone);
      expect(output.includes("milvusc apply --revision 1"), output).toBe(!isDone);

      // Either command finishes it. The cluster file still has the bad change.
      const advised = kill % 2 === 0;
      const { exit, said } = await world.apply(advised ? ["--yes", "--revision", "1"] : ["--yes"]);
      expect([exit, outputOf(world)], `${model.calls[kill]}\n${said}`).toEqual([
        advised ? 0 : 1,
        files,
      ]);
      expect(historyOf(world).at(-1), said).toMatch(/succeeded$/);
      if (target === "helm") addStore(world, "minio", "shop");
      expect((await world.status()).output).toContain("is running");
    }
  },
  120_000,
);
