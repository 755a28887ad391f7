/**
 * Each procedure of `apply` is killed before and after each request that changes something, or loses its lock there,
 * and then runs again. After every request, `Team` checks that each store has a complete copy. A sample has some of
 * the clusters, and one in twenty of the requests.
 */

import { describe, expect, test } from "vitest";
import { sampleOf } from "../../../generator/runs.ts";
import { recordKills } from "./kills.ts";
import { long, program, Team } from "./team.ts";

const chart = (target, statements = "standalone <") =>
  `cluster a ${statements} milvus 2.6.26; storage woodpecker, etcd, minio; target ${target} { out "deploy" } >\n`;

async function withSnapshots(text) {
  const team = await Team.with(text);
  team.cluster.create({ kind: "VolumeSnapshotClass", metadata: { name: "c" }, driver: "disk" });
  return team;
}

const clusters = {
  manifests: [program(), Team.with],
  "manifests with snapshots": [program(), withSnapshots],
  Helm: [chart("helm"), Team.withChart],
  "the operator": [chart("operator"), Team.withOperator],
};

const [upgrade, rollback, deletion] = ["--upgrade copy", "--rollback", "--delete-copy"];
const isChange = (request) =>
  /^(?:create|patch|delete|apply|replace|annotate|scale|set|helm upgrade) /.test(request) &&
  !/--dry-run|"data":\{(?:"changing":"[^"]*",)?"seen"/.test(request);

/** Returns a checkout with the cluster file for this option. It's new, as in CI. */
function checkOut(team, text, option) {
  return team.clone(option === rollback ? text : text.replace("2.6.26", "2.6.27"), text);
}

async function run(team, text, option, intercept = undefined, variables = "") {
  const folder = await checkOut(team, text, option);
  return await team.run(folder, `${variables}milvusc apply --yes ${option}`, intercept);
}

async function sampleKills(team, text, option) {
  const folder = await checkOut(team, text, option);
  const kills = await recordKills(team, folder, `milvusc apply --yes ${option}`, isChange);
  expect(kills.length).toBeGreaterThan(3);
  return await sampleOf(kills, 20);
}

/** Returns the changes with their numbers, and a function that brings back the cluster from before the procedure. */
async function sampleChanges(team, text, option) {
  const reset = team.cluster.save();
  const changes = (await succeed(team, text, option)).filter(isChange);
  expect(changes.length).toBeGreaterThan(3);
  return { reset, changes: await sampleOf([...changes.entries()].slice(1), 20) };
}

async function succeed(...given) {
  const { status, output, requests } = await run(...given);
  expect(status, output).toBe(0);
  return requests;
}

/** Calls `action` for the change with this number. */
function atChange(number, action) {
  let count = 0;
  return (request) => (isChange(request) && count++ === number ? action() : undefined);
}

const claimsOf = ({ cluster }) =>
  cluster
    .all("persistentvolumeclaim")
    .filter(({ metadata }) => /(?:etcd-0|minio|minio-0)$/.test(metadata.name));

function expectCluster(team, version, format = "") {
  const images = team.cluster
    .all("pod")
    .flatMap(({ spec }) => /milvus:v(.*)/.exec(spec.containers[0].image)?.[1] ?? []);
  expect({
    versions: [...new Set(images)],
    rows: claimsOf(team)
      .map(({ rows }) => rows)
      .sort(),
    lock: team.lock,
  }).toEqual({
    versions: [version],
    rows: [`etcd rows${format}`, `minio rows${format}`],
    lock: undefined,
  });
}

const newer = " in a newer format";
function convertRows(team) {
  for (const claim of claimsOf(team)) claim.rows += newer;
}

/** What must hold once the interrupted procedure has run again. */
const procedures = {
  async [upgrade](team, text) {
    expectCluster(team, "2.6.27");
    convertRows(team);
    await succeed(team, text, rollback);
    expectCluster(team, "2.6.26");
  },
  [rollback]: (team) => expectCluster(team, "2.6.26"),
  [deletion](team) {
    expectCluster(team, "2.6.27", newer);
    const left = [...team.cluster.objects.keys()].filter((key) => /-2-6-26$|-trial-/.test(key));
    expect(left).toEqual([]);
  },
};

describe.each(await sampleOf(Object.entries(clusters), 2))("%s", (_, [text, install]) => {
  /** Returns a team whose cluster is ready for the procedure. */
  async function prepare(option) {
    const team = await install(text);
    if (option !== upgrade) {
      await succeed(team, text, upgrade);
      convertRows(team);
    }
    return team;
  }

  test.each(Object.keys(procedures))("%s is killed, and runs again", long, async (option) => {
    const team = await prepare(option);
    for (const { name, restore } of await sampleKills(team, text, option)) {
      restore();
      const { status, output } = await run(team, text, option);
      expect(status, `${name}\n${output}`).toBe(0);
      team.removeFinishedLock();
      await procedures[option](team, text);
    }
  });

  test.each(Object.keys(procedures))("%s loses its lock to a second run", long, async (option) => {
    const team = await prepare(option);
    const { reset, changes } = await sampleChanges(team, text, option);
    for (const [number, request] of changes) {
      reset();
      await run(
        team,
        text,
        option,
        atChange(number, async () => {
          await succeed(team, text, option, undefined, `TAKE_OVER=${team.lock?.run} `);
          // The first run now makes its request, while the second one has nothing more to do.
          if (option === rollback)
            for (const claim of claimsOf(team)) claim.rows += ", and later ones";
        }),
      );
      if (option === rollback) {
        expectCluster(team, "2.6.26", ", and later ones");
        continue;
      }
      team.removeFinishedLock();
      await expect(Promise.try(procedures[option], team, text), request).resolves.toBeUndefined();
    }
  });

  test("an upgrade that is killed can go back instead", long, async () => {
    const team = await prepare(upgrade);
    for (const { restore } of await sampleKills(team, text, upgrade)) {
      restore();
      // Until Milvus stops, there is nothing to go back from.
      if (!team.lock?.unfinished) continue;
      await succeed(team, text, rollback);
      expectCluster(team, "2.6.26");
    }
  });
});

test(
  "a run that loses its lock as it creates a pod leaves no pod on the rollback copy",
  long,
  async () => {
    const [team, text] = [await Team.with(), program()];
    let isDue = true;
    await run(team, text, upgrade, async (request) => {
      if (!isDue || !isChange(request) || !request.includes('"kind":"Pod"')) return;
      isDue = false;
      await succeed(team, text, upgrade, undefined, `TAKE_OVER=${team.lock.run} `);
    });
    expect([isDue, team.cluster.objects.has("pod/a-copy")]).toEqual([false, false]);
  },
);

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } };';
const rolling = "--upgrade rolling";
const rollingClusters = [
  ["k8s", Team.with],
  ["helm", Team.withChart],
  ["operator", Team.withOperator],
];

describe.each(await sampleOf(rollingClusters, 3))("a rolling upgrade on %s", (target, install) => {
  const text = chart(target, `distributed < mixcoord x2; ${backup}`);

  function expectRolled(team, version) {
    team.removeFinishedLock();
    expectCluster(team, version);
    expect(team.cluster.stopped.size).toBe(0);
  }

  test("is killed, and runs again or is cancelled", long, async () => {
    const team = await install(text);
    for (const { restore } of await sampleKills(team, text, rolling)) {
      restore();
      await succeed(team, text, rolling);
      expectRolled(team, "2.6.27");

      // The mock's pods have no container ID, as if their image couldn't be pulled.
      restore();
      if (!team.lock?.unfinished) continue;
      await succeed(team, text, rollback);
      expectRolled(team, "2.6.26");
    }
  });

  test("loses its lock to a second run", long, async () => {
    const team = await install(text);
    const { reset, changes } = await sampleChanges(team, text, rolling);
    const takeOver = () => succeed(team, text, rolling, undefined, `TAKE_OVER=${team.lock?.run} `);
    for (const [number] of changes) {
      reset();
      await run(team, text, rolling, atChange(number, takeOver));
      expectRolled(team, "2.6.27");
    }
  });
});
