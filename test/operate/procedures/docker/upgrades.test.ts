/** Upgrades and rollbacks on Compose, with upgrade.sh and with `apply`. interruptions.test.ts has faults at any call. */
import { readdirSync, rmSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { linesWith, messagesOf } from "../../../support/printed.ts";
import {
  atStart,
  beforeUpgrade,
  damagingCopy,
  inFolder,
  newer,
  plain,
  prepareStep,
  program,
  removeServers,
  runSteps,
  whileCopying,
} from "./server.ts";

afterAll(removeServers);

const fresh = await beforeUpgrade();
const copied = fresh.copy();
await runSteps(copied, "copy");
const upgraded = copied.copy();
await runSteps(upgraded, "upgrade");

const rowsOf = (server) => server.docker.read("a_etcd");
const copiedRowsOf = (server) => server.docker.read("a-2.5.27", "complete/etcd/rows");
const failStep = async (server, step) => messagesOf(await server.fail(prepareStep(server, step)));

async function upgradeByHand(server) {
  server.edit(program('allow other-milvus-line "by hand"', "", { version: "2.6.27" }));
  await server.milvusc("build");
  server.up();
  server.edit(plain);
}

test("an upgrade, its rollback and the last step leave the old cluster, and nothing else", async () => {
  const server = upgraded.copy();
  server.host.writeFile("deploy/.milvus-2.5.27/compose.yaml", "# from milvusc 0.19\n");
  expect(rowsOf(server)).toBe("56");
  await runSteps(server, "rollback", "rollback", "delete-copy");
  expect(rowsOf(server)).toBe("55");
  expect([server.host.files(), server.markers]).toEqual([fresh.host.files(), []]);
  expect([...server.docker.volumes.keys()]).not.toContain("a-2.5.27");
});

test("an upgrade and its rollback keep the saved state of `apply` true", async () => {
  const server = upgraded.copy();
  const readVersions = () =>
    [...server.docker.volumes.values()]
      .filter((labels) => labels["milvusc.record"])
      .map((labels) => JSON.parse(labels["milvusc.content"]).cluster.milvus);
  expect(readVersions()).toEqual(["2.6.27"]);
  await runSteps(server, "rollback");
  expect(readVersions()).toEqual(["2.5.27"]);
});

test.each([
  ["a rehearsal", "check", {}, /downtime: \d/],
  ["a missing image", "copy", { missingImages: /2\.6\.27/ }, /image \S+2\.6\.27/],
  ["a full disk", "copy", { inHelper: "df() { echo 0 0 0; }" }, / 0 MiB/],
])("%s stops nothing, and leaves no volume", async (_, step, engine, message) => {
  const server = fresh.copy();
  Object.assign(server.docker, engine);
  expect((await server.run(`sh upgrade.sh ${step}`)).said).toMatch(message);
  expect([server.isRunning, server.markers]).toEqual([true, []]);
  expect([...server.docker.volumes.keys()]).not.toContain("a-2.5.27");
});

test("`docker update` keeps the upgrade from beginning, until it is given up", async () => {
  const server = fresh.copy();
  server.docker.named("a-minio-1").HostConfig.Memory = 2 ** 20;
  expect(await failStep(server, "copy")).toMatchSnapshot();
  expect([server.isRunning, server.markers]).toEqual([true, []]);

  await server.runWith("OVERWRITE=1 sh upgrade.sh copy", whileCopying, "killed");
  await runSteps(server, "copy", "upgrade");
});

test("so does an edit of compose.yaml", async () => {
  const server = fresh.copy();
  const edited = server.file("deploy/compose.yaml").replace("retries: 9", "retries: 8");
  server.host.writeFile("deploy/compose.yaml", edited);
  expect(await failStep(server, "copy")).toContain("compose.yaml");
  expect([server.isRunning, server.markers]).toEqual([true, []]);

  for (const step of ["copy", "upgrade"])
    await server.succeed(`OVERWRITE=1 ${prepareStep(server, step)}`);
  expect(rowsOf(server)).toBe("56");
});

test("the script only fits the cluster file that it was written for", async () => {
  const server = fresh.copy();
  server.edit(program("standalone { memory 6Gi }"));
  expect(await server.fail("sh upgrade.sh copy")).toMatchSnapshot();
  expect(server.isRunning).toBe(true);
});

test.each(["", " cpoy", " copy cpoy"])("`sh upgrade.sh%s` runs nothing", async (words) => {
  const server = fresh.copy();
  expect([(await server.run(`sh upgrade.sh${words}`)).exit, server.calls]).toEqual([2, []]);
});

test("the plan of `apply` says how to go back if the upgrade fails", async () => {
  const server = fresh.copy();
  server.edit(newer);
  const said = await server.succeed("milvusc apply --upgrade copy --dry-run");
  expect(linesWith(said, "--rollback")).toMatchSnapshot();
});

test("another checkout replaces the copy of a cancelled upgrade with one that has all rows", async () => {
  const server = copied.copy();
  await runSteps(server, "cancel");
  server.checkOut(fresh.host.files());
  await runSteps(server, "copy");
  expect(copiedRowsOf(server)).toBe("55");
});

test("a volume with other files is not taken for a copy", async () => {
  const server = fresh.copy();
  server.docker.write("a-2.5.27", "notes", "mine");
  expect(await failStep(server, "delete-copy")).toMatchSnapshot();
  expect(server.docker.read("a-2.5.27", "notes")).toBe("mine");
});

test.each([
  ["after the upgrade", upgraded, () => undefined],
  [
    "from the old files after the upgrade",
    upgraded,
    (server) => [server.compose("down"), server.checkOut(fresh.host.files())],
  ],
  ["after an upgrade by hand", copied, upgradeByHand],
])("the copy is not replaced %s", async (_, start, between) => {
  const server = start.copy();
  await between(server);
  expect(await failStep(server, "copy")).toMatchSnapshot();
  expect(copiedRowsOf(server)).toBe("5");
});

test("`apply` doesn't replace the copy after an upgrade by hand either", async () => {
  const server = copied.copy();
  await upgradeByHand(server);
  server.edit(newer);
  await server.fail("milvusc apply --upgrade copy");
  server.compose("down");
  await server.fail("milvusc apply --upgrade copy");
  expect(copiedRowsOf(server)).toBe("5");
});

test.each([
  ["before the copy", fresh, () => undefined],
  [
    "after a copy that differs",
    fresh,
    (server) => {
      server.docker.inHelper = damagingCopy("echo 9 >rows");
      return server.fail("sh upgrade.sh copy");
    },
  ],
  ["if the copy lacks rows", copied, (server) => server.up()],
])("nothing is upgraded %s", async (_, start, before) => {
  const server = start.copy();
  await before(server);
  expect(await failStep(server, "upgrade")).toMatchSnapshot();
  expect(rowsOf(server)).not.toContain("6");
});

test.each([
  ["is not edited", plain],
  ["has an error", newer.replace("storage", "stowage")],
])("nothing is upgraded if the cluster file %s", async (_, text) => {
  const server = copied.copy();
  server.edit(text);
  await server.fail("sh upgrade.sh upgrade");
  expect(rowsOf(server)).not.toContain("6");
});

test.each([
  [
    "a rollback without the copy",
    ({ docker }) => {
      docker.run(["rm", docker.named("a-2.5.27-keeper").Id], {});
      docker.run(["volume", "rm", "a-2.5.27"], {});
    },
    "rollback",
  ],
  [
    "a rollback with a short copy",
    ({ docker }) => docker.write("a-2.5.27", "complete/etcd/rows", ""),
    "rollback",
  ],
  ["the start of the old version", (server) => server.compose("down"), "cancel"],
  ["the last step while Milvus is down", (server) => server.compose("stop"), "delete-copy"],
])("%s is refused after the upgrade", async (_, setUp, step) => {
  const server = upgraded.copy();
  setUp(server);
  expect(await failStep(server, step)).toMatchSnapshot();
  expect(rowsOf(server)).toBe("56");
});

test("nobody can start a half-restored cluster, and another checkout finishes the rollback", async () => {
  const server = upgraded.copy();
  await server.runWith(prepareStep(server, "rollback"), whileCopying, "killed");
  expect(() => server.up()).toThrow();
  expect(await failStep(server, "delete-copy")).toMatchSnapshot();

  const withApply = server.copy();
  await withApply.succeed("milvusc apply --rollback");
  expect(withApply.host.files()).toEqual(fresh.host.files());

  server.checkOut(upgraded.host.files());
  await failStep(server, "copy");
  await runSteps(server, "rollback");
  expect(rowsOf(server)).toBe("55");
});

test("a colleague can roll back an upgrade that their checkout doesn't contain", async () => {
  const server = fresh.copy();
  await server.succeed("milvusc apply");
  await runSteps(server, "copy", "upgrade");
  server.computer = "desktop";
  server.checkOut(fresh.host.files());
  await server.succeed("milvusc apply --rollback");
  expect(rowsOf(server)).toBe("55");
});

test("an upgrade and a move keep each other out", async () => {
  const server = copied.copy();
  server.edit(inFolder);
  await server.milvusc("build --script move.sh");
  expect(messagesOf(await server.fail("sh move.sh"))).toMatchSnapshot();

  server.edit(plain);
  await runSteps(server, "cancel");
  server.edit(inFolder);
  await server.runWith("sh move.sh", whileCopying, "killed");
  server.edit(plain);
  expect(await failStep(server, "rollback")).toMatchSnapshot();

  server.edit(inFolder);
  await server.succeed("sh move.sh");
  server.docker.write("a-2.5.27", "state", "changed\n");
  server.edit(plain);
  await failStep(server, "rollback");
  expect(server.docker.read("/new")).toBe("555");
});

test("the copy and the rollback wait for the user's copy of an external store", async () => {
  const server = await beforeUpgrade(program('external etcd "etcd.infra:2379"'));
  expect((await server.run("sh upgrade.sh copy")).exit).toBe(1);
  for (const step of ["copy", "rollback"]) {
    const { exit, said } = await server.run(`sh upgrade.sh ${step}`, "");
    expect([exit, linesWith(said, "press Enter")]).toMatchSnapshot();
  }
});

test("an upgrade that 0.7 began keeps its copy, and is rolled back", async () => {
  const server = upgraded.copy();
  for (const name of ["state", "listings", "fingerprint", "files.tar"])
    rmSync(server.docker.pathOf("a-2.5.27", name));
  await failStep(server, "copy");

  // Only this line shows that its rollback has begun.
  const main = "deploy/compose.yaml";
  server.host.writeFile(main, `${server.file(main)}The way back is unfinished. Run it again.\n`);
  expect(await failStep(server, "upgrade")).toContain("a rollback is unfinished");
  await runSteps(server, "rollback");
  expect(rowsOf(server)).toBe("55");
});

test("`apply` counts the steps of an upgrade once", async () => {
  const server = fresh.copy();
  server.edit(newer);
  const said = await server.succeed("milvusc apply --upgrade copy");
  expect([...new Set(said.match(/(?<=Step )\d of \d/g))]).toEqual(
    [1, 2, 3, 4, 5, 6].map((step) => `${step} of 6`),
  );
});

describe.each([
  ["a saved script", "sh upgrade.sh rollback"],
  ["apply", "milvusc apply --rollback"],
])("%s", (_, rollback) => {
  test("a copy serves one rollback", async () => {
    const server = upgraded.copy();
    server.edit(plain);
    await server.succeed(rollback, rollback);
    expect(rowsOf(server)).toBe("55");

    await upgradeByHand(server);
    expect(messagesOf(await server.fail(rollback))).toMatchSnapshot();
    expect([rowsOf(server), server.isRunning]).toEqual(["556", true]);
  });

  test("the copy of a cancelled upgrade serves none", async () => {
    const server = copied.copy();
    await runSteps(server, "cancel");
    expect((await server.run(rollback)).said).toContain("copy is out of date");
    expect(rowsOf(server)).toBe("55");
  });
});

test("a ready copy keeps a move out, and a rollback uses up later copies only", async () => {
  const server = fresh.copy();
  const volumes = ["a-2.5.9", "a-2.5.100"];
  for (const volume of volumes) {
    server.docker.write(volume, "complete/etcd/rows", "");
    server.docker.write(volume, "state", "changed\n");
  }
  server.edit(inFolder);
  await server.milvusc("build --script move.sh");
  expect(await server.fail("sh move.sh")).toContain("impossible to restore");

  server.edit(plain);
  expect(await runSteps(server, "copy", "rollback")).toMatch(/written since .* will be lost/);
  expect(volumes.map((volume) => server.docker.read(volume, "state"))).toEqual([
    "changed\n",
    "restored\n",
  ]);
});

test("nothing is erased next to a writer that has started after the first check", async () => {
  const server = upgraded.copy();
  const addWriter = () => server.docker.addOther("writer", {}, "a_etcd");
  const { said } = await server.runWith(prepareStep(server, "rollback"), /3 of 4/, addWriter);
  expect([rowsOf(server), linesWith(said, "a_etcd")]).toMatchSnapshot();
});

test("a rollback restores a folder that is inside another", async () => {
  const block = 'data etcd "/data/etcd"; data standalone "/data"';
  const server = await beforeUpgrade(
    program('allow shared-data "a test"', block).replace(/allow.*"a test"/, ""),
  );
  await runSteps(server, "copy", "upgrade", "rollback");
  expect(["/data", "/data/etcd"].map((folder) => server.docker.read(folder))).toEqual(["55", "55"]);
});

test("streaming nodes start first in the upgrade to 2.6", async () => {
  const server = await beforeUpgrade(
    'cluster a distributed < milvus 2.5.27; storage kafka; mixcoord; target compose { out "deploy" } >',
  );
  server.docker.write("a_etcd", "rows", "5");
  await runSteps(server, "copy", "upgrade");
  const starts = server.calls.filter((call) => call.startsWith("docker compose up -d"));
  expect(starts).toEqual(["docker compose up -d streamingnode", "docker compose up -d --wait"]);
});

test("a copy is deleted only while a query node runs", async () => {
  const server = await beforeUpgrade(plain);
  server.edit(
    'cluster a distributed < milvus 2.6.27; storage woodpecker; target compose { out "deploy" } >',
  );
  server.compose("down");
  server.checkOut({ "cluster.mvs": server.file("cluster.mvs") });
  await server.milvusc("build");
  server.up();
  server.docker.write("a-2.5.27", "complete/etcd/rows", "");

  const exits = [];
  for (const state of ["exited", "running"]) {
    server.docker.named("a-querynode-1").State.Status = state;
    exits.push((await server.run("milvusc apply --delete-copy")).exit);
  }
  expect(exits, server.log).toEqual([1, 0]);
});

describe("an unfinished upgrade", () => {
  const upgrade = "milvusc apply --upgrade copy";

  async function interrupt(pattern, fault) {
    const server = fresh.copy();
    server.edit(newer);
    await server.runWith(upgrade, pattern, fault);
    return server;
  }

  test.each([
    ["its Milvus serves", (server) => server.up()],
    ["its containers are gone", (server) => [server.up(), server.compose("down")]],
  ])("lends its copy to no other upgrade, if %s", async (_, byHand) => {
    const server = await interrupt(atStart, "killed");
    byHand(server);
    server.edit(program("", "", { version: "2.6.28" }));
    expect(await server.fail(upgrade)).toContain("set `milvus 2.6.27` and run this command again");

    server.edit(newer);
    const said = await server.succeed(upgrade);
    expect(said).toContain("No new copy will be made");
    expect(said).not.toContain("copy its data");

    const rows = rowsOf(server);
    server.edit(program("", "", { version: "2.6.28" }));
    await server.succeed(upgrade);
    expect(server.docker.read("a-2.6.27", "complete/etcd/rows")).toBe(rows);
  });

  test.each([
    ["refused", []],
    ["killed", ["milvusc apply --rollback"]],
  ])("frees the space of a copy that was %s halfway", async (fault, next) => {
    const server = await interrupt(/^docker run .*TO=\/partial\/minio/s, fault);
    server.edit(plain);
    await server.succeed(...next);
    expect(readdirSync(server.docker.pathOf("a-2.5.27"))).toEqual([]);
  });

  test("`status` names a rollback, and doesn't call the erased data kept", async () => {
    const server = upgraded.copy();
    server.edit(plain);
    await server.runWith("milvusc apply --rollback", whileCopying, "killed");

    expect(JSON.parse((await server.status(["--format", "json"])).output)).toMatchObject({
      data: { state: "unknown" },
      operation: {
        name: "rollback of the upgrade from 2.5.27",
        finish: "milvusc apply --rollback",
      },
    });
    expect((await server.status()).output).toMatch(
      /run `milvusc apply --rollback` to finish it\.\n$/,
    );
  });
});
