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

test("it can't be cancelled after a pod of the new version was evicted", long, async () => {
  const { team, folder } = await prepare("k8s");
  const { cluster } = team;
  function evict(version) {
    const { isOwned, ...pod } = structuredClone(cluster.get("pod/mixcoord-0"));
    pod.metadata.name = "mixcoord-evicted";
    pod.spec.containers[0].image = `milvusdb/milvus:v${version}`;
    pod.status = {
      phase: "Failed",
      containerStatuses: [
        { name: "mixcoord", containerID: "containerd://1", ready: false, restartCount: 0 },
      ],
    };
    cluster.objects.set("pod/mixcoord-evicted", pod);
  }
  await team.succeed(folder, "sh save.sh");
  await team.run(folder, "sh next.sh", at(replacingQueryNodes, "refused"));

  evict("2.6.27");
  await team.fail(folder, "sh cancel.sh");
  expect(versionsOf(team)).toHaveLength(2);

  evict("2.6.25");
  await team.succeed(folder, "sh cancel.sh");
  expect(versionsOf(team)).toEqual(["2.6.26"]);
});

test("the groups of a role are replaced together", long, async () => {
  const groups = `group hot { querynode x2 }; group cold { querynode }; ${backup}`;
  const { team, folder } = await prepare("k8s", groups);
  await team.succeed(folder, "sh save.sh");
  const { requests } = await team.succeed(folder, "sh next.sh");
  const replacement = requests.find((request) =>
    /^apply -f - \{.*"name":"querynode-hot".*"replicas"/s.test(request),
  );
  expect(
    replacement.match(/(?<="Deployment","metadata":\{"namespace":"a","name":")[\w-]+/g).sort(),
  ).toEqual(["querynode-cold", "querynode-hot"]);
});

test(
  "no role is replaced while that would undo a hotfix, or while another run has the lock",
  long,
  async () => {
    const { team, folder } = await prepare("k8s");
    await team.succeed(
      folder,
      "sh save.sh",
      at(/^create job /, async () => {
        for (const step of ["save", "cancel", "clean"]) await team.fail(folder, `sh ${step}.sh`);
      }),
    );

    team.cluster.patch("deployment/proxy", {
      spec: { template: { spec: { terminationGracePeriodSeconds: 7 } } },
    });
    await team.fail(folder, "sh next.sh");
    expect([versionsOf(team), team.lock]).toEqual([["2.6.26"], undefined]);
  },
);
