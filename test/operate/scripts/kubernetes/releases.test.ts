/** The scripts for the chart and for the operator. As in all tests of this folder, no neighbour may change. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { workload } from "./neighbours.ts";
import { at, long, Team } from "./team.ts";

const program = (settings = "", statements = "") =>
  `cluster a standalone < milvus 2.6.26; storage woodpecker, etcd, minio; ${statements}
     target helm { out "deploy"; ${settings} } >\n`;

const milvusOf = ({ cluster }) => cluster.get("deployment/a-milvus-standalone").spec;

test.each(["a release", "no release"])("upgrade and rollback with %s", long, async (kind) => {
  const team = await Team.withChart(program());
  if (kind === "no release") team.cluster.release = undefined;
  const image = () => milvusOf(team).template.spec.containers[0].image;
  const folder = await team.upgrade(program());

  await team.succeed(folder, "sh copy.sh");
  await team.succeed(folder, "sh next.sh");
  expect([image(), milvusOf(team).replicas]).toEqual([expect.stringContaining("2.6.27"), 1]);

  team.cluster.pvc("a-minio").rows = "a newer format";
  await team.succeed(folder, "sh rollback.sh");
  expect([image(), team.cluster.pvc("a-minio").rows, team.lock]).toEqual([
    expect.stringContaining("2.6.26"),
    "minio rows",
    undefined,
  ]);
  expect(team.cluster.release === undefined).toBe(kind === "no release");
});

test(
  "a rollback in a parent chart leaves the application and its database alone",
  long,
  async () => {
    const text = program('parent "shop"');
    const team = await Team.withChart(text);
    const labels = { "app.kubernetes.io/instance": "a", "app.kubernetes.io/managed-by": "Helm" };
    team.neighbours.add([
      workload("Deployment", "a-shop", labels),
      workload("StatefulSet", "a-postgresql", labels, { claimName: "data-a-postgresql-0" }),
      {
        kind: "PersistentVolumeClaim",
        metadata: { name: "data-a-postgresql-0", labels },
        spec: {},
        rows: "orders",
      },
    ]);
    const folder = await team.upgrade(text);

    await team.succeed(folder, "sh copy.sh");
    await team.succeed(folder, "sh next.sh");
    team.cluster.pvc("a-minio").rows = "a newer format";
    const { requests } = await team.succeed(folder, "sh rollback.sh");

    expect(team.cluster.pvc("a-minio").rows).toBe("minio rows");
    expect(requests.filter((request) => request.startsWith("helm uninstall"))).toEqual([]);
  },
);

test.each([true, false])("an address with a path, with an old kubectl: %s", long, async (isOld) => {
  const team = await Team.withChart(program());
  team.cluster.isKubectlOld = isOld;
  const folder = await team.upgrade(program());

  await team.succeed(folder, "sh copy.sh");
  await team.succeed(folder, "sh next.sh");
  expect([milvusOf(team).replicas, team.lock]).toEqual([1, undefined]);
});

test("a move waits until the program has the hotfix of the release", long, async () => {
  const memory = (size) => `standalone { memory ${size} }`;
  const [before, after] = ["", "storage-class minio fast"].map((settings) =>
    program(settings, memory("4Gi")),
  );
  const team = await Team.withChart(before);
  const { limits, requests } = team.cluster.release.standalone.resources;
  limits.memory = requests.memory = "9Gi";
  milvusOf(team).template.spec.containers[0].resources = structuredClone({ limits, requests });
  const { secretKey } = team.cluster.release.minio;
  team.cluster.release.minio.secretKey = "a-new-password";

  const refused = await team.fail(await team.move(after, before), "sh move.sh");
  expect(refused.output).toMatch(
    /minio.secretKey: .*standalone.resources.limits.memory: 9Gi -> 4Gi/s,
  );
  expect(refused.output).not.toContain("a-new-password");
  expect(team.cluster.stopped.size).toBe(0);

  team.cluster.release.minio.secretKey = secretKey;
  const fixed = await team.move(after.replace("4Gi", "9Gi"), before);
  const { requests: calls } = await team.succeed(fixed, "sh move.sh");
  expect(team.cluster.pvc("a-minio")).toMatchObject({
    rows: "minio rows",
    spec: { storageClassName: "fast" },
  });
  expect(
    calls.find((call) => /^create(?!.*--dry-run).*"metadata":\{"name":"a-minio"/s.test(call)),
  ).toContain("--field-manager");
});

test("a release that cannot be read is not a missing one", long, async () => {
  const team = await Team.withChart(program());
  const folder = await team.upgrade(program());
  await team.fail(folder, "sh copy.sh", at(/^helm get values/, "refused"));
  expect(team.cluster.stopped.size).toBe(0);
});

test("of the operator's cluster, only what its resource owns is stopped", long, async () => {
  const text = program().replace("target helm", "target operator");
  const team = await Team.withOperator(text);
  const folder = await team.upgrade(text);

  await team.succeed(folder, "sh copy.sh");
  expect([...team.cluster.stopped].sort()).toEqual(["a-etcd", "a-milvus-standalone", "a-minio"]);
});

test("an upgrade waits for an operator that calls the stopped Milvus ready", long, async () => {
  const text = program().replace("target helm", "target operator");
  const team = await Team.withOperator(text);
  const { cluster } = team;
  const folder = await team.upgrade(text);
  await team.succeed(folder, "sh copy.sh");

  const { reconcile } = cluster;
  cluster.reconcile = () => undefined;
  let [isResumed, looks] = [false, 0];
  await team.succeed(folder, "sh next.sh", (request) => {
    isResumed ||= request.includes('pause-reconcile":null');
    if (
      isResumed &&
      request.startsWith("get deployments,statefulsets,jobs,pods") &&
      ++looks === 8
    ) {
      cluster.reconcile = reconcile;
      cluster.settle();
    }
  });

  expect([looks >= 8, milvusOf(team).replicas]).toEqual([true, 1]);
  const { annotations } = cluster.get("deployment/a-milvus-standalone").metadata;
  expect(annotations).not.toHaveProperty(["milvusc/stopped-for"]);
});

describe("with a passwords file", () => {
  const withFile = (settings = "") =>
    program(`passwords "../passwords.yaml" minio.secretKey; ${settings}`);
  const providePassword = (folder, password) =>
    writeFileSync(join(folder, "passwords.yaml"), `minio: {secretKey: "${password}"}\n`);

  async function install() {
    const team = await Team.withChart(withFile());
    team.cluster.release.minio.secretKey = "test-password-1";
    return team;
  }

  test(
    "an upgrade and its rollback pass the file to Helm, and don't begin without it",
    long,
    async () => {
      const team = await install();
      const folder = await team.upgrade(withFile());
      await team.fail(folder, "sh copy.sh");
      // biome-ignore lint/suspicious/noTemplateCurlyInString: a placeholder of envsubst
      providePassword(folder, "${KEY}");
      await team.fail(folder, "sh copy.sh");
      expect(team.cluster.stopped.size).toBe(0);

      providePassword(folder, "test-password-1");
      for (const step of ["copy", "next"]) await team.succeed(folder, `sh ${step}.sh`);
      const readRelease = ({ image, minio } = team.cluster.release) => [
        image.all.tag,
        minio.secretKey,
      ];
      expect(readRelease()).toEqual(["v2.6.27", "test-password-1"]);

      await team.fail(await team.upgrade(withFile()), "sh rollback.sh");
      expect([milvusOf(team).replicas, team.lock]).toEqual([1, undefined]);
      await team.succeed(folder, "sh rollback.sh");
      expect(readRelease()).toEqual(["v2.6.26", "test-password-1"]);
    },
  );

  test("so does a migration", long, async () => {
    const team = await install();
    const folder = await team.move(withFile("storage-class minio fast"), withFile());
    await team.fail(folder, "sh move.sh");
    expect(team.cluster.stopped.size).toBe(0);

    providePassword(folder, "test-password-1");
    await team.succeed(folder, "sh move.sh");
    expect(team.cluster.release.minio).toMatchObject({
      secretKey: "test-password-1",
      persistence: { storageClass: "fast" },
    });
  });
});

test("an upgrade starts a role again that scales by itself", long, async () => {
  const text = program().replace(
    "standalone <",
    "distributed < querynode x2..8 { cpu 1; stop-timeout 1m };",
  );
  const team = await Team.withChart(text);
  const folder = await team.upgrade(text);
  for (const step of ["copy", "next"]) await team.succeed(folder, `sh ${step}.sh`);
  expect(team.cluster.get("deployment/a-milvus-querynode").spec.replicas).toBe(2);
});
