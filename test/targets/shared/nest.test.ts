/** Dotted keys as nested maps. */
import { expect, it } from "vitest";
import { nestSettings } from "../../../targets/shared/settings-file.ts";

it("uses one spelling for each section", () => {
  const nested = nestSettings([
    { key: "queryNode.cache.warmup", value: "sync" },
    { key: "queryNode.enableDisk", value: true },
    { key: "querynode.diskSizeFetchInterval", value: 60 },
  ]);
  const section = new Map<string, unknown>([
    ["cache", new Map([["warmup", "sync"]])],
    ["enableDisk", true],
    ["diskSizeFetchInterval", 60],
  ]);
  expect(nested).toEqual(new Map([["queryNode", section]]));
});
