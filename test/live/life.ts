/** The life of a standalone beside an application, with `apply` alone. It is the same on each target. */
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { recipe } from "../docs/recipes.ts";
import { ownValues, serveChart } from "./chart.ts";
import { openJourney } from "./cluster.ts";
import { applicationImage, lifePrograms, withLine } from "./programs.ts";
import { previousPatch } from "./releases.ts";

/** What each procedure has printed when it is killed. */
const killedAt = {
  compose: { upgrade: "Step . of .: copy", rollback: "copied and compared", move: "Step 4 of 4" },
  kubernetes: { upgrade: "Step 3 of", rollback: "Deleting PVC", move: "Deleting PVC" },
};

function startApplication(cluster) {
  const web = { image: applicationImage, init: true, entrypoint: ["sleep", "86400"] };
  cluster.write(
    "../web.yaml",
    JSON.stringify({ services: { web: { ...web, network_mode: "none" } } }),
  );
  return cluster.shell(
    cluster.service
      ? `k create deployment web --image=${applicationImage} -- sleep 86400
        k label deployment web app.kubernetes.io/instance=shop; k rollout status deployment/web`
      : "docker compose -p $name -f ../web.yaml up -d",
  );
}

/** A second class like the default one, to which a PVC can move. It lets a PVC grow, but no driver follows. */
async function addStorageClass(cluster) {
  const { items } = JSON.parse(await cluster.shell("kubectl get storageclass -o json"));
  const isDefault = "storageclass.kubernetes.io/is-default-class";
  const standard = items.find(({ metadata }) => metadata.annotations?.[isDefault] === "true");
  const storageClass = {
    ...standard,
    metadata: { name: cluster.name },
    allowVolumeExpansion: true,
  };
  cluster.write("../class.json", JSON.stringify(storageClass));
  await cluster.shell("kubectl create -f ../class.json");
}

export function testLife(target) {
  const cluster = openJourney(target);
  cluster.service = { k8s: "standalone", helm: "shop-milvus" }[target];
  const isCompose = target === "compose";
  const programs = lifePrograms(cluster.version, target, join(cluster.home, "etcd"));
  const [olderVersion, newerVersion] = [previousPatch(cluster.version), cluster.version];
  const write = (program) => cluster.write("cluster.mvs", program);

  let application = null;
  afterEach(async () => {
    if (application) expect(await cluster.instances(/web/)).toEqual(application);
  });

  async function expectRowsOn(version, rows = cluster.rows) {
    await cluster.expectRows(rows);
    const images = await cluster.shell(
      isCompose
        ? "docker ps --filter name=^$name --format '{{.Image}}'"
        : "k get deployments,statefulsets -o jsonpath={..containers..image}",
    );
    expect([...new Set(images.match(/(?<=milvus:v)[\d.]+/g))]).toEqual([version]);
  }

  /** The names of the volumes or PVCs, and of the locks. */
  const listStorage = () =>
    cluster.shell(
      isCompose
        ? "docker volume ls -q --filter name=^$name | grep -v -e milvusc-record -e milvusc-revisions; docker ps -aq --filter name=$name-milvusc"
        : "k get pvc,configmaps -o name | grep -e ^persistent -e milvusc-lock -e milvusc-upgrade",
    );

  /** Kills a procedure, and finishes it from a new clone. */
  async function finishAfterKill(procedure, option, ...kept) {
    const pattern = killedAt[isCompose ? "compose" : "kubernetes"][procedure];
    await cluster.interrupt(`milvusc apply --yes ${option}`, pattern);
    cluster.clone("cluster.mvs", "own.yaml", ...kept);
    return cluster.apply(option);
  }

  /** Applies a program in a clone that has no earlier output. */
  function refusalOf(program, option = "") {
    cluster.write("../other.mvs", program);
    return cluster.refusalOf(`clone=$(mktemp -d ../other.XXXX); cp own.yaml $clone; cd $clone
      cp ../other.mvs cluster.mvs; milvusc apply --yes ${option}`);
  }

  test("the last release of milvusc installs it", async () => {
    if (target === "helm") await serveChart(cluster);
    write(programs.older);
    cluster.write("own.yaml", ownValues);
    expect(process.env.MILVUSC_LAST_RELEASE, "MILVUSC_LAST_RELEASE").toBeDefined();
    await cluster.shell('node "$MILVUSC_LAST_RELEASE" apply --yes');
    await cluster.fill();

    await startApplication(cluster);
    application = await cluster.instances(/web/);
    expect(application).toHaveLength(1);
  });

  test("this release keeps the rows under writes, and restarts only what the changelog names", async () => {
    const restarted = await cluster.restartedBy(() =>
      cluster.keepsWritesDuring(() => cluster.apply()),
    );
    expect(restarted).toEqual(isCompose ? ["/live-compose-standalone-1"] : []);
    await expectRowsOn(olderVersion);

    expect(await cluster.apply()).toContain(": nothing changes");
  });

  test("another bucket and a missing image are refused, and no search fails", async () => {
    const bucket = withLine(programs.older, "config { minio.bucketName other }");
    const image = `standalone { image "127.0.0.1:1/milvusdb/milvus:v${olderVersion}" }`;
    const failed = await cluster.failedSearchesDuring(async () => {
      expect(await refusalOf(bucket)).toContain("code: data-left-behind");
      expect(await refusalOf(withLine(programs.older, image))).toContain("unpullable-image");
    });
    expect(failed).toBe(0);
  });

  test("a setting that makes Milvus panic is reverted, and no row is lost", async () => {
    // A file keeps the header of the last release until its content changes.
    const readGenerated = "grep -v -e '^# Generated by ' -e '^# milvusc:hash ' deploy/*.yaml";
    const generated = await cluster.shell(readGenerated);
    write(programs.panicking);
    const { isGood, text } = await cluster.attempt("milvusc apply --yes");

    expect(isGood, text).toBe(false);
    expect(text).toMatch(
      /failed, because .* keeps crashing.*\n +\| .*invalid schedule task policy/,
    );
    expect(text).toMatch(/Revision 1 is serving again\. Milvus was down for about \d+ seconds/);
    expect(await cluster.shell(readGenerated)).toBe(generated);
    await expectRowsOn(olderVersion);
    write(programs.older);
  });

  let storage = "";
  let copiedRows = 0;

  test("an upgrade is killed, and a colleague finishes it", async () => {
    [storage, copiedRows] = [await listStorage(), cluster.rows];
    write(programs.newer);
    expect(await finishAfterKill("upgrade", "--upgrade copy")).toContain("After:  1 collection");
    await expectRowsOn(newerVersion);
  });

  test("so is its rollback, and a second rollback keeps the newer rows", async () => {
    write(programs.older);
    expect(await finishAfterKill("rollback", "--rollback")).toMatch(
      /written since .* will be lost/,
    );
    await expectRowsOn(olderVersion, copiedRows);

    await cluster.apply("--rollback");
    await cluster.apply("--delete-copy");
    await expectRowsOn(olderVersion);
    expect(await listStorage()).toBe(storage);
  });

  test("a move is killed, and a colleague finishes it", async () => {
    if (!isCompose) await addStorageClass(cluster);
    write(programs.olderMoved);
    await finishAfterKill("move", "--move", "deploy");
    await expectRowsOn(olderVersion);
  });

  test("after destroy, an outdated program is refused, and the right one has all rows", async () => {
    write(programs.newerMoved);
    await cluster.apply();
    await cluster.shell("milvusc destroy --yes");
    expect(await cluster.instances()).toEqual(application);

    expect(await refusalOf(programs.olderMoved)).toContain("code: older-milvus");
    expect(await refusalOf(programs.replicated)).toContain("code: data-left-behind");
    if (isCompose) expect(await refusalOf(programs.newer)).toContain("code: outdated-data");

    await cluster.apply();
    await expectRowsOn(newerVersion);
  });

  /** Whether MinIO accepts a login. */
  async function admitsLogin(login) {
    const exec = isCompose ? "docker exec $name-minio-1" : "k exec minio-0 --";
    const address = `MC_HOST_own=http://${login}@127.0.0.1:9000`;
    return (await cluster.attempt(`${exec} env ${address} mc --config-dir /tmp/mc ls own`)).isGood;
  }

  if (target !== "helm")
    test("the manual replaces `minioadmin`", async () => {
      expect(await admitsLogin("minioadmin:minioadmin")).toBe(true);
      write(programs.withLogin);
      await cluster.apply();
      await expectRowsOn(newerVersion);
      expect(await admitsLogin("minioadmin:minioadmin")).toBe(false);
    });

  if (target === "k8s") {
    test("the manual changes a Secret", async () => {
      const [{ text }] = recipe("passwords", "Change a Secret");
      const commands = text
        .replaceAll("--namespace dev", "--namespace $name")
        .replaceAll("instance=dev", "instance=shop")
        .replace("milvusc apply", "$& --yes");
      await cluster.shell(commands);
      await expectRowsOn(newerVersion);
      expect(await admitsLogin("milvus:NEW-STORE-PASSWORD")).toBe(true);
    });

    test("a disk grows, no pod restarts, and no search fails", async () => {
      const pods = await cluster.instances();
      write(programs.grown);
      const failed = await cluster.failedSearchesDuring(() => cluster.apply("--fail-on outage"));

      const size = await cluster.shell("k get pvc data-etcd-0 -o jsonpath={.spec..storage}");
      expect([size, failed, await cluster.instances()]).toEqual(["20Gi", 0, pods]);
    });
  }

  // scripts.test.ts and kubernetes-moves.test.ts have this move for the other targets.
  if (target === "helm")
    test("the chart's MinIO gets replicas", async () => {
      write(programs.replicated);
      await cluster.apply("--move");
      await expectRowsOn(newerVersion);
      expect(await cluster.instances(/minio/)).toHaveLength(4);
    });
}
