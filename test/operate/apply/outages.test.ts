/** When `apply` refuses a change that would take Milvus down, and when it lets one through. */
import { expect, test } from "vitest";
import { reject, setUp } from "./refusals/example.ts";
import {
  addNode,
  loadReplicas,
  outageExamples,
  rewriteSecret,
  withQueryNodes,
  withStoreSecret,
} from "./refusals/outages.ts";
import { program, World } from "./world.ts";

async function plan(world, ...words) {
  const { output } = await world.apply(["--dry-run", "--format=json", ...words]);
  const { outcome, refusals, differences, unchecked, steps } = JSON.parse(output);
  const [{ rank, warnings }] = differences;
  return { outcome, codes: refusals.map(({ code }) => code), rank, warnings, unchecked, steps };
}

test.each(outageExamples)("--allow $code goes ahead, as an outage", async (example) => {
  const world = await setUp(example);
  const other = outageExamples.find(({ code }) => code !== example.code).code;

  expect(await plan(world, "--allow", other)).toMatchObject({ codes: [example.code] });
  expect(await plan(world, "--allow", example.code)).toMatchObject({
    outcome: "planned",
    rank: "outage",
  });
  expect(await plan(world, "--allow", example.code, "--fail-on=outage")).toMatchObject({
    codes: ["exceeded-rank"],
  });
});

test("a pod without a node is only a warning while the old pod keeps serving", async () => {
  const distributed = (block = "") => program("k8s", "", { mode: "distributed", block });
  const world = await setUp({
    installed: distributed(),
    program: distributed("place proxy { node-label pool search }"),
    prepare: addNode,
  });
  expect(await plan(world)).toMatchObject({
    outcome: "planned",
    warnings: expect.arrayContaining([expect.stringContaining("proxy")]),
  });
});

const edited = withStoreSecret("config { proxy.maxNameLength 200 }");

test("a Secret that was rewritten with the same values stops nothing", async () => {
  const world = await setUp({ installed: withStoreSecret(), program: edited });
  rewriteSecret(world, {});
  expect((await plan(world)).outcome).toBe("planned");
});

test("a rewritten Secret that cannot be compared with the pod is refused", async () => {
  const world = await setUp({ installed: withStoreSecret(), program: edited });
  rewriteSecret(world, {});
  reject(world.kubernetes, /printenv/, 'cannot create resource "pods/exec"');
  expect((await plan(world)).codes).toEqual(["changed-store-secret"]);
});

test("a plan without steps warns of a changed Secret, and shows none of its values", async () => {
  const world = await setUp({ installed: withStoreSecret() });
  const old = atob(world.kubernetes.objects.get("secret/store").data.secretkey);
  rewriteSecret(world, { secretkey: btoa("rotated-Password-1") });

  const result = await plan(world);
  expect(result).toMatchObject({ codes: [], warnings: [expect.stringContaining('"store"')] });
  for (const value of [old, "rotated-Password-1"])
    expect(JSON.stringify(result)).not.toContain(value);
});

test("one loaded replica needs only one query node", async () => {
  const world = await setUp({ installed: withQueryNodes(2), program: withQueryNodes(1) });
  loadReplicas(world, [[1, 2]]);
  expect(await plan(world)).toMatchObject({ outcome: "planned", codes: [] });
});

test("two loaded replicas need two streaming nodes, however many query nodes there are", async () => {
  const withStreamingNodes = (count) =>
    program("compose", `querynode x2; streamingnode x${count}`, { mode: "distributed" });
  const world = await setUp({ installed: withStreamingNodes(2), program: withStreamingNodes(1) });
  loadReplicas(world, [[1], [2]]);
  expect(await plan(world)).toMatchObject({ outcome: "refused", codes: ["stranded-replica"] });
});

test("a failed change ends with the way back", async () => {
  const world = await setUp({
    installed: program("k8s"),
    program: program("k8s", "", { block: "place standalone { node-label pool search }" }),
    prepare: addNode,
  });
  const { exit, errors } = await world.apply([
    "--yes",
    "--timeout=1m",
    "--allow=unschedulable-pod",
  ]);

  expect(exit).toBe(1);
  expect(errors.trimEnd().split("\n").at(-1)).toContain("`milvusc apply --revision 1`");
  expect(JSON.parse((await world.status(["--format=json"])).output).lastApply.isFinished).toBe(
    false,
  );
});

test("Helm values that render the same objects need no upgrade", async () => {
  const world = new World(program("helm"));
  await world.apply();
  world.helm.hotfix({ unused: 1 });
  expect((await plan(world)).steps).toEqual([]);

  world.helm.hotfix({ minio: { secretKey: "another-Password-1" } });
  expect((await plan(world)).steps).not.toEqual([]);
});

test("the plan says that it undoes a Helm rollback", async () => {
  const world = new World(program("helm"));
  await world.apply();
  world.helm.hotfix({ standalone: { resources: { limits: { memory: "6Gi" } } } });
  expect((await plan(world)).warnings.join()).not.toContain("rollback");

  world.helm.history.at(-1).description = "Rollback to 1";
  expect((await plan(world)).warnings.join()).toContain("rollback");
});
