/** For a commit that updates milvusc or takes the update back, `diff --against` says what the generated files say. */
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { createRepository } from "../support/repository.ts";
import { frozenFiles, lastRelease } from "./releases.ts";

vi.setConfig({ testTimeout: 120_000 });

const release18 = "e2db661b";

function createFrozenRepository(release: string, name: string, target: string, hasOut: boolean) {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));

  const files = frozenFiles(release, name);
  for (const [path, text] of Object.entries(files))
    if (path.startsWith(`${target}/`)) repository.write(path, text);

  const out = hasOut ? `target ${target} { out "${target}" }\n` : "";
  repository.write("main.mvs", files["main.mvs"].replace(/>\s*$/, `\n${out}>\n`));
  repository.write(".gitignore", "old/\n");
  repository.commit();
  return repository;
}

async function changesOf(repository, ...words: string[]) {
  const said = await repository.milvusc("diff", ...words, "--format", "json");
  const [{ changes }, ...others] = JSON.parse(said.replace(/^0 /, "")).differences;
  expect(others).toEqual([]);
  return changes.map(({ code, rank, opensAccess }) => [code, rank, opensAccess].join(" ")).sort();
}

describe.each([
  [release18, "standalone", "k8s", false],
  [release18, "woodpecker", "compose", true],
  [release18, "production", "helm", true],
  [release18, "production", "helm", false],
  [release18, "one-line", "operator", false],
  [lastRelease, "production", "helm", true],
  [lastRelease, "one-line", "compose", false],
])("%s, %s for %s, with `out`: %s", (release, name, target, hasOut) => {
  test("the update and its revert", async () => {
    const repository = createFrozenRepository(release, name, target, hasOut);
    const against = [".", "--against", "HEAD"];
    // Without any `target` block, the committed files show the target.
    if (name !== "one-line") against.push("--target", target);
    cpSync(join(repository.top, target), join(repository.top, "old"), { recursive: true });

    const build = ["build", "main.mvs", "--target", target, "--out", target, "--fix"];
    expect(await repository.milvusc(...build)).toMatch(/^0 /);
    repository.git("add", "--all");
    const updated = await changesOf(repository, "old", target);
    expect(await changesOf(repository, ...against)).toEqual(updated);
    expect(await changesOf(repository, target, "--against", "HEAD")).toEqual(updated);
    expect(await changesOf(repository, "main.mvs", ...against.slice(1))).toEqual(updated);

    // If the update has rewritten nothing, there is nothing to revert.
    if (repository.git("diff", "--cached", "--name-only", "--", target).length === 0) return;

    const reverted = await changesOf(repository, target, "old");
    repository.commit();
    repository.git("rm", "-r", "--quiet", target);
    repository.git("checkout", "HEAD~1", "--", target);
    expect(await changesOf(repository, ...against)).toEqual(reverted);
  });
});

test("a commit that leaves a cluster alone changes nothing, although the next build would", async () => {
  const repository = createFrozenRepository(release18, "production", "helm", true);
  repository.write("other.yaml", "replicas: 1\n");
  repository.edit("main.mvs", "cluster", "// A comment.\ncluster");
  expect(await changesOf(repository, ".", "--against", "HEAD")).toEqual([]);
});

test("an edit of the cluster file counts, although the files are still those of an older release", async () => {
  const repository = createFrozenRepository(lastRelease, "one-line", "compose", true);
  repository.edit("main.mvs", "etcd(3)", "etcd(5)");
  expect(await repository.milvusc("diff", ".", "--against", "HEAD", "--fail-on", "data")).toMatch(
    /^1 /,
  );
});
