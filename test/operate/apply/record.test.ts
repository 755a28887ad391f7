/** The data remembers what ran on it: a stopped cluster gets the verdicts of a running one, in any checkout. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { run } from "../../../src/cli/run.ts";
import { parseRecord } from "../../../src/operate/apply/record/format.ts";
import { listDisks } from "../../../src/operate/apply/record/records.ts";
import { lastAppliedOf } from "../../../src/operate/cluster/kubernetes/objects.ts";
import { headingOf, linesWith } from "../../support/printed.ts";
import { onKubernetes, program, targets, World } from "./world.ts";

const recordTitle = "configmap/milvusc-record-shop";
const findVolume = ({ docker }) => [...docker.volumes.keys()].find((name) => /-record-/.test(name));

function readRecord(world) {
  const labels = world.docker.volumes.get(findVolume(world));
  return labels?.["milvusc.content"] ?? world.kubernetes.objects.get(recordTitle)?.data.record;
}

function forget(world) {
  world.docker.volumes.delete(findVolume(world));
  world.kubernetes.remove(recordTitle);
  return world;
}

/** As the controllers would. */
function createClaims(world) {
  const { cluster } = parseRecord(readRecord(world));
  for (const { source } of listDisks(cluster).filter(({ kind }) => kind === "claim")) {
    const claim = cluster.workloads
      .flatMap(({ claims }) => claims)
      .find((other) => other.source === source);
    world.kubernetes.put({
      kind: "PersistentVolumeClaim",
      metadata: { name: `${source}-0` },
      spec: { storageClassName: "standard", resources: { requests: { storage: claim?.size } } },
    });
  }
}

async function succeed(world) {
  const result = await world.apply();
  expect(result.exit, result.said).toBe(0);
  return result;
}

async function installed(text) {
  const world = await World.installed(text);
  createClaims(world);
  return world;
}

/** As `compose down`, `helm uninstall` and `kubectl delete`. */
function stop(world) {
  const { kubernetes, helm, docker } = world;
  [docker.containers, helm.history] = [[], []];
  for (const title of kubernetes.objects.keys())
    if (!/^persistent|^namespace|milvusc-record|^configmap.data-check$/.test(title))
      kubernetes.remove(title);
  return world;
}

function deleteData(world) {
  const { kubernetes, docker } = world;
  for (const name of docker.volumes.keys())
    if (name.startsWith("shop_")) docker.volumes.delete(name);
  for (const title of kubernetes.objects.keys())
    if (/^persistent/.test(title)) kubernetes.remove(title);
  return world;
}

async function verdict(world, text?) {
  if (text) world.clone(text);
  const { refusals, failure } = JSON.parse(
    (await world.apply(["--dry-run", "--format=json"])).output,
  );
  return failure ?? refusals.map(({ code }) => code).join();
}

const password = (text) =>
  `config { common.security.defaultRootPassword "${text}" }; allow secret-in-config "test"`;
const bucket = (name, reason) =>
  `config { minio.bucketName ${name} }; allow data-left-behind "${reason}"`;

describe.each(targets)("%s", (target) => {
  const base = program(target);
  const withVersion = (version) => program(target, "", { version });

  const edits = [
    ["", "standalone { memory 6Gi }"],
    ["data-left-behind", "storage woodpecker, minio(4) { sync on; heal on }"],
    ["data-left-behind", "config { etcd.rootPath other }"],
    ["first-start-setting", password("a-long-k3y")],
    ["older-milvus", "", "2.6.26"],
    ["other-milvus-line", "", "3.0.6"],
  ];

  test.each(edits)(
    "running or stopped, the verdict is %j for %j",
    async (code, statements, version = undefined) => {
      const world = await installed(base);
      const edited = program(target, statements, { version });
      expect([await verdict(world, edited), await verdict(stop(world), edited)]).toEqual([
        code,
        code,
      ]);
    },
  );

  test("the remedy leads back to the version that ran", async () => {
    const world = stop(await installed(base));
    world.clone(withVersion("3.0.6"));
    const [, version] = /with\s+`milvus\s([\d.]+)`/.exec((await world.apply()).errors);
    world.clone(withVersion(version));
    expect(headingOf((await succeed(world)).output)).toMatchSnapshot();
  });

  test("--upgrade in-place gives a stopped cluster another series, and records it", async () => {
    const world = stop(await installed(withVersion("2.4.23")));
    world.edit(withVersion("2.5.16"));
    const { exit, said } = await world.apply(["--yes", "--upgrade", "in-place"]);
    expect(exit, said).toBe(0);
    expect(await verdict(stop(world), withVersion("2.4.23"))).toBe("older-milvus");
  });

  test("in doubt, the newer output comes first, and can be taken back", async () => {
    const world = stop(await installed(base));
    world.edit(withVersion("3.0.6"));
    await run(["build"], world.host);

    async function expectAdvice(...words) {
      const { errors } = await world.apply(words);
      expect(errors).toMatch(/3\.0\.6.*2\.6\.27.*3\.0\.6/s);
      expect(linesWith(errors, "3.0.6")).toMatchSnapshot();
    }
    await expectAdvice("--yes");
    await expectAdvice("--yes", "--upgrade", "copy");
    world.edit(base);
    await expectAdvice("--yes", "--upgrade", "in-place");

    world.clone(base);
    await run(["build", "--new-cluster"], world.host);
    await succeed(world);
  });

  test("in doubt, a ready Milvus settles the version", async () => {
    const world = await installed(base);
    world.edit(withVersion("3.0.6"));
    await run(["build"], world.host);
    world.edit(base);
    expect(await verdict(world)).toBe("");
  });

  test("a patch of a stopped cluster says that there is no way back", async () => {
    const world = stop(await installed(base));
    world.edit(withVersion("2.6.28"));
    expect(linesWith((await world.apply(["--dry-run"])).output, "2.6.27")).toMatchSnapshot();
  });

  test("once the data is deleted, any program installs, also beside earlier output", async () => {
    const world = deleteData(stop(await installed(base)));
    world.edit(
      program(target, `config { etcd.rootPath other }; ${password("a-long-k3y")}`, {
        version: "2.5.27",
      }),
    );
    expect(headingOf((await succeed(world)).output)).toMatchSnapshot();
    expect(readRecord(world)).not.toContain("k3y");
  });

  test("data without a record is not new, and earlier output protects it", async () => {
    const world = forget(stop(await installed(base)));
    world.edit(withVersion("3.0.6"));
    expect(await verdict(world)).toBe("other-milvus-line");
    world.clone(base);
    expect(headingOf((await succeed(world)).output)).toMatchSnapshot();
  });

  test("a cluster without a record gets one, and nothing else changes", async () => {
    const world = forget(await installed(base));
    const ofState = ["ConfigMap milvusc-record-shop", "Secret milvusc-revisions-shop"];
    expect((await succeed(world)).changed.filter((title) => !ofState.includes(title))).toEqual([]);
    expect(await verdict(stop(world), withVersion("2.6.26"))).toBe("older-milvus");
  });

  test("a run that is killed in its first step has recorded its version", async () => {
    const world = await installed(base);
    world.edit(withVersion("2.6.28"));
    world.fault = () => (/^\+ /m.test(world.host.written.output) ? "killed" : undefined);
    expect((await world.apply()).exit).toBe(1);
    world.fault = () => undefined;
    expect(await verdict(stop(world), base)).toBe("older-milvus");
  });
});

test.each(["compose", "helm"])(
  "%s: an `allow` accepts one change, until its run has ended",
  async (target) => {
    const world = await installed(program(target));
    const first = program(target, bucket("one", "copied"));
    world.clone(first);
    world.fault = () => (/^\+ /m.test(world.host.written.output) ? "refused" : undefined);
    expect((await world.apply()).exit).toBe(1);
    world.fault = () => undefined;

    expect(await verdict(world, program(target, bucket("two", "copied")))).toBe("data-left-behind");
    for (const text of [first, program(target, bucket("two", "copied again"))]) {
      world.clone(text);
      await succeed(world);
    }
    expect(await verdict(world, first)).toBe("data-left-behind");
    expect(await verdict(stop(world), first)).toBe("data-left-behind");
  },
);

test("in doubt, the label of a Service counts, also after `destroy`", async () => {
  const world = await installed(program("k8s"));
  world.kubernetes.patch("service/standalone", {
    metadata: { labels: { "app.kubernetes.io/version": "v3.0.6" } },
  });
  for (const title of ["StatefulSet standalone", "Pod standalone-0"])
    world.kubernetes.remove(title);
  expect(await verdict(world, program("k8s", "", { version: "3.0.6" }))).toBe("");
  expect(await verdict(world, program("k8s"))).toBe("older-milvus");

  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await verdict(world)).toBe("older-milvus");
});

test("in doubt, an older Milvus that has crashed does not overrule the record", async () => {
  const world = await installed(program("compose", "", { version: "2.6.28" }));
  world.docker.containers = (await installed(program("compose"))).docker.containers;
  world.docker.named("shop-standalone-1").State.Status = "exited";
  expect(await verdict(world, program("compose"))).toBe("older-milvus");

  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await verdict(world)).toBe("older-milvus");
});

test("in doubt, the task that a newer Milvus has left counts, and is no second Milvus", async () => {
  const world = await installed(program("compose"));
  const newer = await installed(program("compose", "", { version: "3.0.6" }));
  world.docker.containers = newer.docker.containers;
  world.docker.remove(world.docker.named("shop-standalone-1"));

  expect(await verdict(world, program("compose"))).toBe("older-milvus");
  expect((await world.apply()).errors).toMatch(/shop-standalone-owner-1"\s+has\s+3.0.6/);

  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await verdict(world)).toBe("older-milvus");
});

test("`allow foreign-project` takes a cluster over once", async () => {
  const world = await installed(program("compose"));
  const apply = async (file, statements = "") => {
    world.host.writeFile(
      file,
      program("compose", statements).replace("deploy", file.replace(".mvs", "")),
    );
    const { exit, output, said } = await world.apply([file, "--yes", "--format=json"]);
    expect(exit === 0 || JSON.parse(output).outcome === "refused", said).toBe(true);
    return JSON.parse(output)
      .refusals.map(({ code }) => code)
      .join();
  };
  expect(await apply("a.mvs")).toBe("foreign-project");
  expect(await apply("a.mvs", 'allow foreign-project "first"')).toBe("");
  expect(await apply("a.mvs")).toBe("");
  expect(await apply("b.mvs", 'allow foreign-project "second"')).toBe("");
  expect(await apply("a.mvs", 'allow foreign-project "first"')).toBe("foreign-project");
});

test.each(["runs", "is stopped"])(
  "a child that inherits the project does not take over its parent, which %s",
  async (state) => {
    const parent = program("compose", "", { block: "project shop" });
    const child =
      'cluster test standalone extends shop < target compose { out "test" }; allow duplicate-project "apart" >';
    const world = await installed(parent);
    if (state === "is stopped") stop(world);

    world.edit(parent + child);
    for (const command of ["apply", "destroy"]) {
      const { errors } = await world[command](["--cluster", "test", "--yes"]);
      expect(errors).toContain("code: foreign-project");
    }

    const renamed = parent.replace("cluster shop", "cluster store");
    expect(await verdict(world, renamed)).toBe("");
  },
);

test("`allow manual-step` confirms one password", async () => {
  const world = await installed(program("compose"));
  const text = (key) => program("compose", `${password(key)}; allow manual-step "changed"`);
  world.clone(text("first-k3y"));
  await succeed(world);
  expect(await verdict(world, text("second-k3y"))).toBe("first-start-setting");
});

test.each(onKubernetes)("%s: a stopped cluster is compared with its real PVCs", async (target) => {
  const world = stop(await installed(program(target)));
  const inClass = (name) => program(target, "", { block: `storage-class all ${name}` });
  expect(await verdict(world, inClass("standard"))).toBe("");
  expect(await verdict(world, inClass("fast"))).toMatch(/^refused-claim/);
  expect(await verdict(world, program(target, "storage minio { disk 11Gi }"))).toBe(
    "refused-claim",
  );
});

test("a hook that empties the bucket is refused where data exists", async () => {
  const world = stop(await installed(program("helm")));
  const files = { "own.yaml": "minio: { buckets: [{ name: a-bucket, purge: true }] }" };
  world.clone(program("helm", "", { block: 'values "own.yaml"' }), files);
  expect([await verdict(world), await verdict(deleteData(world))]).toEqual([
    "data-left-behind",
    "",
  ]);
});

test.each([
  ["", 0, "storage etcd(3)"],
  ["storage etcd(3), woodpecker, minio(4) { sync on; heal on }", 0, "storage etcd(3)"],
  [
    "storage etcd(3), woodpecker, minio(4) { sync on; heal on }",
    1,
    "storage woodpecker, minio(4) { sync on; heal on }",
  ],
])(
  "the stores of %j, scaled to %d, start again with all their members",
  async (stores, replicas, other) => {
    const world = await installed(program("k8s", stores));
    for (const name of ["etcd", "minio"])
      world.kubernetes.patch(`statefulset/${name}`, { spec: { replicas } });
    expect(await verdict(world.copy(), program("k8s", other))).toMatch(/data-left-behind/);
    expect((await succeed(world)).output).toMatch(
      new RegExp(`~ StatefulSet etcd.*\n +~ replicas: ${replicas} ->`),
    );
  },
);

test("a resource without our label is destroyed once `apply` has taken it over", async () => {
  const world = forget(await installed(program("operator", "", { block: "defaults chart" })));
  expect((await world.destroy(["--dry-run"])).errors).toContain("run `milvusc apply` first");
  await succeed(world);
  const { exit, said } = await world.destroy(["--dry-run"]);
  expect(exit, said).toBe(0);
});

test("PVCs that were deleted and made again have other data", async () => {
  const world = await installed(program("helm"));
  await succeed(world);
  createClaims(deleteData(stop(world)));
  expect(await verdict(world, program("helm", "", { version: "2.6.26" }))).toBe("");
});

test("the record speaks for a workload that was deleted", async () => {
  const world = await installed(program("k8s"));
  world.kubernetes.remove("statefulset/standalone");
  expect(await verdict(world, program("k8s"))).toBe("");
  expect(await verdict(world, program("k8s", "", { version: "2.6.26" }))).toBe("older-milvus");

  const project = await installed(program("compose"));
  project.docker.remove(project.docker.named("shop-etcd-1"));
  expect(await verdict(project, program("compose"))).toBe("");
  expect(await verdict(project, program("compose", "", { block: 'data etcd "/other"' }))).toBe(
    "data-left-behind",
  );
});

test.each([
  [0, ""],
  [1, "storage minio { memory 3Gi }"],
])("with an orphaned StatefulSet, --fail-on outage exits with %d for %j", async (code, edit) => {
  const world = await installed(program("k8s"));
  const { kubernetes } = world;
  const { metadata } = kubernetes.objects.get("pod/minio-0");
  // This server's dry run adds no defaults.
  const { spec } = lastAppliedOf(kubernetes.objects.get("statefulset/minio"));
  const labels = { ...metadata.labels, "controller-revision-hash": "minio-1a" };
  Object.assign(metadata, { labels, ownerReferences: [] });
  kubernetes.put({
    kind: "ControllerRevision",
    metadata: { name: "minio-1a", labels },
    data: { spec },
  });
  kubernetes.remove("statefulset/minio");

  world.edit(program("k8s", edit));
  const { exit, said } = await world.apply(["--dry-run", "--fail-on=outage"]);
  expect([exit, said.includes("exceeded-rank")], said).toEqual([code, code === 1]);
});

test("containers win over the record, and destroy records them, not its program", async () => {
  const world = await installed(program("compose"));
  world.docker.named("shop-standalone-1").Config.Image = "milvusdb/milvus:v3.0.6";
  const upgraded = program("compose", "", { version: "3.0.6" });
  expect(await verdict(world, upgraded)).toBe("");

  world.clone(
    program(
      "compose",
      "storage woodpecker, minio(4) { sync on; heal on }; config { etcd.rootPath other }",
    ),
  );
  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await verdict(stop(world), upgraded)).toBe("");
  expect(await verdict(world, program("compose"))).toBe("older-milvus");
});

test("the old location of a move is refused, also without a record", async () => {
  const world = forget(stop(await installed(program("compose"))));
  const labels = { "milvusc.moved": "store", "milvusc.location": "shop_etcd" };
  world.docker.volumes.set("store-milvusc-moved-1", labels);
  expect(await verdict(world, program("compose"))).toBe("outdated-data");

  world.clone(program("compose", 'allow data-left-behind "the new disk is lost"'));
  await succeed(world);
  expect(await verdict(stop(world), program("compose"))).toBe("");
});

test("after a plain start on the old location of a move, each location needs an `allow`", async () => {
  const world = await installed(program("compose"));
  const { volumes } = world.docker;
  const labels = volumes.get(findVolume(world));
  labels["milvusc.content"] = labels["milvusc.content"].replaceAll("shop_etcd", "moved");
  volumes.set("moved", {});
  volumes.set("shop-milvusc-moved-1", { "milvusc.moved": "shop", "milvusc.location": "shop_etcd" });
  expect(await verdict(world, program("compose"))).toBe("outdated-data");

  world.clone(program("compose", "", { block: 'data etcd "moved"' }));
  expect((await world.apply(["--move", "--dry-run"])).errors).toMatchSnapshot();

  world.clone(program("compose"));
  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await verdict(world)).toBe("outdated-data");
  world.clone(program("compose", "", { block: 'data etcd "moved"' }));
  expect((await world.apply()).errors).toMatchSnapshot();
});

test.each([
  ["k8s", "StatefulSet etcd", "refused-claim"],
  ["helm", "StatefulSet shop-etcd", "immutable-field"],
])("%s: deleting a StatefulSet does not let its PVC shrink", async (target, title, code) => {
  const world = await installed(program(target));
  world.kubernetes.remove(title);
  expect(await verdict(world, program(target))).toBe("");
  expect(await verdict(world, program(target, "storage etcd { disk 9Gi }"))).toBe(code);
});

test("the data of another project is refused, whether that runs or not", async () => {
  const world = await installed(program("compose"));
  for (const { Config } of world.docker.containers)
    Config.Labels["com.docker.compose.project.config_files"] = "/other/compose.yaml";
  const copied = program("compose", "", { block: 'project wiki; data etcd "shop_etcd"' });
  expect(await verdict(world, copied)).toMatch(/^data-in-use/);
  expect(await verdict(stop(world), copied)).toMatch(/^data-/);
});

test.each([
  ["exited", "no", false],
  ["exited", "always", true],
  ["running", "no", true],
])("a container of `docker run` that is %s, with restart %s", async (Status, Name, isRefused) => {
  const world = await installed(program("compose"));
  for (const container of world.docker.containers) {
    container.Config.Labels = {};
    container.State = { ...container.State, Status };
    container.HostConfig = { ...container.HostConfig, RestartPolicy: { Name } };
  }
  const copied = program("compose", "", { block: 'project wiki; data etcd "shop_etcd"' });
  expect((await verdict(world, copied)).includes("data-in-use")).toBe(isRefused);
});

test("only a new `allow` for all stores accepts the rename of a stopped project", async () => {
  const used = 'allow data-left-behind "the bucket was empty"';
  const world = stop(await installed(program("compose", used)));
  const rename = (allow) => verdict(world, program("compose", allow, { block: "project wiki" }));
  expect(await rename(used)).toBe("other-project");
  expect(await rename('allow data-left-behind for minio "no objects"')).toBe("other-project");
  expect(await rename('allow data-left-behind "a new start"')).toBe("");
});

test.each(["querynode", "mixcoord"])(
  "an `allow` undoes a root path that the %s has got by hand",
  async (role) => {
    const text = program("compose").replace("standalone", "distributed");
    const world = await installed(text);
    const { Config } = world.docker.containers.find(({ Name }) => Name.includes(role));
    Config.Env.push("ETCD_ROOTPATH=other");
    Config.Labels["com.docker.compose.config-hash"] = "edited";
    expect((await world.apply()).errors).toMatch(/manually.*allow data-left-behind for etcd/s);
    expect(
      await verdict(world, text.replace("<", '< allow data-left-behind for etcd "a typo";')),
    ).toBe("");
  },
);

test.each([
  ["an older Milvus", program("compose", "", { version: "2.6.26" }), "older-milvus"],
  ["a password", program("compose", password("other")), "first-start-setting"],
  ["another volume", program("compose", "", { block: 'data etcd "other"' }), "data-left-behind"],
])(
  "containers with %s that have never started do not overrule the record",
  async (_, text, code) => {
    const world = await installed(program("compose"));
    world.docker.containers = (await installed(text)).docker.containers;
    for (const container of world.docker.containers) container.State = { Status: "created" };
    expect(await verdict(world, program("compose"))).toBe("");
    expect(await verdict(world, text)).toBe(code);

    const restored = world.copy();
    const script = ". targets/shared/scripts/backup/folder-restore.sh; with_recorded_restore";
    const content = execFileSync("sh", ["-c", script], {
      input: readRecord(world),
      encoding: "utf8",
    });
    restored.docker.volumes.set(findVolume(world), {
      "milvusc.record": "shop",
      "milvusc.content": content,
    });
    expect(await verdict(restored, text)).toBe("");

    expect((await world.destroy(["--yes"])).exit).toBe(0);
    expect(await verdict(world, text)).toBe(code);
  },
);

test("neither does a store that has never started", async () => {
  const world = await installed(program("compose"));
  const text = program("compose", "", { block: 'data etcd "other"' });
  const etcd = (await installed(text)).docker.named("shop-etcd-1");
  world.docker.containers = [{ ...etcd, State: { Status: "created" } }];
  expect(await verdict(world, program("compose"))).toBe("");
  expect(await verdict(world, text)).toBe("data-left-behind");
});

describe.each(targets)("%s: after the data check has refused an older Milvus", (target) => {
  const withVersion = (version) => program(target, "", { version });

  /** The refusal is printed by the script's own code, so that a new wording can't go unnoticed. */
  async function refused(newer, later = "") {
    const script = readFileSync("targets/shared/data-check/8-verdict.sh", "utf8");
    const [refuse] = /^refuse_older_line\(\) \{.*?^\}/ms.exec(script);
    const command = `print_accept_commands() { :; }; ${refuse}; own_line=2.6 newer=${newer} refuse_older_line`;
    const said = execFileSync("bash", ["-c", command], { encoding: "utf8" });

    const world = await installed(withVersion("2.6.27"));
    const lines = `${said.replace(/^(?=.)/gm, "data check: ")}${later}`.trim().split("\n");
    const container = world.docker.containers.find(({ Name }) => Name.includes("standalone"));
    if (container) {
      container.State = { Status: "restarting", ExitCode: 1, StartedAt: world.now() };
      container.log = lines.map((line) => `${world.now()} ${line}\n`).join("");
    }
    const message = later || `data check: ${said}`;
    for (const { metadata, status } of world.kubernetes.all("pod")) {
      if (!metadata.name.includes("standalone")) continue;
      status.conditions = [{ type: "Ready", status: "False", lastTransitionTime: world.now() }];
      Object.assign(status.containerStatuses[0], {
        ready: false,
        restartCount: 3,
        state: { waiting: { reason: "CrashLoopBackOff" } },
        lastState: { terminated: { reason: "Error", exitCode: 1, message } },
      });
    }
    return world;
  }

  test.each([
    ["3.0.6", "3.0.6", ""],
    ["3.0", "3.0.6", ""],
    ["3.0.6", "3.0.1", "older-milvus"],
    // The user may have accepted the data since, so the data check decides again.
    ["3.0.6", "2.6.27", ""],
  ])("because of %s, the verdict for %s is %j", async (newer, version, code) => {
    expect(await verdict(await refused(newer), withVersion(version))).toBe(code);
  });

  test("the plan says what the data check found", async () => {
    const world = await refused("3.0.6");
    world.clone(withVersion("3.0.6"));
    expect((await world.apply(["--dry-run"])).said).toContain(
      "didn't let Milvus 2.6.27 start, because Milvus 3.0.6 has used the data",
    );
  });

  test("a Milvus that has started since counts again", async () => {
    const world = await refused("3.0.6", "panic: out of luck");
    expect(await verdict(world, withVersion("3.0.6"))).toBe("other-milvus-line");
  });
});

test("the refusal says if plain commands have changed the stores, and not the program", async () => {
  const world = await installed(program("compose"));
  const wrong = program("compose", "config { minio.bucketName wrong }");
  const edited = world.copy();
  edited.clone(wrong);
  expect((await edited.apply()).errors).toMatchSnapshot("the cluster file was edited");

  world.docker.containers = (await installed(wrong)).docker.containers;
  expect((await world.apply()).errors).toMatchSnapshot("the containers were replaced");
});

test("a patch release says whether its rows were compared", async () => {
  const world = await installed(program("compose", "", { version: "2.6.26" }));
  world.clone(program("compose"));
  expect((await succeed(world)).output).toMatch(/Before: .*\nAfter: /);
});

test("running or stopped, a project is not renamed away from its data", async () => {
  const world = await installed(program("compose"));
  const renamed = (statements = "") => program("compose", statements, { block: "project wiki" });
  expect(await verdict(world, renamed())).toBe("other-project");
  expect(await verdict(stop(world), renamed())).toBe("other-project");
  expect(await verdict(world, renamed('allow data-left-behind "a new start"'))).toBe("");
  expect(await verdict(deleteData(world), renamed())).toBe("");
});

test("`down -v` leaves the collections of an external etcd", async () => {
  const withVersion = (version) =>
    program("compose", 'external etcd "etcd.infra:2379"', { version });
  const world = deleteData(stop(await installed(withVersion("2.6.27"))));
  expect(await verdict(world, withVersion("2.6.26"))).toBe("older-milvus");
});

test("a move by script revives no `allow`", async () => {
  const first = program("compose", bucket("one", "copied"));
  const world = await installed(first);
  world.clone(program("compose", bucket("two", "copied again")));
  await succeed(world);

  // The move.sh of milvusc 0.19 has made this edit.
  const content = readRecord(world).replace("{", '{"isOutdated":true,');
  world.docker.volumes.get(findVolume(world))["milvusc.content"] = content;
  expect(await verdict(world.copy(), first)).toBe("data-left-behind");
  await succeed(world);
  expect(parseRecord(readRecord(world)).isOutdated).toBeUndefined();
  expect(await verdict(world, first)).toBe("data-left-behind");
});

test.each([
  ["2.6.26", ""],
  ["3.0.6", "older-milvus"],
])("a stopped cluster starts with %s once a script has recorded it", async (version, ofFormer) => {
  const world = stop(await installed(program("compose")));
  // The upgrade.sh of milvusc 0.19 has made these edits.
  const content = readRecord(world)
    .replace(/"milvus":"[^"]*"/, `"milvus":"${version}"`)
    .replace(/"ready":"[^"]*",/, "");
  world.docker.volumes.get(findVolume(world))["milvusc.content"] = content;

  expect(await verdict(world, program("compose", "", { version }))).toBe("");
  expect(await verdict(world, program("compose"))).toBe(ofFormer);
});

test.each([
  [
    "of format 1",
    readFileSync(new URL("record-1.json", import.meta.url), "utf8"),
    /^older-milvus$/,
  ],
  ["of a later format", '{"format":2}', /a newer milvusc/],
  ["that is damaged", "{", /is corrupted/],
])("a record %s does not pass for none", async (_, record, expected) => {
  const world = stop(await installed(program("k8s")));
  world.kubernetes.patch(recordTitle, { data: { record } });

  // Without `clients all`, the record of an earlier release would first stop with changed-meaning.
  const older = program("k8s", "", { version: "2.6.26", block: "clients all" });
  expect(await verdict(world, older)).toMatch(expected);
});
