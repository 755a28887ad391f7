/** The output of every release still protects its data: a change that moves the data is refused. */
import { describe, expect, test } from "vitest";
import { sampleOf } from "../generator/runs.ts";
import { milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { programs } from "./releases.ts";

const targets = ["compose", "k8s", "helm", "operator"];

/** Returns the cluster file with another prefix in etcd. Milvus would start without its collections. */
function moveMetadata(text: string): string {
  const moved = text.replace(/>\s*$/, "\nconfig { etcd.rootPath elsewhere }\n>\n");
  expect(moved).not.toBe(text);
  return moved;
}

describe.each(programs)("$name of $release", async (program) => {
  const { files } = program;
  test.each(await sampleOf(targets, 4, programs.indexOf(program)))(
    "%s: build refuses to move the metadata",
    async (target) => {
      const edited = { ...files, "main.mvs": moveMetadata(files["main.mvs"]) };
      const build = ["build", "main.mvs", "--target", target, "--out", target];

      // Where defaults have changed, `build` first asks for --fix, which edits the cluster file.
      const built = await milvuscOn(createMemoryHost({ files: edited }), [...build, "--fix"]);

      expect(built.exit, built.errors).toBe(1);
      expect(built.errors).toContain("error[data-left-behind]");
      expect({ ...built.files, "main.mvs": "" }).toEqual({ ...files, "main.mvs": "" });
    },
  );
});
