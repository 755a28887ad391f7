/** On Kubernetes, SeaweedFS keeps its data in a subfolder of the PVC, and older data moves there. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { printFolderPreparation } from "../../src/catalog/stores/seaweed-folder.ts";
import { milvusc } from "../support/command-line.ts";
import { listFiles } from "../support/fixture.ts";

const stored = [".hidden", "a-bucket_1.dat", "a-bucket_1.idx", "filerldb2/00/LOG", "m9333/state"];
const foreign = [".snapshot/daily", "lost+found/1"];
const moved = [...foreign, ...stored.map((path) => `seaweedfs/${path}`)].sort();

function createVolume(paths: readonly string[]): string {
  const volume = mkdtempSync(join(tmpdir(), "milvusc-seaweed-"));
  onTestFinished(() => rmSync(volume, { recursive: true }));
  for (const path of paths) {
    mkdirSync(dirname(join(volume, path)), { recursive: true });
    writeFileSync(join(volume, path), path);
  }
  return volume;
}

/** Returns the exit code. The script is killed when it has done `renames` renames. */
function prepare(volume: string, renames = 99): number | null {
  const stage = `sync() { :; }; left=${renames}; mv() { [ $((left -= 1)) -ge 0 ] || kill -9 $$; command mv "$@"; }`;
  return spawnSync("sh", ["-c", `${stage}\n${printFolderPreparation(volume)}`]).status;
}

test.each([0, 1, 2, 3, 4])(
  "a move that was killed after %s renames is finished by the next start",
  (renames) => {
    const volume = createVolume([...stored, ...foreign]);
    expect([prepare(volume, renames), prepare(volume), prepare(volume, 0)]).toEqual([null, 0, 0]);
    expect([...listFiles(volume)].sort()).toEqual(moved);
  },
);

test("an empty volume gets the subfolder", () => {
  expect(prepare(createVolume([]))).toBe(0);
});

test("a second set of data never replaces the first", () => {
  const paths = ["a-bucket_1.dat", "seaweedfs/a-bucket_1.dat"];
  const volume = createVolume(paths);
  expect(prepare(volume)).toBe(1);
  expect([...listFiles(volume)].sort()).toEqual(paths);
});

test("diff accepts the move into the subfolder, and refuses the way back", async () => {
  const { output } = await milvusc(["build", "a.mvs", "--target", "k8s"], {
    files: { "a.mvs": "cluster a standalone < milvus 2.6.27; storage seaweedfs >" },
  });
  const subfolder = output.replace(/^#.*\n/gm, "");
  const top = subfolder
    .replace(/^ *subPath: seaweedfs\n/m, "")
    .replace("prepare-data-folder", "other");
  const exitOf = async (before: string, after: string) => {
    const files = { "old.yaml": before, "new.yaml": after };
    return (await milvusc(["diff", "old.yaml", "new.yaml", "--fail-on", "data"], { files })).exit;
  };

  expect([await exitOf(top, subfolder), await exitOf(subfolder, top)]).toEqual([0, 1]);
});
