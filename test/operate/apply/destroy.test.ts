/** Whole runs of `destroy`. rendered/ has its plan for each target, and `UPDATE=1` writes them. */

import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, test } from "vitest";
import { lastLineOf, linesWith } from "../../support/printed.ts";
import { minioImage, program, targets, World } from "./world.ts";

const instance = (name) => ({ "app.kubernetes.io/instance": name });
const released = (name) => ({
  "meta.helm.sh/release-name": name,
  "meta.helm.sh/release-namespace": "shop",
});
const keep = { "helm.sh/resource-policy": "keep" };
const object = (kind, name, metadata = {}) => ({
  apiVersion: "v1",
  kind,
  metadata: { name, ...metadata },
});
const claim = (name, labels, annotations) =>
  object("PersistentVolumeClaim", name, { labels, annotations });

function workload(name, metadata, image, claimName = undefined) {
  const volumes = claimName && [{ name: "disk", persistentVolumeClaim: { claimName } }];
  const pod = { containers: [{ name: "main", image }], volumes };
  const spec = { template: { metadata: { labels: metadata.labels }, spec: pod } };
  return { ...object("Deployment", name, metadata), apiVersion: "apps/v1", spec };
}

const operator = (version) =>
  workload(
    "milvus-operator",
    { labels: { "app.kubernetes.io/name": "milvus-operator" } },
    `milvusdb/milvus-operator:v${version}`,
  );

function storeRecord(annotations) {
  const manifest = JSON.stringify(claim("shop-minio", {}, annotations));
  const labels = { owner: "helm", name: "shop-minio", version: "1" };
  const release = btoa(gzipSync(JSON.stringify({ manifest })).toString("base64"));
  return { ...object("Secret", "sh.helm.release.v1.shop-minio.v1", { labels }), data: { release } };
}

/** Returns what the controllers, the chart and a neighbour add to the tools in memory. */
const surroundings = {
  compose: () => [],
  k8s: () => [
    ...["etcd", "minio", "standalone", "kafka", "postgres"].map((name) =>
      claim(`data-${name}-0`, { ...instance("shop"), "app.kubernetes.io/component": name }),
    ),
    claim("data-etcd-7", instance("shop-2")),
    claim("data-etcd-8"),
    claim("backup-etcd-0", { ...instance("shop"), "app.kubernetes.io/component": "etcd" }),
  ],
  helm({ helm }) {
    const ofChart = [
      object("Secret", "shop-minio", { annotations: released("shop") }),
      claim("shop-milvus", instance("shop"), { ...released("shop"), ...keep }),
    ];
    helm.history.at(-1).objects.push(...ofChart);
    return [
      ...ofChart,
      claim("data-shop-etcd-0", instance("shop")),
      claim("shop-milvus-2", instance("shop-milvus-2")),
    ];
  },
  operator({ kubernetes }) {
    const { uid } = kubernetes.objects.get("milvus/shop").metadata;
    const ownerReferences = [{ kind: "Milvus", name: "shop", uid }];
    return [
      operator("1.3.8"),
      workload(
        "shop-milvus-standalone",
        { ownerReferences, labels: instance("shop") },
        "milvusdb/milvus:v2.6.27",
        "shop-data",
      ),
      workload("shop-minio", { annotations: released("shop-minio") }, "minio/minio", "shop-minio"),
      storeRecord(keep),
      claim("shop-minio", { release: "shop-minio" }, { ...released("shop-minio"), ...keep }),
      claim("data-shop-etcd-0", instance("shop-etcd")),
      claim("shop-data"),
      claim("shop-data-2"),
    ];
  },
};

const installed = {};
beforeAll(async () => {
  for (const target of targets) {
    const block = target === "k8s" ? 'ingress "a.example.com"' : "";
    const world = new World(
      program(target, `authorization off; ${target === "operator" ? minioImage : ""}`, { block }),
    );
    await world.apply();
    for (const added of surroundings[target](world)) world.kubernetes.put(added);
    installed[target] = world;
  }
}, 120_000);

test.each(targets)("the plan for %s", async (target) => {
  const { exit, said, changed } = await installed[target].copy().destroy(["--dry-run"]);
  const plan = said.replace(/uid-\d+/g, "UID");
  const golden = new URL(`rendered/destroy-${target}.txt`, import.meta.url);
  if (process.env.UPDATE === "1") writeFileSync(golden, plan);
  expect([exit, changed, plan]).toEqual([0, [], readFileSync(golden, "utf8")]);
});

test("it ends with the command that starts this cluster again", async () => {
  const { exit, output } = await installed.compose.copy().destroy(["--yes", "--cluster", "shop"]);
  expect([exit, lastLineOf(output)]).toEqual([
    0,
    expect.stringContaining("`milvusc apply --cluster shop`"),
  ]);
  expect(lastLineOf(output)).toMatchSnapshot();
});

test("it removes nothing if the cluster has changed before it has the lock", async () => {
  const world = installed.k8s.copy();
  world.fault = (call) => {
    if (call.includes(" create -f")) world.kubernetes.objects.delete("service/etcd");
  };
  const { changed, errors } = await world.destroy(["--yes"]);
  expect(changed).toEqual([]);
  expect(errors).toMatchSnapshot();
});

test("a cluster that was never installed is offered no PVC of its neighbour", async () => {
  const world = installed.k8s.copy();
  world.clone(program("k8s", "", { block: "namespace shop" }).replace("shop", "shop-3"));
  const { said } = await world.destroy(["--yes"]);
  expect(linesWith(said, "shop-3")).toMatchSnapshot();
  expect(said).not.toContain("delete");
});

test("an external volume is not offered for deletion", async () => {
  const world = new World(program("compose", "", { block: 'data etcd external "brought"' }));
  world.docker.volumes.set("brought", {});
  expect((await world.apply()).exit).toBe(0);

  const [command] = /docker volume rm .*/.exec((await world.destroy(["--dry-run"])).output);
  expect(command).toContain("shop_minio");
  expect(command).not.toContain("brought");
});

test("what a stopped project has taken over is not offered for deletion", async () => {
  const world = installed.compose.copy();
  const { volumes } = world.docker;
  const labels = volumes.get([...volumes.keys()].find((name) => name.includes("-record-")));
  const record = JSON.parse(labels["milvusc.content"]);
  record.owned.folders = ["/other/left", "/other/taken"];
  labels["milvusc.content"] = JSON.stringify(record);

  for (const disk of record.cluster.stores.flatMap(({ disks }) => disks))
    Object.assign(disk, { kind: "folder", source: "/other/taken/etcd" });
  volumes.set("wiki-milvusc-record-9", {
    "milvusc.record": "wiki",
    "milvusc.content": JSON.stringify(record),
  });

  const { output } = await world.destroy(["--dry-run"]);
  expect(output).toContain("rm -rf /other/left");
  expect(output).not.toContain("/other/taken");
});

test("`rm -rf` names a store's folder only if nothing else is in it", async () => {
  const world = installed.compose.copy();
  const bind = (Source) => ({ Type: "bind", Name: undefined, Source });
  for (const store of ["etcd", "minio"])
    for (const mount of world.docker.named(`shop-${store}-1`).Mounts)
      Object.assign(mount, bind(`/srv/${store}`));
  world.docker.add(
    "application",
    {},
    { Mounts: [{ ...bind("/srv/minio/uploads"), Destination: "/uploads" }] },
  );
  world.docker.add("monitor", {}, { Mounts: [{ ...bind("/srv"), Destination: "/host" }] });

  expect((await world.destroy(["--dry-run"])).output).toContain("sudo rm -rf /srv/etcd  #");
});

test("each run names a finalizer, until the object is gone", async () => {
  const world = installed.k8s.copy();
  const title = "Ingress standalone-grpc";
  world.kubernetes.patch(title, { metadata: { finalizers: ["a.test/cleanup"] } });
  const expectHeld = async (command) => {
    const { exit, errors } = await world[command](["--yes", "--timeout=5s"]);
    expect(exit).not.toBe(0);
    expect(errors).toMatch(new RegExp(`${title} \\(.*a\\.test/cleanup\\)`));
  };

  await expectHeld("destroy");
  await expectHeld("apply");
  world.edit(program("k8s"));
  await expectHeld("apply");

  world.kubernetes.remove(title);
  expect((await world.destroy(["--yes"])).exit).toBe(0);
});

describe("the operator's object store", () => {
  test.each([
    ["would not start again", operator("1.3.11")],
    ["has an operator of an unknown version", operator("main")],
    ["has `keep` only on its live PVC", storeRecord({})],
    ["has a record that cannot be read", { ...storeRecord(keep), data: { release: "?" } }],
  ])("is only stopped if it %s", async (_, change) => {
    const world = installed.operator.copy();
    world.kubernetes.put(change);
    const { output } = await world.destroy(["--dry-run"]);
    expect(/Helm release shop-minio: .*/.exec(output)[0]).toMatchSnapshot();
    expect(output).toContain('"storage":{"inCluster":{"deletionPolicy":"Retain"');
    expect(output).toContain("deployment/shop-minio milvusc/store-of=shop");
    expect(output).toContain("scale deployment/shop-minio --replicas=0");
  });

  const mark = { "milvusc/store-of": "shop" };
  test.each([
    ["we have stopped it", mark, [], true],
    ["somebody else has stopped it", {}, [], false],
    ["an application mounts its PVC", mark, [workload("reader", {}, "a", "shop-minio")], false],
  ])("whether it is offered for deletion if %s", async (_, marks, others, isOffered) => {
    const world = new World(program("operator"));
    const annotations = { ...released("shop-minio"), ...marks };
    const store = workload("shop-minio", { annotations }, "minio/minio", "shop-minio");
    store.spec.replicas = 0;
    const disk = claim("shop-minio", { release: "shop-minio" }, released("shop-minio"));
    for (const added of [store, disk, ...others]) world.kubernetes.put(added);

    const { output } = await world.destroy(["--dry-run"]);
    expect(output.includes("helm uninstall shop-minio")).toBe(isOffered);
    expect(output.includes("persistentvolumeclaim/shop-minio")).toBe(isOffered);
  });

  test("is started again with its image", async () => {
    const world = installed.operator.copy();
    world.kubernetes.put(operator("1.3.13"));
    world.kubernetes.patch("deployment/shop-minio", { spec: { replicas: 0 } });
    expect((await world.apply(["--dry-run"])).output).toContain(
      "scale deployment/shop-minio --replicas=1",
    );
  });

  test("is not installed with an image that Silo's chart cannot start, and the remedy passes", async () => {
    const world = new World(program("operator", minioImage));
    world.kubernetes.put(operator("1.3.13"));
    const { errors, changed } = await world.apply();
    expect([errors, changed]).toEqual([expect.stringContaining("code: unstartable-store"), []]);

    world.edit(program("operator", /storage minio \{.*\}/.exec(errors)[0]));
    expect(await world.apply()).toMatchObject({
      exit: 0,
      said: expect.not.stringContaining("unknown-image"),
    });
  });
});

describe("a PVC that is mounted", () => {
  const { spec } = workload("reader", {}, "reader", "data-etcd-0");
  const deletion = "persistentvolumeclaim/data-etcd-0";

  test.each([
    ["Pod", spec.template.spec],
    ["Job", spec],
    ["DaemonSet", spec],
    ["CronJob", { jobTemplate: { spec } }],
  ])("by a foreign %s is named, and stays", async (kind, fields) => {
    const world = installed.k8s.copy();
    world.kubernetes.put({ ...object(kind, "reader"), spec: fields });
    const { output } = await world.destroy(["--dry-run"]);
    expect(linesWith(output, "data-etcd-0: ")).toContain(`${kind} reader`);
    expect(output).not.toContain(deletion);
  });

  test("by our own pod is offered for deletion", async () => {
    const world = installed.k8s.copy();
    world.kubernetes.patch("pod/etcd-0", { spec: { volumes: spec.template.spec.volumes } });
    expect((await world.destroy(["--dry-run"])).output).toContain(deletion);
  });
});

test.each(["uninstalling", "uninstalled"])(
  "a release that is %s gets its Secret back",
  async (status) => {
    const world = installed.helm.copy();
    world.helm.history.at(-1).status = status;
    for (const title of [
      "Secret shop-minio",
      "Deployment shop-milvus-standalone",
      "Pod shop-milvus-standalone-0",
    ])
      world.kubernetes.remove(title);

    const { output } = await world.destroy(["--dry-run"]);
    expect(output).toContain("# restores secret/shop-minio\n  helm uninstall shop");
    expect(output.includes("--keep-history")).toBe(status === "uninstalling");
  },
);
