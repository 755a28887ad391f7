/** With foreign objects that share our labels, no request of a script changes one. `Team.run` checks that after each. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { patience, runsOf } from "../neighbours.ts";
import { foreignObjects } from "./neighbours.ts";
import { Team } from "./team.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';

const installers = {
  manifests: { block: "k8s {", install: Team.with },
  Helm: { block: "helm {", install: Team.withChart },
  "a parent chart": { block: 'helm { parent "shop";', install: Team.withChart },
  "the operator": { block: "operator {", install: Team.withOperator },
};

const imagesOf = ({ cluster }) =>
  new Set(
    cluster
      .all("pod")
      .flatMap(({ spec }) => /milvus:v(.*)/.exec(spec.containers[0].image)?.[1] ?? []),
  );

describe.each(Object.entries(installers))("%s", (installer, { block, install }) => {
  const program = (statements, settings = "") =>
    `cluster a ${statements}; storage woodpecker, etcd, minio; ${backup}
       target ${block} out "deploy"; ${settings} } >\n`;
  const standalone = (settings) => program("standalone < milvus 2.6.26", settings);
  const distributed = program("distributed < milvus 2.6.26; mixcoord x2");

  function property(scenario, text, runScripts) {
    test(scenario, patience, async () => {
      const neighbours = foreignObjects((await install(text)).cluster);
      const leavesThemAlone = fc.property(neighbours, async (objects) => {
        const team = await install(text);
        team.neighbours.add(objects);
        await runScripts(team);
        expect(team.lock).toBeUndefined();
      });
      await fc.assert(leavesThemAlone, runsOf(installer + scenario));
    });
  }

  property("a move", standalone(), async (team) => {
    const folder = await team.move(standalone("storage-class minio fast"), standalone());
    await team.succeed(folder, "sh move.sh");
    const claim = team.cluster.pvc("data-minio-0") ?? team.cluster.pvc("a-minio");
    expect(claim.spec.storageClassName).toBe("fast");
  });

  property("an upgrade and its rollback", standalone(), async (team) => {
    team.cluster.create({ kind: "VolumeSnapshotClass", metadata: { name: "c" }, driver: "disk" });
    const folder = await team.upgrade(standalone());

    for (const step of ["copy", "next"]) await team.succeed(folder, `sh ${step}.sh`);
    expect(imagesOf(team)).toEqual(new Set(["2.6.27"]));

    for (const step of ["rollback", "clean"]) await team.succeed(folder, `sh ${step}.sh`);
    expect(imagesOf(team)).toEqual(new Set(["2.6.26"]));
  });

  property("a rolling upgrade, its rollback and a restore", distributed, async (team) => {
    const folder = await team.upgrade(distributed, true);

    for (const step of ["save", "next"]) await team.succeed(folder, `sh ${step}.sh`);
    expect(imagesOf(team)).toEqual(new Set(["2.6.27"]));

    for (const step of ["cancel", "clean"]) await team.succeed(folder, `sh ${step}.sh`);
    expect(imagesOf(team)).toEqual(new Set(["2.6.26"]));

    // The second restore deletes the Job of the first.
    for (const name of ["a/first", "a/second"])
      await team.succeed(folder, `sh deploy/restore-backup.sh ${name}`);
  });
});
