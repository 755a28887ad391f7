/**
 * Building over the output of an earlier release needs no --force, and keeps the data where it is. Over the output of
 * 0.4 and later, it never restarts a store that holds Woodpecker's log.
 */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { sampleOf } from "../generator/runs.ts";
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

/** Whether Woodpecker keeps its log in an object store with several replicas, whose restart can lose rows. */
function hasUnsafeLog(program) {
  const hasOtherQueue = /^[^/\n]*\b(?:pulsar|kafka|rocksmq)\b/m.test(program);
  return !hasOtherQueue && /^[^/\n]*\b(?:minio|silo)\((?!1\))/m.test(program);
}

/** Returns the stores that no update may restart: a single etcd, a chart's etcd, and a store with an unsafe log. */
function undisturbedStores(program, stores) {
  const isUndisturbed = (name) =>
    /minio|silo|storage/.test(name)
      ? hasUnsafeLog(program)
      : name === "etcd" && !(stores.etcd.spec?.replicas > 1);
  return Object.fromEntries(Object.entries(stores).filter(([name]) => isUndisturbed(name)));
}

describe.each(programs)("$name of $release", async (program) => {
  const { release, files } = program;
  const share = release === lastRelease ? 1 : 4;
  test.each(await sampleOf(targets, share, programs.indexOf(program)))("%s", async (target) => {
    const host = createMemoryHost({ files });
    const build = ["build", "main.mvs", "--target", target, "--out", target];
    let ran = await milvuscOn(host, build);
    if (ran.exit !== 0) {
      expect(ran.files).toEqual(files);
      expect(ran.errors).toContain("error[changed-meaning]");
      ran = await milvuscOn(host, [...build, "--fix"]);
    }
    const restartsLog = ran.errors.includes("error[unsafe-store-restart]");
    if (restartsLog && releasesThatRestartStores.includes(release)) {
      const allow = '$& allow manual-step "Milvus is stopped";';
      host.writeFile("main.mvs", ran.files["main.mvs"].replace(/^cluster .*?</m, allow));
      ran = await milvuscOn(host, build);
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
      if (hasUnsafeLog(files["main.mvs"]))
        expect(
          undisturbedStores(files["main.mvs"], storesIn(ran.files, target)),
          "a store would restart",
        ).toEqual(undisturbedStores(files["main.mvs"], stores));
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
      Object.entries(frozenFiles(lastRelease, "starter-0.20")).map(([path, text]) => [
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
  "$name of the last release, $target: only stores with a new default restart, and the other release is named once",
  async ({ files, target, source, out }) => {
    const host = createMemoryHost({ files });
    const build = ["build", source, "--target", target, "--out", out];
    const built = await milvuscOn(host, [...build, "--fix"]);
    expect(built.exit, built.errors).toBe(0);
    const fixed = createMemoryHost({ files: { ...files, [source]: built.files[source] } });
    const compared = await milvuscOn(fixed, ["diff", out, source, "--target", target]);

    expect(Object.keys(built.files).sort()).toEqual(Object.keys(files).sort());
    expect(undisturbedStores(files[source], storesIn(built.files, target, out))).toEqual(
      undisturbedStores(files[source], storesIn(files, target, out)),
    );

    const pointer = /milvusc explain changelog/g;
    const hasChanged = Object.keys(files).some(
      (path) => path !== source && files[path] !== built.files[path],
    );
    expect(compared.output.match(pointer), compared.output).toHaveLength(1);
    expect(built.errors.match(pointer) ?? [], built.errors).toHaveLength(hasChanged ? 1 : 0);
    expect((await milvuscOn(host, build)).errors).not.toMatch(pointer);
  },
);
