/** The examples in `explain`: the wrong one causes its code and no other, the right one has no diagnostics. */
import { rmSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { fileRules } from "../../src/advice/yaml-rules/index.ts";
import { allCodes } from "../../src/review/codes.ts";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { createRepository } from "../support/repository.ts";

interface Found {
  readonly code: string;
  readonly severity: string;
  readonly message: string;
}

/**
 * What was built before the wrong example. Codes about existing files need this, because `check` does not read them.
 */
const earlier: Readonly<Record<string, readonly [target: string, program: string]>> = {
  "data-left-behind": ["compose", "cluster a standalone < milvus 2.6.27 >"],
  "refused-change": ["k8s", "cluster a standalone < milvus 2.6.27 >"],
  "interrupted-service": ["compose", "cluster a standalone < milvus 2.6.27 >"],
  "manual-step": ["k8s", "cluster a standalone < milvus 2.6.27 >"],
  "changed-meaning": [
    "helm",
    "cluster a standalone < milvus 2.6.27; storage etcd { disk 5Gi }, minio { disk 10Gi } >",
  ],
};

/** These wrong examples have no `target` block, and a statement on which Compose has a note. */
const withNoteOfCompose = [
  "backup-beside-data",
  "dropped-members",
  "known-data-loss",
  "multiple-pulsar-addresses",
  "shared-channels",
  "single-member",
  "single-replica",
  "small-etcd-disk",
  "unknown-image",
  "unpaused-backup",
  "unpinned-image",
  "unpublished-sizing",
  "unrestorable-backup",
  "unsupported-backup",
  "workload-exceeds-disk",
  "workload-exceeds-memory",
];

async function codesOf(code: string, wrong: string): Promise<readonly string[]> {
  const [target, program] = earlier[code] ?? [];
  if (target === undefined || program === undefined)
    return (await check(wrong)).map((one) => one.code);
  const host = createMemoryHost({ files: { "a.mvs": program } });
  const words = ["build", "a.mvs", "--target", target, "--out", "."];
  const { files } = await milvuscOn(host, words);
  // The first release wrote no path after the hash.
  if (code === "changed-meaning")
    for (const [path, text] of Object.entries(files))
      host.writeFile(path, text.replace(/(milvusc:hash \S+) .*/, "$1"));
  host.writeFile("a.mvs", wrong);
  const { errors } = await milvuscOn(host, words);
  return [...errors.matchAll(/^(?:error|warning)\[(\S+)\]/gm)].map(([, found = ""]) => found);
}

/** These codes are about a file beside the program, in a Git repository. */
async function checkBesidePasswords(text: string): Promise<Found[]> {
  const { top, write, milvusc } = createRepository();
  onTestFinished(() => rmSync(top, { recursive: true }));
  write("a.mvs", text);
  write(".gitignore", text.includes(".gitignore") ? "secrets/" : "passwords.yaml");
  for (const name of ["passwords.yaml", "secrets/passwords.yaml"])
    write(name, "minio: {accessKey: shop, secretKey: test-password-1}");
  return JSON.parse((await milvusc("check", "a.mvs", "--format", "json")).slice(2)).diagnostics;
}

async function checkIncluded(text: string): Promise<Found[]> {
  const files = { "a.mvs": text, "compose.yaml": "name: shop\ninclude: [milvus/compose.yaml]\n" };
  const { output } = await milvusc(["check", "a.mvs", "--format", "json"], { files });
  return JSON.parse(output).diagnostics;
}

async function checkBesideOutput(text: string): Promise<Found[]> {
  const program =
    'cluster prod standalone < milvus 2.6.27; target helm { out "deploy"; chart 5.0.19 } >';
  const host = createMemoryHost({ files: { "a.mvs": program, "application.yaml": text } });
  await milvuscOn(host, ["build", "a.mvs"]);
  const { output } = await milvuscOn(host, ["check", "application.yaml", "--format", "json"]);
  return JSON.parse(output).diagnostics;
}

async function check(text: string): Promise<Found[]> {
  if (text.startsWith("# deploy/values.yaml")) return await checkBesideOutput(text);
  if (text.includes('out "milvus"; project')) return await checkIncluded(text);
  if (/out "\."; passwords /.test(text)) return await checkBesidePasswords(text);
  // In the memory host, a lone surrogate represents bytes that are not UTF-8.
  const input = text.replaceAll("\ufffd", "\udc80");
  const name = text.startsWith("# .milvusc.yaml") ? ".milvusc.yaml" : "-";
  const files = { [name]: text };
  const { output } = await milvusc(["check", name, "--format", "json"], { input, files });
  return JSON.parse(output).diagnostics;
}

describe.each(allCodes().map((code) => [code.code, code] as const))("%s", (code, about) => {
  test("has a reason and a source", () => {
    expect(about.why).toMatch(/^[^\n]+[.:?!]$/);
    expect(about.source).toMatch(/\S/);
    expect(about.summary).toMatch(/^[^\n]+[^.\n]$/);
  });

  // test/advice/rules/yaml.test.ts runs these examples, some of them as production.
  if (fileRules.some((rule) => rule.code === code)) return;

  test("wrong", async () => {
    const notes = withNoteOfCompose.includes(code) ? ["unsupported-by-compose"] : [];
    expect(new Set(await codesOf(code, about.wrong))).toEqual(new Set([code, ...notes]));
  });

  test("right", async () => {
    const notes = (await check(about.right)).filter(({ severity }) => severity !== "note");
    expect(notes).toEqual([]);
  });
});
