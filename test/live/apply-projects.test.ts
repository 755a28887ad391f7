/** What `apply` and `destroy` do to a Compose project, with the real engine and idle containers. */
import { createServer } from "node:net";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { milvusVersion, withClusters } from "./smoke.ts";

const timeout = 1_800_000;
const name = `apply-idle-${process.pid}`;
const registry = `127.0.0.1:1/${name}`;
const cluster = new Cluster(`cluster ${name}`);

/** Writes the program into a folder, and gives the idle image the names that it needs. */
function write(folder, statements = "", block = 'out "."') {
  return cluster.shell(`set -e; mkdir -p ${folder}; cd ${folder}; cat >cluster.mvs <<'END'
cluster shop standalone <
  milvus 2.6.27; registry "docker.io" "${registry}"; registry "quay.io" "${registry}"
  expose client 127.0.0.1:22365
  ${statements}
  target compose { project ${name}; ${block} }
>
END
    for image in $(milvusc images --target compose); do docker tag ${registry}/idle $image; done`);
}

async function run(folder, script) {
  const { output } = await cluster.tryShell(`exec 2>&1; cd ${folder}; ${script}`);
  if (process.env.VERBOSE) process.stdout.write(`${folder}$ ${script}\n${output}`);
  return output;
}

const plan = (folder) => run(folder, "milvusc apply --dry-run");
const apply = (folder, options = "") => run(folder, `milvusc apply --yes --timeout 3m ${options}`);

async function start(folder, statements, block) {
  onTestFinished(() => cluster.remove(), timeout);
  await write(folder, statements, block);
  await cluster.shell(`cd ${folder}; milvusc build && docker compose up -d --wait`);
}

/** Makes the engine answer `info` with this JSON. */
function pretend(info) {
  onTestFinished(() => cluster.shell("rm bin/docker"));
  return cluster.shell(`real=$(command -v docker); cat >bin/docker <<END
#!/bin/sh
[ "\\$1" = info ] && echo '${JSON.stringify(info)}' || exec $real "\\$@"
END
    chmod +x bin/docker`);
}

await withClusters(() => {
  beforeAll(async () => {
    const setUp = `mkdir /idle; cd /idle; ln -s /bin/sh /bin/sleep .
      for check in curl wget etcdctl node; do ln -s /bin/true $check; done`;
    await cluster.shell(`set -e; echo 'cluster idle standalone < milvus ${milvusVersion} >' >cluster.mvs
      milvusc build --target compose >images
      ${process.env.MILVUSC_LIVE_PREPARE ?? ":"} images
      docker run --name ${name} --user 0 --network none --entrypoint sh milvusdb/milvus:v${milvusVersion} -ec '${setUp}'
      docker commit -c 'ENV PATH=/idle' -c 'CMD []' -c 'ENTRYPOINT ["sh", "-c", "trap exit TERM; sleep 1800 & wait", "idle"]' ${name} ${registry}/idle
      docker rm -v ${name}`);
  }, timeout);
  afterAll(
    () =>
      cluster.shell(
        `docker rmi $(docker images --format '{{.Repository}}:{{.Tag}}' | grep '^${registry}/')`,
      ),
    timeout,
  );

  test("a network is created anew, and a leftover goes unless --no-prune keeps it", {
    timeout,
  }, async () => {
    await start("one", "attu; expose attu 127.0.0.1:22366; config { log.level warn }");
    await write("one", "config { log.level warn }");
    expect(await apply("one", "--no-prune")).toMatch(/attu-1 of attu: --no-prune/);

    await write(
      "one",
      "network backend { members all; mtu 1400 }; expose standalone.metrics 127.0.0.1:22366",
    );
    const output = await apply("one");
    expect(output).toMatch(/_backend\n +~ internal: true -> false\n +\+ driver_opts.*mtu: 1400/);
    expect(output).not.toMatch(/22365.*(?:unset|removed)|data at risk/);
    expect(await run("one", `docker network inspect ${name}_backend`)).toContain('mtu": "1400"');
    expect(await cluster.containers()).toHaveLength(3);
    expect(await plan("one")).toContain("nothing changes");
  });

  test("an application's override file keeps its effect, and its services stay", {
    timeout,
  }, async () => {
    await cluster.shell(`mkdir -p app/extra; cd app; echo 'WORD=made-up-7f3' >own.env
      echo '{name: ${name}, include: [milvus/compose.yaml], services: {attu: {image: "${registry}/idle"}}}' >compose.yaml
      echo 'services: {standalone: {env_file: own.env, volumes: ["./extra:/extra"]}}' >compose.override.yaml`);
    await start("app", "", 'out "milvus"; data-check-script file');
    const others = async () =>
      (await cluster.containers()).filter((line) => !line.startsWith("standalone")).sort();
    const before = await others();
    expect(await run("app", "rm -r milvus; milvusc apply --dry-run")).toContain("nothing changes");

    await write("app", "standalone { memory 3Gi }", 'out "milvus"; data-check-script file');
    await run("app", "echo WORD=made-up-9c1 >own.env");
    const output = await apply("app");
    expect(output).toContain("variable WORD: (not shown)");
    expect(output).not.toMatch(/made-up|\/extra|warning\[unapplied/);
    expect(await run("app", `docker inspect ${name}-standalone-1`)).toContain("WORD=made-up-9c1");
    expect([await others(), await plan("app")]).toEqual([
      before,
      expect.stringContaining("nothing changes"),
    ]);
  });

  test("a new checkout takes over, and the mount of the old one is named", {
    timeout,
  }, async () => {
    await start("one", "", 'out "."; data-check-script file');
    await write("two", "", 'out "."; data-check-script file');
    const advice = /one\/data-check\.sh.*`data-check-script file`/s;
    expect(await plan("two")).toMatch(advice);
    expect(await run("two", "milvusc doctor")).toMatch(advice);

    await write("two");
    await apply("two");
    await write("three");
    expect(await plan("three")).toContain("nothing changes");
    expect(await run("three", "NO_PROXY=corp.example milvusc apply --dry-run")).toContain(
      "variable NO_PROXY",
    );
    expect(
      await run(
        "three",
        "sed -i 's/shop standalone/other standalone/' cluster.mvs; milvusc destroy --yes",
      ),
    ).toContain("foreign-project");
  });

  test("a checkout is renamed with its data, and a clone without the data is refused", {
    timeout,
  }, async () => {
    await start("one", "", 'out "."; data all "./data"');
    await write("clone", "", 'out "."; data all "./data"');
    expect(await plan("clone")).toMatch(/the data is in \S+one\/data,/);

    await cluster.shell("mv one two");
    expect(await apply("two")).not.toContain("refused");
    expect(await plan("two")).toContain("nothing changes");
    expect(await run("two", "milvusc destroy --yes")).toMatch(/rm -rf .*two\/data\/etcd/);
  });

  test("data in a container stops destroy, and each edit that replaces it", {
    timeout,
  }, async () => {
    await start("one", "storage etcd { disk off }");
    expect(await run("one", "milvusc destroy --yes")).toContain("code: unkept-data");
    await write("two", "storage etcd { disk off; stop-timeout 50s }");
    expect(await plan("two")).toContain("data is at risk");
  });

  test("the snap is refused until the printed override file exists", { timeout }, async () => {
    onTestFinished(() => cluster.remove(), timeout);
    await pretend({ Name: "elsewhere", DockerRootDir: "/var/snap/docker/common/var-lib-docker" });
    await write("one", "", 'out "."; data-check-script file');
    const refusal = await plan("one");

    const [override] = /^ +services:\n(?:.*security_opt.*\n)+/m.exec(refusal);
    await run("one", `cat >compose.override.yaml <<'END'\n${override}END`);
    expect(await plan("one")).toMatch(/may not see .*data-check\.sh/);
    expect(await apply("one")).not.toMatch(/refused:|mounts on the engine's host/);
    expect(await cluster.containers()).toHaveLength(3);
    expect(await run("one", "docker inspect $(docker compose ps -q)")).not.toContain(
      "no-new-privileges",
    );
  });

  test("an engine on another host tries a new port itself", { timeout }, async () => {
    await start("one");
    await pretend({ Name: "elsewhere" });
    const listener = createServer().listen(22366, "127.0.0.1");
    onTestFinished(() => void listener.close());
    const before = await cluster.containers();

    await write("one", "expose standalone.metrics 127.0.0.1:22366");
    expect(await apply("one")).toContain("the engine cannot publish a new host port");
    expect(await cluster.containers()).toEqual(before);
  });
});
