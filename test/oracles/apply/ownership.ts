/** One table of what is ours, for `destroy` and for the shell commands that `build` prints for a removed cluster. */
import { randomBytes } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { Checkout } from "./checkout.ts";
import { compileFor, registry } from "./pairs.ts";
import { findDataDeletions } from "./property.ts";
import { labelSetting, makeApplication, makeClaim } from "./unfriendly.ts";

const mark = (value) => ({ annotations: { "milvusc/owner": value } });
const instance = (name) => ({ "app.kubernetes.io/instance": name });

/** Each case changes the metadata of one NetworkPolicy, whose mark is `own`. */
const objectCases = [
  [
    "restored from another namespace",
    true,
    (own) => mark(own.replace(/Policy\/[^/]+/, "Policy/old")),
  ],
  ["from before the marks", true, () => mark(null)],
  ["marked for another cluster", false, (own) => mark(own.replace("/p:", "/p-2:"))],
  ["a copy of another object", false, (own) => mark(`${own}-first`)],
  ["labelled for another cluster", false, () => ({ ...mark(null), labels: instance("p-2") })],
  [
    "made by a controller",
    false,
    () => ({ ownerReferences: [{ apiVersion: "v1", kind: "App", name: "a", uid: "1" }] }),
  ],
];

/** Each case is a PVC with the name of etcd's, up to this end. `own` are the labels of etcd's. */
const claimCases = [
  ["of a former member", true, "5", (own) => own],
  ["without labels", false, "6", () => ({})],
  ["of another instance", false, "7", (own) => ({ ...own, ...instance("p-2") })],
  ["mounted by an application", false, "8", (own) => own],
  ["a copy with a date", false, "20260101", (own) => own],
  ["a copy with a suffix", false, "0-copy", (own) => own],
];

const removals = {
  async destroy(cluster, checkout) {
    const { exit, output, errors } = await checkout.destroy();
    expect(exit, output + errors).toBe(0);
    await cluster.paste(findDataDeletions(output));
  },
  async build(cluster, checkout) {
    checkout.write("cluster.mvs", "// Gone.\n");
    const { errors } = await checkout.milvusc("build");
    const [, stop, erase] =
      /keep its data, run:\n(.*)After that[^\n]*\n(.*)To delete its generated files/s.exec(errors);
    if (cluster.target !== "operator") await expectKeptClaims(cluster, stop);
    await cluster.paste(stop);
    await cluster.paste(erase);
  },
};

async function expectKeptClaims(cluster, stop) {
  const etcd = (await cluster.list(["StatefulSet"])).find(({ metadata }) =>
    ["etcd", "p-etcd"].includes(metadata.name),
  );
  const setPolicy = (whenDeleted) =>
    cluster.patch(etcd, { spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted } } });

  await setPolicy("Delete");
  await cluster.paste(`{ ${stop}\n} 2>&1 | grep 'Kubernetes would delete PVCs'`);
  await setPolicy("Retain");
}

export function testOwnership({ target, open }) {
  test.each(Object.keys(removals))(
    `${target}: the commands of %s delete only what is ours`,
    { timeout: 900_000 },
    async (way) => {
      const cluster = open(`owner-${randomBytes(4).toString("hex")}`, 0);
      const checkout = new Checkout(() => cluster.reconcile());
      onTestFinished(() => cluster.close().finally(() => checkout.remove()), 300_000);

      const text = `cluster p distributed <
      milvus 2.6.27; registry "${registry}"; storage etcd, minio, woodpecker
      target ${target} { out "deploy"; namespace ${cluster.name}; ${labelSetting} }
    >`;
      checkout.write("cluster.mvs", text);
      await cluster.provide(checkout, compileFor(target, text));
      await checkout.milvusc("build");
      await cluster.paste(["cd deploy", ...cluster.listPlainCommands()].join("\n"), {
        KUBERC: "off",
      });
      await cluster.reconcile();
      const cases = [...(await plantObjects(cluster)), ...(await plantClaims(cluster))];

      await removals[way](cluster, checkout);
      const left = await cluster.read();
      expect(cases.map(({ name, title }) => [name, !(title in left)])).toEqual(
        cases.map(({ name, isOurs }) => [name, isOurs]),
      );

      const others = Object.keys(left).filter(
        (title) => !left[title].isCopy && !cases.some((entry) => entry.title === title),
      );
      expect(others.filter((title) => !title.startsWith("Secret ")).sort()).toEqual([
        "ConfigMap own",
        "Deployment reader",
      ]);
    },
  );
}

async function plantObjects(cluster) {
  const policies = await cluster.list(["NetworkPolicy"]);
  const planted = objectCases.map(async ([name, isOurs, change], index) => {
    const { metadata } = policies[index];
    await cluster.patch(policies[index], {
      metadata: change(metadata.annotations["milvusc/owner"]),
    });
    return { name, isOurs, title: `NetworkPolicy ${metadata.name}` };
  });
  return await Promise.all(planted);
}

async function plantClaims(cluster) {
  const base = cluster.target === "k8s" ? "data-etcd" : "data-p-etcd";
  const claims = await cluster.list(["PersistentVolumeClaim"]);
  // No operator runs, so nothing has made its first PVC.
  const own =
    claims.find(({ metadata }) => metadata.name === `${base}-0`)?.metadata.labels ??
    instance("p-etcd");

  await cluster.create(makeApplication("reader", `${base}-8`));
  const planted = claimCases.map(async ([name, isOurs, end, label]) => {
    await cluster.create(makeClaim(`${base}-${end}`, label(own)));
    return { name, isOurs, title: `PersistentVolumeClaim ${base}-${end}` };
  });
  return await Promise.all(planted);
}
