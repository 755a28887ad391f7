/** The Compose file on Podman, under podman-compose and under Docker Compose on Podman's socket. */
import { describe, expect, test } from "vitest";
import { isThere, withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, trySmoke } from "./smoke.ts";

const socket = process.env.PODMAN_SOCKET;
const prepare = process.env.MILVUSC_LIVE_PREPARE_PODMAN ?? ":";
const port = Number(process.env.MILVUSC_LIVE_PODMAN_PORT ?? 21110);

const tools = {
  "podman-compose": "podman-compose",
  "Docker Compose": `DOCKER_HOST='${socket}' docker compose`,
};

function missing() {
  if (!isThere("podman-compose", "version")) return { reason: "podman-compose is not installed" };
  return socket === undefined ? { reason: "PODMAN_SOCKET is not set" } : { oracle: undefined };
}

const project = "machine-podman";
const ofProject = `--filter label=com.docker.compose.project=${project}`;
const program = (mode: string, body: string) => `cluster ${project} ${mode} <
  milvus ${milvusVersion}
  allow known-vulnerability "a test of each line"
  expose client 127.0.0.1:${port}
  ${body}
>
`;

// podman-compose has no `--wait`. The last published container is the one that clients reach.
const healthy = `for _ in $(seq 100); do
  podman ps ${ofProject} --filter health=healthy --format '{{.Ports}}' | grep -q :${port}- && exit
  sleep 3
done
podman ps -a ${ofProject}; exit 1`;

withOracle("podman", missing, () => {
  describe.each(Object.entries(tools))("%s", { timeout: 900_000 }, (_, compose) => {
    async function withCluster(text: string, run: (cluster: Cluster) => Promise<void>) {
      const cluster = new Cluster(text);
      try {
        cluster.write(text);
        await run(cluster);
      } finally {
        await cluster.tryShell(`podman ps -aq ${ofProject} | xargs -r podman rm -fv -t 0 --depend
          ${compose} down -v; rm -rf volumes`);
      }
    }
    const up = (cluster: Cluster) =>
      cluster.shell(`milvusc build cluster.mvs --target compose --out . &&
        ${prepare} compose.yaml && ${compose} up -d || exit 1\n${healthy}`);
    // The name of the collection, "smoke", is too long for a limit of 4.
    const limit = (length: number) => `echo 'proxy: {maxNameLength: ${length}}' >own.yaml`;

    test("a standalone keeps its rows over `down`", async () => {
      await withCluster(program("standalone", ""), async (cluster) => {
        await up(cluster);
        await smoke(cluster.place, "--keep");
        await cluster.shell(`${compose} down -t 10`);
        await up(cluster);
        await smoke(cluster.place, "--check");
      });
    });

    test("the data check refuses an empty etcd, and the rows are there once it is back", async () => {
      const body = 'target compose { data all "./volumes"; data-check-script file }';
      await withCluster(program("standalone", body), async (cluster) => {
        await up(cluster);
        await smoke(cluster.place, "--keep");
        // Before the first mark, the refusal has other words.
        const marked = () => cluster.tryShell("[ -e volumes/minio/a-bucket/files/milvusc-mark ]");
        await expect
          .poll(marked, { timeout: 120_000, interval: 2000 })
          .toMatchObject({ isGood: true });
        await cluster.shell(
          `${compose} down -t 10; mv volumes/etcd volumes/away; ${compose} up -d`,
        );
        const log = () =>
          cluster.shell(`podman logs $(podman ps -aq ${ofProject} --filter name=standalone) 2>&1`);
        await expect.poll(log, { timeout: 120_000, interval: 2000 }).toContain("etcd is empty");
        expect(await log()).toMatch(/^(?:data check: .*\n|\n)+$/);
        await cluster.shell(
          `${compose} down -t 10; rm -r volumes/etcd; mv volumes/away volumes/etcd`,
        );
        await up(cluster);
        await smoke(cluster.place, "--check");
      });
    });

    test("without data-check.sh, the message names it, and no folder appears", async () => {
      const body = "target compose { data-check-script file; selinux shared }";
      await withCluster(program("standalone", body), async (cluster) => {
        const { errors } =
          await cluster.tryShell(`milvusc build cluster.mvs --target compose --out . 2>/dev/null
          ${prepare} compose.yaml; rm data-check.sh; ${compose} up -d`);
        expect(errors).toContain("data-check.sh");
        await cluster.shell("[ ! -e data-check.sh ]");
        expect(await cluster.shell(`podman ps -q ${ofProject} --filter name=standalone`)).toBe("");
      });
    });

    test("`config file` and `mount` arrive, also after a change", async () => {
      const body = `config file "own.yaml"
        standalone { mount "/milvus/words.txt" { from "./words.txt" } }
        target compose { data all "./volumes"; selinux private }`;
      await withCluster(program("standalone", body), async (cluster) => {
        await cluster.shell(`${limit(4)}; echo tokyo >words.txt`);
        await up(cluster);
        expect((await trySmoke(cluster.place)).errors).toContain("less than 4 characters");
        const mounted = await cluster.shell(`${compose} exec -T standalone cat /milvus/words.txt`);
        expect(mounted).toBe("tokyo\n");
        await cluster.shell(`${limit(40)}; ${compose} down -t 10`);
        await up(cluster);
        await smoke(cluster.place, "--keep");
        await cluster.shell(`${compose} down -t 10`);
        await up(cluster);
        await smoke(cluster.place, "--check");
      });
    });

    test("the load balancer of a distributed cluster finds the proxies", async () => {
      const body = "proxy x2; storage kafka, etcd, minio";
      await withCluster(program("distributed", body), async (cluster) => {
        await up(cluster);
        await smoke(cluster.place);
      });
    });
  });
});
