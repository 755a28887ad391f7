/**
 * Building over the output of an earlier release needs no --force, and keeps the data where it is. Over the output of
 * 0.4 and later, it restarts a store only for a listed correction, and never one that holds Woodpecker's log.
 */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { changedFields, changedFieldsIn, corrections } from "./corrections.ts";
import { firstRelease, frozenFiles, lastRelease, programs } from "./releases.ts";
import { storesIn } from "./stores.ts";

const targets = ["compose", "k8s", "helm", "operator"];

/** 0.1 to 0.3. */
const releasesThatRestartStores = [firstRelease, "6148f940", "da18459a"];

/** Data mounts and claims, read without the product's readers. */
function volumesIn(files, target) {
  return Object.entries(files)
    .filter(([path]) => path.startsWith(`${target}/`) && path.endsWith(".yaml"))
    .flatMap(([, text]) => parseAllDocuments(text, { merge: true }).map((one) => one.toJS() ?? {}))
    .flatMap(({ name, services = {}, metadata, spec, ...values }) => [
      ...Object.entries(services)
        .filter(([service]) =>
          /^(?:etcd|minio|standalone|pulsar-(?:bookie|zookeeper))(?:-\d)?$/.test(service),
        )
        .flatMap(([service, { volumes = [] }]) =>
          volumes.map((one) => [name, service, one.source ? `${one.source}:${one.target}` : one]),
        ),
      ...(spec?.volumeClaimTemplates ?? []).map((claim) => [
        metadata.namespace,
        metadata.name,
        spec.replicas,
        spec.selector,
        claim.metadata.name,
        claim.spec,
      ]),
      ...[
        values.etcd,
        values.minio,
        ...Object.values(spec?.dependencies ?? {}).map((one) => one.inCluster?.values),
      ]
        .filter((chart) => chart?.persistence?.size)
        .map((chart) => [chart.replicaCount ?? chart.replicas, chart.persistence.size]),
    ]);
}

/** Returns whether a listed correction restarts a store. With Woodpecker, a restart of the object store can lose rows. */
function expectSameStores(program, before, after) {
  const hasOtherQueue = /^[^/\n]*\b(?:pulsar|kafka|rocksmq)\b/m.test(program);
  const isAllowed = (path) =>
    hasOtherQueue && corrections.some(({ field }) => field.test(`StatefulSet ${path}`));

  const changed = changedFields(before, after);
  expect(
    changed.filter((path) => !isAllowed(path)),
    "a store would restart",
  ).toEqual([]);
  return changed.length > 0;
}

describe.each(programs)("$name of $release", ({ release, files }) => {
  test.each(targets)("%s", async (target) => {
    const host = createMemoryHost({ files });
    const build = ["build", "main.mvs", "--target", target, "--out", target];
    if (release !== firstRelease) {
      const compared = await milvuscOn(host, [
        "diff",
        target,
        "main.mvs",
        "--target",
        target,
        "--fail-on",
        "refused",
      ]);
      expect(compared.exit, compared.output + compared.errors).toBe(0);
    }
    let ran = await milvuscOn(host, build);
    if (ran.exit !== 0 && release === firstRelease) {
      expect(ran.files).toEqual(files);
      expect(ran.errors).toContain("--fix");
      ran = await milvuscOn(host, [...build, "--fix"]);
    }
    expect(ran.exit, ran.errors).toBe(0);
    expect(Object.keys(files).filter((path) => !(path in ran.files))).toEqual([]);
    const volumes = volumesIn(files, target);
    expect(volumes).not.toEqual([]);
    expect(volumesIn(ran.files, target)).toEqual(expect.arrayContaining(volumes));
    if (!releasesThatRestartStores.includes(release)) {
      const stores = storesIn(files, target);
      for (const name of [/etcd/, /minio|storage/, /pulsar/])
        if (name.test(files["main.mvs"])) expect(Object.keys(stores).join()).toMatch(name);
      const restarts = expectSameStores(files["main.mvs"], stores, storesIn(ran.files, target));
      expect(
        /the update to milvusc \S+ restarts (?:minio|silo|kafka|pulsar|seaweedfs)/.test(ran.errors),
      ).toBe(restarts);
    }
    expect((await milvuscOn(host, [...build, "--check"])).exit).toBe(0);
  });
});

const ofLastRelease = [
  ...programs
    .filter(({ release }) => release === lastRelease)
    .flatMap(({ name, files }) =>
      targets.map((target) => ({ name, files, target, source: "main.mvs", out: target })),
    ),
  {
    name: "starter",
    files: Object.fromEntries(
      Object.entries(frozenFiles(lastRelease, "starter-0.18")).map(([path, text]) => [
        `app/${path}`,
        text,
      ]),
    ),
    target: "compose",
    source: "app/cluster.mvs",
    out: "app",
  },
];

test.each(ofLastRelease)(
  "$name of the last release, $target: only listed corrections arrive, and each is announced once",
  async ({ files, target, source, out }) => {
    const host = createMemoryHost({ files });
    const build = ["build", source, "--target", target, "--out", out];
    const compared = await milvuscOn(host, ["diff", out, source, "--target", target]);
    const built = await milvuscOn(host, build);
    expect(built.exit, built.errors).toBe(0);

    const changed = changedFieldsIn(out, files, built.files);
    expect(changed.filter((path) => !corrections.some(({ field }) => field.test(path)))).toEqual(
      [],
    );
    expect(Object.keys(built.files).sort()).toEqual(Object.keys(files).sort());
    expectSameStores(
      files[source],
      storesIn(files, target, out),
      storesIn(built.files, target, out),
    );

    const arrived = corrections.filter(
      ({ field, word }) => word && changed.some((path) => field.test(path)),
    );
    for (const printed of [compared.output, built.errors]) {
      const warnings = printed.match(/the update to milvusc .*/g) ?? [];
      expect(warnings, printed).toEqual(arrived.map(({ word }) => expect.stringContaining(word)));
    }
    expect((await milvuscOn(host, build)).errors).not.toContain("the update to milvusc");
  },
);
