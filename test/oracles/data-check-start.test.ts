/** What the data check does only at a start, against a real etcd and MinIO: the release line, and the wait for writes. */
import { readFileSync } from "node:fs";
import { describe } from "vitest";
import { etcd, minio, options, test, until, withStores, wrapped } from "./data-check/cluster.ts";
import { freePort, usedKeys } from "./stores.ts";

const versionKey = "meta/session/version";
const standalone = (version, more = "") =>
  `standalone < milvus ${version}; storage kafka; ${more} >`;

function releaseLine() {
  /** Fills the stores, and leaves the key that a coordinator of Milvus 2.6.8 or later writes. */
  async function usedBy(cluster, version) {
    await cluster.fill();
    await etcd.put(cluster.name, { [versionKey]: version });
  }
  const up = (cluster, version, more = {}) => cluster.up({ program: standalone(version), ...more });

  test.for([
    ["3.0.0", "2.6.27", false],
    ["2.6.11", "2.5.27", false],
    ["3.0.0-beta", "2.6.27", false],
    ["3.10.0", "3.0.6", false],
    ["2.6.28", "2.6.11", true],
    ["2.6.11", "3.0.6", true],
    ["no version", "2.6.11", true],
  ])("after %s, Milvus %s starts: %s", async ([used, version, starts], { cluster, expect }) => {
    await usedBy(cluster, used);
    const before = await cluster.copy();
    const said = await up(cluster, version);
    if (starts) return expect(said).toBe("starts");

    const [line, newer] = [version.slice(0, 3), used.replace("-beta", "")];
    expect(said).toContain(
      `not started: this is Milvus ${line}, but the newer Milvus ${newer} has`,
    );
    expect(await cluster.copy()).toEqual(before);
  });

  test("a release without Milvus' key leaves its line, from its first start on", async ({
    cluster,
    expect,
  }) => {
    // Until Milvus has written anything, there is no data to protect.
    expect([await up(cluster, "2.6.7"), await up(cluster, "2.5.27")]).toEqual(["starts", "starts"]);
    await etcd.add(cluster.name, usedKeys);
    expect(await up(cluster, "2.4.24")).toContain("the newer Milvus 2.5 has used");
    expect(await up(cluster, "2.5.1")).toBe("starts");
    expect(await up(cluster, "2.6.7")).toBe("starts");
    expect(await up(cluster, "2.5.27")).toContain("the newer Milvus 2.6 has used");
  });

  test("a newer Milvus that is refused leaves no line", async ({ cluster, expect }) => {
    cluster.program = standalone("2.4.24");
    const good = await cluster.used();
    await cluster.restore({ objects: {} });
    expect(await up(cluster, "2.5.27")).toContain("not started");
    await cluster.restore({ objects: good.objects });
    expect(await cluster.up()).toBe("starts");
  });

  test("the binary counts, whatever the files say", async ({ cluster, expect }) => {
    await usedBy(cluster, "3.0.0");
    const withBinary = (module) => {
      cluster.write("bin/milvus", `\0\ndep\tgithub.com/milvus-io/${module}\th1:x\n\0`, 0o755);
      return { PATH: `${cluster.at("bin")}:${process.env.PATH}` };
    };
    expect(await up(cluster, "2.6.27", withBinary("milvus-proto/go-api/v3\tv3.0.0"))).toBe(
      "starts",
    );
    expect(
      await up(cluster, "3.0.6", withBinary("milvus-proto/go-api/v2\tv2.6.6-0.2026")),
    ).toContain("this is Milvus 2.6, but");
  });

  test("only a coordinator checks, and only at its start", async ({ cluster, expect }) => {
    cluster.program = "distributed < milvus 2.6.27; storage kafka >";
    await usedBy(cluster, "2.6.27");
    const running = await cluster.keepRunning({ role: "mixcoord" });
    const markOf = async () => (await minio.read(cluster.name))["files/milvusc-mark"];
    const mark = await markOf();
    await etcd.put(cluster.name, { [versionKey]: "3.0.0", "meta/session/mixcoord": "{}" });
    await until(async () => (await markOf()) !== mark);
    expect(running.log).toMatch(/^data check: passed.*\nruns\n$/);

    for (const role of ["proxy", "querynode"]) expect(await cluster.up({ role })).toBe("starts");
    expect(await cluster.up({ role: "mixcoord" })).toContain("the newer Milvus 3.0.0");
    expect(await cluster.byHand({ role: "mixcoord" })).toContain("the newer Milvus 3.0.0");
  });

  test("ACCEPT=1 overrides the refusal, until the next upgrade", async ({ cluster, expect }) => {
    cluster.program = standalone("2.6.27");
    await usedBy(cluster, "3.0.0");
    expect(await cluster.up()).toContain("  docker compose run --rm -e ACCEPT=1 data-check\n");
    await cluster.byHand({ ACCEPT: "1" });
    expect(await cluster.up()).toMatch(/^starts .*Milvus 2.6 starts on the data of the newer/);
    // Milvus 2.6 would refuse its own key too.
    expect((await cluster.copy()).keys).not.toContain(versionKey);
    expect(await cluster.up()).toBe("starts");
    await etcd.put(cluster.name, { [versionKey]: "3.0.0" });
    expect(await cluster.up()).toContain("not started");
  });

  test.for([
    ["that it can ask", ""],
    ["with a cloud identity", 'external s3 "127.0.0.1:9" { bucket abc }'],
  ])(
    "Kubernetes takes a consent once, with a bucket %s",
    async ([, store], { cluster, expect }) => {
      Object.assign(cluster, { target: "k8s", program: standalone("2.6.27", store) });
      await usedBy(cluster, "2.6.27");
      expect(await cluster.up()).toMatch(/^starts/);
      await etcd.put(cluster.name, { [versionKey]: "3.0.0" });

      const [, newest] = /newest=(\S+)/.exec(await cluster.up());
      expect(readFileSync(cluster.at("dev/termination-log"), "utf8")).toContain(
        "newer Milvus 3.0.0",
      );
      const values = { "data-check-afresh": newest };
      expect(await cluster.up({ values })).toMatch(/^starts .*as you accepted/);
      await etcd.put(cluster.name, { [versionKey]: "3.0.0" });
      expect(await cluster.up({ values })).toContain("not started");
    },
  );

  test("a refusal of the stores says that accepting them is also a downgrade", async ({
    cluster,
    expect,
  }) => {
    await usedBy(cluster, "3.0.0");
    await cluster.restore({ objects: {} });
    expect(await up(cluster, "2.6.27")).toMatch(
      /empty or missing.*ACCEPT=1.*also starts Milvus 2.6 on the data of the newer Milvus 3.0.0/s,
    );
  });

  test("an embedded etcd has the line in its folder", async ({ cluster, expect }) => {
    const start = async (version) => {
      const program = standalone(version, "storage embedded-etcd, local");
      const { script, variables } = cluster.container({ program });
      const endpoints = `127.0.0.1:${await freePort()}`;
      const own = script.replace("localhost:2479 localhost:2379", endpoints);
      return await cluster.run({ script: own, variables });
    };
    expect(await start("3.0.6")).toMatch(/^starts/);
    cluster.write("var/lib/milvus/etcd/member/snap/db", `\0${cluster.name}/${usedKeys}\0`);
    expect(await start("2.6.27")).toContain("the newer Milvus 3.0 has used");
    expect(await start("3.0.0")).toMatch(/^starts/);
  });
}

function writes() {
  const program = "standalone < milvus 2.6.27; storage kafka, minio(4) { sync off; heal off } >";

  /** One MinIO stands for three members. `script` answers for the second, if it exits. */
  function withSecondMember(cluster, script) {
    cluster.program = program;
    cluster.write("bin/getent", "#!/bin/sh\nprintf '127.0.0.%s STREAM\\n' 1 2 3\n", 0o755);
    return wrapped(
      cluster,
      ["curl"],
      `words=() config=
      while [ $# -gt 0 ]; do
        if [ "$1" = --config ]; then config=$(cat "$2"); shift; else words+=("$1"); fi
        shift
      done
      request="\${words[*]} $config"
      [[ $request != *probe* || $request == *::127.0.0.?:* ]] || echo "a probe may reach any member" >&2
      if [[ $request == *::127.0.0.2:* ]]; then ${script}; fi
      $real --connect-to ::127.0.0.1: --config <(echo "$config") "\${words[@]}"`,
    );
  }
  const refuseWrites = "[[ $request != *PUT* ]] || { printf ' HTTP 503'; exit; }";

  test("Milvus waits until every member accepts a write", async ({ cluster, expect }) => {
    await cluster.fill();
    const path = withSecondMember(cluster, `[ -e ${cluster.at("joined")} ] || ${refuseWrites}`);
    const running = cluster.start(cluster.container(path));
    await until(() => running.log.includes("waiting for the object store to accept writes"));
    cluster.write("joined", "");

    expect(await running.ended).toBe(0);
    expect(running.log).toMatch(/^.*waiting.*\ndata check: passed.*\n$/);
    expect(Object.keys(await minio.read(cluster.name)).join()).not.toContain("probe");
  });

  test("the wait ends after 30 seconds, also before the bucket exists", async ({
    cluster,
    expect,
  }) => {
    const { script, variables } = cluster.container({
      program,
      ...withSecondMember(cluster, refuseWrites),
    });
    const impatient = script.replace("$((SECONDS + 30))", "$((SECONDS + 1))");
    expect(await cluster.run({ script: impatient, variables })).toMatch(
      /^starts .*waiting.*\n.*warning: the object store has refused writes for 30 seconds.*\n.*passed/,
    );
  });

  test.for([
    ["is down", "exit 7"],
    ["is full", "[[ $request != *PUT* ]] || { printf ' HTTP 507'; exit; }"],
  ])("a member that %s delays nothing", async ([, script], { cluster, expect }) => {
    await cluster.fill();
    expect(await cluster.up(withSecondMember(cluster, script))).toBe("starts");
  });
}

function watching() {
  test("idle stores cost two requests a round, and a swapped bucket shows in the next", async ({
    cluster,
    other,
    expect,
  }) => {
    await cluster.fill();
    const foreign = await other.used(77);
    const calls = cluster.at("calls");
    const path = wrapped(cluster, ["curl", "sleep"], `basename $0 >>${calls}; exec $real "$@"`);
    const running = await cluster.keepRunning(path);
    const rounds = () => readFileSync(calls, "utf8").split("sleep\n");
    await until(() => rounds().length > 9);
    expect(new Set(rounds().slice(4, -1))).toEqual(new Set(["curl\ncurl\n"]));

    await minio.add(cluster.name, foreign.objects);
    const swappedIn = rounds().length;
    expect(await running.ended).toBe("SIGKILL");
    // The rest of this round, the next one, and the pause between its two looks.
    expect(rounds().length).toBeLessThanOrEqual(swappedIn + 2);
  });

  /** Starts Milvus with a loop whose minute has `seconds`. `looks` counts the rounds with more than a glance. */
  async function watch(cluster, seconds) {
    await cluster.fill();
    const calls = cluster.at("calls");
    const path = wrapped(cluster, ["curl", "sleep"], `basename $0 >>${calls}; exec $real "$@"`);
    const { script, variables } = cluster.container({ ...path, DATA_CHECK_SECONDS: "1" });
    const quicker = script.replace(/(?<=SECONDS \+ |status\)\) -ge )60/g, seconds);
    cluster.write("calls", "");
    const running = cluster.start({ script: quicker, variables }, ["sleep", "600"]);

    const rounds = () => readFileSync(calls, "utf8").split("sleep\n").slice(1, -1);
    const looks = () => rounds().filter((round) => round.length > "curl\ncurl\n".length).length;
    const pass = async (count) => {
      const goal = rounds().length + count;
      await until(() => rounds().length >= goal);
    };
    await pass(3);
    return { running, looks, pass };
  }
  const marksOf = async (cluster) =>
    (await etcd.read(cluster.name)).filter((key) => key.includes("milvusc/marks/"));

  test("a change costs one look, and a bucket that goes back to the former mark shows at once", async ({
    cluster,
    expect,
  }) => {
    const { looks, pass } = await watch(cluster, "600");
    const [before, former] = [looks(), await cluster.copy()];
    await etcd.add(cluster.name, ["meta/another-key"]);
    await pass(4);
    expect([looks() - before, (await marksOf(cluster)).length]).toEqual([1, 2]);

    await minio.add(cluster.name, former.objects);
    await pass(2);
    expect(looks() - before).toBeGreaterThan(1);
  });

  test("a quiet minute removes the former marks, and no look follows", async ({
    cluster,
    expect,
  }) => {
    const { looks, pass } = await watch(cluster, "3");
    await etcd.add(cluster.name, ["meta/another-key"]);
    await pass(8);
    const before = looks();
    expect(await marksOf(cluster)).toHaveLength(1);
    await pass(5);
    expect(looks()).toBe(before);
  });
}

withStores(() => {
  describe("the release line", options, releaseLine);
  describe("a store with several members", options, writes);
  describe("beside Milvus", options, watching);
});
