/** A pod that starts without the start script skips the data check, so `apply` installs the script first. */
import { expect, test } from "vitest";
import { program, World } from "./world.ts";

test.each([
  ["helm", "helm upgrade"],
  ["operator", "kubectl apply -f milvus.yaml"],
])("%s: the script is applied before `%s`, and only once", async (target, start) => {
  const world = new World(program(target, "standalone { memory 8Gi }"));

  const first = await world.apply();
  expect(first.exit, first.said).toBe(0);
  expect(first.said).toMatch(new RegExp(`kubectl apply -f start-script\\.yaml\\n.*${start}`, "s"));

  world.edit(program(target, "standalone { memory 4Gi }"));
  const second = await world.apply(["--dry-run"]);
  expect(second.said).toContain(start);
  expect(second.said).not.toContain("apply -f start-script.yaml");
});
