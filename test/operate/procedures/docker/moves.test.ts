/** Migrations on Compose, with move.sh and with `apply`. interruptions.test.ts has faults at any call. */
import { symlinkSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { cksum } from "../../../../src/operate/jobs/cksum.ts";
import { finalStopSeconds } from "../../../../targets/shared/steps.ts";
import { messagesOf } from "../../../support/printed.ts";
import {
  atStart,
  beforeMove,
  damagingCopy,
  inFolder,
  plain,
  program,
  removeServers,
  Server,
  whileCopying,
} from "./server.ts";

afterAll(removeServers);

const move = "sh move.sh";
const simple = await beforeMove(plain, inFolder);
const renamed = await beforeMove(plain, program("", "data-check-script file", { name: "b" }));
const goElsewhere = (server) => server.checkOut(simple.host.files());
const lastLines = (said, count) => messagesOf(said).split("\n").filter(Boolean).slice(-count);

async function expectMoved(server) {
  const { exit, errors } = await server.milvusc("build --check");
  expect([exit, server.isRunning, server.markers], errors + server.log).toEqual([0, true, []]);
}

test.each([
  ["more members", plain, program("storage etcd(3), minio(4)")],
  ["fewer members", program("storage etcd(3), minio(4)"), plain],
  ["another object store", plain, program("storage seaweedfs")],
  ["another name", plain, program("", "data-check-script file", { name: "b-c" })],
])("%s: the script keeps the rows, and can run twice", async (_, before, after) => {
  const server = await beforeMove(before, after);
  const old = server.file("deploy/compose.yaml");
  expect(await server.succeed(move)).toMatch(/3 of 4.*The data was migrated/s);
  expect(await server.succeed(move)).toContain("Nothing to do");
  await expectMoved(server);
  expect([server.docker.rows, server.file("deploy/compose.old.yaml")]).toEqual(["55", old]);
});

test("`check` prints the size and the downtime, stops nothing, and leaves nothing", async () => {
  const server = renamed.copy();
  const state = () => [
    server.host.files(),
    [...server.docker.volumes.keys()],
    server.docker.state(),
  ];
  const before = state();
  expect(await server.succeed(`${move} check`)).toMatch(/\b1 MiB\b.*\b3 files.*\n.*: \d+:\d\d/);
  expect(state()).toEqual(before);
});

const edit = (server, path, from, to) =>
  server.host.writeFile(path, server.file(path).replace(from, to));
const ofService = (project, service) => ({ project, service, oneoff: "False" });

test.each([
  ["the new folder has files", ({ docker }) => docker.write("/new", "file", "mine")],
  ["both locations are one folder", ({ docker }) => symlinkSync("a_etcd", docker.pathOf("/new"))],
  [
    "the old locations are empty",
    ({ docker }) => Object.assign(docker, { inHelper: `rm -f ${docker.root}/a_*/rows` }),
  ],
  ["the cluster file has changed", (server) => edit(server, "cluster.mvs", "/new", "/newer")],
  ["the cluster file has an error", (server) => edit(server, "cluster.mvs", "storage", "stowage")],
  [
    "compose.yaml was edited",
    (server) => edit(server, "deploy/compose.yaml", "retries: 9", "retries: 8"),
  ],
  [
    "another version runs",
    ({ docker }) =>
      Object.assign(docker.named("a-standalone-1").Config, { Image: "milvusdb/milvus:v2.5.1" }),
  ],
  [
    "etcd runs on other data",
    ({ docker }) => Object.assign(docker.named("a-etcd-1").Mounts[0], { Name: "third" }),
  ],
  [
    "another project uses the data",
    ({ docker }) => docker.addOther("z-web-1", ofService("z", "web"), "a_etcd"),
  ],
  [
    "an application in the project uses the data",
    ({ docker }) => docker.addOther("a-app-1", ofService("a", "app"), "a_etcd"),
  ],
  [
    "a store has another image",
    ({ docker }) => {
      const { Config } = docker.named("a-etcd-1");
      Config.Image = "quay.io/coreos/etcd:v3.5.1";
      Config.Labels["com.docker.compose.config-hash"] = "of the hotfix";
    },
  ],
  [
    "a container mounts the new location",
    ({ docker }) => docker.addOther("z-web-1", ofService("z", "web"), "/new", "exited"),
  ],
  ["an image is missing", ({ docker }) => Object.assign(docker, { missingImages: /minio/ })],
  ["the disk is full", ({ docker }) => Object.assign(docker, { inHelper: "df() { echo 0 0 0; }" })],
])("nothing stops if %s, also at a second attempt", async (_, setUp) => {
  const server = simple.copy();
  setUp(server);
  await server.fail(move);
  expect(await server.fail(move)).toMatchSnapshot();
  expect([server.isRunning, server.markers]).toEqual([true, []]);
  expect(server.file("deploy/compose.yaml")).not.toContain("/new");
});

test("a script doesn't migrate from other files than those that it lists", async () => {
  const server = await Server.running(program("", 'data minio "/third"'));
  server.checkOut({
    ...server.host.files(),
    "cluster.mvs": inFolder,
    "move.sh": simple.file("move.sh"),
  });
  expect(await server.fail(move)).toContain("Generate the script again");
});

describe("a hotfix with `docker update`", () => {
  const update = ({ docker }) =>
    Object.assign(docker.named("a-standalone-1").HostConfig, { Memory: 3 * 2 ** 30 });

  test("is given up on request, and the second run needs no request", async () => {
    const server = simple.copy();
    update(server);
    expect(await server.fail(move)).toMatch(/standalone.*memory.*3Gi/);

    await server.runWith(`OVERWRITE=1 ${move}`, whileCopying, "killed");
    await server.succeed(move);
    await expectMoved(server);
  });

  test("is no obstacle once the cluster file has it", async () => {
    const server = await beforeMove(
      plain,
      program("standalone { memory 3Gi }", 'data etcd "/new"'),
    );
    update(server);
    await server.succeed(move);
  });

  test("is found in the old project of a rename, which the plan of `apply` doesn't show", async () => {
    const server = renamed.copy();
    update(server);
    expect(await server.fail("milvusc apply --move")).toMatch(/standalone.*memory.*3Gi/);
  });
});

test.each([
  'standalone < milvus 3.0.6; attu; monitor { prometheus; grafana }; backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }',
  "distributed < milvus 3.0.6; storage pulsar(3), etcd(3), minio(4); proxy x2; group hot { querynode x2 }",
  "distributed < milvus 2.6.27; storage kafka(3), seaweedfs; cdc",
])("the script names each service of %s, and none of the override file", async (text) => {
  const withEtcdIn = (folder) =>
    `cluster a ${text}; target compose { out "deploy"; data etcd "${folder}" } >`;
  const override = {
    "deploy/compose.override.yaml": "services: {console: {image: zilliz/attu:v2.6}}\n",
  };
  const server = new Server(withEtcdIn("./old"), override);
  await server.milvusc("build");
  server.edit(withEtcdIn("./new"));
  await server.milvusc("build --script move.sh");

  const [, names] = /or replaced: (.*?)\.$/ms.exec(server.file("move.sh"));
  expect(
    names
      .split(/[\s#,]+/)
      .filter((name) => name !== "and")
      .sort(),
  ).toEqual(Object.keys(parse(server.file("deploy/compose.yaml")).services).sort());
});

test("copies on one disk must fit together", async () => {
  const server = renamed.copy();
  for (const store of ["etcd", "minio"]) server.docker.write(`a_${store}`, "file", "x".repeat(1e6));
  server.docker.inHelper = "df() { echo 1500 0 0; }";
  expect(await server.fail(move)).toMatch(/minio.* 3 MiB/);
});

test.each([
  ["is short", ": >rows"],
  ["has another byte", "printf 9 >rows"],
  ["fails", "exit 1"],
])("a copy that %s is not used, and `back` deletes it", async (_, damage) => {
  const server = simple.copy();
  server.docker.inHelper = damagingCopy(damage);
  const { said } = await server.run(move);
  expect(said).toMatch(/Milvus is down.*: sh move.sh\n.*: sh move.sh back\n$/s);

  goElsewhere(server);
  await server.succeed(`${move} back`);
  expect([server.isRunning, server.docker.read("/new"), server.markers]).toEqual([
    true,
    undefined,
    [],
  ]);
});

test("`back` also works after the cluster file was reverted", async () => {
  const server = renamed.copy();
  await server.runWith(move, whileCopying, "killed");
  server.edit(plain);
  await server.succeed(`${move} back`);
  expect([server.docker.rows, server.docker.read("b_etcd"), server.markers]).toEqual([
    "55",
    undefined,
    [],
  ]);
});

test("a copy is not used if Milvus has run meanwhile", async () => {
  const server = simple.copy();
  const { exit, said } = await server.runWith(move, /rm -f \/data\/is/, () => {
    server.up();
    server.compose("stop");
  });
  expect([exit, lastLines(said, 4)]).toMatchSnapshot();
});

test("a Milvus that exits at its first start gets a second one", async () => {
  const server = simple.copy();
  server.docker.failingStarts = 1;
  await server.succeed(move);
  await expectMoved(server);
  expect([server.docker.failingStarts, server.docker.read("/new")]).toEqual([0, "55"]);
});

test("after a script, `apply` accepts the new location and refuses the old one", async () => {
  const server = await Server.running();
  await server.succeed("milvusc apply");
  const old = server.host.files();
  server.edit(inFolder);
  await server.milvusc("build --script move.sh");
  await server.succeed(move, "milvusc apply");

  server.compose("down");
  server.checkOut(old);
  await server.fail("milvusc apply");
  expect([server.isRunning, server.docker.read("a_etcd")]).toEqual([false, "5"]);
});

test("Milvus gets little time to stop, and its stores their own, also under names of the user", async () => {
  const names = "service-name standalone search; service-name etcd meta";
  const server = await beforeMove(program("", names), program("", `${names}; data minio "/new"`));
  // The mock only writes rows for a service that is named `standalone`.
  server.docker.write("a_minio", "rows", "5");
  const [search, meta] = ["search", "meta"].map((name) => server.docker.named(`a-${name}-1`).Id);
  await server.runWith(move, whileCopying, "killed");
  expect(server.calls.filter((call) => call.startsWith("docker stop")).slice(0, 2)).toEqual([
    `docker stop -t ${finalStopSeconds} ${search}`,
    expect.stringMatching(new RegExp(`^docker stop (?!-t).*${meta}`)),
  ]);
});

describe("two runs", () => {
  test("the second names the job, its step, who runs it and since when", async () => {
    const server = simple.copy();
    const { exit } = await server.runWith(move, whileCopying, async () => {
      const other = server.copy();
      other.handLockToAnn();
      for (const line of [move, `${move} back`])
        expect(messagesOf(await other.fail(line))).toMatchSnapshot();
    });
    expect(exit).toBe(0);
  });

  test("after a lost laptop, the printed variable takes the lock over", async () => {
    const server = simple.copy();
    await server.runWith(move, whileCopying, "killed");
    server.handLockToAnn();
    goElsewhere(server);
    const [variable] = /TAKE_OVER=\w+/.exec(await server.fail(move));
    await server.succeed(`${variable} ${move}`);
    await expectMoved(server);
  });

  test("a run that loses its lock just before a deletion deletes nothing", async () => {
    const server = simple.copy();
    const { said } = await server.runWith(move, /-exec rm -rf \{\} \+$/, () =>
      server.succeed(move),
    );
    expect([said.includes("no longer holds the lock"), server.docker.read("/new")]).toEqual([
      true,
      "55",
    ]);
  });

  test("an old checkout changes nothing after the move", async () => {
    const server = simple.copy();
    await server.succeed(move);
    goElsewhere(server);
    await server.run(move);
    expect(await server.succeed(`${move} back`)).toContain("no unfinished migration");
    expect([server.isRunning, server.docker.read("/new"), server.docker.read("a_etcd")]).toEqual([
      true,
      "55",
      "5",
    ]);
  });
});

describe("once the copy is complete", () => {
  test("`back` is not offered, and another checkout keeps the rows that Milvus has written to the copy", async () => {
    const server = simple.copy();
    expect((await server.runWith(move, atStart, "ctrl-c")).said).not.toContain("sh move.sh back");
    server.compose("down");
    goElsewhere(server);
    expect(await server.fail(`${move} back`)).toContain("can't go back");
    await server.succeed(move);
    await expectMoved(server);
    expect(server.docker.read("/new")).toBe("555");
  });

  test("it is made again if Milvus has run on the old data", async () => {
    const server = simple.copy();
    await server.runWith(move, /^docker create.*4 of 4/, "lost");
    server.up();
    expect(await server.succeed(move)).toContain("copied again");
  });

  test("no other change can use it", async () => {
    const server = simple.copy();
    await server.runWith(move, /^docker create.*4 of 4/, "lost");
    server.edit(program("", 'data etcd "/newer"'));
    expect(await server.fail("milvusc apply --move")).toContain("copied for a different change");
  });

  test("a clone without generated files finishes a rename", async () => {
    const server = renamed.copy();
    await server.runWith(move, atStart, "killed");
    server.clone(server.file("cluster.mvs"));
    await server.succeed("milvusc apply --move");
    await expectMoved(server);
  });
});

test("a script from two cluster files, which lacks the old hash, finishes a rename that was killed", async () => {
  const server = await Server.running();
  const old = server.file("deploy/compose.yaml");
  server.host.writeFile("old.mvs", plain);
  server.edit(program("", "", { name: "b" }));
  await server.milvusc("diff old.mvs cluster.mvs --script move.sh");
  await server.runWith(move, atStart, "killed");
  await server.succeed(move);
  await expectMoved(server);
  expect(server.file("deploy/compose.old.yaml")).toBe(old);
});

test("a move that 0.7 began is refused, and its files stay", async () => {
  const server = simple.copy();
  server.docker.write("/new", "rows", "half");
  server.host.writeFile("deploy/compose.next.places", "a_etcd new\n");
  expect(await server.fail(move)).toContain("milvusc 0.18");
  expect([server.docker.read("/new"), server.markers]).toEqual(["half", []]);
  expect(server.file("deploy/compose.next.places")).toBe("a_etcd new\n");
});

test.each([
  ["data-check.sh", "data-check-script file"],
  ["data-check.yaml", "data-check-script extends; service-name etcd meta"],
])("%s is replaced with compose.yaml, and not before", async (name, block) => {
  const server = await beforeMove(program("", block), program("", `${block}; data all "/new"`));
  const old = server.file(`deploy/${name}`);
  await server.runWith(move, /^docker create.*4 of 4/, "refused");
  expect(server.file(`deploy/${name}`)).toBe(old);
  await server.succeed(move);
  await expectMoved(server);
  expect(server.file("deploy/data-check.old.yaml")).toBe(name.endsWith("yaml") ? old : undefined);
});

test("a data-check.sh of the user's is not replaced", async () => {
  const server = renamed.copy();
  server.host.writeFile("deploy/data-check.sh", "mine\n");
  expect(await server.fail(`OVERWRITE=1 ${move}`)).toContain("data-check.sh");
  expect(server.file("deploy/data-check.sh")).toBe("mine\n");
});

test("no login of an object store is in the script or on a command line", async () => {
  const login = 'credentials { access-key "operator"; secret-key "test-password-1" }';
  const server = await beforeMove(plain, program(`storage minio(4) { ${login} }`));
  await server.succeed(move);
  expect(
    server.calls.filter((call) => call.includes('printf %s "$MINIO_ROOT_PASSWORD"')),
  ).toHaveLength(2);
  expect([server.file("move.sh"), ...server.calls].join()).not.toMatch(/test-password-1|value of/);
});

test("a move of the objects does not ask a shared network for the old store by its name", async () => {
  const joined = 'join "shop_default" { members standalone, minio }';
  const server = await beforeMove(program("", joined), program("storage minio(4)", joined));
  const { docker } = server;
  const [run, id] = [docker.run.bind(docker), docker.named("a-minio-1").Id.slice(0, 12)];
  const addresses = [];
  docker.run = (words, options) => {
    if (words[0] === "network")
      return words[1] === "ls" ? "1" : '[{"Id":"1","Name":"shop_default"}]';
    addresses.push(options.variables?.OLD_URL);
    return run(words, options);
  };
  // The mock gives the network another name, which would count as a hotfix.
  await server.run(`OVERWRITE=1 ${move}`);
  expect(addresses.filter(Boolean), server.log).toEqual([`http://${id}:9000`]);
});

test("going back is a move that keeps the newer rows, and deletes the old copy only on request", async () => {
  const server = await beforeMove(plain, program("storage etcd(3)"));
  await server.succeed(move);
  server.edit(plain);
  await server.milvusc("build --script move.sh");
  expect(await server.fail(move)).toContain("--delete-copy");
  await server.succeed("milvusc apply --delete-copy", move);
  await expectMoved(server);
  expect(server.docker.read("a_etcd")).toBe("555");
  expect(
    Object.keys(server.host.files()).filter((name) => name.includes("compose.old")),
  ).toHaveLength(2);
});

test("a renamed cluster moves to its new folder, and other clusters and targets keep their files", async () => {
  const cluster = (name, port) =>
    `cluster ${name} standalone < milvus 2.5.27; storage rocksmq; expose client 127.0.0.1:${port} >\n`;
  const build = "build cluster.mvs --target compose --target helm --out .";
  const server = new Server(cluster("a", 19530) + cluster("other", 19531));
  await server.milvusc(build);
  server.up("a/compose");
  server.edit(cluster("b", 19530) + cluster("other", 19532));
  await server.milvusc(`${build} --script move.sh`);
  const before = server.host.files();

  await server.succeed(move, move);
  const after = server.host.files();
  const changed = Object.keys({ ...before, ...after }).filter(
    (name) => before[name] !== after[name],
  );
  expect([...new Set(changed.map((name) => name.replace(/[^/]*$/, "")))].sort()).toEqual([
    "a/compose/",
    "b/compose/",
  ]);
  expect([
    after["a/compose/compose.yaml"],
    after["a/compose/compose.old.yaml"],
    server.docker.read("b_etcd"),
  ]).toEqual([undefined, before["a/compose/compose.yaml"], "55"]);
});

test("a script notices an edit in a file that moves to another folder, but not other line endings", async () => {
  const cluster = (name, port) =>
    `cluster ${name} standalone < milvus 2.5.27; storage rocksmq; expose client 127.0.0.1:${port} >\n`;
  const build = "build cluster.mvs --target compose --out .";
  const server = new Server(cluster("a", 19530) + cluster("other", 19531));
  await server.milvusc(build);
  server.up("a");
  server.edit(cluster("b", 19530) + cluster("other", 19531));
  await server.milvusc(`${build} --script move.sh`);

  edit(server, "a/compose.yaml", "retries: 9", "retries: 8");
  expect(await server.fail(move)).toMatchSnapshot();
  expect([server.isRunning, server.markers]).toEqual([true, []]);

  edit(server, "a/compose.yaml", "retries: 8", "retries: 9");
  edit(server, "a/compose.yaml", /\n/g, "\r\n");
  await server.succeed(move);
  expect(server.docker.read("b_etcd")).toBe("55");
});

const inFolders = (etcd, minio) => program("", `data etcd "${etcd}"; data minio "${minio}"`);
const withKafka = (name) =>
  `cluster ${name} distributed < milvus 2.6.27; storage kafka(3); target compose { out "deploy" } >`;

test.each([
  ["stores swap folders", inFolders("/a", "/b"), inFolders("/b", "/a"), "two steps"],
  ["a folder moves into itself", inFolders("/a", "/b"), inFolders("/a/e", "/b"), "two steps"],
  ["members keep their names", program("storage etcd(3)"), program("storage etcd(5)"), "two steps"],
  [
    "MinIO grows in another project",
    plain,
    program("storage minio(4)", "", { name: "b" }),
    "two steps",
  ],
  [
    "the version changes too",
    plain,
    program("", "", { name: "b", version: "2.6.27" }),
    "two steps",
  ],
  ["Kafka gets another identity", withKafka("a"), withKafka("b"), "cluster-name a"],
  [
    "a store has no disk",
    program("storage etcd { disk off }"),
    program("storage etcd { disk off }, minio(4)"),
    "use a backup",
  ],
  [
    "the bucket changes too",
    plain,
    program("storage minio(4); config { minio.bucketName other }"),
    "use a backup",
  ],
])("there is no script if %s", async (_, before, after, advice) => {
  const server = new Server(before);
  await server.milvusc("build");
  server.edit(after);
  const { exit, errors } = await server.milvusc("build");
  expect([exit, errors.replace(/\s+/g, " ")]).toEqual([1, expect.stringContaining(advice)]);
  await server.milvusc("build --script move.sh");
  expect(server.file("move.sh")).toBeUndefined();
});

describe("--delete-copy", async () => {
  const moved = simple.copy();
  await moved.succeed("milvusc apply --move");

  test.each([
    ["deletes the old data of a move", () => undefined, undefined],
    [
      "keeps old data that has changed",
      ({ docker }) => docker.write("a_etcd", "rows", "later"),
      "later",
    ],
    [
      "keeps old data that a container mounts",
      ({ docker }) => docker.addOther("web", {}, "a_etcd", "exited"),
      "5",
    ],
    ["keeps old data while Milvus is down", (server) => server.compose("stop"), "5"],
  ])("%s", async (_, between, left) => {
    const server = moved.copy();
    between(server);
    const { exit } = await server.run("milvusc apply --delete-copy");
    expect([exit, server.docker.read("a_etcd")], server.log).toEqual([
      left === undefined ? 0 : 1,
      left,
    ]);
    const isNoted = [...server.docker.volumes.values()].some(
      (labels) => labels["milvusc.location"] === "a_etcd",
    );
    expect(isNoted).toBe(left !== undefined);
  });
});

test("the stored checksums are those of `cksum`, with which 0.19 has made them", () => {
  expect(["", "123456789", "ä\n".repeat(200)].map(cksum)).toEqual([
    4294967295, 930766865, 2520605975,
  ]);
});

describe.each([
  ["another folder", simple],
  ["another name", renamed],
])("a killed migration to %s", (_, start) => {
  test.each([
    ["still changed", () => undefined],
    ["reverted", (server) => server.edit(plain)],
  ])("is abandoned as each command advises, if the cluster file is %s", async (_, between) => {
    const server = start.copy();
    await server.runWith("milvusc apply --move", whileCopying, "killed");
    between(server);

    expect(await server.fail("milvusc apply")).toContain("run `milvusc apply --rollback`");
    expect((await server.status()).output).toMatch(
      /migration is unfinished.*`milvusc apply --rollback`/s,
    );
    await server.succeed("milvusc apply --rollback");
    expect([server.isRunning, server.markers, server.docker.read("a_etcd")]).toEqual([
      true,
      [],
      "55",
    ]);
  });
});
