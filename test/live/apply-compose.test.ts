/** Bad edits, `destroy` and another mode, with `milvusc apply` on Compose and a client that searches. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { canSearch, milvusVersion, python, smoke, usualQueue, withClusters } from "./smoke.ts";

const timeout = 1_800_000;
const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const port = 22360;
const apply = "milvusc apply --yes --timeout 10m 2>&1";

function write(
  name,
  {
    mode = "standalone",
    queue = usualQueue,
    etcd = "",
    more = "",
    client = port,
    block = 'out "."',
  },
) {
  return `cluster ${name} ${mode} <
  milvus ${milvusVersion}
  storage ${queue}, minio, etcd ${etcd}
  expose client 127.0.0.1:${client}
  allow known-vulnerability "a test of each series"
  ${more}
  target compose { project ${name}; ${block} }
>
`;
}

function report(text) {
  if (process.env.VERBOSE) process.stdout.write(`${text}\n`);
}

async function install(cluster, program) {
  cluster.write(program);
  await cluster.shell(`milvusc build --target compose >images; ${prepare} images; ${apply}`);
  await smoke(cluster.place, "--keep");
}

/** Returns how many searches were answered, and how many failed, while `action` ran. */
async function searchDuring(action) {
  const words = [
    "-W",
    "ignore",
    join(import.meta.dirname, "searches.py"),
    "127.0.0.1",
    String(port),
  ];
  const client = spawn(python, words, { stdio: ["pipe", "pipe", "ignore"] });
  let answers = "";
  client.stdout.on("data", (chunk) => {
    answers += chunk;
  });
  await once(client.stdout, "data");
  await action().finally(() => client.stdin.end());
  await once(client, "close");

  const count = (word) => answers.split(word).length - 1;
  return { answered: count("ok"), failed: count("failed") };
}

await withClusters(() => {
  describe.runIf(canSearch)("beside an application", () => {
    const name = "apply-edits";
    const block = 'out "milvus"; network default { members standalone }';
    const good = write(name, { block });
    const cluster = new Cluster(good);
    const edit = (changes) => cluster.write(write(name, { block, ...changes }));

    beforeAll(async () => {
      await cluster.shell(`cat >compose.yaml <<END
name: ${name}
include: [milvus/compose.yaml]
services:
  app: {image: "milvusdb/milvus:v${milvusVersion}", entrypoint: [sleep, infinity], volumes: ["app:/app"]}
volumes: {app: {}}
END`);
      await install(cluster, good);
      await cluster.shell("docker compose up -d app");
    }, timeout);
    afterAll(() => cluster.remove(), timeout);

    test.each([
      [
        "a missing image",
        { more: `standalone { image "127.0.0.1:1/milvus:v${milvusVersion}" }` },
        "unpullable-image",
      ],
      ["a taken port", { client: port + 1 }, "occupied-host-port"],
      ["too many processors", { more: "standalone { cpu 900 }" }, "too-few-processors"],
    ])("%s is refused, and no search fails", { timeout }, async (title, changes, code) => {
      const listener = createServer().listen(port + 1, "127.0.0.1");
      const before = await cluster.starts("");
      edit(changes);
      const counts = await searchDuring(async () => {
        const { isGood, output } = await cluster.tryShell(apply);
        expect([isGood, output]).toEqual([false, expect.stringContaining(`code: ${code}`)]);
      }).finally(() => listener.close());

      report(`${title}: ${JSON.stringify(counts)}`);
      expect(counts.answered).toBeGreaterThan(0);
      expect([counts.failed, await cluster.starts("")]).toEqual([0, before]);
    });

    test("more memory than the engine has is a warning", { timeout }, async () => {
      edit({ more: "standalone { memory 9000Gi }" });
      expect(await cluster.shell(apply)).toMatch(/may use \w+ of memory, and the engine has/);
      await smoke(cluster.place, "--check");
    });

    test.each([
      [
        "too little memory",
        "standalone",
        { override: "{standalone: {mem_limit: 16m, memswap_limit: 16m}}" },
        /memory, with a limit of 16Mi/,
      ],
      [
        "a crashing Milvus",
        "standalone",
        { more: 'standalone { variables { GOMEMLIMIT "plenty" } }' },
        /\| .*malformed GOMEMLIMIT/,
      ],
      [
        "a crashing etcd",
        "etcd",
        { etcd: '{ variables { ETCD_MAX_WALS "plenty" } }' },
        /\| .*ETCD_MAX_WALS/,
      ],
    ])(
      "%s shows its cause, and the undo brings the rows back",
      { timeout },
      async (title, service, changes, cause) => {
        const counts = await searchDuring(async () => {
          edit(changes);
          const output =
            await cluster.shell(`echo 'services: ${changes.override ?? "{}"}' >compose.override.yaml
          docker events -f event=die -f label=com.docker.compose.project=${name} --format '{{.Time}} {{.Actor.ID}}' >ends &
          ${apply} | while IFS= read -r line; do echo "$EPOCHSECONDS $line"; done
          kill $!; grep -m1 "$(docker compose ps -aq ${service})" ends`);
          expect(output).toMatch(cause);
          expect(output).toContain(`${service} cannot start`);

          const shown = new RegExp(
            `^(\\d+) +${service}: (?:exited|ran out|was killed|has crashed)`,
            "m",
          ).exec(output)[1];
          const ended = /^(\d+) \w{64}$/m.exec(output)[1];
          report(`${title}: shown ${shown - ended} s after the first crash`);
          report(output);

          cluster.write(good);
          await cluster.shell(`rm compose.override.yaml; ${apply}`);
          await smoke(cluster.place, "--check");
        });
        report(`${title}: ${JSON.stringify(counts)}`);
      },
    );

    test("destroy leaves the application and the data, and apply brings the rows back", {
      timeout,
    }, async () => {
      cluster.write(good);
      const application = await cluster.starts("app");
      const output = await cluster.shell("milvusc destroy --yes 2>&1");
      expect(output).toMatch(/docker volume rm .*apply-edits_etcd/);
      expect(output).not.toContain("apply-edits_app");
      expect(await cluster.containers()).toEqual([expect.stringMatching(/^app /)]);

      await cluster.shell(apply);
      await smoke(cluster.place, "--check");
      expect(await cluster.starts("app")).toBe(application);
    });
  });

  test("a standalone with Kafka becomes distributed, and both never run at once", {
    timeout,
  }, async ({ onTestFinished }) => {
    const name = "apply-modes";
    const cluster = new Cluster(`cluster ${name}`);
    onTestFinished(() => cluster.remove(), timeout);
    await install(cluster, write(name, { queue: "kafka" }));

    cluster.write(write(name, { queue: "kafka", mode: "distributed" }));
    await cluster.shell(`set -e; milvusc build --target compose >images; ${prepare} images
      docker events -f event=die -f event=start -f label=com.docker.compose.project=${name} \\
        --format '{{.Action}} {{index .Actor.Attributes "com.docker.compose.service"}}' >events 2>&1 &
      trap "kill $!" EXIT; ${apply}`);

    const events = (await cluster.shell("cat events")).trim().split("\n");
    expect(events[0]).toBe("die standalone");
    expect(events.slice(1).filter((event) => /standalone|etcd|minio|kafka/.test(event))).toEqual(
      [],
    );
    await smoke(cluster.place, "--check");
    await smoke(cluster.place, "--collection=later");
  });
});
