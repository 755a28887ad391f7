/** Small repositories in memory, and what `diff` says about an edit of them. */
import { expect, test } from "vitest";
import { deletedFilesNote } from "../../../src/review/changes/kinds/deletions.ts";
import { titleOfUnchanged } from "../../../src/review/changes/render.ts";
import { isReferrerName, mayConcernMilvus } from "../../../src/review/check/reach.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

export type Files = Record<string, string>;
/** For each path: `[from, to]` replaces a text, a string is the whole new text, and `null` deletes the file. */
export type Edits = Record<string, [string, string] | string | null>;

export function applied(files: Files, edits: Edits): Files {
  const result = { ...files };
  for (const [path, edit] of Object.entries(edits)) {
    if (edit === null) delete result[path];
    else if (typeof edit === "string") result[path] = edit;
    else {
      expect(files[path]).toContain(edit[0]);
      result[path] = files[path].replace(edit[0], () => edit[1]);
    }
  }
  return result;
}

export async function diffOf(files: Files, edits: Edits) {
  const below = (folder: string, all: Files) =>
    Object.entries(all).map(([path, text]) => [`${folder}/${path}`, text]);
  const host = createMemoryHost({
    files: Object.fromEntries([...below("old", files), ...below("new", applied(files, edits))]),
  });
  const words = ["diff", "old", "new", "--fail-on"];
  const { exit, output, errors } = await milvuscOn(host, [...words, "data"]);
  const strict = await milvuscOn(host, [...words, "unchecked", "--format", "json"]);
  const json = strict.output;
  const report = json === "" ? { differences: [] } : JSON.parse(json);
  const changes = report.differences.flatMap((one) => one.changes);
  const classes = Object.fromEntries(
    (report.files ?? []).map((file) => [file.path.slice(4), file.class]),
  );
  return { exit, strictExit: strict.exit, text: output + errors, json, changes, classes };
}

/** Whether the hooks would look at this change at all. */
export function reachesHooks(before: Files, after: Files): boolean {
  const changed = Object.keys({ ...before, ...after })
    .filter((id) => before[id] !== after[id])
    .map((id) => ({ id, text: `${before[id] ?? ""}\n${after[id] ?? ""}` }));
  const referrers = Object.entries(after)
    .filter(([id]) => isReferrerName(id.replace(/.*\//, "")))
    .map(([id, text]) => ({ id, text }));
  return mayConcernMilvus(changed, referrers);
}

/**
 * `silent`: one line says that nothing changes. `counted`: one line counts files that were not followed.
 * `deleted`: a note says that a deployment has left the files. `passes`: it may say more.
 * `unchecked`: a line names the deployment as not checked, and only `--fail-on unchecked` fails.
 * Anything else is the code of a finding that fails `--fail-on data`.
 */
export type Case = [title: string, edits: Edits, result: string];

export function expectCases(files: Files, cases: Case[]) {
  test.each(cases)("%s", async (_, edits, result) => {
    const { exit, strictExit, text, json, changes, classes } = await diffOf(files, edits);
    const hasNews =
      !["silent", "counted"].includes(result) &&
      !/^.*(?:nothing changes|not followed).*\n$/.test(text);
    if (hasNews) expect(reachesHooks(files, applied(files, edits)), "the hooks skip it").toBe(true);

    const isQuiet = ["silent", "counted", "deleted", "passes"].includes(result);
    const isOk = isQuiet || result === "unchecked";
    expect([exit, strictExit], text).toEqual([isOk ? 0 : 1, isQuiet ? 0 : 1]);
    const summary = text.replace(/^warning: part of the deployment wasn't checked.*\n/m, "");
    if (result === "silent") expect(summary).toMatch(/^.*nothing changes.*\n$/);
    if (result === "counted") {
      expect(Object.values(classes)).toContain("not-followed");
      expect(summary).toMatch(/^.*\n$/);
      expect(summary).toContain(titleOfUnchanged(JSON.parse(json).files));
    }
    if (result === "deleted") expect(text).toContain(deletedFilesNote);
    if (result === "unchecked") {
      expect(text).toMatch(/^not checked: /m);
      expect(text).not.toContain("nothing changes");
    }
    if (isOk) return;
    const found = changes.filter(({ rank }) => rank === "data").map(({ code }) => code);
    expect(found, text).toContain(result);
  });
}

export const resource = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: {name: shop}
spec:
  mode: standalone
  components: {image: "milvusdb/milvus:v2.6.27"}
  config: {minio: {bucketName: photos}}
`;

export const values = `image: {all: {tag: v2.6.27}}
cluster: {enabled: false}
pulsarv3: {enabled: false}
etcd: {replicaCount: 1}
minio: {mode: standalone}
`;

export const application = `apiVersion: apps/v1
kind: Deployment
metadata: {name: app, labels: {tier: web}}
spec:
  template:
    spec:
      containers: [{name: app, image: "shop/app:1.4", env: [{name: MILVUS_URI, value: "http://milvus:19530"}]}]
`;

export function release(more = "", own = values) {
  return `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: milvus, namespace: search}
spec:
  interval: 10m
  chart:
    spec: {chart: milvus, version: 5.0.19, sourceRef: {kind: HelmRepository, name: zilliztech}}
${more}  values:
${own.replace(/^(?=.)/gm, "    ")}`;
}

export const compose = `name: shop
services:
  etcd:
    image: coreos/etcd:v3.5.18
    command: etcd --data-dir /etcd
    volumes: ["./etcd:/etcd"]
  minio:
    image: minio/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /data
    environment: {MINIO_ROOT_PASSWORD: first}
    volumes: ["./minio:/data"]
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment: {ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000"}
    volumes: ["./milvus:/var/lib/milvus"]
    mem_limit: 8g
  app:
    image: shop/app:1.4
    depends_on: [milvus]
`;
