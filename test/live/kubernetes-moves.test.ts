/** A cluster moves from Compose to manifests, gets replicas of its stores, and loses etcd's disks. */
import { expect, test } from "vitest";
import { openJourney } from "./cluster.ts";
import { expectFirst } from "./doctor.ts";
import { withNode } from "./node.ts";
import { kubernetesMovePrograms } from "./programs.ts";

withNode(() => {
  const cluster = openJourney("kubernetes-moves");
  const { onCompose, onKubernetes, replicated } = kubernetesMovePrograms(cluster.version);
  const checkSaid = () => cluster.shell("k logs standalone-0 2>&1 | grep '^data check:' || true");
  const loseEtcd = (...members) =>
    cluster.shell(`k delete pvc ${members.map((n) => `data-etcd-${n}`).join(" ")} --wait=false
      k delete pod ${members.map((n) => `etcd-${n}`).join(" ")} --grace-period=1`);

  test("from Compose, into a namespace with restricted pods", async () => {
    cluster.write("cluster.mvs", onCompose);
    await cluster.apply();
    await cluster.fill();

    cluster.write("cluster.mvs", onKubernetes);
    await cluster.refusalOf("milvusc build --script move.sh");
    expect(await cluster.refusalOf("sh move.sh")).toMatch(
      /kubectl create namespace.*didn't stop Milvus/s,
    );
    await cluster.shell(`kubectl create namespace $name
      kubectl label namespace $name pod-security.kubernetes.io/enforce=restricted; sh move.sh`);
    cluster.service = "standalone";
    await cluster.expectRows();
    expect(await checkSaid()).toContain("passed: the stores belong together");

    cluster.write("../older.mvs", onCompose);
    const older = "mkdir ../older; cd ../older; cp ../older.mvs cluster.mvs; milvusc apply --yes";
    expect(await cluster.refusalOf(older)).toContain("code: outdated-data");
  });

  test("more replicas of etcd and MinIO, killed once", async () => {
    cluster.write("cluster.mvs", replicated);
    await cluster.interrupt("milvusc apply --yes --move", "Deleting PVC");
    await cluster.apply("--move");
    await cluster.expectRows();
    expect(await cluster.instances(/etcd|minio/)).toHaveLength(7);
    await cluster.apply("--delete-copy");
  });

  test("the doctor's commands bring back a member that has lost its disk", async () => {
    await loseEtcd(0);
    await cluster.shell((await expectFirst(cluster, "lost-etcd-member")).commands.join("\n"));
    const members = await cluster.shell("k exec etcd-0 -- etcdctl member list");
    expect(members.match(/, started,/g)).toHaveLength(3);
    await cluster.expectRows();
  });

  test("when all members have lost their disks, Milvus does not start", async () => {
    await loseEtcd(0, 1, 2);
    await expect
      .poll(checkSaid, { timeout: 400_000, interval: 3000 })
      .toContain("Milvus is not started: etcd is empty");
  });
});
