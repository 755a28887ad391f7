/** The emitted job of backups, and the new cluster for a restore. The rules of `keep` are in retention.test.ts. */
import { describe, expect, test } from "vitest";
import { hasErrors } from "../../src/base/diagnostics/diagnostic.ts";
import type { Target } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { targets } from "../../targets/all.ts";
import { emittedFor } from "../../targets/shared/emitted.ts";
import { compileText } from "../support/compile.ts";
import { info, printed, program, runJob } from "./backup-job.ts";

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
type Tree = any;

const run = (target, env = {}, ...words) => runJob(target, { env, words });
const allTargets = targets.map(({ name }) => name);
const deletions = ["a: delete --name backup_11", "a: delete --name backup_10"];

test.each(allTargets)("%s: makes a backup, and deletes all but the newest", (target) => {
  const { status, stdout, stderr, calls } = run(target);
  expect([status, stderr]).toEqual([0, ""]);
  expect(calls[0]).toMatch(/^a: create --name backup_\d{8}_\d{6} --format binlog --rbac$/);
  expect(calls.slice(1)).toEqual(["a: list", ...deletions]);
  expect(stdout).toMatch(/^backup_\d{8}_\d{6}\nbackup_12\n$/);
});

test.each(allTargets)("%s: says what it kept, and how to delete that", (target) => {
  const backups = { backup_10: printed([1]), backup_11: printed([1]), new: printed([]) };
  const { stderr } = runJob(target, { backups });
  expect(stderr).toContain("any of their collections: backup_11 backup_10\n");
  const start = target === "compose" ? "docker compose run" : "kubectl --namespace a create job";
  expect(stderr).toContain(`this frees 6 MiB: ${start}`);
  const DELETE = /DELETE=(\S+)/.exec(stderr)?.[1] ?? "";
  expect(run(target, { DELETE }).calls).toEqual(deletions);
});

test("the deadline fails a backup, but no restore", () => {
  expect(run("k8s", { HANG: "1" })).toMatchObject({ status: 124, calls: [] });
  expect(run("k8s", { HANG: "1", RESTORE: "a/backup_10" }).status).toBe(0);
});

test("deletes nothing after a failure", () => {
  expect(run("compose", { FAIL: "create" })).toMatchObject({ status: 1, calls: { length: 1 } });
  expect(run("compose", { FAIL: "list" }).calls).toHaveLength(2);
  expect(run("compose", { FAIL: "get" })).toMatchObject({ status: 1, calls: { length: 2 } });
});

test.each([
  ["other/backup_10", "other"],
  ["other/backup_10/", "other"],
  ["backup_10", "a"],
])("restores %s, and names what it does not bring back", (RESTORE, cluster) => {
  const calls = [`${cluster}: restore --name backup_10 --rebuild_index --rbac`];
  const restored = run("k8s", { RESTORE });
  expect(restored).toMatchObject({ status: 0, calls });
  expect(restored.stdout).toContain("Not restored: aliases, the properties of databases");
  expect(run("k8s", { RESTORE, FAIL: "restore" })).toMatchObject({ status: 1, stdout: "", calls });
});

test.each([
  ["typo/backup_10", "typo", "none"],
  ["backup_1", "a", "a/backup_12\na/backup_11\na/backup_10"],
])("lists the backups if there is no %s", (RESTORE, cluster, list) => {
  const failed = run("k8s", { RESTORE });
  expect(failed).toMatchObject({ status: 1, calls: [`${cluster}: list`] });
  expect(failed.stdout).toContain(
    `backups of ${cluster} were found:\n${list}\nFor a backup of another`,
  );
});

describe("on Milvus 3, which refuses to import deletes", () => {
  const text = program.replace("2.6.27", "3.0.6");
  const restore = (env, backups = undefined) => {
    const ran = runJob("k8s", { text, backups, env: { RESTORE: "other/backup_10", ...env } });
    return {
      ...ran,
      calls: ran.calls.map((call) => call.replace(/restoring_[\da-f]{12}/, "COPY")),
    };
  };
  const fold = "other: l0compact --name backup_10 --output COPY --force";
  const calls = [
    fold,
    "other: restore --name COPY --rebuild_index --rbac",
    "other: delete --name COPY",
  ];

  test("a copy with folded deletes is restored, and then deleted", () => {
    expect(restore({})).toMatchObject({ status: 0, calls });
    expect(restore({ FAIL: "restore" })).toMatchObject({ status: 1, calls });
    expect(restore({ COLLECTION: "c1" }).calls).toEqual(
      calls.with(
        1,
        "other: restore --name COPY --rebuild_index --suffix _restored --filter c1_restored",
      ),
    );
  });

  test("nothing is restored without that copy", () => {
    expect(restore({ FAIL: "l0compact" })).toMatchObject({ status: 1, calls: [fold] });
  });

  test("a copy that stays is named, and fails no restore", () => {
    const { status, stderr } = restore({ FAIL: "delete" });
    expect([status, stderr]).toEqual([
      0,
      expect.stringContaining("Delete the copy other/restoring_"),
    ]);
  });

  test("a snapshot needs no copy", () => {
    const backups = { backup_10: JSON.stringify({ ...info([1]), format: "snapshot" }) };
    expect(restore({}, backups).calls).toEqual([
      "other: restore --name backup_10 --rebuild_index --rbac",
    ]);
  });
});

test.each([4, 0])(
  "restores one collection under a new name, from JSON that is indented by %i",
  (indent) => {
    const backups = { backup_10: JSON.stringify(info([1]), null, indent) };
    const restore = (COLLECTION, RESTORE = "a/backup_10") =>
      runJob("k8s", { env: { RESTORE, COLLECTION }, backups });
    for (const name of ["c1", "default.c1"])
      expect(restore(name)).toMatchObject({
        status: 0,
        calls: [
          expect.stringMatching(`--rebuild_index --suffix _restored --filter ${name}_restored$`),
        ],
      });
    expect(restore("c2")).toMatchObject({
      status: 1,
      stdout: "backup_10 has no collection c2, but these:\ndefault.c1\n",
      calls: [],
    });
    expect(restore("c1", "a/typo")).toMatchObject({ status: 1, calls: ["a: list"] });
  },
);

test("runs other commands", () => {
  expect(run("compose", {}, "delete", "--name", "mine").calls).toEqual(["a: delete --name mine"]);
});

/** What two clusters on one machine, or in one Kubernetes cluster, must not share. */
function placesOf(documents: readonly Tree[]): readonly string[] {
  const [{ name, services, volumes }] = documents;
  if (services === undefined) return documents.flatMap(({ metadata }) => metadata?.namespace ?? []);
  const mounts: string[] = Object.values<Tree>(services).flatMap((one) => one.volumes ?? []);
  return [
    name,
    ...Object.values<Tree>(volumes ?? {}).flatMap((one) => one.name ?? []),
    ...mounts.filter((mount) => /^[/$]/.test(mount)).map((mount) => mount.split(":/")[0] ?? ""),
  ];
}

test.each([
  ["compose", 'project shop; data all "/srv"; data pulsar volume; data etcd "./etcd"'],
  ["compose", "project env PROJECT; data all env DATA"],
  ["k8s", "namespace shared"],
  ["helm", "namespace shared; release shop"],
  ["operator", "namespace shared"],
])("%s { %s }: the new cluster in the head shares nothing with the old one", (name, settings) => {
  const target = targets.find((one) => one.name === name) as Target;
  const old =
    "cluster a distributed < milvus 2.6.27; storage pulsar(3), minio, etcd; " +
    `backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps"; credentials identity } }; target ${name} { ${settings} } >`;
  const { header } = emittedFor(compileText(old).resolved[0] as Resolved, target);
  const [statement] = /cluster a-new .*>$/m.exec(header.join("\n")) ?? [];
  const { resolved } = compileText(`${old}\n${statement}`);
  const [first = [], second = []] = resolved.map((one) =>
    placesOf(emittedFor(one, target).documents as Tree[]),
  );
  expect(first.length).toBeGreaterThan(0);
  expect(second.length).toBeGreaterThan(0);
  expect(second.filter((place) => first.includes(place))).toEqual([]);
});

test.each(["k8s", "helm"])(
  "%s: with a load balancer, an internal Service has the metrics port",
  (name) => {
    const text = program.replace(/>$/, "; target k8s { service load-balancer } >");
    const target = targets.find((one) => one.name === name) as Target;
    const objects: readonly Tree[] = emittedFor(
      compileText(text).resolved[0] as Resolved,
      target,
    ).documents;
    const [, host] =
      /management\.endpoint=http:\/\/([\w-]+):9091/.exec(JSON.stringify(objects)) ?? [];
    const service = objects.find(
      ({ kind, metadata }) => kind === "Service" && metadata.name === host,
    );
    expect(service?.spec).toMatchObject({
      type: "ClusterIP",
      ports: expect.arrayContaining([expect.objectContaining({ port: 9091 })]),
    });
  },
);

test.each([
  ["0 2 * * 7", true],
  ["0 2 * * 07", true],
  ["0 2 * * 6-7,1", true],
  ["7 7 7 7 0", false],
])("Kubernetes rejects the schedule %s: %s", (schedule, isRejected) => {
  const resolved = compileText(program.replace("0 2 * * *", schedule)).resolved[0] as Resolved;
  const target = targets.find(({ name }) => name === "k8s") as Target;
  expect(hasErrors(target.supports(resolved))).toBe(isRejected);
});
