/** The rank of a store's restart, by the members that are ready. */
import { expect, test } from "vitest";
import { program, World } from "../world.ts";

const stores = (target, store, memory, queue = "rocksmq") =>
  program(target, `storage ${queue}, ${store} { memory ${memory} }`, {
    block: "network-policies off",
  });

const installations = new Map();

/** Plans more memory. `members` has a letter for each pod: ready, unready, terminating or missing. */
async function planRestart(target, product, members, status = {}) {
  const store = `${product}(${members.length})`;
  if (!installations.has(target + store)) {
    installations.set(target + store, new World(stores(target, store, "4Gi")));
    await installations.get(target + store).apply();
  }
  const world = installations.get(target + store).copy();
  const { kubernetes } = world;
  const name = target === "k8s" ? product : `shop-${product}`;

  if (target === "operator") {
    const template = { spec: { containers: [{ name: product, image: "minio/minio" }] } };
    const spec = {
      replicas: members.length,
      template,
      volumeClaimTemplates: [{ metadata: { name: "export" } }],
    };
    kubernetes.put({ apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name }, spec });
    kubernetes.reconcile();
  }

  const first = kubernetes.objects.get(`pod/${name}-0`);
  for (const [index, state] of [...members].entries()) {
    const pod = structuredClone(first);
    pod.metadata.name = `${name}-${index}`;
    if (state === "u") pod.status.conditions[0].status = "False";
    if (state === "t") pod.metadata.deletionTimestamp = world.now();
    kubernetes.objects.set(`pod/${name}-${index}`, pod);
    if (state === "m") kubernetes.remove(`pod/${name}-${index}`);
  }
  const readyReplicas = members.match(/[rt]/g).length;
  Object.assign(kubernetes.objects.get(`statefulset/${name}`).status, { readyReplicas }, status);

  world.edit(stores(target, store, "6Gi"));
  return { world, ...(await world.apply(["--dry-run", "--fail-on", "outage"])) };
}

test.each([
  ["k8s", "minio", "uurrrr", "minio-0 and minio-1 aren't"],
  ["k8s", "minio", "rmtrrr", "minio-1 and minio-2 aren't"],
  ["helm", "etcd", "urr", "shop-etcd-0 isn't"],
  ["operator", "minio", "rurr", "shop-minio-1 isn't"],
])(
  "%s: %s with %s has an outage, which stays possible",
  async (target, product, members, names) => {
    const { world, exit, said } = await planRestart(target, product, members);
    expect(said).toContain(`while ${names} ready`);
    expect(exit).toBe(1);
    expect((await world.apply(["--dry-run"])).exit).toBe(0);
  },
);

test.each([
  ["a spare member", "k8s", "minio", "urrrrr", {}],
  ["the correction of a bad edit", "helm", "etcd", "rru", { updateRevision: "bad" }],
])("%s makes it a rolling restart", async (_, target, product, members, status) => {
  const { exit, said } = await planRestart(target, product, members, status);
  expect([exit, said]).toEqual([0, expect.stringContaining("rolling restart")]);
  expect(said).not.toContain("minReadySeconds");
});

test("the MinIO of a chart gets its pause before it restarts", async () => {
  const { exit, said } = await planRestart("operator", "minio", "rrrr");
  expect(exit, said).toBe(0);
  expect(said).toMatch(/patch statefulset shop-minio .*"minReadySeconds":30.*\n.*kubectl apply/);
});

test("a store with Woodpecker's log restarts only after the cluster has stopped", async () => {
  const world = new World(stores("k8s", "minio(4)", "4Gi; sync off; heal off", "woodpecker"));
  await world.apply();
  world.edit(stores("k8s", "minio(4)", "6Gi; sync off; heal off", "woodpecker"));
  expect(await world.apply()).toMatchObject({
    exit: 1,
    said: expect.stringContaining("unsafe-store-restart"),
  });

  world.edit(
    stores("k8s", "minio(4)", "6Gi; sync off; heal off", "woodpecker").replace(
      "<",
      '< allow manual-step "planned";',
    ),
  );
  expect(await world.apply()).toMatchObject({
    exit: 1,
    said: expect.stringContaining("unsafe-store-restart"),
  });

  await world.destroy(["--yes"]);
  expect((await world.apply()).exit).toBe(0);
});

test.each(["credentials generated secret minio", "sync off"])(
  "the plan for %s says how the members restart",
  async (setting) => {
    const world = new World(stores("k8s", "minio(4)", "4Gi"));
    await world.apply();
    world.edit(stores("k8s", "minio(4)", `4Gi; ${setting}`));

    const { said } = await world.apply(["--dry-run"]);
    expect(said).toMatchSnapshot();
  },
);
