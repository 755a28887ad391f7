/** What `apply` and `destroy` may delete on Kubernetes, and when. */

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  refuseDataInPods,
  refuseOwnedClaims,
} from "../../../../src/operate/apply/kubernetes/destruction.ts";
import { viewObjects } from "../../../../src/operate/apply/kubernetes/installed-side.ts";
import {
  emittedResources,
  sortLeftovers,
} from "../../../../src/operate/apply/kubernetes/pruning/leftovers.ts";
import { nameResource, titleOf } from "../../../../src/operate/cluster/kubernetes/objects.ts";
import { decideOwnership } from "../../../../src/operate/cluster/kubernetes/ownership.ts";
import { linesWith } from "../../../support/printed.ts";
import { emit, find, ownerOf, unmarked, withMetadata } from "./objects.ts";

const everything = `querynode x2..4 { cpu 1 }; proxy x2; monitor; expose minio 9000; config { log.level warn }
  authorization off; allow exposed-store "a test"
  backup "0 3 * * *" { to s3 "backups.example.com:443" { bucket saved; credentials secret keys } }`;
const waysIn = [
  'service load-balancer; ingress "a.example.com" { rest "b.example.com" }',
  'gateway "a.example.com" { parent edge; rest "b.example.com" }',
];

describe.each(["k8s", "helm", "operator"])("ownership on %s", async (target) => {
  const programs = ["pulsar(3)", "kafka(3)"].map((queue, index) =>
    emit(`storage ${queue}; ${everything}`, { target, mode: "distributed", block: waysIn[index] }),
  );
  const objects = (await Promise.all(programs)).flat();
  // No release wrote the start script without a mark.
  const older = objects.filter(({ metadata }) => !metadata.name.endsWith("-start-script"));
  const both = [...objects, ...older.map(unmarked)];
  const listOwn = (all, owner = ownerOf(target)) =>
    all.filter((object) => decideOwnership(object, owner) === "own").map(titleOf);

  test("each emitted object is ours, with its mark and without", () => {
    expect(listOwn(both)).toEqual(both.map(titleOf));
    expect(emittedResources).toEqual(expect.arrayContaining(objects.map(nameResource)));
  });

  test("no mark reaches a pod", () => {
    expect(JSON.stringify(objects.map(({ spec }) => spec))).not.toContain("milvusc/owner");
  });

  test.each([
    ["a copy with a suffix", ({ name }) => ({ name: `${name}-mine` })],
    ["a copy with a prefix", ({ name }) => ({ name: `my-${name}` })],
    [
      "the work of a controller",
      () => ({ ownerReferences: [{ kind: "CronJob", name: "backup" }] }),
    ],
    ["an object without our labels", () => ({ labels: {} })],
  ])("%s is not", (_, change) => {
    expect(listOwn(both.map((object) => withMetadata(object, change(object.metadata))))).toEqual(
      [],
    );
  });

  test("those of another cluster or target are not", () => {
    expect(listOwn(both, { ...ownerOf(target), instance: "sho", fullName: "sho-milvus" })).toEqual(
      [],
    );
    expect(listOwn(objects, ownerOf(target === "k8s" ? "helm" : "k8s"))).toEqual([]);
  });

  test("a restore into another namespace changes nothing", () => {
    expect(listOwn(objects, { ...ownerOf(target), namespace: "staging" })).toEqual(
      objects.map(titleOf),
    );
  });
});

test("each kind in the goldens is looked for", () => {
  const folder = new URL("../../../../fixtures/valid/", import.meta.url);
  const resources = readdirSync(folder, { recursive: true })
    .filter((path) => /expected.*\.yaml$/.test(path))
    .flatMap((path) => [
      ...readFileSync(new URL(path, folder), "utf8").matchAll(/^apiVersion: (.+)\nkind: (.+)/gm),
    ])
    .filter(([, , kind]) => !["Kustomization", "Namespace", "Milvus"].includes(kind))
    // Only Flux installs these.
    .filter(([, apiVersion]) => !apiVersion.includes("fluxcd.io"))
    .map(([, apiVersion, kind]) => nameResource({ apiVersion, kind }));
  expect(resources).toContain("grpcroutes.gateway.networking.k8s.io");
  expect(resources.filter((resource) => !emittedResources.includes(resource))).toEqual([]);
});

describe("what has left the program", async () => {
  const plain = await emit();
  const rich = await emit("attu; authorization off; config { log.level warn }", {
    block: 'ingress "a.example.com"',
  });
  const sort = (live, wanted, prunes = true) => {
    const { kept, own: _, ...phases } = sortLeftovers(live, wanted, ownerOf(), prunes);
    const titles = Object.fromEntries(
      Object.entries(phases).map(([phase, objects]) => [phase, objects.map(titleOf)]),
    );
    return { ...titles, kept, removed: [...titles.closed, ...titles.lifted, ...titles.last] };
  };

  test("the ways in go first, and the rest when the cluster is ready", () => {
    const { closed, last, kept } = sort(rich, plain);
    expect([closed, kept]).toEqual([["Ingress standalone-grpc"], []]);
    expect(last).toEqual(expect.arrayContaining(["Deployment attu", "ConfigMap configuration"]));
  });

  test("--no-prune names each, and removes nothing", () => {
    const { removed, kept } = sort(rich, plain, false);
    expect(removed).toEqual([]);
    expect(new Set(kept.map((line) => line.replace(/: .*--no-prune$/, "")))).toEqual(
      new Set(sort(rich, plain).removed),
    );
    for (const line of kept) expect(line).toContain("--no-prune");
  });

  test("stores with their policies, PVCs, Secrets and the record stay", () => {
    const marked = ["PersistentVolumeClaim", "Secret"].map((kind) =>
      withMetadata(
        { ...plain[0], kind },
        { name: "mine", annotations: { "milvusc/owner": `k8s/shop:${kind}/shop/mine` } },
      ),
    );
    const { removed, kept } = sort([...plain, ...marked], []);
    expect(removed.filter((title) => /etcd|minio|mine|data-check$/.test(title))).toEqual([]);
    for (const title of ["StatefulSet etcd", "Secret mine"])
      expect(linesWith(kept.join("\n"), `${title}: `)).toMatchSnapshot();
  });

  test("so do a doubtful object, one of Flux, and a StatefulSet that would take its PVCs", () => {
    const attu = find(rich, "Deployment attu");
    const standalone = structuredClone(find(rich, "StatefulSet standalone"));
    standalone.spec.persistentVolumeClaimRetentionPolicy.whenDeleted = "Delete";
    const labels = { ...attu.metadata.labels, "kustomize.toolkit.fluxcd.io/name": "apps" };
    const { removed, kept } = sort(
      [
        withMetadata(unmarked(attu), { name: "my-attu" }),
        withMetadata(attu, { labels }),
        standalone,
      ],
      [],
    );
    expect([removed, kept.length]).toEqual([[], 3]);
  });

  test.each([true, false])("the two modes never run at once (pruning: %s)", async (prunes) => {
    const [single, roles] = [
      await emit("storage kafka"),
      await emit("storage kafka", { mode: "distributed" }),
    ];
    expect(sort(single, roles, prunes).stopped).toEqual([expect.stringMatching(/ standalone$/)]);
    expect(sort(roles, single, prunes).stopped).toHaveLength(5);
  });

  test("the last policies go before the wait, because they would cut new pods off", async () => {
    const { lifted, last } = sort(plain, await emit("", { block: "network-policies off" }));
    expect([lifted.length, last]).toEqual([5, []]);
  });
});

describe("destroy", () => {
  test.each([
    ["", []],
    ["storage etcd { disk off }", ["etcd"]],
    ["storage rocksmq; standalone { disk off }", ["standalone"]],
  ])("refuses data that is only in a pod: %s", async (statements, names) => {
    const objects = await emit(statements);
    expect(refuseDataInPods(viewObjects(objects), objects)).toMatchObject(
      names.map((name) => ({ code: "data-in-pod", reason: expect.stringContaining(name) })),
    );
  });

  test.each(["etcd", "minio", "kafka", "pulsar"])(
    "also in %s when Milvus is gone already",
    async (store) => {
      expect(refuseDataInPods(undefined, await emit(`storage ${store} { disk off }`))).toHaveLength(
        1,
      );
    },
  );

  test("refuses a PVC that would go with its owner", () => {
    const owner = { kind: "Milvus", metadata: { name: "shop", uid: "1" } };
    const claim = (uid) => ({
      kind: "PersistentVolumeClaim",
      metadata: { ownerReferences: [{ uid }] },
    });
    expect(refuseOwnedClaims([claim("1")], [owner])).toMatchObject([{ code: "deleted-claim" }]);
    expect(refuseOwnedClaims([claim("2")], [owner])).toEqual([]);
  });
});

test.each([
  ["shop", "doubtful"],
  ["shop-kafka", "doubtful"],
  ["shopping", "foreign"],
])(
  "an unmarked alias beside the operator's resource that selects %s is %s",
  (instance, expected) => {
    const alias = {
      kind: "Service",
      metadata: { name: "queue", labels: { "app.kubernetes.io/managed-by": "milvusc" } },
      spec: { selector: { "app.kubernetes.io/instance": instance } },
    };
    const resource = {
      target: "operator",
      namespace: "shop",
      instance: "shop",
      fullName: "shop-milvus",
    };
    expect(decideOwnership(alias, resource)).toBe(expected);
  },
);
