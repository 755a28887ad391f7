/** Rolling upgrades, with the steps of upgrade.sh. */

import { describe, expect, test } from "vitest";
import { at, long, Team } from "./team.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const program = (target, statements = backup) =>
  `cluster a distributed < milvus 2.6.26; mixcoord x2; storage woodpecker, etcd, minio; ${statements}
     target ${target} { out "deploy" } >\n`;
const installers = { k8s: Team.with, helm: Team.withChart, operator: Team.withOperator };

async function prepare(target, statements = backup) {
  const team = await installers[target](program(target, statements));
  return { team, folder: await team.upgrade(program(target, statements), true) };
}

const rolesOf = ({ cluster }) =>
  cluster.all("deployment").filter(({ metadata }) => /coord|node|proxy/.test(metadata.name));
const versionsOf = (team) => [
  ...new Set(
    rolesOf(team).map(({ spec }) => spec.template.spec.containers[0].image.split(":v")[1]),
  ),
];
const replacingQueryNodes =
  /^(?:set image .*querynode|apply -f - \{.*"Deployment","metadata":\{"namespace":"a","name":"querynode")/s;

describe.each(["k8s", "helm"])("%s", (target) => {
  test("each role is ready before the next one is replaced, and none is scaled", long, async () => {
    const { team, folder } = await prepare(target);
    await team.succeed(folder, "sh save.sh");

    const order = [];
    await team.succeed(folder, "sh next.sh", (request) => {
      const upgraded = rolesOf(team)
        .filter(({ spec }) => spec.template.spec.containers[0].image.endsWith("2.6.27"))
        .map(({ metadata }) => metadata.name.replace("a-milvus-", ""))
        .filter((role) => !order.flat().includes(role));
      if (upgraded.length > 0 && request.startsWith("get deployments,statefulsets,jobs,pods"))
        order.push(upgraded);
    });
    expect(order).toEqual([
      ["mixcoord"],
      ["streamingnode"],
      ["querynode"],
      ["datanode"],
      ["proxy"],
    ]);
    expect(team.cluster.stopped.size).toBe(0);
  });

  test("it can be cancelled only while no new pod has started", long, async () => {
    const { team, folder } = await prepare(target);
    await team.succeed(folder, "sh save.sh");
    await team.fail(folder, "sh next.sh", at(replacingQueryNodes, "refused"));
    expect(versionsOf(team).sort()).toEqual(["2.6.26", "2.6.27"]);

    await team.fail(folder, "sh cancel.sh", () => {
      for (const pod of team.cluster.all("pod"))
        for (const status of pod.status.containerStatuses ?? [])
          status.containerID = "containerd://1";
    });
    expect(versionsOf(team)).toHaveLength(2);

    team.cluster.settle();
    await team.succeed(folder, "sh cancel.sh");
    expect([versionsOf(team), team.lock]).toEqual([["2.6.26"], undefined]);
  });
});

test("no role is replaced without a backup", long, async () => {
  const { team, folder } = await prepare("k8s");
  await team.fail(folder, "sh next.sh");
  await team.fail(folder, "sh save.sh", () => {
    for (const job of team.cluster.all("job"))
      job.status = { conditions: [{ type: "Failed", status: "True" }] };
  });
  await team.fail(folder, "sh next.sh");
  expect([versionsOf(team), team.lock]).toEqual([["2.6.26"], undefined]);
});

test("without a `backup` statement, the user confirms their own backup first", long, async () => {
  const { team, folder } = await prepare("k8s", "");
  await team.fail(folder, "sh next.sh");
  for (const step of ["save", "next", "clean"]) await team.succeed(folder, `sh ${step}.sh`);
  expect(versionsOf(team)).toEqual(["2.6.27"]);
});

test("a rolling upgrade is over only when it has finished, and Milvus runs", long, async () => {
  const { team, folder } = await prepare("k8s");
  await team.succeed(folder, "sh save.sh");
  await team.fail(folder, "sh next.sh", at(replacingQueryNodes, "refused"));
  for (const step of ["save", "clean"]) await team.fail(folder, `sh ${step}.sh`);
  await team.succeed(folder, "GIVE_UP=1 sh clean.sh");
  expect(team.lock).toBeUndefined();
  await team.succeed(folder, "sh clean.sh");

  team.cluster.patch("deployment/proxy", { spec: { replicas: 0 } });
  team.cluster.settle();
  await team.fail(folder, "sh clean.sh");
});
