/** What people and their tools do to emitted files, and builds that follow an edit. */

import { expect } from "vitest";
import { parseAllDocuments, visit } from "yaml";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

/** Other quotes, indentation and line width, and `---` before each document. */
export function reformatted(text: string): string {
  const documents = parseAllDocuments(text).map((document) => {
    visit(document, {
      Scalar(_, node) {
        if (node.type === "QUOTE_DOUBLE" && !/[^ -~]/.test(String(node.value)))
          node.type = "QUOTE_SINGLE";
      },
    });
    return `---\n${document.toString({ indent: 4, indentSeq: false, lineWidth: 100, directives: false })}`;
  });
  return documents.join("");
}

export function withoutComments(text: string): string {
  const documents = parseAllDocuments(text, { merge: true });
  return documents
    .map((one) => `---\n${JSON.stringify(one.toJS({ maxAliasCount: -1 }), null, 1)}\n`)
    .join("");
}

const cluster =
  (mode: string) =>
  (body = "", name = "a") =>
    `cluster ${name} ${mode} < ${/milvus \d/.test(body) ? "" : "milvus 2.6.27; "}${body} > `;
export const standalone = cluster("standalone");
export const distributed = cluster("distributed");

/** Runs `diff --fail-on data`, and lists the changes as `RANK CODE` or `unchecked CODE`. */
export async function diffOn(host, ...words: string[]) {
  const ran = await milvuscOn(host, ["diff", ...words, "--fail-on", "data", "--format", "json"]);
  const differences = ran.output === "" ? [] : JSON.parse(ran.output).differences;
  const changes = differences.flatMap((one) => one.changes);
  const unchecked = [
    ...new Set(differences.flatMap((one) => one.unchecked ?? []).map(({ code }) => code)),
  ];
  const data = [...new Set(changes.flatMap(({ rank, code }) => (rank === "data" ? code : [])))];
  return {
    ...ran,
    differences,
    changes,
    data,
    unchecked,
    codes: [
      ...unchecked.map((code) => `unchecked ${code}`),
      ...changes.map(({ rank, code }) => `${rank} ${code}`),
    ],
  };
}

/** A machine on which c.mvs has been built into `o`. old.mvs is a copy of it. */
export async function built(program: string, target = "compose", files = {}) {
  const host = createMemoryHost({ files: { "c.mvs": program, "old.mvs": program, ...files } });
  const build = (...more: string[]) =>
    milvuscOn(host, ["build", "c.mvs", "--target", target, "--out", "o", ...more]);
  const first = await build();
  expect(first.exit, first.errors).toBe(0);
  const change = (path: string, edit: (text: string) => string) => {
    const text = host.files()[path] ?? "";
    expect(edit(text)).not.toBe(text);
    host.writeFile(path, edit(text));
  };
  return { host, build, change };
}

/** Edits a program that was built. Both forms of `diff` and `build --force` must give the same answer. */
export async function edited(old: string, now: string, target = "compose") {
  const { host, build } = await built(old, target);
  host.writeFile("c.mvs", now);
  const diff = await diffOn(host, "old.mvs", "c.mvs", "--target", target);
  expect(diff.errors).toBe("");
  expect(await diffOn(host, "o", "c.mvs")).toMatchObject({ exit: diff.exit, data: diff.data });
  const { exit, errors, files } = await build("--force");
  expect(exit, errors).toBe(diff.exit);
  if (exit !== 0) expect(files).toEqual(diff.files);
  return { ...diff, errors };
}

export const handWritten = `services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.18
    command: etcd --data-dir /etcd
    volumes: [./volumes/etcd:/etcd]
  minio:
    image: minio/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /minio_data
    volumes: [./volumes/minio:/minio_data]
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment: { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" }
    volumes: [./volumes/milvus:/var/lib/milvus]
`;
