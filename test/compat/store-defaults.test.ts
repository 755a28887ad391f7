/** The store defaults of 0.19 change no queue, and restart no object store under Woodpecker's log. */
import { describe, expect, test } from "vitest";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { frozenFiles } from "./releases.ts";
import { storesIn } from "./stores.ts";

const release = "e2db661b";
const buildFor = (target: string) => ["build", "main.mvs", "--target", target, "--out", target];

describe.each(["compose", "k8s", "helm", "operator"])("%s", (target) => {
  test("Woodpecker on minio(4) stops once, and --fix keeps its stores as they are", async () => {
    const files = frozenFiles(release, "woodpecker");
    const host = createMemoryHost({ files });

    const stopped = await milvuscOn(host, buildFor(target));
    expect(stopped.errors).toContain("error[changed-meaning]");
    expect(stopped.files).toEqual(files);

    const fixed = await milvuscOn(host, [...buildFor(target), "--fix"]);
    expect(fixed.exit, fixed.errors).toBe(0);
    expect(fixed.files["main.mvs"]).toContain("storage woodpecker");
    expect(storesIn(fixed.files, target)).toEqual(storesIn(files, target));
  });

  test("without the old files, that cluster file builds nothing, even with --fix", async () => {
    const files = { "main.mvs": "cluster logs standalone < milvus 2.6.27; storage minio(4) >" };
    const built = await milvusc([...buildFor(target), "--fix"], { files });

    expect(built.errors).toContain("error[missing-store-choice]");
    expect(built.files).toEqual(files);
  });
});

test.each([
  ["compose", true],
  ["k8s", true],
  ["helm", false],
])("on %s, --fix keeps a mirrored etcd at its release: %s", async (target, isPinned) => {
  const frozen = frozenFiles(release, "one-line");
  const mirrored = frozen["main.mvs"].replace("<", '< registry "registry.example.com";');
  const built = await milvusc([...buildFor(target), "--fix"], {
    files: { ...frozen, "main.mvs": mirrored },
  });

  expect(built.exit, built.errors).toBe(0);
  expect(built.files["main.mvs"].includes("version 3.5.25")).toBe(isPinned);
});
