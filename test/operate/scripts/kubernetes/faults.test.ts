/** Moves that meet a fault after Milvus has stopped. After each request, `Team` checks that a complete copy exists. */
import { expect, test } from "vitest";
import { at, creatingEtcd, deletingEtcd, long, program, Team } from "./team.ts";

const move = "sh move.sh";

/** An interceptor that calls `action` once, between the spare's verification and the deletion of the original. */
function whenVerified(cluster, spare, action) {
  const once = at(/^get pod\/a-copy/, action);
  return (text) => cluster.pvc(spare)?.metadata.annotations["milvusc/state"] && once(text);
}

async function prepared(after, asOnMac) {
  const team = await Team.with(program(), asOnMac);
  return { team, cluster: team.cluster, folder: await team.move(after) };
}

test.each([
  ["a pod that fails", { reason: "OOMKilled", rows: "et" }],
  ["a log that is lost", { log: "" }],
])("%s: `back` works from another checkout", long, async (_, fault) => {
  const { team, cluster, folder } = await prepared();
  cluster.podFault = (task) => (task === "copy" ? fault : undefined);
  const { output } = await team.fail(folder, move);
  expect(output).toMatch(/: sh move.sh\n.*: sh move.sh back\n$/s);
  await team.succeed(await team.move(), `${move} back`);
  team.expectRunning();
});

test(
  "`apply --rollback` abandons a migration from a checkout without the change",
  long,
  async () => {
    const { team, cluster, folder } = await prepared();
    cluster.podFault = (task) => (task === "copy" ? { log: "" } : undefined);
    expect((await team.run(folder, move)).status).toBe(1);
    await team.succeed(await team.clone(program()), "milvusc apply --yes --rollback");
    team.expectRunning();
  },
);

test("a short copy into the new PVC: only this move can go on", long, async () => {
  const { team, cluster, folder } = await prepared();
  cluster.podFault = (_, pod) =>
    cluster.volumeOf(pod, "to") === cluster.pvc("data-etcd-0") ? { rows: "et" } : undefined;
  expect((await team.fail(folder, move)).output).not.toContain("move.sh back");
  cluster.podFault = () => undefined;
  await team.fail(folder, `${move} back`);
  await team.fail(await team.move(program("storage-class minio fast")), move);
  await team.fail(await team.upgrade(), "sh copy.sh");
  await team.succeed(await team.move(), move);
  team.expectRunning();
});

test("a spare that somebody deletes saves its original", long, async () => {
  const { team, cluster, folder } = await prepared();
  const deletion = whenVerified(cluster, "data-etcd-0-spare", () =>
    cluster.delete("persistentvolumeclaim/data-etcd-0-spare"),
  );
  await team.fail(folder, move, deletion);
});

test("the server refuses to delete a PVC that has been replaced", long, async () => {
  const { team, cluster, folder } = await prepared();
  const replacement = at(deletingEtcd, () => {
    cluster.pvc("data-etcd-0").metadata.uid = "other";
  });
  await team.fail(folder, move, replacement);
  expect(cluster.pvc("data-etcd-0").rows).toBe("etcd rows");
});

test(
  "a second run changes nothing, and a run that has lost its lock deletes nothing",
  long,
  async () => {
    const { team, cluster, folder } = await prepared();
    const meanwhile = at(deletingEtcd, async () => {
      const before = new Map(cluster.objects);
      const { output } = await team.fail(folder, move);
      expect(cluster.objects).toEqual(before);
      // It deletes the verified spare, to copy again.
      await team.run(
        await team.move(),
        `${/TAKE_OVER=\w+/.exec(output)[0]} ${move}`,
        at(/^create -f - --field-manager.*0-spare/s, "killed"),
      );
      expect(cluster.pvc("data-etcd-0-spare")).toBeUndefined();
    });
    await team.fail(folder, move, meanwhile);
  },
);

test(
  "a takeover stops the old run's pending deletion, and the old run leaves the new lock",
  long,
  async () => {
    const { team, cluster, folder } = await prepared();
    let successor = "";
    const takeover = at(deletingEtcd, async () => {
      const old = team.lock.run;
      // The successor dies right after the two requests that fence the old run, before it changes any data.
      let requests = 0;
      const afterTakingLock = () =>
        team.lock.run !== old && ++requests > 2 ? "killed" : undefined;
      await team.run(await team.move(), `TAKE_OVER=${old} ${move}`, afterTakingLock);
      successor = team.lock.run;
      expect(successor).not.toBe(old);
    });
    await team.fail(folder, move, takeover);
    expect(cluster.pvc("data-etcd-0").rows).toBe("etcd rows");
    expect(team.lock.run).toBe(successor);
  },
);

test.each([
  ["Ctrl-C", (child) => process.kill(-child.pid, "SIGINT")],
  ["kill", (child) => child.kill()],
])("%s says that Milvus is stopped, and frees the lock", long, async (name, signal) => {
  const { team, folder } = await prepared(undefined, name === "kill");
  const hanging = at(creatingEtcd, (child) => new Promise(() => signal(child)));
  const { output } = await team.fail(folder, move, hanging);
  expect(output).toMatch(/: sh move.sh\n$/);
  expect(team.lock).toMatchObject({ run: "", unfinished: "yes" });
});

test("rows that Milvus takes between two runs are not deleted", long, async () => {
  const { team, cluster, folder } = await prepared();
  await team.fail(folder, move, at(deletingEtcd, "lost"));
  for (const name of ["etcd", "standalone"])
    cluster.patch(`statefulset/${name}`, { spec: { replicas: 1 } });
  cluster.settle();
  team.insert(" new");
  await team.fail(folder, move);
});

test("a move without a lock, as milvusc 0.7 leaves it, is refused", long, async () => {
  const { team, cluster, folder } = await prepared();
  await team.run(folder, move, at(creatingEtcd, "killed"));
  cluster.objects.delete("configmap/milvusc-lock-a");
  const objects = [...cluster.objects.keys()];

  await team.fail(await team.upgrade(), "sh copy.sh");
  for (const command of [move, `${move} back`]) await team.fail(await team.move(), command);
  expect([...cluster.objects.keys()]).toEqual(objects);
});

test("a move goes on from another checkout while a StatefulSet is gone", long, async () => {
  const { team, folder } = await prepared();
  await team.fail(
    folder,
    move,
    at(/^create -f - --field-manager.*"kind":"StatefulSet"/s, "refused"),
  );
  await team.fail(await team.move(), `${move} back`);
  await team.succeed(await team.move(), move);
  team.expectRunning();
});

test.each([
  ["etcd(3), minio", "unpack", { rows: "et" }],
  [
    "woodpecker, etcd, minio(4) { sync on; heal on }",
    "from_spare",
    { rows: "mi", reason: "Error" },
  ],
])("%s: a bad copy into the new replicas", long, async (stores, failing, fault) => {
  const { team, cluster, folder } = await prepared(program("", stores), true);
  cluster.podFault = (task) => (task === failing ? fault : undefined);
  await team.fail(folder, move);
  cluster.podFault = () => undefined;
  await team.succeed(folder, move);
  team.expectRunning();
});

test("Milvus is started during the copy", long, async () => {
  const { team, cluster, folder } = await prepared();
  const start = whenVerified(cluster, "data-etcd-0-spare", () =>
    cluster.patch("statefulset/standalone", { spec: { replicas: 1 } }),
  );
  const { requests } = await team.fail(folder, move, start);
  expect(requests.filter((text) => deletingEtcd.test(text))).toEqual([]);
});

test("the spare of a store with other replicas is deleted", long, async () => {
  const { team, cluster, folder } = await prepared(program("", "etcd(3), minio"));
  const deletion = whenVerified(cluster, "data-etcd-spare", () =>
    cluster.delete("persistentvolumeclaim/data-etcd-spare"),
  );
  await team.fail(folder, move, deletion);
});

test("the server refuses a deletion of a run whose lock has been taken over", long, async () => {
  const team = await Team.with();
  const folder = await team.move();
  const { uid } = team.cluster.pvc("data-etcd-0").metadata;

  // The second run gets no further than the lock, so nothing else changes the PVC.
  const takeOver = async () => {
    const stop = at(/^get (?:deployments|persistentvolumeclaims)/, "killed");
    const { run } = team.lock;
    const afterLock = (request) => (team.lock.run === run ? undefined : stop(request));
    await team.run(folder, `TAKE_OVER=${run} milvusc apply --yes --move`, afterLock);
    expect(team.lock.run).not.toBe(run);
  };
  const { status } = await team.run(folder, "sh move.sh", at(deletingEtcd, takeOver));

  expect(status).toBe(1);
  expect(team.cluster.pvc("data-etcd-0").metadata).toMatchObject({ uid });
  expect(team.cluster.pvc("data-etcd-0").metadata.deletionTimestamp).toBeUndefined();
});
