/** The life of one release, with the changes that `helm upgrade` alone gets wrong. Each test builds on the one before. */
import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../support.ts";
import { Checkout } from "./checkout.ts";
import { compileFor } from "./pairs.ts";

const slow = { timeout: 900_000 };
const sized = (count) => `querynode ${count} { cpu 1; memory 4Gi }`;

/** Each run that changes something adds a revision to the saved state, so only the identity of its objects stays. */
function withoutHistory(state) {
  return Object.fromEntries(
    Object.entries(state).map(([title, object]) => [
      title,
      /milvusc-(?:record|revisions)/.test(title) ? object.id : object,
    ]),
  );
}

/** Defines the tests. `open` returns a namespace, and puts one release of Helm on the PATH. */
export function testRelease(open) {
  let [cluster, checkout] = [];
  beforeAll(() => {
    cluster = open(`release-${randomBytes(4).toString("hex")}`);
    checkout = new Checkout(() => cluster.reconcile());
  }, slow.timeout);
  afterAll(async () => {
    await cluster.close();
    checkout.remove();
  }, slow.timeout);

  async function apply(mode, statements) {
    const text = `cluster shop ${mode} <
      milvus 2.6.27; registry "mirror.test/images"; storage etcd, minio, woodpecker; ${statements}
      target helm { out "deploy"; namespace ${cluster.name} }
    >`;
    checkout.write("cluster.mvs", text);
    await cluster.provide(checkout, compileFor("helm", text));
    const { exit, errors, report } = await checkout.apply();
    expect(exit, errors).toBe(0);
    return report;
  }

  async function readRole(role) {
    const path = `/apis/apps/v1/namespaces/${cluster.name}/deployments/shop-milvus-${role}`;
    return (await cluster.server.request("GET", path)).spec;
  }

  test("a standalone stops before the roles start", slow, async () => {
    await apply("standalone", "");
    const { steps, removed } = await apply("distributed", `${sized("x3")}; mixcoord x2`);
    expect(JSON.stringify(steps)).toMatch(/shop-milvus-standalone --replicas=0.*helm upgrade/);
    expect(removed).toContain("Deployment shop-milvus-standalone");
  });

  const ranged = `${sized("x2..6")}; datanode { stop-timeout 30s }`;

  test("a range keeps the replicas, a patch is undone, and a standby goes", slow, async () => {
    const readRevision = () =>
      run("helm", ["get", "manifest", "shop", "-n", cluster.name, "--revision=2"]).stdout;
    const earlier = readRevision();
    await apply("distributed", ranged);
    expect([earlier.includes("replicas: 3"), readRevision()]).toEqual([true, earlier]);
    expect((await readRole("querynode")).replicas).toBe(3);
    expect((await readRole("datanode")).template.spec.terminationGracePeriodSeconds).toBe(30);
    expect((await readRole("mixcoord")).strategy).toEqual({ type: "Recreate" });
  });

  test("the objects and the fields of a failed upgrade are removed", slow, async () => {
    const before = await cluster.read();
    const values = "attu.enabled=true,proxy.nodeSelector.pool=none";
    const upgrade = `upgrade shop deploy/${cluster.chart.name} -n ${cluster.name} --reuse-values --set ${values}`;
    const failed = run("helm", [...upgrade.split(" "), "--wait", "--timeout=1s"], {
      timeoutSeconds: 300,
    });
    expect([failed.status, (await readRole("proxy")).template.spec.nodeSelector]).toEqual([
      1,
      { pool: "none" },
    ]);

    expect((await apply("distributed", ranged)).removed).toContain("Deployment shop-milvus-attu");
    expect(withoutHistory(await cluster.read())).toEqual(withoutHistory(before));
    expect((await readRole("querynode")).replicas).toBe(3);
    expect((await apply("distributed", ranged)).outcome).toBe("unchanged");
  });

  test("destroy leaves the PVCs and the Secrets, and apply takes them back", slow, async () => {
    const before = await cluster.read();
    const { exit, output, errors } = await checkout.destroy();
    expect(exit, output + errors).toBe(0);

    // Helm deletes the chart's Secret, and `destroy` puts it back.
    before["Secret shop-minio"].id = expect.any(String);
    const staying = Object.entries(before).filter(([, { holdsData }]) => holdsData);
    expect(staying.map(([title]) => title)).toContain("Secret shop-minio");
    expect(withoutHistory(await cluster.read())).toEqual(
      withoutHistory(Object.fromEntries(staying)),
    );

    await apply("distributed", ranged);
    expect(withoutHistory(await cluster.read())).toMatchObject(
      withoutHistory(Object.fromEntries(staying)),
    );
  });

  test("destroy puts back the Secrets that an interrupted run has lost", slow, async () => {
    await apply("distributed", ranged);
    const path = `/api/v1/namespaces/${cluster.name}/secrets/shop-minio`;
    const { data } = await cluster.server.request("GET", path);
    const helm = (...words) => run("helm", [...words, "shop", "-n", cluster.name]);
    expect(helm("uninstall", "--no-hooks", "--keep-history").status).toBe(0);

    const { exit, output, errors } = await checkout.destroy();
    expect(exit, output + errors).toBe(0);
    expect((await cluster.server.request("GET", path)).data).toEqual(data);
    expect(helm("history").stderr).toContain("not found");
    await apply("distributed", ranged);
  });
}
