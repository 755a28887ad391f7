/** Which backups in a folder `keep` deletes, after a cluster has lost its data in some way. */
import { spawnSync } from "node:child_process";
import { chmodSync, cpSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { machine, write } from "./backup-machine.ts";

/** Backups get the names of nights in 2020, so that no test waits for the next second. */
async function nightly(...settings: Parameters<typeof machine>) {
  const one = await machine(...settings);
  let night = 0;
  const nameOf = (number: number) => `shop_202001${10 + number}_020000`;
  const backUp = () => {
    const ended = one.run();
    expect(ended.exit, ended.errors).toBe(0);
    const made = /(?<=^Wrote ).*(?=\.$)/m.exec(ended.output)?.[0] ?? "";
    night += 1;
    renameSync(made, join(one.backups, nameOf(night)));
    return ended;
  };
  const nights = () => one.list().map((name) => Number(name.slice(11, 13)) - 10);
  const stop = () => rmSync(join(one.state, "shop-standalone-1/running"));
  return { ...one, backUp, nights, nameOf, stop };
}

describe("with `keep 2`", () => {
  test("each run prints commands that restore and that remove the earlier history", async () => {
    const one = await nightly(`to "./it's here"; keep 2`);
    const folder = join(one.here, "it's here");
    const name = /shop_\w+/.exec(one.run().output)?.[0];
    one.hold([]);
    const { errors } = one.run();
    expect(errors).toContain("The cluster has no collections.");
    expect(errors).toContain(`restore --replace ${name}\n`);
    const [, removal = ""] = /this frees [\d.]+K: (.*)/.exec(errors) ?? [];
    expect(spawnSync("sh", ["-c", removal]).status).toBe(0);
    expect(one.list()).toHaveLength(1);
    expect(readFileSync(join(folder, one.list()[0], "collections"), "utf8")).toBe("");
    expect(one.run().errors).toBe("");
  });

  test("`list` and `restore` say which backups lack the data", async () => {
    const one = await nightly();
    one.backUp();
    one.hold([]);
    one.backUp();
    const [good, empty] = [1, 2].map(one.nameOf);
    expect(one.run("list")).toEqual({
      exit: 0,
      output: `${good}\n${empty}\n`,
      errors: `Without collections: ${empty}\nWith other collections than ${empty}, newest first: ${good}\n`,
    });
    expect(one.run(`restore ${empty}`).errors).toContain("This backup has no collections");
  });

  test("a stopped cluster only replaces copies of itself", async () => {
    const one = await nightly();
    one.backUp();
    one.hold([], [7]);
    one.stop();
    for (const _ of [2, 3, 4]) expect(one.backUp().errors).toContain("Milvus did not run");
    expect(one.nights()).toEqual([1, 3, 4]);
  });

  test("a dropped collection in a backup without a list does not join two histories", async () => {
    const one = await nightly();
    one.backUp();
    one.hold([8], [7]);
    one.backUp();
    rmSync(join(one.backups, one.nameOf(2), "collections"));
    one.backUp();
    expect(one.nights()).toEqual([1, 2, 3]);
  });

  test("an embedded etcd is read from a backup without a list", async () => {
    const one = await nightly(undefined, "standalone", "storage local, embedded-etcd, rocksmq");
    one.backUp();
    rmSync(join(one.backups, one.nameOf(1), "collections"));
    one.hold([]);
    one.backUp();
    one.backUp();
    expect(one.nights()).toEqual([1, 2, 3]);
    one.hold([7]);
    one.backUp();
    one.backUp();
    expect(one.nights()).toEqual([4, 5]);
  });
});

describe.each(["0.4", "0.5"])("backups that the script of %s made", (release) => {
  async function withOldBackups() {
    const one = await nightly();
    const script = join(one.here, "backup.sh");
    const current = readFileSync(script, "utf8");
    cpSync(join(import.meta.dirname, `../../../../fixtures/backup-scripts/${release}.sh`), script);
    one.backUp();
    one.backUp();
    write(script, current);
    return one;
  }

  test("restore", async () => {
    const one = await withOldBackups();
    one.remove();
    expect(one.run(`restore ${one.nameOf(2)}`)).toMatchObject({ exit: 0, errors: "" });
    expect([one.rows("etcd:/etcd"), one.rows("minio:/data")]).toEqual([
      "rows of etcd",
      "rows of minio",
    ]);
  });

  test("rotate", async () => {
    const one = await withOldBackups();
    expect(one.backUp().errors).toBe("");
    expect(one.nights()).toEqual([2, 3]);
  });

  test("outlast an emptied cluster", async () => {
    const one = await withOldBackups();
    one.hold([], [7]);
    one.backUp();
    one.backUp();
    expect(one.nights()).toEqual([1, 2, 3, 4]);
  });
});

describe("the question to etcd", () => {
  const encoded = (text: string | number[]) => Buffer.from(text).toString("base64");
  const collection = (id: number) => `root-coord/database/collection-info/1/${id}`;

  /** Runs what backup.sh runs in Milvus' container. `curl` answers as etcd's gateway does. */
  async function ask(sessions: string[], entries: Record<string, number[]>) {
    const { root, here } = await machine();
    const [, input] =
      /<<'END'\n(.*)\nEND\n/s.exec(readFileSync(join(here, "backup.sh"), "utf8")) ?? [];
    const answer = (fields: object) =>
      `echo '${JSON.stringify({ header: { revision: "9" }, ...fields })}'`;
    const ranges = ["root-coord/database/collection-info/", "root-coord/collection/"].map(
      (prefix) => {
        const kvs = Object.entries(entries)
          .filter(([key]) => key.startsWith(prefix))
          .map(([key, value]) => ({
            key: encoded(`new/meta/${key}`),
            version: "1",
            value: encoded(value),
          }));
        return `*'"${encoded(`new/meta/${prefix}`)}"'*) ${answer({ kvs })} ;;`;
      },
    );
    write(
      join(root, "bin/curl"),
      `#!/bin/sh\ncase $* in
      *down:2379*) exit 7 ;;
      *lease/leases*) ${answer({ leases: [{ ID: "1" }, { ID: "2" }] })} ;;
      *'"ID":"1"'*) ${answer({ ID: "1", TTL: "9" })} ;;
      *'"ID":"2"'*) ${answer({ ID: "2", keys: ["woodpecker/lock", ...sessions].map(encoded) })} ;;
      ${ranges.join("\n")}
      *) ${answer({})} ;;\nesac`,
    );
    chmodSync(join(root, "bin/curl"), 0o755);
    const env = { PATH: `${root}/bin:${process.env.PATH}`, ETCD_ENDPOINTS: "down:2379,etcd:2379" };
    const { status, stdout } = spawnSync("bash", { input, env, encoding: "utf8" });
    return status === 0 ? stdout : "unknown";
  }

  const running = ["new/meta/session/mixcoord", "new/meta/session/proxy-1"];
  // An ID, a schema of 200 bytes that look like states, and after the state the ID of the database.
  const schema = [0x12, 200, 1, ...Array(100).fill([0x68, 2]).flat()];
  const message = (...state: number[]) => [0x08, 0xe9, 0xff, 0x06, ...schema, ...state, 0x78, 1];
  const alive = { [collection(14)]: message() };
  const dropping = { [collection(12)]: message(0x68, 2) };
  const gone = { [collection(13)]: [0xe2, 0x9b, 0xbc] };
  const beforeDatabases = { "root-coord/collection/11": message() };
  test.each([
    [
      "leaves out dropped collections",
      running,
      { ...beforeDatabases, ...dropping, ...gone, ...alive },
      "11\n14\n",
    ],
    ["finds none in a new cluster", running, {}, ""],
    ["finds none just after the last drop", running, dropping, ""],
    ["finds none long after it", running, gone, ""],
    ["has no answer without a running Milvus", [], alive, "unknown"],
    [
      "has no answer with two root paths in use",
      [...running, "old/meta/session/proxy-1"],
      alive,
      "unknown",
    ],
  ])("%s", async (_, sessions, entries, expected) => {
    expect(await ask(sessions, entries)).toBe(expected);
  });
});
