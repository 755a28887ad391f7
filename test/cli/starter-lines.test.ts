/** A starter holds only choices. Whatever else it knows, the compiler must know too, or other programs lack it. */
import { describe, expect, test } from "vitest";
import { starter, starterModes } from "../../src/cli/starters.ts";
import { milvusc } from "../support/command-line.ts";

/** A key of milvus.yaml, a variable, or a safeguard, with its value. */
const rawSetting =
  /(?<=^|[{;] | {2})(?:[a-z]\w*(?:\.\w+)+|[A-Z][A-Z_]+|sync|heal|copies|management|stop-timeout) [^;}\n]+;?/gm;

/** Only `survive` says how many loaded copies are needed. */
const isChoice = (setting, text) => setting.startsWith("copies") && !text.includes("survive");

async function judge(text) {
  const files = { "cluster.mvs": text };
  const { output } = await milvusc(["check", "cluster.mvs", "--format", "json"], { files });
  return JSON.parse(output).diagnostics.map(({ code }) => code);
}

const starters = ["compose", "k8s", "helm", "operator"].flatMap((target) =>
  starterModes.flatMap((mode) =>
    ["development", "production"].map((environment) => [target, mode, environment]),
  ),
);

describe.each(starters)("%s, %s, %s", (target, mode, environment) => {
  const text = starter(mode, target, "shop", environment).replace(/ *\/\/.*/g, "");

  test("a finding leads to each raw setting", async () => {
    const settings = text.match(rawSetting) ?? [];
    // Only a distributed cluster in production needs more than the defaults.
    expect(settings.length > 0).toBe(mode === "distributed" && environment === "production");

    const usual = await judge(text);
    for (const setting of settings.filter((candidate) => !isChoice(candidate, text))) {
      const added = (await judge(text.replace(setting, ""))).filter(
        (code) => !usual.includes(code),
      );
      expect(added, setting).not.toEqual([]);
      expect(added.join(), setting).not.toMatch(/syntax|empty|missing-argument/);
    }
  });
});
