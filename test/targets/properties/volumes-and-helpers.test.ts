/** Statements also take effect in combination: volumes are mounted and visible, and helpers reach their peers. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Resolved } from "../../../src/ir/origins.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import { serviceNames } from "../../../src/ir/service-names.ts";
import { dataSettingsOf } from "../../../src/ir/target-settings.ts";
import { compose } from "../../../targets/compose/target.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { compileProgram, isSupported } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { wholeCluster } from "../../generator/whole.ts";
import { type Tree, tree } from "../compose/support.ts";
import { manifests } from "../k8s/manifests.ts";

const accessLog =
  'config { proxy.accessLog.enable true; proxy.accessLog.localPath "/var/log/milvus/access" }';
const backingUp = (bucket: string, backups: string, settings = "") =>
  `cluster a standalone < milvus 2.6.27
    external s3 "${bucket}" { bucket vectors; credentials secret s3 }
    backup { to s3 "${backups}" { bucket dumps; credentials secret dumps } }
    target compose { project a; ${settings} } >`;
const joining = 'join "app_default" { members standalone }';

/** Combinations that the generator draws rarely or never. */
const combinations = [
  "cluster a standalone < milvus 2.6.27; log-files >",
  `cluster a standalone < milvus 3.0.6; log-files; ${accessLog} >`,
  `cluster a distributed < milvus 2.6.27; log-files { storage-class nfs }; ${accessLog} >`,
  'cluster a distributed < milvus 2.6.27; querynode { disk 50Gi }; target compose { data querynode "./fast" } >',
  backingUp("host.docker.internal:9000", "s3.example.com:443"),
  backingUp("s3.example.com:443", "host.docker.internal:9000"),
  backingUp("minio:9000", "s3.example.com:443", joining),
  backingUp("s3.example.com:443", "dumps:9000", joining),
];

async function forEachCluster(check: (cluster: Resolved) => void): Promise<void> {
  for (const text of combinations) expect(compileProgram(text).resolved, text).toHaveLength(1);
  await fc.assert(
    fc.property(wholeCluster.map(printProgram), (text) => {
      for (const cluster of compileProgram(text).resolved) check(cluster);
    }),
    runs(30, ...combinations),
  );
}

/** Returns each pod with its claim templates among its volumes. */
function podsOf(cluster: Resolved): readonly Tree[] {
  if (!isSupported(k8s, cluster)) return [];
  return manifests(cluster).flatMap(({ spec }) => {
    const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
    if (pod === undefined) return [];
    const claims = (spec.volumeClaimTemplates ?? []).map(({ metadata }) => ({
      name: metadata.name,
      persistentVolumeClaim: {},
    }));
    return {
      containers: [...pod.containers, ...(pod.initContainers ?? [])],
      volumes: [...(pod.volumes ?? []), ...claims],
    };
  });
}

const composeFileOf = (cluster: Resolved): Tree =>
  isSupported(compose, cluster) ? tree(cluster.deployment) : undefined;

/** The mounts of a service, as source and target. */
function mountsOf({ volumes = [] }: Tree): readonly (readonly [string, string])[] {
  return volumes.map((mount: Tree) =>
    typeof mount === "string" ? mount.split(":") : [mount.source, mount.target],
  );
}

const isWithin = (inner: string, outer: string) => `${inner}/`.startsWith(`${outer}/`);

function isReportedAt(cluster: Resolved, path): boolean {
  const place = cluster.origins.placeOf(path);
  return compose.supports(cluster).some(({ primary }) => primary === place);
}

test("no mount hides a part of a persistent volume", patience, async () => {
  await forEachCluster((cluster) => {
    for (const { containers, volumes } of podsOf(cluster))
      for (const { volumeMounts = [] } of containers) {
        const claims = volumeMounts.filter(({ name }) =>
          volumes.some((volume) => volume.name === name && volume.persistentVolumeClaim),
        );
        for (const claim of claims)
          expect(
            volumeMounts.filter(({ mountPath }) => isWithin(mountPath, claim.mountPath)),
          ).toEqual([claim]);
      }

    for (const service of Object.values(composeFileOf(cluster)?.services ?? {})) {
      const targets = mountsOf(service).flatMap(([, target]) => target ?? []);
      for (const outer of targets)
        expect(targets.filter((inner) => isWithin(inner, outer))).toEqual([outer]);
    }
  });
});

test("every declared volume is mounted, or its statement is reported", patience, async () => {
  await forEachCluster((cluster) => {
    for (const { containers, volumes } of podsOf(cluster)) {
      const mounted = containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
      expect(new Set(mounted.map(({ name }) => name))).toEqual(
        new Set(volumes.map(({ name }) => name)),
      );
    }

    const { deployment } = cluster;
    const file = composeFileOf(cluster);
    if (file === undefined) return;
    const sources = Object.values(file.services)
      .flatMap(mountsOf)
      .map(([source]) => source);
    expect(sources).toEqual(expect.arrayContaining(Object.keys(file.volumes ?? {})));

    for (const { path, components, sources: places } of dataSettingsOf(deployment)) {
      // The rules about ephemeral data report `disk off`.
      const hasDiskOff = deployment.components.some(
        (component) =>
          components.includes(component.name) &&
          (!isMilvus(component) || deployment.mode === "standalone") &&
          component.volumes.some(({ persistent }) => !persistent),
      );
      const isOverridden = dataSettingsOf(deployment).some(
        (other) => other.components.length < components.length,
      );
      if (hasDiskOff || isOverridden || isReportedAt(cluster, path)) continue;

      for (const { kind, base } of places)
        if (kind === "folder" && typeof base === "string")
          expect(
            sources.some((source) => source.includes(base)),
            base,
          ).toBe(true);
    }
  });
});

test(
  "on Compose, each service reaches what it connects to, or that is reported",
  patience,
  async () => {
    await forEachCluster((cluster) => {
      const { deployment } = cluster;
      const file = composeFileOf(cluster);
      if (file === undefined) return;

      const serviceOf = (name: string): Tree => {
        const component = deployment.components.find((candidate) => candidate.name === name);
        return component && file.services[serviceNames(component, deployment)[0]];
      };
      const networksOf = ({ networks = [] }: Tree = {}): readonly string[] =>
        Array.isArray(networks) ? networks : Object.keys(networks);
      const joined = Object.keys(file.networks).filter((key) => file.networks[key].external);
      const isJoinReported = compose
        .supports(cluster)
        .some(({ primary }) => primary.source.text.startsWith("join", primary.start));

      for (const { from, to } of deployment.connections) {
        const caller = serviceOf(from);
        const networks = networksOf(caller);
        const external = deployment.externals.find(({ name }) => name === to);
        if (external === undefined) {
          const entrances = [...networksOf(serviceOf(to)), ...networksOf(file.services.balancer)];
          expect(
            networks.some((key) => entrances.includes(key)),
            `${from} to ${to}`,
          ).toBe(true);
          continue;
        }

        expect(
          networks.some((key) => !file.networks[key].internal),
          `${from} to ${to}`,
        ).toBe(true);
        for (const { host } of external.addresses) {
          if (host === "host.docker.internal")
            expect(caller.extra_hosts, from).toEqual([`${host}:host-gateway`]);
          if (/^[\w-]+$/.test(host) && joined.length > 0 && !isJoinReported)
            expect(
              networks.some((key) => joined.includes(key)),
              `${from} to ${host}`,
            ).toBe(true);
        }
      }
    });
  },
);
