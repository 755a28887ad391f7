/**
 * Building over the output of an earlier release needs no --force, and keeps the data where it is. Over the output of
 * 0.4 and later, it never restarts a store that holds Woodpecker's log.
 */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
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

/** Whether Woodpecker keeps its log in the object store. A restart of that store can then lose rows. */
function usesWoodpecker(program) {
  return !/^[^/\n]*\b(?:pulsar|kafka|rocksmq)\b/m.test(program);
}

describe.each(programs)("$name of $release", ({ release, files }) => {
  test.each(targets)("%s", async (target) => {
    const host = createMemoryHost({ files });
    const build = ["build", "main.mvs", "--target", target, "--out", target];
    let ran = await milvuscOn(host, build);
    if (ran.exit !== 0) {
      expect(ran.files).toEqual(files);
      expect(ran.errors).toContain("error[changed-meaning]");
      ran = await milvuscOn(host, [...build, "--fix"]);
    }
    expect(ran.exit, ran.errors).toBe(0);
    if (release !== firstRelease) {
      const fixed = createMemoryHost({ files: { ...files, "main.mvs": ran.files["main.mvs"] } });
      const diff = ["diff", target, "main.mvs", "--target", target, "--fail-on", "refused"];
      const compared = await milvuscOn(fixed, [...diff, "--format", "json"]);
      expect(compared.exit, compared.output + compared.errors).toBe(0);
      expect(compared.output).not.toContain('"locked-out-clients"');
    }
    expect(Object.keys(files).filter((path) => !(path in ran.files))).toEqual([]);
    const volumes = volumesIn(files, target);
    expect(volumes).not.toEqual([]);
    expect(volumesIn(ran.files, target)).toEqual(expect.arrayContaining(volumes));
    if (!releasesThatRestartStores.includes(release)) {
      const stores = storesIn(files, target);
      for (const name of [/etcd/, /minio|storage/, /pulsar/])
        if (name.test(files["main.mvs"])) expect(Object.keys(stores).join()).toMatch(name);
      if (usesWoodpecker(files["main.mvs"]))
        expect(storesIn(ran.files, target), "a store would restart").toEqual(stores);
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
  "$name of the last release, $target: no store restarts, and the other release is named once",
  async ({ files, target, source, out }) => {
    const host = createMemoryHost({ files });
    const build = ["build", source, "--target", target, "--out", out];
    const built = await milvuscOn(host, [...build, "--fix"]);
    expect(built.exit, built.errors).toBe(0);
    const fixed = createMemoryHost({ files: { ...files, [source]: built.files[source] } });
    const compared = await milvuscOn(fixed, ["diff", out, source, "--target", target]);

    expect(Object.keys(built.files).sort()).toEqual(Object.keys(files).sort());
    expect(storesIn(built.files, target, out)).toEqual(storesIn(files, target, out));

    const pointer = /milvusc explain changelog/g;
    const hasChanged = Object.keys(files).some(
      (path) => path !== source && files[path] !== built.files[path],
    );
    expect(compared.output.match(pointer), compared.output).toHaveLength(1);
    expect(built.errors.match(pointer) ?? [], built.errors).toHaveLength(hasChanged ? 1 : 0);
    expect((await milvuscOn(host, build)).errors).not.toMatch(pointer);
  },
);
