/** What `apply` decides about a Helm release: whether it exists, what may be deleted, and what a patch costs. */
import { describe, expect, test } from "vitest";
import { graceFields } from "../../../../src/ir/chart-patches.ts";
import {
  findOtherRestarts,
  hasOtherTemplates,
} from "../../../../src/operate/apply/helm/differences.ts";
import { markRemovals } from "../../../../src/operate/apply/helm/drift.ts";
import {
  markRelease,
  policyKey,
  sortReleaseLeftovers,
} from "../../../../src/operate/apply/helm/leftovers.ts";
import { planPatches } from "../../../../src/operate/apply/helm/patches.ts";
import { readRelease } from "../../../../src/operate/cluster/helm/release.ts";
import { titleOf } from "../../../../src/operate/cluster/kubernetes/objects.ts";
import { Tools } from "../../../../src/operate/cluster/tools.ts";
import { partsNamed } from "../../../../src/review/changes/subject.ts";

const place = { name: "apps", instance: "shop" };

function object(kind, name, spec = {}, annotations = markRelease(place)) {
  return { apiVersion: "v1", kind, metadata: { name, namespace: "apps", annotations }, spec };
}

function role(name, pod = {}, spec = {}) {
  const containers = [{ name, image: "milvusdb/milvus:v2.6.27", args: ["milvus", "run", name] }];
  return object("Deployment", name, { ...spec, template: { spec: { containers, ...pod } } });
}

describe("`helm history`", () => {
  const read = (status, errors, output = "") => {
    const tools = new Tools({ machine: { run: async () => ({ status, errors, output }) } });
    return readRelease({ ...place, tools });
  };

  test("means no release if Helm says so", async () => {
    expect(await read(1, "Error: release: not found\n")).toEqual({ isUninstalled: false });
  });

  test.each([
    [1, "Error: Kubernetes cluster unreachable", "failed"],
    [
      1,
      'Error: secrets is forbidden: User "a" cannot list resource "secrets"',
      "permission to list secrets",
    ],
    ["late", "", "timed out"],
  ])("that ends with %s, %j says nothing about the release", async (status, errors, message) => {
    await expect(read(status, errors)).rejects.toThrow(message);
  });

  test.each(["[]", '[{"revision":"1"}]'])("that prints %s is a failure", async (output) => {
    await expect(read(0, "", output)).rejects.toThrowErrorMatchingSnapshot();
  });
});

describe("an object that the chart no longer renders", () => {
  const attu = object("Deployment", "attu");
  const afterFailure = (live, prunes = true) => sortReleaseLeftovers([live], [], [], place, prunes);
  const recorded = (live, wanted = []) => sortReleaseLeftovers([live], [live], wanted, place, true);

  test("is left to Helm, unless only a failed revision has it", () => {
    expect(recorded(attu)).toMatchObject({ going: [attu], forgotten: [] });
    expect(afterFailure(attu)).toMatchObject({ going: [attu], forgotten: [attu] });
    expect(afterFailure(attu, false)).toMatchObject({
      going: [],
      kept: ["Deployment attu: you passed --no-prune"],
    });
  });

  test.each(["PersistentVolumeClaim", "Secret", "Namespace", "VolumeSnapshot"])(
    "stays if it is a %s",
    (kind) => {
      const live = object(kind, "x");
      expect(afterFailure(live).going).toEqual([]);
      expect(recorded(live)).toMatchObject({ going: [], unprotected: [live] });
    },
  );

  test.each([
    object("Service", "x", {}, { ...markRelease(place), [policyKey]: "keep" }),
    object("StatefulSet", "x", { persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" } }),
  ])("stays if it is a $kind that must not go", (live) => {
    expect(afterFailure(live)).toMatchObject({
      going: [],
      kept: [expect.stringContaining(titleOf(live))],
    });
  });

  test("is not deleted if its name now belongs to another release", () => {
    const namesake = object("Deployment", "attu", {}, markRelease({ ...place, instance: "other" }));
    expect(afterFailure(namesake).going).toEqual([]);
    expect(recorded(namesake)).toMatchObject({ going: [], refusals: [{ code: "foreign-object" }] });
  });

  test("goes first if it is a way in, and stops first if it is a standalone", () => {
    expect(recorded(object("Ingress", "x")).closed).toHaveLength(1);
    expect(recorded(role("standalone"), [role("proxy")]).stopped).toHaveLength(1);
    expect(recorded(role("indexnode"), [role("proxy")]).stopped).toEqual([]);
  });
});

describe("a patch", () => {
  const rendered = [role("mixcoord", {}, { strategy: { type: "Recreate" } }), role("querynode")];
  const patch = {
    subject: "stop timeout",
    deployments: ["mixcoord", "querynode"],
    fields: graceFields(300),
  };
  const patched = (name, manager = "kubectl-patch") => {
    const live = role(name, { terminationGracePeriodSeconds: 300 });
    const managedFields = [{ manager, fieldsV1: { "f:terminationGracePeriodSeconds": {} } }];
    return { ...live, metadata: { ...live.metadata, managedFields } };
  };

  test("is an outage for the only coordinator, and a rolling restart for nodes", () => {
    expect(planPatches([patch], rendered, rendered).changes).toMatchObject([
      { subjects: partsNamed("Deployment mixcoord"), rank: "outage" },
      { subjects: partsNamed("Deployment querynode"), rank: "restart", replacesContainers: true },
    ]);
  });

  test("leaves out the Deployments that have it", () => {
    const { patches } = planPatches([patch], rendered, [patched("mixcoord"), role("querynode")]);
    expect(patches).toMatchObject([{ deployments: ["querynode"] }]);
  });

  test("is undone when it leaves the program, but a value of somebody else stays", () => {
    expect(
      planPatches([], rendered, [patched("mixcoord"), patched("querynode", "policy")]),
    ).toMatchObject({
      patches: [{ deployments: ["mixcoord"], fields: graceFields(30) }],
      fields: [
        {
          object: "Deployment mixcoord",
          path: ["terminationGracePeriodSeconds"],
          detail: "300 -> 30",
        },
      ],
      changes: [{ rank: "outage" }],
    });
  });
});

test("a replaced chart file is a change, but what only an installation renders is none", () => {
  const etcd = (name, value) => object("StatefulSet", "etcd", { env: [{ name, value }] });
  const state = "ETCD_INITIAL_CLUSTER_STATE";
  expect(
    hasOtherTemplates([etcd(state, "new"), object("Job", "init")], [etcd(state, "existing")]),
  ).toBe(false);
  expect(hasOtherTemplates([etcd("TZ", "UTC")], [etcd("TZ", "CET")])).toBe(true);
});

test("the dry run removes the fields that Helm would remove, so that the server can object", () => {
  const recorded = { storageClassName: "shared", selector: { a: "1", b: "2" }, modes: ["x", "y"] };
  expect(markRemovals(recorded, { selector: { a: "1", c: "3" }, modes: ["x"] })).toEqual({
    storageClassName: null,
    selector: { a: "1", b: null, c: "3" },
    modes: ["x"],
  });
});

test("a store with new credentials is not also listed as a rolling restart", () => {
  const store = (checksum) => [
    object("StatefulSet", "shop-minio", {
      replicas: 4,
      template: { metadata: { annotations: { checksum } } },
    }),
  ];
  const find = (ranked) => findOtherRestarts(store("1"), store("2"), ranked);

  expect(find([])).toMatchObject([{ code: "rolling-restart" }]);
  expect(find([{ code: "changed-store-login", subjects: partsNamed("minio") }])).toEqual([]);
});
