/** actionlint accepts the GitHub workflows, and the weekly one starts each supported Milvus line. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { lines } from "../../src/compiler/catalog/version.ts";
import { isThere, run, withOracle } from "./support.ts";

const find = () =>
  isThere("actionlint") ? { oracle: "actionlint" } : { reason: "it is not installed" };

withOracle("actionlint", find, (actionlint) => {
  test.each(["ci", "live", "site"])("%s.yml", (name) => {
    expect(run(actionlint, [`.github/workflows/${name}.yml`])).toMatchObject({
      status: 0,
      stdout: "",
    });
  });

  test("the live tests run with the newest release of each line", () => {
    const { strategy, steps } = parse(readFileSync(".github/workflows/live.yml", "utf8")).jobs.live;
    const { matrix } = strategy;
    const { run: command } = steps.find(({ name }) => name?.includes("newest patch"));
    const chosen = matrix.series.map((series) => {
      const script = `SERIES=${series}; ${command.replace(/>>.*/, "")}`;
      return run("sh", ["-c", script]).stdout;
    });

    expect(chosen).toEqual(lines.map(({ newest }) => `MILVUSC_LIVE_MILVUS=${newest}\n`));
  });
});
