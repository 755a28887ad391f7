/** An upgrade script runs `build` while Milvus is down, so the plan's edits must get past the guards. */
import { applyPatch } from "diff";
import { expect, test } from "vitest";
import { program } from "../../operate/apply/world.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

const onWoodpecker = "storage woodpecker, minio(4) { sync off; heal off }";

test.each([
  ["helm", "gitops flux", "2.5.27", "storage rocksmq", 2],
  ["k8s", "gitops argo-cd", "2.6.27", onWoodpecker, 1],
  ["compose", "", "2.6.27", onWoodpecker, 1],
])("on %s with `%s`, from %s", async (target, block, version, statements, count) => {
  const files = { "cluster.mvs": program(target, statements, { version, block }) };
  const host = createMemoryHost({ files });
  expect((await milvuscOn(host, ["build"])).exit).toBe(0);

  const { output } = await milvuscOn(host, ["upgrade", "--to", "3.0.6", "--format", "json"]);
  const edits = JSON.parse(output).steps.flatMap((step) => step.edits ?? []);
  expect(edits).toHaveLength(count);

  for (const { file, difference } of edits) {
    host.writeFile(file, applyPatch(host.files()[file], difference));
    const { exit, errors } = await milvuscOn(host, ["build"]);
    expect(exit, errors).toBe(0);
  }
});
