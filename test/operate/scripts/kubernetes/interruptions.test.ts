/**
 * Each procedure of `apply` is killed, or loses its lock, at each request that changes something, and then runs again.
 * A kill before a request leaves what a kill after the previous one does, so one kill stands for both. After every
 * request, `Team` checks that each store has a complete copy. A sample has half of the clusters, and one in
 * twenty of the requests.
 */

import { describe, expect, test } from "vitest";
import { sampleOf } from "../../../generator/runs.ts";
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

/** Applies the cluster file with this option. The checkout is new, as in CI. */
async function run(team, text, option, intercept = undefined, variables = "") {
  const edited = option === rollback ? text : text.replace("2.6.26", "2.6.27");
  const folder = await team.clone(edited, text);
  return await team.run(folder, `${variables}milvusc apply --yes ${option}`, intercept);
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
  /** Returns a function that makes the cluster before the procedure, and the numbers of its changes. */
  async function prepare(option) {
    const team = await install(text);
    if (option !== upgrade) {
      await succeed(team, text, upgrade);
      convertRows(team);
    }
    const reset = team.cluster.save();
    const changes = (await succeed(team, text, option)).filter(isChange);
    expect(changes.length).toBeGreaterThan(3);
    return { team, reset, changes: await sampleOf([...changes.entries()], 20) };
  }

  test.each(Object.keys(procedures))("%s is killed, and runs again", long, async (option) => {
    const { team, reset, changes } = await prepare(option);
    for (const [number, request] of changes) {
      reset();
      const killed = await run(
        team,
        text,
        option,
        atChange(number, () => "killed afterwards"),
      );
      expect(killed.status, request).toBe(137);
      await succeed(team, text, option);
      // Only the next command that changes something removes the lock of a run that had done all its work.
      if (team.lock && !team.lock.unfinished) team.cluster.delete("configmap/milvusc-lock-a");
      await procedures[option](team, text);
    }
  });

  test.each(Object.keys(procedures))("%s loses its lock to a second run", long, async (option) => {
    const { team, reset, changes } = await prepare(option);
    for (const [number, request] of changes.filter(([number]) => number > 0)) {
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
      if (team.lock && !team.lock.unfinished) team.cluster.delete("configmap/milvusc-lock-a");
      await expect(Promise.try(procedures[option], team, text), request).resolves.toBeUndefined();
    }
  });

  test("an upgrade that is killed can go back instead", long, async () => {
    const { team, reset, changes } = await prepare(upgrade);
    for (const [number] of changes) {
      reset();
      await run(
        team,
        text,
        upgrade,
        atChange(number, () => "killed afterwards"),
      );
      // Until Milvus stops, there is nothing to go back from.
      if (!team.lock?.unfinished) continue;
      await succeed(team, text, rollback);
      expectCluster(team, "2.6.26");
    }
  });
});

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } };';
const rolling = "--upgrade rolling";
const rollingClusters = [
  ["k8s", Team.with],
  ["helm", Team.withChart],
  ["operator", Team.withOperator],
];

describe.each(await sampleOf(rollingClusters, 3))("a rolling upgrade on %s", (target, install) => {
  const text = chart(target, `distributed < mixcoord x2; ${backup}`);

  test.each([
    ["is killed, and runs again", () => "killed afterwards", rolling],
    ["is killed, and is cancelled", () => "killed afterwards", rollback],
    [
      "loses its lock to a second run",
      (team) => succeed(team, text, rolling, undefined, `TAKE_OVER=${team.lock?.run} `),
      rolling,
    ],
  ])("%s", long, async (_, interrupt, next) => {
    const team = await install(text);
    const reset = team.cluster.save();
    const changes = (await succeed(team, text, rolling)).filter(isChange);
    for (const number of await sampleOf([...changes.keys()], 20)) {
      reset();
      await run(
        team,
        text,
        rolling,
        atChange(number, () => interrupt(team)),
      );
      if (next === rollback && !team.lock?.unfinished) continue;

      await succeed(team, text, next);
      if (team.lock && !team.lock.unfinished) team.cluster.delete("configmap/milvusc-lock-a");
      expectCluster(team, next === rolling ? "2.6.27" : "2.6.26");
      expect(team.cluster.stopped.size).toBe(0);
    }
  });
});
