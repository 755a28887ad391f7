/**
 * A migration is killed before or after a request that changes something, or loses its lock there to a second run.
 * After each request a complete copy exists, which `Team` checks, and the same command then finishes with all rows.
 * An ordinary run draws some of the requests. `EVERY_STEP=1` tries them all.
 */
import { describe, expect, test } from "vitest";
import { drawFrom, isSample } from "../../../generator/runs.ts";
import { beforeAdoption } from "./compose.ts";
import { recordKills } from "./kills.ts";
import { at, fastEtcd, program, Team } from "./team.ts";

const move = "milvusc apply --yes --move";
const patience = { timeout: 3_600_000 };

async function onManifests(after) {
  const team = await Team.with();
  return { team, folder: await team.clone(after, program()) };
}

const fourServers = program("", "woodpecker, etcd, minio(4) { sync on; heal on }");

async function onHelm(edited) {
  const [before, after] = [program(), edited].map((text) => text.replace("k8s", "helm"));
  const team = await Team.withChart(before);
  return { team, folder: await team.clone(after, before) };
}

function expectMoved(expectation) {
  return (team) => {
    team.rows = "rows";
    team.expectRunning();
    expectation(team);
  };
}

const expectReplicas = (store, count) =>
  expectMoved(({ cluster }) =>
    expect(cluster.get(`statefulset/${store}`).spec.replicas).toBe(count),
  );

const migrations = {
  "another class": [
    () => onManifests(fastEtcd),
    expectMoved(({ cluster }) =>
      expect(cluster.pvc("data-etcd-0").spec.storageClassName).toBe("fast"),
    ),
  ],
  "more members of etcd": [
    () => onManifests(program("", "etcd(3), minio")),
    expectReplicas("etcd", 3),
  ],
  "more replicas of MinIO": [() => onManifests(fourServers), expectReplicas("minio", 4)],
  "another class with Helm": [
    () => onHelm(program("storage-class minio fast")),
    ({ cluster, lock }) => {
      expect([cluster.objects.has("pod/a-milvus-standalone-0"), lock]).toEqual([true, undefined]);
      const moved = { rows: "minio rows", spec: { storageClassName: "fast" } };
      expect(cluster.pvc("a-minio")).toMatchObject(moved);
    },
  ],
  "more replicas of MinIO with Helm": [
    () => onHelm(fourServers),
    ({ cluster, lock }) => {
      expect([cluster.objects.has("pod/a-milvus-standalone-0"), lock]).toEqual([true, undefined]);
      const drives = [0, 1, 2, 3].map((number) => cluster.pvc(`export-a-minio-${number}`).rows);
      expect(drives).toEqual(Array(4).fill("minio rows"));
    },
  ],
  "from Compose": [
    beforeAdoption,
    expectMoved(({ docker }) => expect(docker.isRunning).toBe(false)),
  ],
};

/** A request that only notes the next object in the lock is no step of its own. */
function isStep(request) {
  const changes =
    /^(?:create|patch|delete|apply|helm upgrade|exec -i|exec \S+ -c (?:finish|etcd)|docker (?:create|stop|rm)) ?/;
  return changes.test(request) && !/^[^{]*--dry-run|"data":\{"(?:changing|seen)"/.test(request);
}

describe.each(Object.entries(migrations))("%s", (_, [prepare, expectDone]) => {
  const draw = (cases, count) =>
    drawFrom(cases, process.env.EVERY_STEP ? 1 : (isSample ? count : 2 * count) / cases.length);

  async function expectFinished(team, folder, context) {
    const { status, output } = await team.run(folder, move);
    expect(status, `${context}\n${output}`).toBe(0);
    team.removeFinishedLock();
    expectDone(team);
  }

  test("is killed before or after a step", patience, async () => {
    const { team, folder } = await prepare();
    const kills = await recordKills(team, folder, move, isStep);
    expectDone(team);
    for (const { name, restore } of await draw(kills, 2)) {
      restore();
      await expectFinished(team, folder, name);
    }
  });

  test("loses its lock to a second run, and then goes on", patience, async () => {
    const whole = await prepare();
    const { requests } = await whole.team.succeed(whole.folder, move);
    for (const step of await draw([...requests.filter(isStep).keys()], 1)) {
      const { team, folder } = await prepare();
      // Every other time, the second run is killed halfway, so that the first one meets its unfinished work.
      let [seen, left] = [0, step % 2 === 0 ? Infinity : step];
      const first = await team.run(folder, move, async (request) => {
        if (!isStep(request) || seen++ !== step) return;
        await team.run(folder, `TAKE_OVER=${team.lock?.run} ${move}`, (later) =>
          isStep(later) && left-- === 0 ? "killed" : undefined,
        );
      });
      await expectFinished(team, folder, `step ${step}\n${first.output}`);
    }
  });
});

test("each member of etcd is restored under its own name", patience, async () => {
  const [one, three] = [program(), program("", "etcd(3), minio")];
  async function readReceiver(before, after) {
    const team = await Team.with(before);
    const { requests } = await team.succeed(await team.clone(after, before), move);
    team.expectRunning();
    expect(team.cluster.objects.has("poddisruptionbudget/etcd")).toBe(after === three);
    return requests.find((request) => request.includes("milvusc/receiving"));
  }

  expect(await readReceiver(one, three)).toMatch(
    /"restore",.*"--name=\$\(POD_NAME\)".*advertise-peer-urls=http:\/\/\$\(POD_NAME\).etcd-headless:2380"/,
  );
  expect(await readReceiver(three, one)).toContain(
    '"--initial-cluster=$(POD_NAME)=http://localhost:2380"',
  );
});

test(
  "the chart's MinIO gets the new network policies before its buckets are read",
  patience,
  async () => {
    const { team, folder } = await onHelm(fourServers);
    const { requests } = await team.succeed(folder, move);
    const policies = requests.findIndex((request) =>
      /^apply -f - (?!--dry-run).*"NetworkPolicy"/s.test(request),
    );
    expect(policies).toBeGreaterThan(0);
    expect(policies).toBeLessThan(
      requests.findIndex((request) => request.includes("check_users http")),
    );
  },
);

test("a migration goes on while the StatefulSet of Milvus itself is gone", patience, async () => {
  const [before, after] = ["", "storage-class standalone fast"].map((setting) =>
    program(setting, "rocksmq, etcd, minio"),
  );
  const team = await Team.with(before);
  team.cluster.pvc("data-standalone-0").rows = "queued rows";
  const folder = await team.clone(after, before);
  await team.run(
    folder,
    move,
    at(/^delete --raw \S*statefulsets\/standalone /, "killed afterwards"),
  );
  expect(team.cluster.objects.has("statefulset/standalone")).toBe(false);

  await team.succeed(folder, move);
  team.expectRunning();
  expect(team.cluster.pvc("data-standalone-0")).toMatchObject({
    rows: "queued rows",
    spec: { storageClassName: "fast" },
  });
});
