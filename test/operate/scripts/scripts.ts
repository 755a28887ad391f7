/** Writes scripts with `--script`, for moves and for switches after an import. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inVolumes, standalone } from "../../review/import/files.ts";
import { installed } from "../../review/import/support.ts";
import { milvusc } from "../../support/command-line.ts";
import { build, program } from "./machine.ts";

export const buildWords = ["build", "a.mvs", "--target", "compose", "--out", "."];

/** `old` is the folder after the second build, which was refused. `now` has the files of the new program. */
export async function scripted(before, after, { file = "move.sh", files = {}, out = "." } = {}) {
  const earlier = await build(before, { files, out });
  const ran = await milvusc([...buildWords.slice(0, -1), out, "--script", file], {
    files: { ...earlier.files, "a.mvs": after },
  });
  return { ...ran, old: ran.files, now: (await build(after, { out })).files };
}

const second = (name) => program("expose client 127.0.0.1:19531", name);

export const moves = {
  "another folder": [program(""), program('target compose { data all "./my disk" }')],
  "more members": [program(""), program("storage etcd(3), minio(4)")],
  "another object store": [program(""), program("storage seaweedfs")],
  "fewer members": [program("storage etcd(3), minio(4)"), program("")],
  "another name": [program(""), program("target compose { data-check-script file }", "b-c")],
  "files in another folder": [program("") + second("x"), program("", "b") + second("x")],
  "two clusters": [
    program("") + second("x"),
    program("storage etcd(3)") + program("expose client 127.0.0.1:19531; storage etcd(3)", "x"),
  ],
};

const fixture = (path) =>
  readFileSync(join(import.meta.dirname, "../../../fixtures/hand-written", path), "utf8");

/** The files, of which the first is imported, and the options. */
export const switches = {
  "Compose in folders": [{ "docker-compose.yml": standalone({}, { name: "shop" }) }, []],
  "Compose in volumes, in a subfolder": [
    { "my app/compose.yaml": inVolumes({}, { name: "shop" }) },
    [],
  ],
  "Compose beside an application": [
    { "milvus.yml": standalone({}, { name: "shop" }), "docker-compose.yml": "services: {}\n" },
    [],
  ],
  Helm: [{ "values.yaml": fixture("values-standalone/values.yaml") }, installed("5.0.19")],
  "the operator": [
    { "milvus.yaml": fixture("resource-cluster/milvus.yaml") },
    ["--namespace", "shop"],
  ],
};

export function importWith([files, options], words, more = {}) {
  return milvusc(["import", Object.keys(files)[0], ...options, ...words], { files, ...more });
}
