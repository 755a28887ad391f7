/** What the saved state says about the last apply, and what an older checkout or release makes of it. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { isNewerRelease, toolVersion } from "../../../src/base/version.ts";
import { findCommit, readRevision } from "../../../src/operate/apply/record/revision.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createRepository } from "../../support/repository.ts";
import { program, World } from "./world.ts";

const host = createNodeHost();
const folders = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

function createCheckout() {
  const repository = createRepository();
  folders.push(repository.top);
  const file = () => ({
    name: join(repository.top, "cluster.mvs"),
    text: repository.read("cluster.mvs"),
  });
  const revision = () => readRevision(host, [file()], 0);
  const commit = (text) => {
    repository.write("cluster.mvs", text);
    repository.commit();
    return revision();
  };
  return { ...repository, file, revision, commit };
}

test("a revision has the commit, says whether the file differs from it, and names nobody", () => {
  const checkout = createCheckout();
  expect(checkout.commit("one")).toEqual({
    time: "1970-01-01T00:00:00Z",
    commit: String(checkout.git("rev-parse", "HEAD")).trim(),
    commitTime: expect.any(String),
  });

  checkout.write("cluster.mvs", "two");
  expect(checkout.revision().hasUncommittedChanges).toBe(true);
});

test("only a checkout that is behind or beside the applied commit is missing it", () => {
  const checkout = createCheckout();
  const [first, second] = [checkout.commit("one"), checkout.commit("two")];
  const isMissing = ({ commit }) => findCommit(host, checkout.file(), commit) === "missing";
  expect([first, second, { ...first, commit: "ab".repeat(20) }].map(isMissing)).toEqual([
    false,
    false,
    true,
  ]);

  checkout.git("checkout", "--quiet", first.commit);
  expect(isMissing(second)).toBe(true);
});

test("a shallow clone knows only the parents of its commit", () => {
  const checkout = createCheckout();
  const first = checkout.commit("one");
  const second = checkout.commit("two");
  checkout.commit("three");
  const clone = join(checkout.top, "clone");
  execFileSync("git", ["clone", "--quiet", "--depth=1", `file://${checkout.top}`, clone]);

  const file = { name: join(clone, "cluster.mvs"), text: "three" };
  expect(findCommit(host, file, second.commit)).toBe("found");
  expect(findCommit(host, file, first.commit)).toBe("unknown");
});

test.each([
  [toolVersion, false],
  ["0.9.0", false],
  ["0.100.0", true],
  ["1.0.0-rc.1", true],
  [undefined, false],
])("release %s is newer: %s", (version, isNewer) => {
  expect(isNewerRelease(version)).toBe(isNewer);
});

test("the saved state of a newer release is not overwritten", async () => {
  const world = new World(program("k8s"));
  await world.apply();
  const { data } = world.kubernetes.objects.get("configmap/milvusc-record-shop");
  data.record = JSON.stringify({ ...JSON.parse(data.record), writtenBy: "99.0.0" });
  world.edit(program("k8s", "standalone { memory 4Gi }"));

  for (const run of [await world.apply(), await world.stop()])
    expect(run).toMatchObject({ exit: 1, changed: [], errors: expect.stringContaining("99.0.0") });
  expect((await world.status()).exit).toBe(0);
});

test("the files of a newer release are overwritten only with --force", async () => {
  const world = new World(program("compose"));
  await milvuscOn(world.host, ["build"]);
  const newer = world.read("deploy", "compose.yaml").replace(toolVersion, "99.0.0");
  world.host.writeFile("deploy/compose.yaml", newer);

  expect(await world.apply()).toMatchObject({ exit: 1, errors: expect.stringContaining("99.0.0") });
  expect((await milvuscOn(world.host, ["build"])).exit).toBe(1);
  expect(world.read("deploy", "compose.yaml")).toBe(newer);
  expect((await milvuscOn(world.host, ["build", "--force"])).exit).toBe(0);
});

test.each(["compose", "k8s"])(
  "the doctor tells a stopped cluster from a new one on %s",
  async (target) => {
    const world = new World(program(target));
    await milvuscOn(world.host, ["build"]);
    expect((await world.diagnose()).status).not.toBe("stopped");

    await world.apply();
    const labels = { "app.kubernetes.io/instance": "shop" };
    world.kubernetes.put({
      kind: "PersistentVolumeClaim",
      metadata: { name: "data-etcd-0", labels },
    });
    await world.stop();
    const diagnostics =
      target === "compose" ? [{ code: "stopped-container", severity: "note" }] : [];
    expect(await world.diagnose()).toMatchObject({ status: "stopped", diagnostics });
  },
);
