/** Pastes the commands that `build` and `upgrade` print. One production cluster goes through all changes in turn. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { shellWord } from "../../src/base/text/shell.ts";
import { lineOf, lines } from "../../src/compiler/catalog/version.ts";
import { Cluster, production, productionValues } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const patience = 1_800_000;
const up = "docker compose up -d --wait";
const next = lines
  .slice(lines.indexOf(lineOf(milvusVersion)))
  .map(({ newest }) => newest)
  .find((version) => version !== milvusVersion);

await withClusters(() => {
  let program = production(
    "guard-procedures",
    21610,
    'backup { to "./backups" }; target compose { data-check-script file }',
  ).replace("rocksmq", usualQueue);
  const cluster = new Cluster(program);
  const hasRows = () => smoke(cluster.place, "--check");
  const paste = (commands) => cluster.shell(commands.join("\n"));
  const works = async (commands) => (await cluster.tryShell(commands.join("\n"))).isGood;

  async function commandsAfter(find, replacement, advice = "--move") {
    program = program.replace(find, replacement);
    cluster.write(program);
    const { errors } = await cluster.build();
    expect(errors).toContain(advice);
    return [
      "(set -e",
      "milvusc build cluster.mvs --target compose --out . --script move.sh || true",
      "sh move.sh",
      ")",
    ];
  }

  /** Sends a signal to the commands once they have printed these words. Returns all that they have printed. */
  function stopAfter(words, commands, signal = "KILL") {
    return cluster.shell(`set -m; : >run.log; sh -c ${shellWord(commands.join("\n"))} </dev/null >run.log 2>&1 & run=$!
      until grep -q '${words}' run.log; do kill -0 $run || { cat run.log; exit 1; }; sleep 0.1; done
      kill -${signal} -- -$run
      while pgrep -r R,S,D -g $run >/dev/null; do sleep 1; done; cat run.log`);
  }

  const errorsOf = async (command) => (await cluster.tryShell(command)).errors;

  async function finish(commands) {
    await paste(commands);
    await hasRows();
    await cluster.shell("milvusc build cluster.mvs --target compose --out . --check");
  }

  beforeAll(async () => {
    await cluster.remove();
    cluster.write(program);
    await cluster.shell(`printf '${productionValues}' >.env`);
    expect(await cluster.build()).toMatchObject({ isGood: true });
    await cluster.start();
    await smoke(cluster.place, "--keep");
  }, patience);
  afterAll(async () => {
    await cluster.remove();
    await cluster.shell(`docker volume rm --force {,renamed-}guard-procedures-${milvusVersion}`);
  }, patience);

  test(
    "another name, rehearsed, given up after Ctrl-C, and then run twice at once",
    async () => {
      const commands = await commandsAfter("cluster ", "cluster renamed-");
      const objects = () =>
        cluster.shell(
          "{ docker ps -a --format '{{.Names}}'; docker volume ls; docker network ls; } | grep guard-procedures",
        );
      const before = [await objects(), await cluster.starts("")];
      expect(await paste([commands[1], "sh move.sh check"])).toContain("Estimated downtime");
      expect([await objects(), await cluster.starts("")]).toEqual(before);
      expect(await stopAfter("Step 3 of 4", commands, "INT")).toMatch(
        /Milvus is down.*sh move.sh back\n$/s,
      );
      expect(await errorsOf("sh backup.sh")).toContain("locked by an unfinished move");
      expect((await cluster.tryShell("milvusc doctor")).output).toMatch(
        /unfinished-procedure.*move\.sh/s,
      );
      expect((await cluster.build()).isGood).toBe(false);
      await cluster.shell("sh move.sh back");
      await hasRows();
      const both = await cluster.shell("sh move.sh 2>&1 & sh move.sh 2>&1; wait");
      expect(both.match(/The data has moved|Nothing was changed/g), both).toEqual([
        "Nothing was changed",
        "The data has moved",
      ]);
      await finish(commands);
    },
    patience,
  );

  test(
    "three members of etcd, stopped after the first",
    async () => {
      const commands = await commandsAfter("etcd", "etcd(3)");
      await stopAfter("restored snapshot", commands);
      await finish(commands);
    },
    patience,
  );

  test(
    "four members of MinIO with a new login, stopped while both stores run",
    async () => {
      const commands = await commandsAfter(
        'minio { credentials secret "keys"',
        'minio(4) { credentials secret "other"',
      );
      expect(await works(commands)).toBe(false);
      await cluster.shell(
        "printf 'OTHER_ACCESSKEY=other\\nOTHER_SECRETKEY=-test-password-2\\n' >>.env",
      );
      await stopAfter("objects have the same", commands);
      await cluster.shell(up);
      const addresses = await cluster.shell("docker compose exec -T standalone getent hosts minio");
      expect(addresses.trim().split("\n")).toHaveLength(1);
      await hasRows();
      await finish(commands);
    },
    patience,
  );

  test(
    "single members in a folder that .env names, stopped just before the file is replaced",
    async () => {
      await cluster.shell("echo 'DATA_DIR=./my data' >>.env");
      program = program.replace("(3)", "").replace("(4)", "");
      const commands = await commandsAfter(
        "compose {",
        'compose { data all env DATA_DIR "./default";',
      );
      await stopAfter("standalone: copied", commands);
      await finish(commands);
      await cluster.shell("[ -d 'my data/etcd' ] && [ ! -e default ]");
    },
    patience,
  );

  test(
    "another disk, with the script, which refuses a program that has changed since",
    async () => {
      program = program.replace(
        /compose \{(?: data all [^;]*;)?/,
        'compose { data all "./disk 2";',
      );
      cluster.write(program);
      await cluster.shell("milvusc diff . cluster.mvs --script scripts/move.sh");
      cluster.write(program.replace("disk 2", "disk 3"));
      expect((await cluster.tryShell("sh scripts/move.sh")).errors).toContain("has changed since");
      cluster.write(program);
      await finish(["(cd scripts && sh move.sh)"]);
      await cluster.shell("[ -d 'disk 2/etcd/member' ] && [ ! -e 'disk 3' ]");
    },
    patience,
  );

  test.skipIf(next === undefined)(
    "an upgrade, and a way back that is stopped halfway",
    async () => {
      const planning = `milvusc upgrade cluster.mvs --to ${next} --format json`;
      cluster.write(
        program
          .replace("etcd", "etcd { disk off }")
          .replace("environment production", "")
          .replace(/backup \{.*?\};/, ""),
      );
      expect((await cluster.tryShell(planning)).errors).toContain("no rollback");
      cluster.write(program);
      const [look, copy, upgrade, ...others] = JSON.parse(await cluster.shell(planning)).steps;
      await paste(look.commands);
      expect(await works(upgrade.back.commands)).toBe(false);
      await cluster.shell(
        `echo 'image: milvusdb/milvus:v${next}' >images; ${process.env.MILVUSC_LIVE_PREPARE ?? ":"} images`,
      );
      await stopAfter("copied and compared", copy.commands);
      await paste(copy.commands);
      cluster.write(program.replace(milvusVersion, next));
      await stopAfter("Step 2 of 3", upgrade.commands);
      await finish(upgrade.commands);
      expect(await works(copy.commands)).toBe(false);
      // Without `--keep`, the client drops the collection.
      await smoke(cluster.place);
      cluster.write(program);
      await stopAfter("copied and compared", upgrade.back.commands);
      expect(await works([up])).toBe(false);
      await finish(upgrade.back.commands);
      await paste(others.at(-1).commands);
    },
    patience,
  );

  test(
    "a backup and a restore, each killed once",
    async () => {
      expect(await cluster.shell("sh backup.sh check")).toContain("Estimated downtime");
      await stopAfter("Step 3 of 4", ["sh backup.sh"]);
      expect(await cluster.shell("sh backup.sh 2>&1")).toMatch(
        /was killed.*Wrote.*Milvus is running/s,
      );
      await stopAfter("Step 3 of 4", ['sh backup.sh restore --replace "$(sh backup.sh list)"']);
      const { output } = await cluster.tryShell("milvusc doctor");
      await finish([`${/sh \S+ restore --replace \S+/.exec(output)[0]} && ${up}`]);
    },
    patience,
  );

  test(
    "a second cluster, which moves the files away from .env and the data",
    async () => {
      await paste(await commandsAfter(/$/, production("guard-second", 21611), "--script move.sh"));
      await hasRows();
      expect(await cluster.build()).toMatchObject({ isGood: true });
    },
    patience,
  );
});
