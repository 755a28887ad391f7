/**
 * A cluster that runs from the output of an earlier release keeps its rows when this release builds over it. The frozen
 * files name Milvus 2.6, whatever release the other tests start.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { shellWord } from "../../src/base/text/shell.ts";
import { Cluster } from "./cluster.ts";
import { forward } from "./forward.ts";
import { smoke, withClusters } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const releases = join(import.meta.dirname, "../../fixtures/releases");
const place = { host: "127.0.0.1", port: 21402, user: "root", password: "test-password-1" };

/** The programs from 0.11 on ask for secrets. The earlier ones accept any login. */
const variables = `COMPOSE_PROJECT_NAME=compose-release
MILVUS_ROOT_PASSWORD=${place.password}
DEV_MINIO_ACCESSKEY=operator
DEV_MINIO_SECRETKEY=test-password-2`;

/** Returns an override file that publishes the test's port, and keeps a bound volume inside the test's folder. */
function overridesOf(program, folder) {
  const service = /service-name standalone (\w+)/.exec(program)?.[1] ?? "standalone";
  const ports = `services: {${service}: {ports: !override ["${place.host}:${place.port}:19530"]}}`;
  const volumes = `volumes: {objects: {driver_opts: {device: "${folder}/objects"}}}`;
  return program.includes('volume-options "objects"') ? `${ports}\n${volumes}` : ports;
}

await withClusters(() => {
  const cluster = new Cluster("cluster compose-release");
  afterEach(() => cluster.remove(), 900_000);

  async function startWithRows(release) {
    const frozen = shellWord(join(releases, release, "standalone"));
    const folder = await cluster.shell(`set -e; cp -r ${frozen}/main.mvs ${frozen}/compose .
      ln -s compose/* .; echo '${variables}' >.env; mkdir objects; printf %s "$PWD"`);

    const program = await cluster.shell("cat main.mvs");
    await cluster.shell(`echo '${overridesOf(program, folder)}' >compose.override.yaml`);
    await cluster.start();
    await smoke(place, "--keep");
  }

  test.each([
    ["0.4", "inline", "1e4f7375"],
    ["0.4", "file", "1e4f7375"],
    ["0.5", "inline", "fc084d80"],
    ["0.5", "file", "fc084d80"],
  ])(
    "a standalone of %s keeps its protection, and no store restarts: data-check-script %s",
    async (_, choice, release) => {
      await startWithRows(release);
      const marked = () =>
        cluster.tryShell("docker compose exec -T standalone test -s /data-check/held");
      await expect
        .poll(marked, { timeout: 120_000, interval: 2000 })
        .toMatchObject({ isGood: true });
      const down = "docker compose down --timeout 10";
      // The link makes this folder the project's, so the script has to be here too.
      await cluster.shell(`set -e; cp compose/compose.yaml old.txt; ln -s compose/data-check.sh .
        [ ${choice} = inline ] || sed -i.old 's/project shop/&; data-check-script file/' main.mvs`);
      const rebuild = "milvusc build main.mvs --target compose --out compose";

      // The new script has not run yet, so the refusal rests on the marks and the record of the earlier release.
      await cluster.shell(`${down}; ${rebuild}`);
      await cluster.asRoot("mv volumes/etcd volumes/away");
      expect((await cluster.up()).isGood).toBe(false);
      const log = () => cluster.shell("docker compose logs standalone");
      await expect
        .poll(log, { timeout: 120_000, interval: 2000 })
        .toContain("Milvus is not started");
      await cluster.shell(`${down}; cp old.txt compose/compose.yaml`);
      await cluster.asRoot("rm -r volumes/etcd; mv volumes/away volumes/etcd");
      await cluster.start();

      const [stores, milvus] = [
        await cluster.starts("etcd minio"),
        await cluster.starts("standalone"),
      ];
      await cluster.shell(rebuild);
      await cluster.start();
      expect(await cluster.starts("standalone")).not.toBe(milvus);
      expect(await cluster.starts("etcd minio")).toBe(stores);
      expect(await log()).toContain("passed: the stores belong together: only their marks");
      await smoke(place, "--check");
      await smoke(place, "--collection=later");
    },
    1_800_000,
  );

  test("a standalone of 0.6 is rebuilt, and no store restarts", async () => {
    await startWithRows("9e1165eb");
    const starts = await cluster.starts("etcd minio");
    await cluster.shell("milvusc build main.mvs --target compose --out compose");
    await cluster.start();
    expect(await cluster.starts("etcd minio")).toBe(starts);
    await smoke(place, "--check");
  }, 1_800_000);

  test.each(readdirSync(releases).filter((name) => !name.includes(".")))(
    "a standalone from release %s",
    async (release) => {
      await startWithRows(release);
      await cluster.shell("milvusc build main.mvs --target compose --out compose --fix");
      await cluster.start();
      await smoke(place, "--check");
      await cluster.restartMilvus();
      await smoke(place, "--check");
    },
    1_800_000,
  );
});

withNode(() => {
  test("manifests of 0.6 are rebuilt, and no store restarts", async ({ onTestFinished }) => {
    const cluster = new Cluster("cluster dev");
    const shell = (commands) =>
      cluster.shell(`set -e; export KUBECONFIG=$MILVUSC_NODE_KUBECONFIG
        k() { kubectl --namespace dev "$@"; }; ${commands}`);
    const apply = "kubectl apply -k k8s; k rollout status statefulset --timeout=15m";
    const pods = () =>
      shell(
        "k get pods etcd-0 minio-0 -o custom-columns=UID:.metadata.uid,RESTARTS:.status.containerStatuses[*].restartCount",
      );
    const frozen = shellWord(join(releases, "9e1165eb/standalone"));
    await shell("kubectl create namespace dev");
    onTestFinished(() => shell('kubectl delete namespace dev; rm -r "$PWD"'), 600_000);
    await shell(`cp -r ${frozen}/main.mvs ${frozen}/k8s .
      \${MILVUSC_NODE_PREPARE:-:} k8s/*.yaml; ${apply}`);
    const address = await forward(await shell("k get service standalone -o json"));
    await smoke({ ...place, ...address }, "--keep");
    const before = await pods();

    await shell(`milvusc build main.mvs --target k8s --out k8s; ${apply}`);
    expect(await shell("head -1 k8s/kustomization.yaml")).not.toContain("0.6.0");
    expect(await pods()).toBe(before);
    await smoke({ ...place, ...address }, "--check");
  }, 1_800_000);
});
