/** What `apply` plans and refuses for an upgrade or a move. test/live/life.ts runs their scripts. */

import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../../support/printed.ts";
import { program, targets, World } from "./world.ts";

const installed = new Map();

/** Returns a new clone with the second program, beside a cluster that runs the first. */
async function edited(before, after) {
  if (!installed.has(before)) {
    const first = new World(before);
    const { exit, said } = await first.apply();
    expect(exit, said).toBe(0);
    installed.set(before, first);
  }

  const world = installed.get(before).copy();
  world.pass(3600);
  world.clone(after);
  return world;
}

function upgraded(target, from, to, statements = "storage rocksmq", mode = "standalone") {
  return edited(...[from, to].map((version) => program(target, statements, { version, mode })));
}

/** Without a pattern, the snapshot has the heading, the refusal, and each line about the old version. */
async function expectNoChange(world, options, code, pattern = undefined) {
  const { exit, said, changed } = await world.apply(options.split(" "));
  const mainLines = said.match(/^(?:Cluster "|refused: |.*2\.6\.26).*/gm);
  if (pattern) expect(said).toMatch(pattern);
  else expect(mainLines?.join("\n") ?? said.trimEnd().split("\n").at(-1)).toMatchSnapshot();
  expect([exit, changed, Object.keys(world.host.files())], said).toEqual([
    code,
    [],
    ["cluster.mvs"],
  ]);
  return said;
}

describe.each(targets)("%s", (target) => {
  test("another series needs a choice, and in-place makes no copy", async () => {
    const world = await upgraded(target, "2.5.27", "2.6.27");
    await expectNoChange(world, "--yes", 1, /`milvusc apply --upgrade copy`/);
    await expectNoChange(world, "--upgrade copy --dry-run", 0, /2.5.27 to 2.6.27.*copy needs/s);
    await expectNoChange(world, "--upgrade rolling --yes", 1, /no-rolling-upgrade/);
    await expectNoChange(world, "--rollback --yes", 1, /missing-copy/);

    const { exit, said } = await world.apply(["--upgrade", "in-place", "--yes"]);
    expect(exit).toBe(0);
    expect(linesWith(said, "2.5.27")).toMatchSnapshot();
    expect(said).toMatch(/^Before: .+\nAfter: {2}.+$/m);
  });

  test("a patch says that there is no way back", async () => {
    const world = await upgraded(target, "2.6.26", "2.6.27");
    await expectNoChange(world, "--dry-run", 0);
  });

  test("each choice shows the edit to a version in between", async () => {
    const world = await upgraded(target, "2.5.27", "3.0.6");
    await expectNoChange(world, "--yes", 1, /\+ {2}milvus 2\.6\..*`milvusc apply --upgrade copy`/s);

    for (const method of ["copy", "rolling", "in-place"])
      await expectNoChange(
        world,
        `--upgrade ${method} --yes`,
        1,
        /- {2}milvus 3.0.6.*\+ {2}milvus 2\.6\./s,
      );
  });
});

test.each(["compose", "k8s"])("%s: separate coordinators must be merged first", async (target) => {
  const world = await edited(
    program(target, "storage kafka; rootcoord; datacoord; querycoord", {
      mode: "distributed",
      version: "2.5.27",
    }),
    program(target, "storage kafka", { mode: "distributed" }),
  );
  await expectNoChange(
    world,
    "--upgrade copy --yes",
    1,
    /`milvus 2.5.27`.*`mixcoord`.*code: skipped-merge/s,
  );
});

test("a default queue that would change is kept by the next edit", async () => {
  const world = await upgraded("k8s", "2.5.27", "2.6.27", "", "distributed");
  await expectNoChange(world, "--upgrade copy --yes", 1, /\+ +storage pulsar/);
});

test("an allow does not let an upgrade copy other stores than those that run", async () => {
  const other = 'config { minio.bucketName other }; allow data-left-behind "a test"';
  const world = await edited(program("k8s", "", { version: "2.6.26" }), program("k8s", other));
  await expectNoChange(world, "--upgrade copy --yes", 1);
});

test("--yes does not answer for the copy of an external store", async () => {
  const world = await upgraded("compose", "2.6.26", "2.6.27", 'external etcd "etcd.infra:2379"');
  await expectNoChange(
    world,
    "--upgrade copy --yes",
    1,
    /etcd at etcd.infra.*code: unattended-step/s,
  );
});

test("an option with nothing to do applies no other change", async () => {
  const world = await edited(program("k8s"), program("k8s", "standalone { memory 4Gi }"));
  await expectNoChange(world, "--upgrade copy --yes", 1, /needless-procedure/);
  await expectNoChange(world, "--move --yes", 1, /needless-procedure/);
  await expectNoChange(world, "--delete-copy --yes", 0);
  await expect(world.apply(["--move", "--rollback"])).rejects.toThrowErrorMatchingSnapshot();
});

test.each([
  ["k8s", "storage etcd(3)", 0, undefined],
  ["k8s", "config { minio.bucketName other }", 1, /unscripted-move/],
  ["compose", "storage etcd(3)", 1, /missing-output/],
])("%s: --move to `%s` without earlier output", async (target, statement, code, pattern) => {
  const world = await edited(program(target), program(target, statement));
  await expectNoChange(world, "--move --dry-run", code, pattern);
});

test("destroy names the copy that it keeps", async () => {
  const world = await edited(program("k8s"), program("k8s"));
  world.kubernetes.put({
    kind: "ConfigMap",
    metadata: {
      name: "milvusc-upgrade-shop-2-6-26",
      labels: { "milvusc/instance": "shop" },
    },
    data: { methods: "data-etcd-0 pvc" },
  });

  const { exit, said } = await world.destroy(["--dry-run"]);
  expect(said).toMatch(/--delete-copy.*kept:.*data-etcd-0-2-6-26: [^\n]*2\.6\.26/s);
  expect(linesWith(said, "data-etcd-0-2-6-26: ")).toMatchSnapshot();
  expect(exit).toBe(0);
});

function putCopy(world, state, storage = "10Gi") {
  const labels = { "milvusc/instance": "shop" };
  world.kubernetes.put({
    kind: "ConfigMap",
    metadata: { name: "milvusc-upgrade-shop-2-6-26", labels },
    data: { methods: "data-etcd-0 pvc", state },
  });
  world.kubernetes.put({
    kind: "PersistentVolumeClaim",
    metadata: { name: "data-etcd-0-2-6-26", labels },
    spec: { resources: { requests: { storage } } },
  });
}

test("only a ready copy is offered and planned, with its time", async () => {
  const world = await upgraded("k8s", "2.6.27", "2.6.26");
  putCopy(world, "changed");
  await expectNoChange(
    world,
    "cluster.mvs --cluster shop",
    1,
    /2026\S+ \(0 seconds.*`milvusc apply cluster.mvs --cluster shop --rollback`/,
  );
  const plan = await expectNoChange(world, "--rollback --dry-run", 0, /2026\S+ \(0 seconds/);
  expect(linesWith(plan, "(0 seconds")).toMatchSnapshot();

  putCopy(world, "changed", "5Gi");
  await expectNoChange(world, "--rollback --yes", 1, /data-etcd-0 was 5Gi.* 10Gi/);

  putCopy(world, "restored");
  const refusal = await expectNoChange(
    world,
    "--rollback --yes",
    1,
    /`milvus 2.6.27`.*code: missing-copy/s,
  );
  expect(linesWith(refusal, /^refused: /)).toMatchSnapshot();
  expect((await world.apply()).said).not.toContain("--rollback");
});

test.each([
  ["k8s", "storage etcd(3)", true],
  ["k8s", "config { minio.bucketName other }", false],
  ["operator", "storage etcd(3)", false],
])("%s: the refusal of `%s` offers --move only if that works", async (target, statement, works) => {
  const world = await edited(program(target), program(target, statement));
  const { said } = await world.apply();
  const { exit } = await world.apply(["--move", "--dry-run"]);
  expect([said.includes("--move"), exit === 0], said).toEqual([works, works]);
  if (!works) return;

  putCopy(world, "changed");
  for (const options of ["--yes", "--move --yes"])
    await expectNoChange(world, options, 1, /--delete-copy`.*\n.*`milvusc apply --move`/);
});

test.each([
  ["one cluster", "", ""],
  [
    "several clusters",
    "cluster other standalone < milvus 2.6.27; expose client off >",
    "--target compose --out all",
  ],
  ["several targets", "", "--target compose --target k8s --out all"],
])("the command that build prints for a rename plans the move: %s", async (_, more, options) => {
  const [before, after] = ["shop", "books"].map(
    (name) => program("compose", "", { block: `project ${name}` }) + more,
  );
  const build = (files) => milvusc(`build cluster.mvs ${options}`.trim().split(" "), { files });
  const { files } = await build({ "cluster.mvs": before });
  const { errors } = await build({ ...files, "cluster.mvs": after });
  const words = /run: milvusc apply (.*) --move/.exec(errors)[1].split(" ");

  const world = new World(before, files);
  await world.apply([...words, "--yes"]);
  world.edit(after);
  const { exit, said } = await world.apply([...words, "--move", "--dry-run"]);
  expect(exit).toBe(0);
  expect(linesWith(said, / shop_/)).toMatchSnapshot();
});

test("`upgrade --to` after the edit leads to a plan of apply", async () => {
  const world = await upgraded(
    "compose",
    "2.3.5",
    "2.4.23",
    "storage rocksmq; config { log.level warn }",
  );
  const { errors } = await milvusc(["upgrade", "--to", "2.4.23"], { files: world.host.files() });
  const { exit, said } = await world.apply([
    .../milvusc apply (.*)/.exec(errors)[1].split(" "),
    "--dry-run",
  ]);
  expect([exit, said]).toEqual([0, expect.stringContaining("from 2.3.5 to 2.4.23")]);

  // The setting only goes from a variable into user.yaml.
  expect(said).not.toMatch(/: warn$|entrypoint|USER_YAML/m);
});

test("an old tag does not hide a ready copy", async () => {
  const world = await upgraded("k8s", "2.6.26", "2.6.26");
  putCopy(world, "changed");
  await expectNoChange(world, "--dry-run", 0);
  await expectNoChange(world, "--rollback --dry-run", 0);
});

test("after a plain downgrade, the advised upgrade keeps the copy", async () => {
  const world = await upgraded("k8s", "2.6.26", "3.0.6");
  putCopy(world, "changed");
  const refusal = await expectNoChange(world, "--yes", 1, /--upgrade in-place/);
  expect(linesWith(refusal, "--upgrade in-place")).toMatchSnapshot();
  await expectNoChange(world, "--upgrade in-place --dry-run", 0);
});

test("the copy of a deleted cluster is neither brought back nor replaced", async () => {
  const [old, newer] = ["2.6.26", "2.6.27"].map((version) => program("k8s", "", { version }));
  const world = new World(old);
  putCopy(world, "changed");
  expect((await world.apply()).exit).toBe(0);

  world.clone(old);
  await expectNoChange(world, "--rollback --dry-run", 0);
  await expectNoChange(world, "--dry-run", 0);
  world.clone(newer);
  await expectNoChange(world, "--upgrade copy --yes", 1, /existing-copy/);
});

test.each([
  ["data-etcd-0-spare", "", "storage-class etcd fast", 1],
  ["data-etcd-spare", "storage etcd(3)", "", 1],
  ["data-minio-0-spare", "", "storage-class etcd fast", 0],
])(
  "beside %s, the plan of the move to `%s%s` exits with %d",
  async (name, statement, block, code) => {
    const world = await edited(program("k8s"), program("k8s", statement, { block }));
    const labels = { "milvusc/instance": "shop", "milvusc/spare": "spare" };
    const metadata = { name, labels, annotations: { "milvusc/state": "kept" } };
    world.kubernetes.put({ kind: "PersistentVolumeClaim", metadata });
    await expectNoChange(world, "--move --dry-run", code, code ? /existing-copy/ : undefined);
  },
);

test("a namesake neither deletes a copy, nor is told to", async () => {
  const world = await edited(program("compose"), program("compose"));
  const labels = { "milvusc.moved": "shop", "milvusc.location": "old" };
  world.docker.volumes.set("shop-milvusc-moved-1", labels);
  for (const { Config } of world.docker.containers)
    Config.Labels["com.docker.compose.project.working_dir"] = "/other";

  await expectNoChange(world, "--delete-copy --yes", 1, /foreign-project/);
  expect((await world.apply()).said).not.toContain("--delete-copy");
});

test("no checkout starts on the volumes that an unfinished rename fills", async () => {
  const world = new World(program("compose"));
  world.docker.add("old-milvusc-job-1", {
    "milvusc.unfinished": "old",
    "milvusc.note": "etcd\told_etcd\tshop_etcd\t",
    "milvusc.finish": "milvusc apply --move",
  });
  await expectNoChange(world, "--yes", 1, /"old".*apply --move.*code: other-project/s);
});

test("a move starts neither from outdated output, nor from a stopped cluster", async () => {
  const inFolder = program("compose", "", { block: 'data minio "/disk"' });
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": inFolder } });
  const grown = program("compose", "storage etcd(3)");
  const world = await edited(program("compose"), grown);
  world.clone(grown, { ...files, "cluster.mvs": grown });
  expect((await world.apply(["--move", "--dry-run"])).said).toContain("code: missing-output");

  world.clone(program("compose"));
  await world.destroy(["--yes"]);
  world.clone(grown, { ...files, "cluster.mvs": grown });
  expect((await world.apply(["--move", "--dry-run"])).said).toMatch(
    /`milvus 2.6.27`.*code: not-installed/s,
  );
});

test("a failed upgrade in place advises no undo, which would be refused", async () => {
  const world = await upgraded("compose", "2.5.27", "2.6.27");
  world.fault = (call) =>
    / up -d --wait/.test(call) && !call.includes("dry-run") ? "lost" : undefined;
  const { said } = await world.apply(["--upgrade", "in-place", "--yes"]);
  expect(said).toContain("`milvusc apply --upgrade in-place` again.");

  world.fault = () => undefined;
  expect((await world.apply(["--upgrade", "in-place", "--yes"])).exit).toBe(0);
});
