/** The `prod` of environments.md as manifests: installed by the last release, updated, upgraded role by role, and destroyed. */
import { expect, test } from "vitest";
import { makeBucket, openJourney } from "./cluster.ts";
import { withNode } from "./node.ts";
import { minioImage, prodPrograms } from "./programs.ts";
import { milvusVersion, recent } from "./releases.ts";

withNode(() => {
  const cluster = openJourney("prod", recent(milvusVersion));
  cluster.service = "proxy";
  const { older, newer } = prodPrograms(cluster.version);

  test("it starts with its bucket, and admits only its generated password", async () => {
    await cluster.shell(`kubectl create namespace $name
      k create secret generic s3 --from-literal=accesskey=minioadmin --from-literal=secretkey=minioadmin
      k run objects --image=${minioImage(milvusVersion)} --port=9000 --expose --command -- minio server /data
      k wait pod/objects --for=condition=Ready --timeout=5m
      for _ in $(seq 30); do k exec objects -- ${makeBucket} && break; sleep 2; done`);
    cluster.write("cluster.mvs", older);
    const output = await cluster.shell(
      'node "$MILVUSC_LAST_RELEASE" apply --yes --cluster prod 2>&1',
    );
    // These are the words of the last release.
    const [, reading] = /To see the password, run:\n(.*)/.exec(output);

    await expect(cluster.client("login")).rejects.toThrow(/UNAUTHENTICATED|illegal connection/);
    cluster.login = ["--password", (await cluster.shell(reading)).trim()];
    await cluster.fill();
  });

  test("this release keeps the rows, and restarts nothing", async () => {
    const restarted = await cluster.restartedBy(() => cluster.apply("--cluster prod"));
    expect(restarted).toEqual([]);
    await cluster.expectRows();
  });

  test("a rolling upgrade waits for the user's backup, and keeps the rows loaded", async () => {
    cluster.write("cluster.mvs", newer);
    const apply = "milvusc apply --yes --cluster prod --upgrade rolling";
    expect(await cluster.refusalOf(apply)).toContain("unattended-step");

    const inTerminal = "python3 -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) > 0)'";
    await cluster.shell(`echo yes | ${inTerminal} ${apply}`);
    const images = await cluster.shell("k get deployments -o jsonpath={..containers..image}");
    expect([...new Set(images.match(/(?<=milvus:v)[\d.]+/g))]).toEqual([cluster.version]);
    await cluster.expectRows();
  });

  test("destroy leaves the bucket and etcd's disks", async () => {
    await cluster.shell("milvusc destroy --yes --cluster prod");
    expect(await cluster.instances()).toEqual([expect.stringMatching(/^objects /)]);
    expect((await cluster.shell("k get pvc -o name")).match(/data-etcd/g)).toHaveLength(3);
  });
});
