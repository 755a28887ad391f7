/** The data check against a real etcd and a real MinIO, through the states that stores can be in. */
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { describe, expect } from "vitest";
import { isSample, sampleOf } from "../generator/runs.ts";
import { etcd, minio, options, test, until, withStores, wrapped } from "./data-check/cluster.ts";
import { block, keysOfChannel, logKeys, logObjects } from "./data-check/woodpecker.ts";
import {
  collectionKeys,
  freePort,
  login,
  segmentKeys,
  segmentObjects,
  startEtcd,
  startMinio,
  usedKeys,
} from "./stores.ts";
import { run } from "./support.ts";

/** Marks tell the time in seconds. */
const nextSecond = () => new Promise((resolve) => setTimeout(resolve, 1000));
const unmarked = ({ keys, objects }) => ({
  keys: keys.filter((key) => !key.startsWith("milvusc/")),
  objects: Object.fromEntries(Object.entries(objects).filter(([name]) => !name.endsWith("mark"))),
});

/** What is restored over stores that have been started twice, from the first start and from another cluster. */
const states = [
  ["nothing", () => ({}), /^starts$/],
  ["both from one earlier copy", ({ old }) => old, /^starts .* older than the last ones/],
  ["a bucket without its mark", ({ now }) => ({ objects: unmarked(now).objects }), /^starts$/],
  ["both without marks", ({ now }) => unmarked(now), /^starts$/],
  [
    "an etcd whose collections were all dropped",
    ({ now }) => ({ keys: now.keys.filter((key) => !/\/4[12]\b/.test(key)) }),
    /^starts$/,
  ],
  [
    "an etcd that has only its marks left",
    ({ now }) => ({ keys: now.keys.filter((key) => !key.startsWith("meta/")) }),
    /not started: etcd is empty/,
  ],
  [
    "an empty etcd, and a mark of zero bytes",
    ({ now }) => ({ keys: [], objects: { ...now.objects, "files/milvusc-mark": "" } }),
    /not started: .* has segments that etcd does not know/,
  ],
  [
    "a damaged mark",
    ({ now }) => ({ objects: { ...now.objects, "files/milvusc-mark": "2026-12-0" } }),
    /^starts$/,
  ],
  ["an empty etcd", () => ({ keys: [] }), /not started: etcd is empty .* was in use on 2/],
  ["the etcd of an empty Milvus", () => ({ keys: usedKeys }), /not started: etcd is empty/],
  [
    "an older etcd",
    ({ old }) => ({ keys: old.keys }),
    /not started: etcd is a copy from 2.*, older/,
  ],
  [
    "an etcd from before the first mark",
    ({ old }) => ({ keys: unmarked(old).keys }),
    /not started: etcd is of another cluster .* or a copy from before 2/,
  ],
  [
    "a foreign etcd",
    ({ foreign }) => ({ keys: foreign.keys }),
    /not started: etcd is of another cluster/,
  ],
  [
    "a foreign etcd, and no mark",
    ({ foreign, now }) => ({ keys: foreign.keys, objects: unmarked(now).objects }),
    /not started: .* has segments that etcd does not know/,
  ],
  ["an empty bucket", () => ({ objects: {} }), /not started: etcd has collections, but the bucket/],
  [
    "an older bucket",
    ({ old }) => ({ objects: old.objects }),
    /not started: the bucket .* is a copy from 2/,
  ],
  [
    "a foreign bucket",
    ({ foreign }) => ({ objects: foreign.objects }),
    /not started: etcd is of another/,
  ],
];

function storeStates() {
  describe.for([
    ["compose", "2.6.27"],
    ["k8s", "2.4.24"],
  ])("%s, Milvus %s", async ([target, version]) => {
    test.for(await sampleOf(states, target === "compose" ? 1 : 4))(
      "%s",
      async ([, restored, expected], { cluster, other, expect }) => {
        Object.assign(cluster, { target, program: `standalone < milvus ${version} >` });
        cluster.write("var/lib/milvus/rdb_data/CURRENT", "");
        const old = await cluster.used(41);
        const foreign = await other.used(77);
        await nextSecond();
        const now = await cluster.used(42);
        await cluster.restore(restored({ old, now, foreign }));
        const before = await cluster.copy();
        const said = await cluster.up();
        // Kubernetes has no record of the last start.
        const isStart = expected.source.startsWith("^starts");
        expect(said).toMatch(isStart && target === "k8s" ? /^starts$/ : expected);
        if (isStart) return;
        expect(said).toMatch(
          /No data was changed\..*bring back the right store.*restore a backup.*To take the stores.*To start empty/s,
        );
        expect(await cluster.copy()).toEqual(before);
        await cluster.restore(now);
        expect(await cluster.up()).toBe("starts");
      },
    );
  });

  test("a first start leaves no mark and no record, however far it came", async ({
    cluster,
    expect,
  }) => {
    expect(await cluster.up()).toBe("starts");
    await minio.create(cluster.name);
    await minio.add(cluster.name, { "files/wp/1/0/0.blk": "log" });
    await etcd.add(cluster.name, ["woodpecker/logs/by-dev-rootcoord-dml_0"]);
    expect(await cluster.up()).toBe("starts");
    await etcd.add(cluster.name, usedKeys);
    expect(await cluster.up()).toBe("starts");
    expect((await cluster.copy()).keys.join()).not.toContain("milvusc");
    expect(await cluster.up({ program: "standalone < storage etcd(3), kafka >" })).toBe("starts");
  });

  test("an adoption under wrong names is refused, and not remembered", async ({
    cluster,
    expect,
  }) => {
    await cluster.fill();
    expect(await cluster.up({ ETCD_ROOT_PATH: "cluster" })).toContain("etcd does not know");
    expect(await cluster.up({ MINIO_BUCKET_NAME: "absent" })).toContain("empty or missing");
    expect(await cluster.up({ MINIO_ROOT_PATH: "file" })).toContain("empty or missing");
    expect(await cluster.up()).toBe("starts");
  });

  test.for([
    [100, "starts"],
    [129, "starts"],
    [77, "etcd does not know"],
  ])(
    "without marks, 30 collections in the bucket and %s in etcd",
    async ([id, expected], { cluster, expect }) => {
      await minio.create(cluster.name);
      for (let one = 100; one < 130; one++) await minio.add(cluster.name, segmentObjects(one));
      await etcd.add(cluster.name, segmentKeys(id));
      expect(await cluster.up()).toContain(expected);
    },
  );

  test("collections without segments need their bucket", async ({ cluster, expect }) => {
    await etcd.add(cluster.name, collectionKeys(41));
    expect(await cluster.up()).toContain("empty or missing");
    await minio.create(cluster.name);
    expect(await cluster.up()).toBe("starts");
  });

  test("an empty RocksMQ is refused beside collections", async ({ cluster, expect }) => {
    cluster.program = "standalone < milvus 2.6.27; storage rocksmq >";
    expect(await cluster.up()).toBe("starts");
    await cluster.fill();
    expect(await cluster.up()).toContain("the queue in /var/lib/milvus/rdb_data");
    cluster.write("var/lib/milvus/rdb_data/CURRENT", "");
    expect(await cluster.up()).toBe("starts");
  });

  test("stores inside Milvus are compared by their files", async ({ cluster, expect }) => {
    cluster.program = "standalone < milvus 2.6.27; storage embedded-etcd, local >";
    const [db, mark] = ["var/lib/milvus/etcd/member/snap/db", "var/lib/milvus/data/milvusc-mark"];
    // The script asks this address while the embedded etcd runs.
    const up = async () => {
      const { script, variables } = cluster.container();
      const endpoints = "localhost:2479 localhost:2379";
      expect(script).toContain(endpoints);
      const own = script.replace(endpoints, `127.0.0.1:${await freePort()}`);
      return (await cluster.run({ script: own, variables })).replace(/ data check: passed.*/, "");
    };
    expect(await up()).toBe("starts");
    cluster.write("var/lib/milvus/data/files/insert_log/41/1/2/0/3", "rows");
    cluster.write(db, `\0${cluster.name}/${collectionKeys(77)}\0`);
    expect(await up()).toContain("etcd does not know");
    cluster.write(db, `\0${cluster.name}/${collectionKeys(41)}\0`);
    expect(await up()).toBe("starts");
    const old = readFileSync(cluster.at(mark));
    expect(await up()).toBe("starts");
    cluster.write(mark, old);
    expect(await up()).toMatch(/not started: the folder .* is a copy/);
    rmSync(cluster.at("var/lib/milvus/etcd"), { recursive: true });
    expect(await up()).toContain("etcd is empty");
    rmSync(cluster.at("var/lib/milvus/data"), { recursive: true });
    expect(await up()).toContain("has held collections");
  });
}

function woodpecker() {
  const withLog = async (cluster, objects, keys = logKeys({ entry: 7 })) => {
    await cluster.fill();
    await minio.add(cluster.name, objects);
    await etcd.put(cluster.name, keys);
    return cluster.up();
  };
  const folder = "files/wp/200/3";
  const first = { [`${folder}/0.blk`]: block(0, 4) };

  test.for([
    ["a first block that has the checkpoint", { [`${folder}/0.blk`]: block(0, 7) }, "starts"],
    [
      "a tenth block",
      { ...first, [`${folder}/9.blk`]: block(9, 6), [`${folder}/10.blk`]: block(10, 7) },
      "starts",
    ],
    [
      "a closed segment",
      { [`${folder}/m_0.blk`]: "merged", [`${folder}/footer.blk`]: "footer" },
      "starts",
    ],
    ["blocks of an unknown form", { [`${folder}/0.blk`]: "x".repeat(99) }, "starts"],
    ["a block that locks out a writer", { ...first, [`${folder}/1.blk`]: "F" }, "lacks"],
    ["only an earlier segment", { "files/wp/200/2/0.blk": block(0, 99) }, "lacks"],
    ["only the log of another channel", { "files/wp/72/3/0.blk": block(0, 99) }, "lacks"],
  ])("%s", async ([, objects, expected], { cluster, expect }) => {
    expect(await withLog(cluster, objects)).toMatch(
      expected === "starts" ? /^starts$/ : /not started: .* lacks Woodpecker's log/,
    );
  });

  /** The keys that a collection adds to a channel. */
  const shardKeys = (channel, id) =>
    [`vchannel/v${id}`, `vchannel/v${id}/schema/0`, `segment-assign/${id}`].map(
      (key) => `${keysOfChannel(channel)}/${key}`,
    );

  test.for([1, 10, 2])(
    "channel %s is compared among the keys of collections",
    async (behind, { cluster, expect }) => {
      const keys = [1, 10, 2].map((channel) =>
        logKeys({ channel, entry: channel === behind ? 99 : 7 }),
      );
      // Channel 0 has no checkpoint.
      await etcd.add(
        cluster.name,
        [0, 1, 10, 2].flatMap((channel) => shardKeys(channel, 41)),
      );
      expect(await withLog(cluster, logObjects({ last: 9 }), Object.assign(...keys))).toMatch(
        /not started: .* lacks Woodpecker's log/,
      );
    },
  );

  test("a start reads the same keys with more collections", async ({ cluster, expect }) => {
    await withLog(cluster, logObjects({ last: 9 }));
    const answers = cluster.at("answers");
    const path = wrapped(cluster, ["curl"], `$real "$@" | tee -a ${answers}; echo >>${answers}`);
    const keysRead = async (collections) => {
      const ids = Array.from({ length: collections }, (_, at) => 100 + at);
      await etcd.add(
        cluster.name,
        ids.flatMap((id) => [...segmentKeys(id), ...shardKeys(0, id)]),
      );
      writeFileSync(answers, "");
      expect(await cluster.up(path)).toBe("starts");
      const keys = [...readFileSync(answers, "utf8").matchAll(/"key":"(.*?)"/g)];
      return keys.map(([, key]) => atob(key)).filter((key) => !key.includes("/marks/"));
    };
    const few = await keysRead(1);
    expect(few).toContain(`${cluster.name}/${keysOfChannel(0)}/consume-checkpoint`);
    expect(await keysRead(20)).toEqual(few);
  });

  test("a checkpoint of another queue is not compared", async ({ cluster, expect }) => {
    expect(await withLog(cluster, first, logKeys({ entry: 7, queue: 2 }))).toBe("starts");
  });

  test("keys outside the root path count for this cluster's channels only", async ({
    cluster,
    expect,
    onTestFinished,
  }) => {
    const own = await startEtcd(await freePort());
    onTestFinished(own.stop);
    cluster.variables.ETCD_ENDPOINTS = own.address;
    await own.add("woodpecker", ["logs/tenant-rootcoord-dml_0"]);
    expect(await cluster.up()).toBe("starts");
    await minio.create(cluster.name);
    await minio.add(cluster.name, first);
    expect(await cluster.up()).toMatch(/etcd is empty .* has a log of Woodpecker/);
    expect(await cluster.up({ MSG_CHANNEL_CHAN_NAME_PREFIX_CLUSTER: "tenant" })).toBe("starts");
    expect(await cluster.up({ "common.chanNamePrefix.cluster": "tenant" })).toBe("starts");
  });

  test.for([
    [
      "compose",
      9,
      /copy all of them first\. Milvus will DELETE what was written after 20.*ACCEPT=1.*Writes then hang/s,
    ],
    ["k8s", 9, /copy all of them first\. Milvus will DELETE what was written after 20.*-afresh/s],
    // Woodpecker has deleted the part of the log that this etcd needs.
    ["compose", 6, /writes would hang\.\n.*To start empty/],
  ])(
    "an older etcd on %s, with a log up to entry %s",
    async ([target, last, expected], { cluster, expect }) => {
      cluster.target = target;
      await withLog(cluster, logObjects({ last: 9 }));
      const [copied] = /^[^_]+/.exec((await minio.read(cluster.name))["files/milvusc-mark"]);
      const marks = await etcd.values(`${cluster.name}/milvusc`);
      await nextSecond();
      expect(await cluster.up()).toBe("starts");
      await etcd.clear(`${cluster.name}/milvusc`);
      for (const [key, status] of Object.entries(marks))
        await etcd.call("kv/put", { key: btoa(key), value: btoa(status) });
      await minio.add(cluster.name, logObjects({ last }));
      const said = await cluster.up();
      expect(said).toContain(`not started: etcd is a copy from ${copied}`);
      expect(said).toMatch(expected);
      expect(said.includes(`written after ${copied}`)).toBe(last === 9);
    },
  );

  test("the printed names start empty, but only all together", async ({ cluster, expect }) => {
    await withLog(cluster, logObjects({ last: 9 }));
    await cluster.restore({ keys: [] });
    const before = await cluster.copy();
    const said = await cluster.up();
    expect(said).not.toContain("ACCEPT");
    const [config] = /config \{.*\}/.exec(said);
    const [, forgotten] = /rm -f \/data\/is (\S+)'/.exec(said);
    for (const path of ["data-check/is", forgotten]) rmSync(cluster.at(path));
    const up = (text) =>
      cluster.up({ program: `standalone < milvus 2.6.27; ${text} >`, ETCD_ROOT_PATH: undefined });
    expect(await up(config.replace(/minio\S+ \S+/, ""))).toContain("not started");
    expect(await up(config)).toBe("starts");
    expect(await cluster.copy()).toEqual(before);
  });
}

function record() {
  const accepted = expect.stringMatching(/^starts .*taken as they are; not checked/);
  const rocksmq = "standalone < milvus 2.6.27; storage rocksmq >";

  test("a project that has held data does not start empty", async ({ cluster, expect }) => {
    await cluster.used();
    await cluster.restore({ keys: usedKeys, objects: {} });
    expect(await cluster.up()).toMatch(/has held collections.*down -v/s);
  });

  test("nor if its bucket cannot be asked", async ({ cluster, expect }) => {
    cluster.program = 'standalone < milvus 2.6.27; external s3 "127.0.0.1:9" { bucket abc } >';
    await cluster.fill();
    expect(await cluster.up()).toMatch(/^starts .*not checked: the object store/);
    await cluster.restore({ keys: [] });
    expect(await cluster.up()).toContain("has held collections");
  });

  test("unless no store has a disk", async ({ cluster, expect }) => {
    cluster.program = "standalone < milvus 2.6.27; storage etcd { disk off }, minio { disk off } >";
    await cluster.used();
    await cluster.restore({ keys: [], objects: {} });
    expect(await cluster.up()).toBe("starts");
  });

  test("a record without a mark lets a cluster start whose collections were dropped", async ({
    cluster,
    expect,
  }) => {
    cluster.write(
      "data-check/held",
      "etcd(1)/by-dev minio(1)/a-bucket/files woodpecker/by-dev in etcd, minio\n",
    );
    await etcd.add(cluster.name, usedKeys);
    expect(await cluster.up()).toBe("starts");
  });

  test("the record is kept and compared also if the object store refuses the login", async ({
    cluster,
    expect,
  }) => {
    await cluster.fill();
    cluster.variables.MINIO_SECRET_ACCESS_KEY = "wrong";
    expect(await cluster.up()).toMatch(/^starts .*not checked/);
    await cluster.restore({ keys: [] });
    expect(await cluster.up()).toContain("has held collections");
  });

  test.for(["0", "false", "no"])("ACCEPT=%s only looks", async (ACCEPT, { cluster, expect }) => {
    await cluster.used();
    await cluster.restore({ keys: [] });
    expect(await cluster.byHand({ ACCEPT })).toContain("not started");
    expect(await cluster.up()).toContain("not started");
  });

  test("every role refuses another queue, until the record is forgotten", async ({
    cluster,
    expect,
  }) => {
    await cluster.used();
    const program = "distributed < milvus 2.6.27; storage kafka >";
    for (const role of ["mixcoord", "proxy", "datanode"])
      expect(await cluster.up({ program, role })).toMatch(
        /data is in ".*woodpecker.*rm -f \/data\/is.*restore a backup.*To start empty/s,
      );
    rmSync(cluster.at("data-check/is"));
    expect(await cluster.up({ program, role: "mixcoord" })).toBe("starts");
    expect(await cluster.up()).toMatch(/data is in ".*kafka/);
  });

  test.for([
    ["0.2", { is: "etcd(1)/$R minio(1)/a-bucket/files woodpecker\n" }],
    [
      "0.3",
      {
        is: "etcd(1)/$R minio(1)/a-bucket/files woodpecker\n",
        values: "etcd(1)/by-dev minio(1)/a-bucket/files woodpecker/by-dev\n",
        held: "etcd(1)/by-dev minio(1)/a-bucket/files woodpecker/by-dev in etcd, minio\n",
      },
    ],
  ])("the record of %s protects", async ([, files], { cluster, expect }) => {
    for (const [name, text] of Object.entries(files)) cluster.write(`data-check/${name}`, text);
    if (files.held) expect(await cluster.up()).toContain("has held collections");
    await cluster.fill();
    expect(await cluster.up({ program: rocksmq })).toContain("the data is in");
    expect(await cluster.up()).toBe("starts");
  });

  test.for([
    ["etcd", { keys: [] }],
    ["the objects", { objects: {} }],
    ["both stores", { keys: [], objects: {} }],
  ])("ACCEPT=1 starts afresh without %s, once", async ([, lost], { cluster, expect }) => {
    await cluster.used();
    await cluster.restore(lost);
    expect(await cluster.byHand()).toContain("  docker compose run --rm -e ACCEPT=1 data-check\n");
    expect(await cluster.byHand({ ACCEPT: "1" })).toMatch(/^starts .*the next start/);
    expect([await cluster.up(), await cluster.up()]).toEqual([accepted, "starts"]);
    await cluster.used(42);
    await cluster.restore(lost);
    expect(await cluster.up()).toContain("not started");
  });

  test("ACCEPT=1 counts neither for other stores, nor later, nor for a running Milvus", async ({
    cluster,
    expect,
  }) => {
    await cluster.used();
    const running = await cluster.keepRunning();
    await cluster.byHand({ ACCEPT: "1" });
    await cluster.restore({ keys: [] });
    expect(await running.ended).toBe("SIGKILL");
    expect(await cluster.up({ program: rocksmq })).toContain("not started");
    utimesSync(cluster.at("data-check/afresh"), 0, 0);
    expect(await cluster.up()).toContain("not started");
  });

  test("by hand, and in other roles, the check writes nothing", async ({ cluster, expect }) => {
    await cluster.fill();
    const before = await cluster.copy();
    expect(await cluster.byHand()).toMatch(
      /^starts data check: passed: the stores belong together/,
    );
    expect(await cluster.up({ program: "distributed < milvus 2.6.27 >", role: "datanode" })).toBe(
      "starts",
    );
    expect([await cluster.copy(), existsSync(cluster.at("data-check/is"))]).toEqual([
      before,
      false,
    ]);
    expect(await cluster.byHand({ ETCD_ENDPOINTS: `127.0.0.1:${await freePort()}` })).toMatch(
      /^starts .*not checked/,
    );
  });

  test("Kubernetes takes the printed consent once, and that of 0.3", async ({
    cluster,
    expect,
  }) => {
    cluster.target = "k8s";
    const consenting = (newest) => cluster.up({ values: { "data-check-afresh": newest } });
    await cluster.fill(41);
    await cluster.restore({ keys: [] });
    expect(await consenting("40")).toContain("newest=41 ");
    expect(await consenting("41")).toEqual(accepted);
    await cluster.restore({ keys: [] });
    const [, newest] = /newest=(\S+) .* kubectl -n a apply/.exec(await consenting("41"));
    expect(readFileSync(cluster.at("dev/termination-log"), "utf8")).toContain("etcd is empty");
    expect([await consenting(newest), await cluster.up()]).toEqual([accepted, "starts"]);
    await cluster.restore({ keys: [] });
    expect(await consenting(newest)).toContain("not started");
    expect(await cluster.up({ values: { "data-check": "etcd(3)/x" } })).toContain(
      'data is in "etcd(3)/x"',
    );
  });
}

function settings() {
  const externalBucket =
    'external s3 "127.0.0.1:9000" { bucket abc; tls off; credentials secret s }';
  const unset = { ETCD_ROOT_PATH: undefined, MINIO_BUCKET_NAME: undefined };

  test.for([
    [
      "user.yaml",
      (name) => `etcd:\n  rootPath: "${name}" # ours\r\nminio:\n  bucketName: ${name}\n`,
    ],
    ["user.yaml", (name) => `etcd.rootPath: ${name}\nminio: {bucketName: '${name}', port: 9000}\n`],
    [
      "default.yaml",
      (name) =>
        `etcd: &e\n    ssl:\n      rootPath: no\n    rootPath: &r ${name}\n"minio":\n bucketName: ${name}`,
    ],
    [
      "milvus.yaml",
      (name) =>
        `etcd:\n  rootPath: ${name}\n# a\ntikv:\n  rootPath: b\nminio:\n  bucketName: ${name}\n`,
    ],
    [
      "user.yaml",
      (name) => `\uFEFFetcd:\t# a\\b\n  rootPath:\t${name}\t# c\nminio.bucketName: ${name}`,
    ],
    [
      "user.yaml",
      (name) =>
        `etcd:\n  rootPath: # a\n    ${name}\nminio:\n  bucketName:\n    # b\n    "${name}" # "c"`,
    ],
  ])("names in a mounted %s", async ([file, text], { cluster, expect }) => {
    cluster.write(`milvus/configs/${file}`, text(cluster.name));
    Object.assign(cluster.variables, unset);
    expect((await cluster.used()).objects).toHaveProperty(["files/milvusc-mark"]);
  });

  test.for([
    "etcd:\n  rootPath: *name",
    "minio:\n  <<: *shared",
    "etcd:\n  rootPath: >-\n    a",
    '{"etcd": {"rootPath": "a"}}',
  ])("a name that cannot be read is not guessed: %j", async (text, { cluster, expect }) => {
    await cluster.used();
    cluster.write("milvus/configs/user.yaml", text);
    expect(await cluster.up(unset)).toMatch(
      /^starts data check: not checked: the check cannot read/,
    );
  });

  test.for([
    ["", "milvusc-mark"],
    ["  # the root of the bucket", "milvusc-mark"],
    [" ~", "milvusc-mark"],
    [" null # none", "milvusc-mark"],
    [' "" # none', "milvusc-mark"],
    [' "null"', "null/milvusc-mark"],
    [" a#b # c", "a#b/milvusc-mark"],
    [" 'a #b' # c", "a #b/milvusc-mark"],
  ])("minio.rootPath:%s", async ([value, mark], { cluster, expect }) => {
    // With this setting, the script is made for any prefix. Its variable is removed, so that the file decides.
    cluster.program = "standalone < milvus 2.6.27; config { minio.rootPath env R } >";
    cluster.write("milvus/configs/user.yaml", `minio:\n  rootPath:${value}\n  useIAM: false\n`);
    await minio.create(cluster.name);
    await etcd.add(cluster.name, collectionKeys(41));
    const names = Object.keys(cluster.container().variables);
    for (const name of names.filter((one) => /MINIO_ROOT_?PATH$/.test(one)))
      cluster.variables[name] = undefined;
    expect(await cluster.up()).toBe("starts");
    expect(Object.keys(await minio.read(cluster.name))).toEqual([mark]);
  });

  test.for(["us-east-1", "eu-west-1"])(
    "a store in %s verifies the region, which has no value in the image's milvus.yaml",
    async (region, { cluster, expect, onTestFinished }) => {
      const store = await startMinio(await freePort(), region);
      onTestFinished(store.stop);
      await store.create(cluster.name);
      await store.add(cluster.name, segmentObjects(41));
      cluster.write(
        "milvus/configs/milvus.yaml",
        "minio:\n  rootPath: files # a\n  iamEndpoint: \n  region:  # the location\n  useVirtualHost: false # b\n",
      );
      cluster.variables.MINIO_ADDRESS = store.address;
      // The script signs for itself where the image's curl cannot.
      for (const version of ["2.6.27", "2.4.24"]) {
        cluster.program = `standalone < milvus ${version}; storage kafka; ${externalBucket} >`;
        await etcd.clear(cluster.name);
        expect(await cluster.up()).toMatch(/not started: .*(?:etcd does not know|etcd is empty)/);
        await etcd.add(cluster.name, segmentKeys(41));
        await store.add(cluster.name, { "files/milvusc-mark": "" });
        expect(await cluster.up()).toBe("starts");
        expect((await store.read(cluster.name))["files/milvusc-mark"]).toMatch(/^20/);
      }
    },
  );

  test.for([
    ["msgChannel.chanNamePrefix.rootCoordDml dml", "by-dev-dml_0"],
    ["common.chanNamePrefix.rootCoordDml dml; common.chanNamePrefix.cluster a", "a-dml_3"],
    ['common.preCreatedTopic.enabled true; common.preCreatedTopic.names "one,two"', "two"],
  ])("the channels of %s", async ([settings, channel], { cluster, expect }) => {
    cluster.program = `standalone < milvus 2.6.27; storage local, woodpecker; config { ${settings} } >`;
    cluster.write("var/lib/milvus/data/wp/200/3/data.log", "log");
    await etcd.add(cluster.name, [...usedKeys, "woodpecker/logs/by-dev-rootcoord-dml_0"]);
    expect(await cluster.up()).toContain("a log of Woodpecker that etcd does not know");
    await etcd.add(cluster.name, [`woodpecker/logs/${channel}`]);
    expect(await cluster.up()).toBe("starts");
  });

  test("the folder of local objects in a mounted file", async ({ cluster, expect }) => {
    cluster.program = "standalone < milvus 2.6.27; storage local >";
    cluster.write("milvus/configs/user.yaml", `localStorage:\n  path: ${cluster.at("own")}/\n`);
    cluster.write("own/insert_log/41/1/2/0/3", "rows");
    expect(await cluster.up()).toContain("the folder /own/ has segments that etcd does not know");
  });

  test.for([
    ["2.6.27", { MINIO_USE_VIRTUAL_HOST: "true" }],
    ["2.4.24", { MINIO_CLOUD_PROVIDER: "aliyun" }],
  ])("a bucket in the host's name, Milvus %s", async ([version, setting], { cluster, expect }) => {
    cluster.program = `standalone < milvus ${version}; storage kafka; ${externalBucket} >`;
    // curl takes every name below localhost for this machine. The real curl gets no request in path style.
    const onlyVirtual = `case "$*" in *localhost:*/${cluster.name}/*) printf ' HTTP 403' ;; *) exec $real "$@" ;; esac`;
    const MINIO_ADDRESS = minio.address.replace("127.0.0.1", "localhost");
    Object.assign(
      cluster.variables,
      wrapped(cluster, ["curl"], onlyVirtual),
      { MINIO_ADDRESS },
      setting,
    );
    expect((await cluster.used()).objects).toHaveProperty(["files/milvusc-mark"]);
    await cluster.restore({ keys: [] });
    expect(await cluster.up()).toContain("etcd is empty");
  });

  test("only Milvus gets LD_PRELOAD", async ({ cluster, expect }) => {
    await cluster.fill();
    const said = await cluster.run(cluster.container({ LD_PRELOAD: "/missing.so" }), [
      "printenv",
      "LD_PRELOAD",
    ]);
    // Bash itself and the command in Milvus' place complain.
    expect(said.match(/cannot be preloaded/g)).toHaveLength(2);
    expect(said.split("\n")).toContain("/missing.so");
  });

  test("names in other spellings, and in the program", async ({ cluster, expect }) => {
    cluster.program = `standalone < milvus 2.6.27; config { etcd.rootPath "${cluster.name}"; minio.bucketName absent } >`;
    Object.assign(cluster.variables, unset, { "minio.bucketName": cluster.name });
    expect((await cluster.used()).objects).toHaveProperty(["files/milvusc-mark"]);
  });

  test.for([
    ["/a//b/", "/a/b", "a/b"],
    ...["a b (c)+[d]{2}|*?^", "$HOME`x`", "数据"].map((name) => [name, name, name]),
  ])("the root path and prefix %s", async ([name, root, prefix], { cluster, expect }) => {
    cluster.program =
      "standalone < milvus 2.6.27; config { etcd.rootPath env R; minio.rootPath env R } >";
    await minio.create(cluster.name);
    await minio.add(cluster.name, segmentObjects(41, prefix));
    const options = { values: { R: name }, ETCD_ROOT_PATH: undefined };
    expect(await cluster.up(options)).toContain("etcd does not know");
    await etcd.add(root, segmentKeys(41));
    expect([await cluster.up(options), await cluster.up(options)]).toEqual(["starts", "starts"]);
    expect(await minio.read(cluster.name)).toHaveProperty([`${prefix}/milvusc-mark`]);
  });

  test("Milvus gets its variables unchanged, also those with dots", async ({ cluster, expect }) => {
    const container = cluster.container({ "credential.a.key": "x" });
    const lines = (await cluster.run(container, ["env"])).replace(/^starts .*\n/, "").split("\n");
    const expected = Object.entries(container.variables).map((one) => one.join("="));
    expect(lines.filter((line) => !/^(?:PATH|PWD|SHLVL|_)=/.test(line)).sort()).toEqual(
      expected.sort(),
    );
  });

  test("an etcd with TLS and a login", async ({ cluster, expect, onTestFinished }) => {
    const [key, certificate] = [cluster.at("key"), cluster.at("certificate")];
    const subject = ["-subj", "/O=test", "-addext", "subjectAltName=IP:127.0.0.1"];
    run("openssl", [
      "req",
      "-x509",
      "-newkey",
      "rsa:2048",
      "-nodes",
      "-keyout",
      key,
      "-out",
      certificate,
      ...subject,
    ]);
    const address = `127.0.0.1:${await freePort()}`;
    const own = await startEtcd(await freePort(), [
      `https://${address}`,
      `--cert-file=${certificate}`,
      `--key-file=${key}`,
    ]);
    onTestFinished(own.stop);
    await cluster.fill();
    await own.add(cluster.name, segmentKeys(41));
    await own.call("auth/user/add", { name: "root", password: login.password });
    await own.call("auth/role/add", { name: "root" });
    await own.call("auth/user/grant", { user: "root", role: "root" });
    await own.call("auth/enable", {});
    cluster.program = `standalone < milvus 2.6.27; external etcd "${address}" { tls on { certificate secret c }; credentials secret e } >`;
    const emitted = Object.keys(cluster.container().variables);
    const values = [
      [/CA_?CERT$|TLS_?CERT$/, certificate],
      [/TLS_?KEY$/, key],
      [/AUTH_USER/, "root"],
      [/AUTH_PASSWORD/, login.password],
    ];
    for (const [pattern, value] of values)
      for (const name of emitted.filter((one) => pattern.test(one)))
        cluster.variables[name] = value;
    cluster.variables.ETCD_ENDPOINTS = address;
    expect(await cluster.up()).toBe("starts");
    expect(await minio.read(cluster.name)).toHaveProperty(["files/milvusc-mark"]);
    expect(await cluster.up({ ETCD_AUTH_PASSWORD: "wrong" })).toMatch(
      /^starts .*not checked: etcd answered auth/,
    );
  });
}

function troubles() {
  test("waits for its own stores, tries each endpoint, and ends at a signal", async ({
    cluster,
    expect,
    onTestFinished,
  }) => {
    await cluster.fill();
    const [dead, port] = [await freePort(), await freePort()];
    const container = cluster.container({ ETCD_ENDPOINTS: `127.0.0.1:${dead},127.0.0.1:${port}` });
    const [stopped, patient] = [cluster.start(container), cluster.start(container)];
    await until(() => [stopped, patient].every(({ log }) => log.includes("waiting for etcd")));
    stopped.child.kill("SIGTERM");
    expect(await stopped.ended).toBe("SIGTERM");
    onTestFinished((await startEtcd(port)).stop);
    expect([await patient.ended, patient.log]).toEqual([
      1,
      expect.stringContaining("etcd does not know"),
    ]);
  });

  test("gives up on an external store after 60 seconds", async ({ cluster, expect }) => {
    const address = `127.0.0.1:${await freePort()}`;
    const program = `standalone < milvus 2.6.27; external etcd "${address}" >`;
    // Bash counts its seconds from this value.
    expect(await cluster.up({ program, ETCD_ENDPOINTS: address, SECONDS: "57" })).toMatch(
      /^starts .*not checked: no answer/s,
    );
  });

  test("does not wait for a gateway of etcd that cannot log in", async ({ cluster, expect }) => {
    const program =
      'standalone < milvus 2.6.27; external etcd "e:2379" { tls on { certificate secret c } } >';
    const answer = '{"error":"connection closed","code":14,"message":"connection closed"} HTTP 503';
    const path = wrapped(cluster, ["curl"], `printf '${answer}'`);
    expect(await cluster.up({ program, ...path })).toBe(
      "starts data check: not checked: etcd answered kv/range with HTTP 503",
    );
  });

  test.for([
    [403, "<Error><Code>AccessDenied</Code></Error>"],
    [404, "not found"],
    [200, "<html>a proxy</html>"],
    [0, "a connection that is closed"],
  ])(
    "a strange answer is no empty store: %s %s",
    async ([status, text], { cluster, expect, onTestFinished }) => {
      const server = createServer((_, answer) =>
        status ? answer.writeHead(status).end(text) : answer.destroy(),
      );
      const port = await freePort();
      server.listen(port, "127.0.0.1");
      onTestFinished(() => void server.close());
      const before = await cluster.used();
      for (const name of ["ETCD_ENDPOINTS", "MINIO_ADDRESS"])
        expect(await cluster.up({ [name]: `127.0.0.1:${port}` })).toMatch(
          /^starts data check: not checked/,
        );
      expect(await cluster.copy()).toEqual(before);
    },
  );

  test.for([
    ["kafka", 412, /^starts data check: not checked: members of the object store are away/],
    ["kafka", 200, /not started: .* lacks segments/],
    ["woodpecker", 412, /not started: .* lacks segments/],
  ])(
    "files are denied beside %s, and the store's health is %s",
    async ([queue, status, verdict], { cluster, expect }) => {
      cluster.program = `standalone < milvus 2.6.27; storage ${queue}, minio(4) { sync off; heal off } >`;
      await cluster.used();
      await cluster.restore({ objects: {} });
      const before = await cluster.copy();

      const health = `[[ $* == */minio/health/* ]] || exec $real "$@"; printf ' HTTP ${status}'`;
      expect(await cluster.up(wrapped(cluster, ["curl"], health))).toMatch(verdict);
      expect(await cluster.copy()).toEqual(before);
    },
  );

  test("a refused login starts Milvus, and no password is in a log or a command", async ({
    cluster,
    expect,
  }) => {
    await cluster.fill();
    const path = wrapped(
      cluster,
      ["curl", "sed", "od", "sha256sum"],
      `echo "$*" >>${cluster.at("commands")}; exec $real "$@"`,
    );
    for (const program of ["2.6.27", "2.4.24"].map(
      (one) => `standalone < milvus ${one}; storage kafka >`,
    ))
      expect(await cluster.up({ ...path, program, MINIO_SECRET_ACCESS_KEY: "secret-word" })).toBe(
        "starts data check: not checked: the object store answered with HTTP 403",
      );
    expect(readFileSync(cluster.at("commands"), "utf8")).not.toContain("secret-word");
  });

  test("an HTTP proxy is not used for its own stores", async ({ cluster, expect }) => {
    cluster.variables.http_proxy = `http://127.0.0.1:${await freePort()}`;
    expect((await cluster.used()).objects).toHaveProperty(["files/milvusc-mark"]);
  });

  test.for([
    ["is refused", 'printf " HTTP 507"'],
    ["lacks a quorum", 'printf " HTTP 503"'],
    ["takes too long", "exit 28"],
    ["arrives without an answer", '$real "$@" >/dev/null; exit 28'],
  ])(
    "a mark that %s stops no start, and does not pile up",
    async ([, script], { cluster, expect }) => {
      await cluster.used();
      const path = wrapped(
        cluster,
        ["curl"],
        `case "$*" in *PUT*) ${script} ;; *) exec $real "$@" ;; esac`,
      );
      for (let round = 0; round < 3; round++)
        expect(await cluster.up(path)).toMatch(
          /^starts data check: warning: the mark cannot be written/,
        );
      const marks = Object.values(await etcd.values(`${cluster.name}/milvusc`));
      // The others are former marks, which end after a minute.
      expect(marks.filter((status) => !/^\d+$/.test(status)).sort()).toEqual(["", "new"]);
      expect(await cluster.up()).toBe("starts");
    },
  );

  test("a former mark ends after a minute, unless the bucket shows it", async ({
    cluster,
    expect,
  }) => {
    const old = await cluster.used();
    const key = `milvusc/marks/${old.objects["files/milvusc-mark"]}`;
    await nextSecond();
    const now = await cluster.used();
    const age = () => etcd.put(cluster.name, { [key]: String(Math.floor(Date.now() / 1000) - 61) });
    expect(now.keys).toContain(key);
    await age();
    await cluster.restore({ objects: old.objects });
    const full = wrapped(
      cluster,
      ["curl"],
      'case "$*" in *PUT*) exit 28 ;; *) exec $real "$@" ;; esac',
    );
    expect(await cluster.up(full)).toMatch(/^starts .*warning/);
    expect((await cluster.copy()).keys).toContain(key);
    expect(await cluster.up()).toBe("starts");
    expect((await cluster.copy()).keys).not.toContain(key);
    await cluster.restore({ objects: old.objects });
    expect(await cluster.up()).toMatch(/is a copy from .*mc mirror without --overwrite/s);
  });

  test.for(["first", "later"])(
    "a kill after any request or write of a %s start",
    async (start, { cluster, expect }) => {
      await cluster.fill();
      const fresh = await cluster.copy();
      const steps = cluster.at("steps");
      const path = wrapped(
        cluster,
        ["curl", "mv"],
        `$real "$@"; code=$?; echo >>${steps}; [ "$(wc -l <${steps})" -lt "$STEPS" ] || kill -KILL 0; exit $code`,
      );
      let killed = 0;
      for (let isKilled = true; isKilled; killed += isSample ? 3 : 1) {
        if (start === "first") await cluster.restore(fresh);
        writeFileSync(steps, "");
        isKilled =
          (await cluster.start(cluster.container({ ...path, STEPS: String(killed + 1) })).ended) !==
          0;
        expect(await cluster.up()).toBe("starts");
      }
      expect(killed).toBeGreaterThan(8);
    },
  );
}

function beside() {
  const markOf = async (cluster) => (await minio.read(cluster.name))["files/milvusc-mark"];
  const renewed = async (cluster, change) => {
    const before = await markOf(cluster);
    await change();
    await until(async () => (await markOf(cluster)) !== before);
  };

  test("the first collection gets a mark and a record, and later ones a new mark", async ({
    cluster,
    expect,
  }) => {
    const running = await cluster.keepRunning();
    await minio.create(cluster.name);
    await etcd.add(cluster.name, collectionKeys(41));
    await until(() => existsSync(cluster.at("data-check/held")));
    await renewed(cluster, () => etcd.add(cluster.name, collectionKeys(42)));
    expect(running.log).toBe("data check: passed: the stores are new\nruns\n");
  });

  test("Woodpecker's log gets a mark before any collection, and a new one when it grows", async ({
    cluster,
    expect,
  }) => {
    await cluster.keepRunning();
    await minio.create(cluster.name);
    await etcd.add(cluster.name, usedKeys);
    const grow = async (entry) => {
      await minio.add(cluster.name, logObjects({ last: entry }));
      await etcd.put(cluster.name, logKeys({ entry, channel: 15 }));
    };
    await renewed(cluster, () => grow(3));
    await renewed(cluster, () => grow(300));
    expect(existsSync(cluster.at("data-check/held"))).toBe(false);
  });

  test("a bucket that is emptied under a writer gets a warning, and no new mark", async ({
    cluster,
    expect,
  }) => {
    await cluster.fill();
    await minio.add(cluster.name, logObjects({ last: 9 }));
    await etcd.put(cluster.name, logKeys({ entry: 7 }));
    const running = await cluster.keepRunning();
    const good = await cluster.copy();
    await minio.clear(cluster.name);
    await minio.add(cluster.name, { "files/wp/200/3/2.blk": block(2, 20), ...segmentObjects(41) });
    await until(() => running.log.includes("warning: the stores disagree"));
    expect(await markOf(cluster)).toBeUndefined();
    expect(await cluster.up()).toMatch(
      /not started: .* lacks Woodpecker's log.*writes would hang/s,
    );
    await cluster.restore({ objects: good.objects });
    await until(() => /passed.*\n$/.test(running.log));
    expect(running.child.signalCode).toBeNull();
  });

  test("a first collection between any two requests gets no record without a mark", async ({
    cluster,
    expect,
  }) => {
    await minio.create(cluster.name);
    const steps = cluster.at("steps");
    const key = Buffer.from(`${cluster.name}/${collectionKeys(41)}`).toString("base64");
    const create = `$real -s --noproxy '*' -o /dev/null ${etcd.address}/v3/kv/put -d '{"key":"${key}"}'`;
    const path = wrapped(
      cluster,
      ["curl"],
      `echo >>${steps}; [ "$(wc -l <${steps})" != "$STEP" ] || ${create}; exec $real "$@"`,
    );
    const held = cluster.at("data-check/held");
    let step = 0;
    do {
      await cluster.restore({ keys: [], objects: {} });
      rmSync(held, { force: true });
      writeFileSync(steps, "");
      expect(await cluster.up({ ...path, STEP: String(++step) })).toBe("starts");
      const record = existsSync(held) ? readFileSync(held, "utf8").trim() : undefined;
      expect(record, `before request ${step}`).toBe(await markOf(cluster));
    } while ((await etcd.read(cluster.name)).length > 0);
    expect(step).toBeGreaterThan(5);
  });

  test("two coordinators write the record at once", async ({ cluster, expect }) => {
    await cluster.fill();
    // Neither renames its first file before the other has written its own.
    const arrived = cluster.at("arrived");
    const path = wrapped(
      cluster,
      ["mv"],
      `echo >>${arrived}; until [ "$(wc -l <${arrived})" -ge 2 ]; do sleep 0.1; done; exec $real "$@"`,
    );
    const options = { program: "distributed < mixcoord x2 >", role: "mixcoord", ...path };
    expect(await Promise.all([cluster.up(options), cluster.up(options)])).toEqual([
      "starts",
      "starts",
    ]);
    expect(readdirSync(cluster.at("data-check")).sort()).toEqual(["held", "is", "values"]);
  });

  test("two coordinators renew the mark at once", async ({ cluster, expect }) => {
    await cluster.fill();
    const options = { program: "distributed < milvus 2.6.27; mixcoord x2 >", role: "mixcoord" };
    const both = await Promise.all([cluster.keepRunning(options), cluster.keepRunning(options)]);
    for (let round = 0; round < 6; round++) {
      const before = await markOf(cluster);
      await etcd.add(cluster.name, collectionKeys(100 + round));
      await until(async () => (await markOf(cluster)) !== before);
    }
    expect(both.map(({ log, child }) => [log, child.signalCode])).toEqual(
      Array(2).fill([expect.stringMatching(/^data check: passed.*\nruns\n$/), null]),
    );
  });
}

withStores(() => {
  describe("states of the stores", options, storeStates);
  describe("Woodpecker", options, woodpecker);
  describe("the record", options, record);
  describe("Milvus' settings", options, settings);
  describe("troubles", options, troubles);
  describe("beside Milvus", options, beside);
});
