/** backup.sh, run by a real shell with a stand-in for the engine. test/live/backups.test.ts uses a real one. */
import {
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { machine, write } from "./backup-machine.ts";

const [first, second] = ["shop_20200101_020000", "shop_20200102_020000"];

describe("a backup", () => {
  test("stops Milvus before its stores, starts it after them, and leaves the application alone", async () => {
    const one = await machine();
    const BEFORE_COPY = 'ls "$state"/*/running >>"$state/during"';
    expect(one.run("", { BEFORE_COPY })).toMatchObject({ exit: 0, errors: "" });
    expect(one.calls("stop")[0]).toBe("standalone");
    expect(one.log()).toMatch(/stop -t 15 shop-standalone-1.*stop -t 60 shop-etcd-1/s);
    expect(one.calls("start")).toEqual(["etcd", "minio", "standalone"]);
    expect(readFileSync(join(one.state, "during"), "utf8")).not.toMatch(/etcd|minio|standalone/);
    expect(one.log()).not.toMatch(/shop-app|docker\.sock/);
    expect(statSync(join(one.backups, one.list()[0])).mode & 0o077).toBe(0);
  });

  test.each(["sha256:1", "milvusdb/milvus:v2.6.27"])(
    "works although the engine has lost %s",
    async (LOST_IMAGE) => {
      expect((await machine()).run("", { LOST_IMAGE })).toMatchObject({ exit: 0, errors: "" });
    },
  );

  test("stops nothing while the application can write to a store, and neither does a restore", async () => {
    const one = await machine();
    one.run();
    write(join(one.state, "shop-app-1/writes"), `${one.volumes.get("minio:/data")}\n`);
    const stops = one.calls("stop");

    for (const words of ["", `restore --replace ${one.list()[0]}`])
      expect(one.run(words)).toMatchObject({
        exit: 1,
        errors: expect.stringContaining("docker stop shop-app-1\n"),
      });
    expect(one.calls("stop")).toEqual(stops);

    rmSync(join(one.state, "shop-app-1/running"));
    expect(one.run()).toMatchObject({ exit: 0 });
  });

  test("keeps the newest complete ones, and deletes nothing else", async () => {
    const one = await machine();
    const [short, bare] = ["shop_20200103_020000", "shop_20200104_020000"];
    const others = ["shop_2_20190101_020000", "wiki_20190101_020000", "shop_mine"];
    one.earlier(first, second, short, bare, ...others);
    truncateSync(join(one.backups, short, "etcd.tar"), 1);
    rmSync(join(one.backups, bare, "checksums"));
    const { output } = one.run();
    const made = /(?<=Wrote .*\/)shop_\w+/.exec(output)?.[0];
    expect(readdirSync(one.backups).sort()).toEqual([made, second, short, bare, ...others].sort());
    expect(one.list()).toEqual([second, made]);
    expect(one.run("list --all").output).toBe(
      `${[others[0], others[1], second, made].join("\n")}\n`,
    );
  });

  test("is kept although the clock was wrong for earlier ones", async () => {
    const one = await machine('to "./backups"; keep 1');
    one.earlier("shop_29990101_020000");
    const { output } = one.run();
    expect(one.list()).toEqual([/(?<=Wrote .*\/)shop_\w+/.exec(output)?.[0]]);
  });

  test("without keep deletes none", async () => {
    const one = await machine('to "./backups"');
    one.earlier(first, second);
    one.run();
    expect(one.list()).toHaveLength(3);
  });

  test.each([
    ["tar fails", "echo half; exit 2", "Cannot copy etcd"],
    ...["TERM", "HUP", "INT"].map((name) => [
      `it gets SIG${name}`,
      `kill -${name} $SCRIPT`,
      "has failed",
    ]),
    ["somebody starts a store", "docker start shop-etcd-1", "Something started the stores"],
  ])("starts Milvus again and changes no earlier one if %s", async (_, BEFORE_COPY, error) => {
    const one = await machine('to "./backups"; keep 1');
    one.earlier(first);
    expect(one.run("", { BEFORE_COPY })).toMatchObject({
      exit: 1,
      errors: expect.stringContaining(error),
    });
    expect(one.stopped()).toEqual([]);
    expect(readdirSync(one.backups)).toEqual([first]);
  });

  test("fails at its deadline", async () => {
    const one = await machine('to "./backups"; deadline 1s');
    expect(one.run("", { BEFORE_COPY: "sleep 1; exit 124" }).errors).toContain(
      "deadline of 1 seconds",
    );
    expect(one.stopped()).toEqual([]);
  });

  test("that was killed is not counted, and the next one starts Milvus", async () => {
    const one = await machine();
    one.earlier(first);
    expect(one.run("", { BEFORE_COPY: "kill -KILL $SCRIPT" }).exit).toBe("SIGKILL");
    expect(one.list()).toEqual([first]);
    expect(one.stopped()).toHaveLength(3);
    expect(one.run()).toMatchObject({ exit: 0, errors: expect.stringContaining("was killed") });
    expect(one.stopped()).toEqual([]);
    expect(readdirSync(one.backups)).toEqual(one.list());
  });

  test("does not start what was stopped before", async () => {
    const one = await machine();
    for (const name of ["etcd", "minio", "standalone"])
      rmSync(join(one.state, `shop-${name}-1/running`));
    expect(one.run().exit).toBe(0);
    expect(one.calls("start")).toEqual([]);
  });

  test("fails and deletes none if Milvus does not become healthy", async () => {
    const one = await machine('to "./backups"; keep 1');
    one.earlier(first);
    const ended = one.run("", { HEALTH: "unhealthy" });
    expect(ended).toMatchObject({
      exit: 1,
      errors: expect.stringContaining("did not become healthy"),
    });
    expect(one.list()).toHaveLength(2);
  });

  test("of a cluster that the data check refuses is not listed, and pushes no good one out", async () => {
    const one = await machine('to "./backups"; keep 1');
    one.earlier(first);
    const log = join(one.state, "shop-standalone-1/log");
    const refusal =
      "data check: Milvus is not started: etcd is empty\ndata check: No data was changed.\n";
    write(log, `[INFO] an earlier run\n\n${refusal}`);
    rmSync(join(one.state, "shop-standalone-1/running"));
    for (const _ of [1, 2])
      expect(one.run()).toMatchObject({
        exit: 1,
        errors: expect.stringContaining("does not count"),
      });
    expect(one.list()).toEqual([first]);
    expect(readdirSync(one.backups).sort()).toEqual([first, "shop_refused"]);
    expect(one.run("restore --replace shop_refused").exit).toBe(0);

    write(log, `${refusal}data check: passed: the stores belong together\n`);
    write(join(one.state, "shop-standalone-1/running"), "");
    expect(one.run().exit).toBe(0);
    expect(one.list()).not.toContain(first);
  });

  const refusal = "data check: Milvus is not started: etcd is empty\n";
  test.each([
    ["an error of the shell follows", `${refusal}/data-check.sh: line 5: command not found\n`],
    ["many lines follow", refusal + "data check: waiting for etcd\n[INFO]\n".repeat(200)],
    ["Milvus left a line unfinished", "[INFO] halfdata check: Milvus is stopped: etcd is empty\n"],
    ["it was a warning", "data check: warning: the stores disagree: the bucket is empty\n"],
  ])("finds the verdict of the data check if %s", async (_, log) => {
    const one = await machine();
    write(join(one.state, "shop-standalone-1/log"), `data check: passed: new\n${log}`);
    rmSync(join(one.state, "shop-standalone-1/running"));
    expect(one.run().errors).toContain("does not count");
    expect(one.list()).toEqual([]);
  });

  test("stops nothing if the data check would refuse the next start", async () => {
    const one = await machine();
    const log = join(one.state, "shop-standalone-1/log");
    const warning = "data check: warning: the stores disagree: the bucket is empty\n[INFO]\n";
    write(log, warning);
    expect(one.run()).toMatchObject({
      exit: 1,
      errors: expect.stringContaining("Nothing was stopped"),
    });
    expect(one.calls("stop")).toEqual([]);
    write(log, `${warning}data check: passed: the stores belong together\n`);
    expect(one.run().exit).toBe(0);
  });

  test.each(["standalone", "etcd"])(
    "stops nothing if %s mounts a path that is gone",
    async (service) => {
      const one = await machine();
      const path = join(one.root, "old name, $HOME/file");
      write(join(one.state, `shop-${service}-1/binds`), `${one.here}\n${path}\n`);
      const { exit, errors } = one.run();
      expect(exit).toBe(1);
      expect(errors).toContain(`mounts ${path}, which is gone`);
      expect(errors).toContain(`in ${one.here}: docker compose up -d --wait`);
      // A container with these volumes would make the engine create the missing folders.
      expect(one.log()).not.toMatch(/^docker stop|--volumes-from/m);
      expect(one.run("", { ENGINE_HAS_PATHS: "yes" }).exit).toBe(0);
    },
  );

  test("runs with CRLF", async () => {
    const one = await machine();
    const script = join(one.here, "backup.sh");
    write(script, readFileSync(script, "utf8").replaceAll("\n", "\r\n"));
    expect(one.run()).toMatchObject({ exit: 0, errors: "" });
    expect(one.run(`restore --replace ${one.list()[0]}`)).toMatchObject({ exit: 0, errors: "" });
  });

  test("refuses a second run at the same time", async () => {
    const one = await machine();
    const BEFORE_COPY = `BEFORE_COPY= sh "${one.here}/backup.sh" 2>"$state/second" >&2`;
    expect(one.run("", { BEFORE_COPY }).exit).toBe(0);
    expect(readFileSync(join(one.state, "second"), "utf8")).toContain(
      "Another backup or restore is running",
    );
    expect(one.list()).toHaveLength(1);
  });

  test("of empty stores, or of a project without containers, is refused before anything stops", async () => {
    const one = await machine();
    for (const folder of one.volumes.values()) rmSync(join(folder, "rows"));
    rmSync(join(one.etcd, "db"));
    expect(one.run().errors).toContain("nothing to back up");
    expect(one.run("", { PROJECT: "wiki" }).errors).toContain("has no container of etcd");
    expect(one.calls("stop")).toEqual([]);
    expect(one.list()).toEqual([]);
  });

  test.each([
    ["include:\n  - milvus/compose.yaml\n", "my shop"],
    ['include: [{ path: "./milvus/compose.yaml" }]\n', "my shop"],
    ["# include: [milvus/compose.yaml]\ninclude: [other/milvus/compose.yaml]\n", "my shop/milvus"],
  ])("below %j runs Compose in %s", async (text, home) => {
    const one = await machine();
    write(join(one.root, "my shop/docker-compose.yml"), text);
    one.run();
    expect(readFileSync(join(one.state, "home"), "utf8").trim()).toBe(join(one.root, home));
  });

  test("works for containers from before the data check, and its restore clears the record", async () => {
    const one = await machine();
    const record = one.volumes.get("standalone:/data-check");
    rmSync(record, { recursive: true });
    expect(one.run()).toMatchObject({ exit: 0, errors: "" });
    write(join(record, "is"), "other stores");
    expect(one.run(`restore --replace ${one.list()[0]}`).exit).toBe(0);
    expect(readdirSync(record)).toEqual([]);
  });

  test("uses Podman if told to", async () => {
    const one = await machine();
    expect(one.run("", { ENGINE: "podman" }).exit).toBe(0);
    expect(one.log()).not.toMatch(/^docker/m);
  });

  test.each([
    ["./it's $(touch no) `x` *", "my shop/milvus/it's $(touch no) `x` *"],
    ["~/备份/", "备份"],
    ["../dumps", "my shop/dumps"],
  ])("takes the folder %s as text", async (written, folder) => {
    const one = await machine(`to "${written}"`);
    expect(one.run()).toMatchObject({ exit: 0, errors: "" });
    expect(readdirSync(join(one.root, folder))).toEqual([".gitignore", ...one.list()]);
  });
});

describe("a restore", () => {
  test.each([
    ["standalone", "", /^(?:etcd|minio|standalone):/],
    ["standalone", "storage local, embedded-etcd, rocksmq", /^standalone:/],
    ["standalone", 'target compose { data all "./volumes" }', /^(?:etcd|minio|standalone):/],
    ["distributed", "storage etcd(3), minio(4), kafka(3); monitor", /^(?:etcd|minio|kafka)-\d:/],
    ["standalone", "data-check off", /^(?:etcd|minio|standalone):/],
    ["distributed", "storage pulsar(3)", /^(?:etcd|minio|zookeeper|bookie|pulsar)[\w-]*:/],
  ])("brings back every store of a %s with %j", async (mode, more, isStore) => {
    const one = await machine(undefined, mode, more);
    one.run();
    expect(one.calls("stop").filter((name) => /prometheus|grafana|balancer/.test(name))).toEqual(
      [],
    );
    one.remove();
    expect(one.run(`restore ${one.list()[0]}`)).toMatchObject({ exit: 0, errors: "" });
    const stores = [...one.volumes.keys()].filter((key) => isStore.test(key));
    expect(stores).not.toEqual([]);
    for (const key of stores) expect(one.rows(key)).toBe(`rows of ${key.split(":")[0]}`);
  });

  test("replaces data only with --replace", async () => {
    const one = await machine();
    one.run();
    const [name] = one.list();
    const folder = one.volumes.get("minio:/data");
    write(join(folder, "rows"), "newer");
    write(join(folder, ".newer/file"), "");
    const refused = { exit: 1, errors: expect.stringContaining(`restore --replace ${name}`) };
    expect(one.run(`restore ${name}`)).toMatchObject(refused);
    expect(one.stopped()).toEqual([]);
    for (const service of ["etcd", "minio", "standalone"])
      rmSync(join(one.state, `shop-${service}-1/running`));
    expect(one.run(`restore ${name}`)).toMatchObject(refused);
    expect(one.rows("minio:/data")).toBe("newer");
    // The command that the refusal prints.
    const [, words] = /: sh '?.*backup\.sh'? (.*)/.exec(one.run(`restore ${name}`).errors) ?? [];
    expect(one.run(words).exit).toBe(0);
    expect(readdirSync(folder)).toEqual(["rows"]);
    expect(one.rows("minio:/data")).toBe("rows of minio");
    expect(one.stopped()).not.toContain("shop-app-1");
  });

  test("says if the backup is another project's, and does not delete data for it unasked", async () => {
    const one = await machine();
    one.run();
    const [own] = one.list();
    const other = "wiki_29990101_020000";
    cpSync(join(one.backups, own), join(one.backups, other), { recursive: true });
    expect(one.run("list")).toMatchObject({
      output: `${own}\n`,
      errors: expect.stringContaining("list --all"),
    });
    rmSync(join(one.backups, own), { recursive: true });
    expect(one.run("list")).toMatchObject({
      output: "",
      errors: expect.stringContaining("list --all"),
    });
    expect(one.run("list --all").output).toBe(`${other}\n`);

    const note = expect.stringContaining("a backup of the project wiki, not of shop");
    const refused = one.run(`restore ${other}`);
    expect(refused).toMatchObject({ exit: 1, errors: note });
    expect(one.stopped()).toEqual([]);
    const [, words] = /: sh '?.*backup\.sh'? (.*)/.exec(refused.errors) ?? [];
    expect(one.run(words)).toMatchObject({ exit: 0, errors: note });
    one.remove();
    expect(one.run(`restore "${one.backups}/${other}/"`)).toMatchObject({ exit: 0, errors: note });
  });

  test("that was interrupted blocks backups until it is repeated", async () => {
    const one = await machine('to "./backups"; keep 1');
    one.run();
    const [name] = one.list();
    const ended = one.run(`restore --replace ${name}`, { BEFORE_EXTRACT: "exit 2" });
    expect(ended.errors).toContain(
      `succeeded: sh '${one.here}/backup.sh' restore --replace ${name}`,
    );
    expect(one.run().errors).toContain("A restore is unfinished");
    expect(one.list()).toEqual([name]);
    expect(one.run(`restore --replace ${name}`).exit).toBe(0);
    expect(one.run().exit).toBe(0);
  });

  test("stops nothing for a backup that is missing, damaged, or of another cluster's kind", async () => {
    const one = await machine();
    const refuses = (backup: string, error: string) => {
      const ended = one.run(`restore --replace "${backup}"`);
      expect(ended).toMatchObject({ exit: 1, errors: expect.stringContaining(error) });
      expect(one.stopped()).toEqual([]);
    };
    one.run("", { IMAGE: "milvusdb/milvus:v2.5.27" });
    const [name] = one.list();
    refuses("shop_1", name);
    refuses(name, "is from milvusdb/milvus:v2.5.27");
    const archive = join(one.backups, name, "minio.tar");
    writeFileSync(archive, readFileSync(archive).fill(1, 600, 601));
    refuses(name, "is damaged");
    for (const [storage, error] of [
      ["etcd(3)", "has no etcd.tar"],
      ["kafka", "stores that this cluster lacks"],
    ]) {
      const other = await machine(undefined, "standalone", `storage ${storage}`);
      other.run();
      refuses(join(other.backups, other.list()[0]), error);
    }
  });
});

describe("the checks and the lock", () => {
  const failure = (text) => ({ exit: 1, errors: expect.stringMatching(text) });
  const damage = 'echo "ROWS of etcd" | tr -d "\\n" >"$state/shop-etcd-1/root/etcd/rows"';

  test("`check` estimates a backup and a restore, and changes nothing", async () => {
    const one = await machine();
    const estimate = {
      exit: 0,
      output: expect.stringMatching(/1 MiB.*Estimated downtime.*Milvus is running/s),
    };
    expect(one.run("check")).toMatchObject(estimate);
    expect(readdirSync(one.backups)).toEqual([".gitignore"]);
    one.run();
    expect(one.run(`check ${one.list()[0]}`)).toMatchObject(estimate);
    expect([one.calls("stop").length, readdirSync(join(one.state, "markers"))]).toEqual([3, []]);
  });

  test("nothing stops without room, or without an image", async () => {
    const one = await machine();
    one.run();
    const restore = `restore --replace ${one.list()[0]}`;
    expect(one.run(restore, { MISSING_IMAGE: "*" })).toMatchObject(failure(/Cannot get the image/));
    rmSync(join(one.etcd, "db"));
    writeFileSync(join(one.root, "bin/df"), "#!/bin/sh\necho disk 9 9 0", { mode: 0o755 });
    expect(one.run()).toMatchObject(failure(/has room for 0 MiB/));
    expect(one.run(restore)).toMatchObject(failure(/no room for the backup/));
    expect(one.calls("stop")).toHaveLength(3);
  });

  test("a backup or a restore that differs from its source fails", async () => {
    const one = await machine();
    one.run();
    expect(one.run("", { BEFORE_COMPARE: damage })).toMatchObject(
      failure(/Contents differ.*Milvus is running/s),
    );
    expect(one.list()).toHaveLength(1);
    expect(one.run(`restore --replace ${one.list()[0]}`, { BEFORE_COMPARE: damage })).toMatchObject(
      failure(/restore is unfinished.*Milvus is not running/s),
    );
    // As in another checkout.
    rmSync(join(one.here, "unfinished-restore.txt"));
    expect(one.run()).toMatchObject(failure(/locked by an unfinished restore/));
  });

  test("a backup that was killed on another computer fails the next one, which says how to go on", async () => {
    const one = await machine();
    const BEFORE_COPY =
      'for one in "$MARKERS"/*; do echo ann@laptop >"$one/milvusc.holder"; done; kill -KILL $SCRIPT';
    one.run("", { BEFORE_COPY });
    const ended = one.run();
    expect(ended).toMatchObject(failure(/ann@laptop/));
    expect(one.run("", { TAKE_OVER: /TAKE_OVER=(\w+)/.exec(ended.errors)[1] }).exit).toBe(0);
    expect(one.stopped()).toEqual([]);
  });

  test("a restore that has lost its lock deletes nothing", async () => {
    const one = await machine();
    one.run();
    const ended = one.run(`restore --replace ${one.list()[0]}`, {
      ON: "run*-delete",
      FAULT: 'rm -r "$MARKERS"',
    });
    expect(ended).toMatchObject(failure(/has lost the lock/));
    expect(one.rows("etcd:/etcd")).toBe("rows of etcd");
  });
});

describe("a restore in a pair", () => {
  const site = (name: string) =>
    `host "${name}.example.com"; authorization off; expose client 19530`;
  async function withBackupOf(prefix: string) {
    const standby = `cluster spare standalone < milvus 2.6.27; ${site("spare")}; standby-of dev >`;
    const one = await machine(undefined, "standalone", site("dev"), standby);
    // Each site knows the channels of the other from the pairing.
    const keys = `by-dev/meta/streamingcoord-meta/pchannel/${prefix}-rootcoord-dml_0`;
    write(join(one.etcd, "channels"), `${keys}\0by-dev-rootcoord-dml_0\0spare-rootcoord-dml_0`);
    one.run();
    return one;
  }

  test("refuses the backup of the other site before it stops anything", async () => {
    const one = await withBackupOf("spare");
    const { exit, errors } = one.run(`restore --replace ${one.list()[0]}`);
    expect([exit, one.stopped()]).toEqual([1, []]);
    expect(errors).toMatch(/a backup of spare.*No data was changed.*standby\.py seed spare/s);
  });

  test("of the site's own backup warns, also before the user agrees", async () => {
    const one = await withBackupOf("by-dev");
    const errors = expect.stringContaining("copying between them never resumes");
    expect(one.run(`restore ${one.list()[0]}`)).toMatchObject({ exit: 1, errors });
    expect(one.run(`restore --replace ${one.list()[0]}`)).toMatchObject({ exit: 0, errors });
  });
});
