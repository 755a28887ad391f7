/** The scripts for Compose, in a project that also has an application, and with hotfixes. */
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { lineOf, lines } from "../../src/compiler/catalog/version.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const patience = 1_800_000;
const project = "beside-shop";
/** Under Milvus' own name, the image would count as a second Milvus. */
const image = "beside-app";
const next = lines
  .slice(lines.indexOf(lineOf(milvusVersion)))
  .map(({ newest }) => newest)
  .find((version) => version !== milvusVersion);

const sleeper = `image: "${image}", entrypoint: [sleep, infinity], init: true, healthcheck: {disable: true}`;
const override = `services:
  web: {${sleeper}, networks: [frontend], depends_on: {standalone: {condition: service_started, restart: true}}}
  attu: {${sleeper}}
  unbuilt: {image: example.invalid/unbuilt}`;

/** From the override file, from another file of the project, and with the labels that a built image has. */
const neighbours = ["web-1", "attu-1", "worker-1", "lookalike"].map((name) => `${project}-${name}`);
const startNeighbours = `set -e
  docker tag milvusdb/milvus:v${milvusVersion} ${image}
  echo 'services: {worker: {${sleeper}}}' | docker compose -p ${project} -f - up -d
  docker compose up -d web attu
  docker run -d --init --name ${project}-lookalike --network none --entrypoint sleep \\
    --label com.docker.compose.project=${project} --label com.docker.compose.service=minio ${image} infinity`;

await withClusters(() => {
  let program = `cluster ${project} standalone <
    milvus ${milvusVersion}; storage ${usualQueue}, etcd, minio { memory 2Gi }
    expose client 127.0.0.1:23110; backup { to "./backups" }
    target compose { data-check-script file }
  >\n`;
  const cluster = new Cluster(program);
  const hasRows = () => smoke(cluster.place, "--check");
  const paste = (commands) => cluster.shell(commands.join("\n"));
  const startsOf = (names) =>
    cluster.shell(`docker inspect -f '{{.Id}} {{.State.Status}} {{.State.StartedAt}}' ${names}`);
  const own = ["etcd", "minio", "standalone"].map((name) => `${project}-${name}-1`).join(" ");
  let untouched = "";

  async function writeMove(find, replacement) {
    program = program.replace(find, replacement);
    cluster.write(program);
    await cluster.shell(
      "rm -f move.sh; milvusc build cluster.mvs --target compose --out . --script move.sh; [ -e move.sh ]",
    );
  }

  /** Returns what the command says, which must fail and stop nothing. */
  async function refusalOf(command) {
    const before = await startsOf(own);
    const { isGood, errors } = await cluster.tryShell(command);
    expect([isGood, await startsOf(own)], errors).toEqual([false, before]);
    return errors;
  }

  beforeAll(async () => {
    await cluster.remove();
    cluster.write(program);
    expect(await cluster.build()).toMatchObject({ isGood: true });
    await cluster.start();
    await smoke(cluster.place, "--keep");
    await cluster.shell(`echo '${override}' >compose.override.yaml\n${startNeighbours}`);
    untouched = await startsOf(neighbours.join(" "));
  }, patience);
  afterEach(async () => expect(await startsOf(neighbours.join(" "))).toBe(untouched));
  afterAll(async () => {
    await cluster.remove();
    await cluster.shell(`docker volume rm --force ${project}-${milvusVersion}`);
  }, patience);

  test(
    "no script begins while the application can write to a store, and a restore keeps the rows",
    async () => {
      await cluster.shell("sh backup.sh");
      const restore = 'sh backup.sh restore --replace "$(sh backup.sh list)"';
      await writeMove("compose {", 'compose { data etcd "./etcd";');
      await cluster.shell(
        `echo 'services: {writer: {${sleeper}, volumes: ["etcd:/etcd"]}}' |
           docker compose -f compose.yaml -f - up -d writer`,
      );

      const advice = `docker stop ${project}-writer-1`;
      for (const command of ["sh move.sh", "sh backup.sh", restore])
        expect(await refusalOf(command)).toContain(advice);

      await cluster.shell(`${advice} && ${restore} && docker compose up -d --wait standalone`);
      await hasRows();
    },
    patience,
  );

  test(
    "a move waits until the program has the hotfix",
    async () => {
      expect(await cluster.shell("sh move.sh check")).toContain(
        "no services but these: etcd minio standalone data-check\n",
      );

      await cluster.shell("cp compose.yaml built; sed -i 's/retries: 9/retries: 8/' compose.yaml");
      expect(await refusalOf("sh move.sh")).toContain("compose.yaml: it was edited");
      await cluster.shell("mv built compose.yaml");

      const etcd = await cluster.shell(`docker inspect -f '{{.Config.Image}}' ${project}-etcd-1`);
      await cluster.shell(`set -e
        docker tag ${etcd.trim()} ${project}-etcd:hotfix
        echo 'services: {etcd: {image: "${project}-etcd:hotfix", environment: {TOKEN: test-password-1}}}' |
          docker compose -f compose.yaml -f - up -d --wait etcd
        docker update --memory 3g --memory-swap 6g ${project}-minio-1`);
      const refusal = await refusalOf("sh move.sh");
      expect(refusal.match(/^ {2}\w+: .*/gm)).toEqual([
        `  etcd: image is ${project}-etcd:hotfix, but in the files ${etcd.trim()}`,
        "  etcd: variable TOKEN differs",
        "  minio: memory limit is 3072 MiB, but in the files 2048 MiB",
      ]);
      await cluster.shell("OVERWRITE=1 sh move.sh check");

      await cluster.shell(`docker compose up -d --wait etcd; docker rmi ${project}-etcd:hotfix`);
      await writeMove("memory 2Gi", "memory 3Gi");
      await cluster.shell("sh move.sh");
      await hasRows();
    },
    patience,
  );

  test.skipIf(next === undefined)(
    "an upgrade that gives a hotfix up, and its rollback",
    async () => {
      const plan = await cluster.shell(`milvusc upgrade cluster.mvs --to ${next} --format json`);
      const [look, copy, upgrade, ...others] = JSON.parse(plan).steps;
      await paste(look.commands);
      await cluster.shell(
        `echo 'image: milvusdb/milvus:v${next}' >images; ${process.env.MILVUSC_LIVE_PREPARE ?? ":"} images
         docker update --cpus 1.5 ${project}-standalone-1`,
      );
      expect(await refusalOf(copy.commands.join("\n"))).toContain(
        "standalone: CPU limit is 1.5, but in the files not set",
      );

      await paste(["export OVERWRITE=1", ...copy.commands]);
      cluster.write(program.replace(milvusVersion, next));
      await paste(upgrade.commands);
      await hasRows();

      cluster.write(program);
      await paste(upgrade.back.commands);
      await hasRows();
      await paste(others.at(-1).commands);
    },
    patience,
  );

  test(
    "a renamed cluster leaves the application in the old project",
    async () => {
      program = program.replace('"./etcd"', '"./renamed-etcd"');
      await writeMove("cluster ", "cluster renamed-");
      expect(await cluster.shell("sh move.sh")).toMatch(/stay in the project beside-shop.*-web-1/s);
      await hasRows();
    },
    patience,
  );
});
