/** backup.sh, run by a real shell with a stand-in for the engine. test/live/folder-backup.test.ts uses a real one. */
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { build } from "../../src/index.ts";
import { described } from "../support/compile.ts";

const top = realpathSync(mkdtempSync(join(tmpdir(), "milvusc-backup-")));
afterAll(() => rmSync(top, { recursive: true, force: true }));

function write(path: string, text: string) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** A machine on which the cluster runs beside an application. Each volume of compose.yaml holds the file `rows`. */
async function machine(settings = 'to "./backups"; keep 2', mode = "standalone", more = "") {
  const root = mkdtempSync(join(top, "machine-"));
  const [state, here] = [join(root, "engine"), join(root, "my shop/milvus")];
  const text = `cluster dev ${mode} < milvus 2.6.27; backup { ${settings} }; ${more} >`;
  const built = await build([{ name: "cluster.mvs", text }], { targets: ["compose"] });
  expect(
    built.files.map(({ path }) => path),
    described(built),
  ).toContain("backup.sh");
  for (const file of built.files) write(join(here, file.path), file.text);
  const { services } = parse(built.files[0].text, { merge: true });
  services.app = { volumes: ["app:/app"] };
  const volumes = new Map<string, string>();
  for (const [service, { volumes: mounts = [], profiles, restart }] of Object.entries(services)) {
    if (profiles !== undefined || restart === "no") continue;
    write(join(state, `shop-${service}-1/running`), "");
    mkdirSync(join(state, `new/shop-${service}-1`), { recursive: true });
    for (const path of mounts.map((mount) => mount.split(":")[1] ?? mount)) {
      const folder = `shop-${service}-1/root${path}`;
      mkdirSync(join(state, "new", folder), { recursive: true });
      write(join(state, folder, "rows"), `rows of ${service}`);
      volumes.set(`${service}:${path}`, join(state, folder));
    }
  }
  mkdirSync(join(root, "bin"));
  for (const name of ["docker", "podman"])
    symlinkSync(join(import.meta.dirname, "engine-stand-in.sh"), join(root, "bin", name));
  const containers = () => readdirSync(state).filter((name) => name.startsWith("shop-"));
  const backups = join(here, "backups");
  const log = () => readFileSync(join(state, "log"), "utf8");
  /** As cron runs it: in another folder, and with few variables. `$SCRIPT` is its process. */
  const run = (words = "", variables = {}) => {
    const env = {
      PATH: `${root}/bin:/usr/bin:/bin`,
      HOME: root,
      ENGINE_STATE: state,
      ...variables,
    };
    const line = `export SCRIPT=$$; exec sh "$0" ${words}`;
    const ended = spawnSync("sh", ["-c", line, join(here, "backup.sh")], {
      cwd: "/",
      env,
      encoding: "utf8",
    });
    return { exit: ended.status ?? ended.signal, output: ended.stdout, errors: ended.stderr };
  };
  return {
    root,
    state,
    here,
    backups,
    volumes,
    run,
    log,
    list: () => run("list").output.split("\n").filter(Boolean),
    stopped: () => containers().filter((name) => !existsSync(join(state, name, "running"))),
    rows: (key: string) => readFileSync(join(volumes.get(key), "rows"), "utf8"),
    calls: (verb: string) =>
      log().match(new RegExp(`(?<=^docker ${verb} (?:-t 60 )?shop-).*(?=-1$)`, "gm")) ?? [],
    /** Like `docker compose down -v`. */
    remove: () => {
      for (const name of containers()) rmSync(join(state, name), { recursive: true });
    },
    earlier: (...names: string[]) => {
      for (const name of names) {
        write(join(backups, name, "etcd.tar"), "old");
        write(join(backups, name, "checksums"), "1 3 etcd.tar\n");
      }
    },
  };
}

const [first, second] = ["shop_20200101_020000", "shop_20200102_020000"];

describe("a backup", () => {
  test("stops Milvus before its stores, starts it after them, and leaves the application alone", async () => {
    const one = await machine();
    const BEFORE_COPY = 'ls "$state"/*/running >>"$state/during"';
    expect(one.run("", { BEFORE_COPY })).toMatchObject({ exit: 0, errors: "" });
    expect(one.calls("stop")[0]).toBe("standalone");
    expect(one.calls("start")).toEqual(["etcd", "minio", "standalone"]);
    expect(readFileSync(join(one.state, "during"), "utf8")).not.toMatch(/etcd|minio|standalone/);
    expect(one.log()).not.toMatch(/shop-app|docker\.sock/);
    expect(statSync(join(one.backups, one.list()[0])).mode & 0o077).toBe(0);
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
    expect(one.run().exit).toBe(0);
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

    write(log, `${refusal}[INFO] Milvus runs again\n`);
    expect(one.run().exit).toBe(0);
    expect(one.list()).not.toContain(first);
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
