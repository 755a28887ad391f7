/** An application with data adds Milvus by each recipe of docs/deploy/application.md, and then moves Milvus' data. */
import { readFileSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import { imageOf } from "../../src/compiler/catalog/images.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, withClusters } from "./smoke.ts";

const patience = 1_800_000;
const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const [project, port] = ["guard-shop", 21000];
const page = readFileSync("docs/deploy/application.md", "utf8");

function blocksOf(heading) {
  const [section] = page.slice(page.indexOf(heading)).split("\n## ");
  return [...section.matchAll(/^```\w+\n(.*?)^```/gms)].map(([, text]) =>
    text.replace("milvusc apply", "$& --yes"),
  );
}

const program = blocksOf("# Milvus beside")[0]
  .replace(/milvus \d\S+/, `milvus ${milvusVersion}\n  storage rocksmq, etcd`)
  .replace("19530", String(port))
  .replace('"shop"', `"${project}"`);

// Any image with a shell and wget will do. The project has the name of the folder.
const application = `services:
  db:
    image: ${imageOf("haproxy", "all")}
    user: root
    init: true
    entrypoint: [sleep, "9999"]
    volumes: [pg:/data]
volumes:
  pg:
`;

await withClusters(() => {
  const cluster = new Cluster(`cluster ${project}`);
  const place = { host: "127.0.0.1", port, user: "", password: "" };
  const shell = (script) => cluster.shell(`set -e; cd ${project}\n${script}`);
  const attempt = (script) => cluster.tryShell(`cd ${project}\n${script}`);
  const write = (name, text) => shell(`cat >${name} <<'END'\n${text}END`);
  const buildInto = (out) => `milvusc build cluster.mvs --target compose --out ${out}`;

  async function startApplication() {
    await cluster.remove();
    await cluster.shell(`mkdir ${project}`);
    await write("compose.yaml", application);
    await write("cluster.mvs", program);
    await shell(`${buildInto("../images")}; ${prepare} ../images/compose.yaml; ${prepare} compose.yaml
      docker compose up -d --wait; docker compose exec -T db sh -c 'echo orders >/data/table'`);
  }

  async function nothingIsLost() {
    expect(await shell("docker compose exec -T db cat /data/table")).toBe("orders\n");
    await shell("docker compose exec -T db wget -qO- http://milvus:9091/healthz");
    await smoke(place, "--check");
    await shell("docker compose run --rm data-check");
  }

  async function moveEtcd(out) {
    await write("cluster.mvs", program.replace("project", 'data etcd "./etcd"\n    project'));
    expect(await shell(`milvusc diff ${out} cluster.mvs`)).toContain(
      `${project}_etcd is no longer used`,
    );
    await attempt(`${buildInto(out)} --script move.sh`);
    await shell("sh move.sh");
    await shell(`[ -d ${out}/etcd ]; ${buildInto(out)} --check`);
    // The application's own command finds the containers that the move has started.
    const running = await cluster.containers();
    await shell("docker compose up -d --wait");
    expect((await cluster.containers()).toSorted()).toEqual(running.toSorted());
  }

  afterEach(() => cluster.remove(), patience);

  test(
    "with include",
    async () => {
      await startApplication();
      const refused = await attempt(`${buildInto(".")} --force`);
      expect(refused.errors).toContain("include: [milvus/compose.yaml]");
      const [line, start] = blocksOf("## With `include`");
      await write("compose.yaml", line + application);
      await shell(start);
      await smoke(place, "--keep");
      await nothingIsLost();
      await moveEtcd("milvus");
      await nothingIsLost();
    },
    patience,
  );

  test(
    "with an override file",
    async () => {
      await startApplication();
      await write("cluster.mvs", program.replace('out "milvus"', 'out "."'));
      await shell(blocksOf("## With an override file")[0]);
      await smoke(place, "--keep");
      await nothingIsLost();
      await write("cluster.mvs", program.replace(project, "other"));
      expect((await attempt(buildInto("."))).errors).toContain(`${project}_pg becomes`);
      await moveEtcd(".");
      await nothingIsLost();
    },
    patience,
  );
});
