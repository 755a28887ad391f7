/** The table of upgrades, and the steps of each upgrade. */
import { describe, expect, test } from "vitest";
import { compareVersions, lineName, lineNamed, lineOf, lines } from "../../src/catalog/version.ts";
import { upgradePath } from "../../src/operate/scripts/upgrade/plan.ts";

const [oldest] = lines;

const upgrades = lines.flatMap(({ name, upgrade }) => (upgrade ? [[name, upgrade] as const] : []));

describe.each(upgrades)("an upgrade to %s", (name, upgrade) => {
  const line = lineNamed(name);

  test("starts at a known release of an earlier line", () => {
    expect(lineNamed(lineName(upgrade.from))).toBeDefined();
    expect(compareVersions(upgrade.from, line?.oldest ?? "")).toBeLessThan(0);
    expect(compareVersions(upgrade.from, lineOf(upgrade.from).newest)).toBeLessThanOrEqual(0);
  });

  test("requires only roles of the earlier line, and starts only its own roles", () => {
    const before = lineOf(upgrade.from).roles.distributed;
    expect(before).toEqual(expect.arrayContaining(upgrade.needs ?? []));
    expect(line?.roles.distributed).toEqual(expect.arrayContaining(upgrade.first ?? []));
  });
});

describe("the steps", () => {
  // A step in between leads to the newest patch of its series.
  const [newest25, newest26] = ["2.5", "2.6"].map((name) => lineNamed(name).newest);

  test.each([
    ["2.2.0", "2.5.27", "2.5.27"],
    ["2.4.24", "2.6.27", `${newest25} 2.6.27`],
    ["2.5.15", "2.6.27", `${newest25} 2.6.27`],
    ["2.5.16", "2.6.0", "2.6.0"],
    ["2.6.19", "3.0.6", `${newest26} 3.0.6`],
    ["2.6.20", "3.0.0", "3.0.0"],
    ["2.2.16", "3.0.6", `${newest25} ${newest26} 3.0.6`],
    ["2.6.3", "2.6.27", "2.6.27"],
  ])("from %s to %s is %s", (from, to, path) => {
    expect(upgradePath(from, to)?.join(" ")).toBe(path);
  });

  test("never lead to an older version", () => {
    for (const [from, to] of [
      ["2.6.27", "2.6.26"],
      ["3.0.0", "2.6.27"],
      ["2.6.27", "2.6.27"],
    ] as const)
      expect(upgradePath(from, to)).toBeUndefined();
  });

  test("lead from each release to the newest one without skipping a required version", () => {
    const newest = lines.at(-1)?.newest ?? "";
    for (const start of lines.flatMap((line) => [line.oldest, line.newest])) {
      let at = start;
      for (const next of upgradePath(start, newest) ?? []) {
        const upgrade = lineOf(next).upgrade;
        if (lineName(at) !== lineName(next))
          expect(compareVersions(at, upgrade?.from ?? oldest?.oldest ?? "")).toBeGreaterThanOrEqual(
            0,
          );
        at = next;
      }
      expect(at).toBe(start === newest ? start : newest);
    }
  });
});
