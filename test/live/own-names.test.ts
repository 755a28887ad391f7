/** The life of a cluster with own names and `extends`, inside an application whose .env has its variables. */
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { lineOf, lines } from "../../src/compiler/catalog/version.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const timeout = 1_800_000;
const project = "own-names";
const port = 23410;
const next = lines
  .slice(lines.indexOf(lineOf(milvusVersion)))
  .map(({ newest }) => newest)
  .find((version) => version !== milvusVersion);

const sleeper = `{image: "milvusdb/milvus:v${milvusVersion}", entrypoint: [sleep, infinity], init: true}`;
const application = `name: ${project}\ninclude: [milvus/compose.yaml]\nservices:\n  web: ${sleeper}`;
const names = `service-name standalone milvus; service-name etcd meta; service-name minio milvus_minio
  container-name standalone ${project}-db; container-name etcd env META`;

await withClusters(() => {
  let program = `cluster ${project} standalone <
    milvus ${milvusVersion}; storage ${usualQueue}, etcd, minio; backup { to "./backups" }
    expose client env PORT 127.0.0.1:${port + 1}; expose standalone.metrics 127.0.0.1:0
    target compose {
      out "milvus"; project ${project}; network default { members standalone }; data-check-script inline
    }
  >\n`;
  const cluster = new Cluster(program);
  const place = { host: "127.0.0.1", port, user: "", password: "" };
  const inspectWeb = () =>
    cluster.shell(`docker inspect -f '{{.Id}} {{.State.StartedAt}}' ${project}-web-1`);
  let web = "";

  async function run(script) {
    const output = await cluster.shell(`exec 2>&1; ${script}`);
    if (process.env.VERBOSE) process.stdout.write(`$ ${script}\n${output}`);
    return output;
  }

  async function apply(find, replacement, options = "") {
    program = program.replace(find, replacement);
    cluster.write(program);
    await cluster.shell(
      `milvusc images | sed 's/^/image: /' >images; ${process.env.MILVUSC_LIVE_PREPARE ?? ":"} images`,
    );
    return run(`milvusc apply --yes ${options}`);
  }

  beforeAll(async () => {
    await cluster.shell(
      `echo '${application}' >docker-compose.yml; printf 'PORT=${port}\nMETA=${project}-meta\n' >.env`,
    );
    await apply("", "");
    await smoke(place, "--keep");
    await run("docker compose up -d web");
    web = await inspectWeb();
  }, timeout);
  afterEach(async () => expect(await inspectWeb()).toBe(web), timeout);
  afterAll(async () => {
    await cluster.remove();
    await cluster.shell(
      `docker volume ls -q --filter name=^${project}- | xargs -r docker volume rm`,
    );
  }, timeout);

  test("the step to `extends` restarts nothing", { timeout }, async () => {
    const before = await cluster.starts("");
    await apply("inline", "extends");
    await run("docker compose up -d --wait");
    expect(await cluster.starts("")).toBe(before);
  });

  test("new names keep the rows, while the application takes the name minio", {
    timeout,
  }, async () => {
    await cluster.shell(`echo '  minio: ${sleeper}' >>docker-compose.yml`);
    await apply("extends", `extends; ${names}`, "--no-prune");
    const services = (await cluster.containers()).map((line) => line.split(" ")[0]);
    expect(services.sort()).toEqual(["meta", "milvus", "milvus_minio", "web"]);

    expect(await run("docker compose up -d --wait && milvusc doctor")).not.toContain(
      "unset-variable",
    );
    expect(await run("milvusc apply --dry-run")).toContain("nothing changes");
    await smoke(place, "--check");
  });

  test("a backup is restored", { timeout }, async () => {
    await run(
      'sh milvus/backup.sh && sh milvus/backup.sh restore --replace "$(sh milvus/backup.sh list)"',
    );
    await run("docker compose up -d --wait");
    await smoke(place, "--check");
  });

  test("an upgrade is rolled back after a further rename", { timeout }, async () => {
    await apply(milvusVersion, next, "--upgrade copy");
    await apply("etcd meta", "etcd metadata");
    await apply(next, milvusVersion, "--rollback");
    await run("milvusc apply --yes --delete-copy");
    await smoke(place, "--check");
  });

  test("the data moves", { timeout }, async () => {
    await apply("extends", 'extends; data etcd "./etcd"', "--move");
    await run("milvusc build --check");
    await smoke(place, "--check");
  });

  test("destroy leaves the application", { timeout }, async () => {
    await run("milvusc destroy --yes");
    const services = (await cluster.containers()).map((line) => line.split(" ")[0]);
    expect(services.sort()).toEqual(["minio", "web"]);
  });
});
