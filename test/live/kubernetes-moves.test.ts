/** Follows the manual's moves on a node that is made for tests. Run it on that node. */
import { expect, test } from "vitest";
import { recipe } from "../docs/recipes.ts";
import { hours, Mover, withNode } from "./mover.ts";

const resize = recipe("disks", "Change the storage class, or shrink a disk");
const replicas = [
  ...recipe("moving-data", "Add replicas on Kubernetes"),
  ...recipe("upgrades", "Delete the copy"),
];

const pvcsAfter = {
  k8s: ["data-etcd-0 fast 10Gi", "data-minio-0 fast 20Gi", "data-standalone-0 fast 50Gi"],
  helm: ["data-dev-etcd-0 fast 10Gi", "dev-milvus fast 50Gi", "dev-minio fast 20Gi"],
  operator: ["data-dev-etcd-0 fast 10Gi", "dev-data fast 50Gi", "dev-minio fast 20Gi"],
};

withNode(() => {
  test.each(Object.keys(pvcsAfter))("class and size: %s", hours(1), async (target) => {
    const mover = new Mover(`resize-${target}`, target);
    await mover.startOnNode();
    await mover.follow(...resize);
    await mover.hasMoved();
    expect(await mover.pvcs()).toEqual(pvcsAfter[target]);
    const templates = "get statefulset -o jsonpath={..volumeClaimTemplates..storageClassName}";
    expect(await mover.shell(`${mover.kubectl} ${templates}`)).toMatch(/^fast(?: fast)*$/);
    await mover.shell("milvusc build --check");
  });

  test("more replicas, and back", hours(1), async () => {
    const mover = new Mover("replicas");
    mover.words.set("etcd(3), minio", "etcd(3), minio(4)");
    await mover.startOnNode();
    await mover.follow(...replicas);
    mover.words.delete("etcd(3), minio");
    await mover.hasMoved();
    const members = `${mover.kubectl} exec etcd-0 -- etcdctl member list | grep -c started`;
    expect([await mover.shell(members), (await mover.pvcs()).length]).toEqual(["3\n", 8]);

    await mover.shell("sed -i 's/etcd(3), minio(4)/etcd, minio/' cluster.mvs");
    await mover.follow(...replicas.slice(1));
    await mover.hasMoved();
    expect([await mover.shell(members), (await mover.pvcs()).length]).toEqual(["1\n", 3]);
  });

  test("more replicas of the chart's MinIO, and back", hours(1), async () => {
    const mover = new Mover("chart-replicas", "helm");
    mover.words.set("etcd(3), minio", "etcd, minio(4)");
    await mover.startOnNode();
    // Statistics prove no object.
    const mc = (command) =>
      mover.shell(`${mover.kubectl} exec service/dev-minio -- sh -c \
        'export HOME=/tmp MC_HOST_own=http://minioadmin:minioadmin@localhost:9000; ${command}'`);
    await mc("echo old | mc pipe own/a-bucket/files/proof");
    await mover.follow(...replicas);
    await mover.hasMoved();
    expect(await mc("mc cat own/a-bucket/files/proof")).toBe("old\n");
    const drives = async () => (await mover.pvcs()).filter((pvc) => pvc.includes("minio")).length;
    // The PVC of the single MinIO stays.
    expect(await drives()).toBe(5);

    await mover.shell("sed -i 's/minio(4)/minio/' cluster.mvs");
    await mover.follow({ lang: "sh", text: "milvusc build --script move.sh" });
    expect((await mover.attempt("sh move.sh")).errors).toMatch(/PVCs:\ndev-minio\n.*not stopped/s);
    await mover.shell(`${mover.kubectl} delete pvc dev-minio`);
    await mover.follow(...replicas.slice(1));
    await mover.hasMoved();
    expect(await mc("mc cat own/a-bucket/files/proof")).toBe("old\n");
    await mover.shell("milvusc build --check");
  });

  test.each([
    ["single", "etcd, minio", 19710],
    ["several", "etcd(3), minio(4)", 19720],
  ])("from Compose, with %s stores", hours(1), async (name, stores, port) => {
    const mover = new Mover(`from-${name}`, "k8s", port);
    await mover.startOnCompose(stores);
    await mover.shell("milvusc apply\nmkdir ../older; cp cluster.mvs ../older");
    const [edit, build, run] = recipe("moving-data", "Move from Compose to Kubernetes");
    await mover.follow(edit, build);
    expect((await mover.attempt("sh move.sh")).errors).toMatch(/has no namespace.*not stopped/s);
    await mover.follow(run);
    await mover.hasMoved();
    expect((await mover.attempt("cd ../older; milvusc apply --yes 2>&1")).output).toMatch(
      /was moved away.*Nothing was changed/s,
    );
    await mover.shell("milvusc build\ndocker compose -f compose.old.yaml down -v");
  });
});
