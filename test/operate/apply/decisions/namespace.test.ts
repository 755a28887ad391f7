/** What `apply` concludes from the answers of kubectl, from its neighbours, and from an overlay. */
import { describe, expect, test } from "vitest";
import { viewObjects } from "../../../../src/operate/apply/kubernetes/installed-side.ts";
import { findOverlays } from "../../../../src/operate/apply/kubernetes/manifests/find-overlays.ts";
import { findObstacle } from "../../../../src/operate/apply/kubernetes/manifests/overlay.ts";
import { findSharedData } from "../../../../src/operate/apply/kubernetes/shared-data.ts";
import { planUpdate } from "../../../../src/operate/apply/kubernetes/updates.ts";
import { parseErrors } from "../../../../src/operate/cluster/kubernetes/dry-run.ts";
import { lastAppliedKey } from "../../../../src/operate/cluster/kubernetes/objects.ts";
import { parseReading } from "../../../../src/operate/cluster/kubernetes/reader.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";
import { emit, withMetadata } from "./objects.ts";

describe("a failed request", () => {
  const forbidden =
    'Error from server (Forbidden): jobs.batch is forbidden: User "v" cannot list resource "jobs" in API group "batch"';
  const failed = (errors) => ({ status: 1, output: '{"items": []}', errors });

  test("names a field that the server does not know", () => {
    const message = 'ValidationError(Milvus): unknown field "own" in io.milvus.v1beta1.Milvus';
    const errors = `error: error validating "STDIN": error validating data: ${message}; if you choose to ignore these`;
    expect(parseErrors(["kubectl"], failed(errors))).toMatchObject([
      { cause: "rejected", message },
    ]);
  });

  test("names a missing right", () => {
    expect(parseReading(["kubectl"], failed(forbidden)).forbidden).toEqual(["jobs"]);
  });

  test.each(["", "connection refused", `${forbidden}\nError from server (Timeout): slow`])(
    "is otherwise no answer: %s",
    (errors) => {
      expect(() => parseReading(["kubectl"], failed(errors))).toThrow("failed");
      expect(() => parseErrors(["kubectl"], failed(errors))).toThrow("failed");
    },
  );
});

describe("the operator's resource", () => {
  const resource = (spec) => ({
    apiVersion: "milvus.io/v1beta1",
    kind: "Milvus",
    metadata: { name: "shop" },
    spec,
  });
  const stored = (spec, record) =>
    withMetadata(resource(spec), {
      annotations: { [lastAppliedKey]: JSON.stringify(resource(record)) },
    });
  const off = { config: { gc: false } };

  test.each([
    ["a new false", { config: {} }, { config: {} }, off, "changed"],
    ["a removed false", off, off, { config: {} }, "changed"],
    ["a key that somebody has removed", off, { config: {} }, off, "changed"],
    ["a false that the operator has dropped", { external: false }, {}, { external: false }, "same"],
    [
      "a quantity that it has respelt",
      { memory: "4096Mi" },
      { memory: "4Gi" },
      { memory: "4096Mi" },
      "same",
    ],
    ["a hotfix", { memory: "4Gi" }, { memory: "8Gi" }, { memory: "4Gi" }, "changed"],
  ])("%s", (_, applied, live, wanted, outcome) => {
    const dryRun = { objects: [stored(wanted, wanted)], errors: [] };
    expect(planUpdate(resource(wanted), stored(live, applied), dryRun).outcome).toBe(outcome);
  });
});

describe("a second Milvus", () => {
  const place = { name: "shop", instance: "shop" };
  const bucket = (more = "") =>
    `external s3 "objects.store.svc:9000" { bucket vectors; credentials secret keys; ${more} }`;

  test.each([
    [bucket(), bucket(), ["shared-bucket"]],
    [bucket(), bucket('root-path "other"'), []],
    ['external etcd "meta:2379"', 'external etcd "meta.shop.svc:2379"', ["shared-root-path"]],
    ["", 'external etcd "etcd:2379"', ["shared-root-path"]],
    ["", 'external etcd "etcd:2379" { root-path "other" }', []],
  ])("beside `%s` with `%s`", async (theirs, ours, codes) => {
    const { refusals } = findSharedData(
      viewObjects(await emit(ours)),
      place,
      await emit(theirs, { name: "old" }),
    );
    expect(refusals.map(({ code }) => code)).toEqual(codes);
  });

  test.each([
    [bucket(), 1],
    [`${bucket()}; external etcd "meta:2379"`, 0],
  ])("may follow a stopped one only with its metadata: %s", async (stores, count) => {
    const old = await emit(stores, { name: "old" });
    const stopped = old.map((object) => ({ ...object, spec: { ...object.spec, replicas: 0 } }));
    expect(findSharedData(viewObjects(await emit(stores)), place, stopped).refusals).toHaveLength(
      count,
    );
  });

  test.each([
    [bucket(), bucket(), ["shared-bucket"]],
    ['external etcd "meta:2379"', 'external etcd "meta:2379"', []],
    ["", 'external etcd "etcd.other.svc:2379"', ["shared-root-path"]],
  ])("of the same name in another namespace, with `%s` and `%s`", async (theirs, ours, codes) => {
    const moved = JSON.stringify(await emit(theirs)).replace(
      /(?<="namespace":"|\.)shop\b/g,
      "other",
    );
    const { refusals } = findSharedData(viewObjects(await emit(ours)), place, JSON.parse(moved));
    expect(refusals.map(({ code }) => code)).toEqual(codes);
  });

  test("is not this cluster itself", async () => {
    const objects = await emit(bucket());
    expect(findSharedData(viewObjects(objects), place, objects).refusals).toEqual([]);
  });
});

describe("an overlay", () => {
  const patched = (path) => `resources: [${path}]\npatches: [{ path: patch.yaml }]\n`;
  const built = {
    folder: "milvus",
    files: [{ path: "kustomization.yaml", text: "" }],
    view: { place: {} },
  };

  test.each([
    ["beside the output", { "kustomization.yaml": patched("milvus") }, ["kustomization.yaml"]],
    ["in another folder", { "a/b/Kustomization": patched("../../milvus/") }, ["a/b/Kustomization"]],
    [
      "over another one",
      { "a/kustomization.yaml": patched("../milvus"), "b/kustomization.yml": patched("../a") },
      ["b/kustomization.yml"],
    ],
    [
      "with a byte order mark and CRLF",
      { "kustomization.yaml": `\uFEFF${patched("./milvus").replaceAll("\n", "\r\n")}` },
      ["kustomization.yaml"],
    ],
    [
      "with a syntax error",
      { "kustomization.yaml": "resources: [milvus\npatches: {" },
      ["kustomization.yaml"],
    ],
    ["that only lists the output", { "kustomization.yaml": "resources: [milvus]" }, []],
    [
      "of another application, which includes itself",
      { "kustomization.yaml": patched("web, .") },
      [],
    ],
  ])("%s", (_, files, expected) => {
    expect(findOverlays(createMemoryHost({ files }), built).map(({ file }) => file)).toEqual(
      expected,
    );
  });

  test.each([
    [{ name: "other" }, "name or namespace"],
    [{ namespace: "other" }, "name or namespace"],
    [{ labels: {} }, "changes the label"],
  ])("may not set %j", async (metadata, why) => {
    const objects = await emit();
    expect(
      findObstacle(
        objects,
        objects.map((object) => withMetadata(object, metadata)),
      ),
    ).toContain(why);
  });
});
