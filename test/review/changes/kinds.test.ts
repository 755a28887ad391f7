/**
 * Each kind of change is found in its example, with its rank. `rendered/RANK.txt` has the output of `diff` and `build
 * --out`. `UPDATE=1` overwrites these files: read the changes as an operator would.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { changeKinds } from "../../../src/review/changes/compare.ts";
import { rankInDiff } from "../../../src/review/changes/guards.ts";
import type { ChangeKind } from "../../../src/review/changes/kind.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { built, diffOn } from "./support.ts";

const folder = join(import.meta.dirname, "rendered");
const isUpdate = process.env.UPDATE === "1";

/** An example in YAML is only compared. The printed commands have their own tests, and are left out. */
async function compared({ example: { before, after, target } }: ChangeKind) {
  const isYaml = !before.includes(" < ");
  const whole = (text: string) =>
    isYaml || text.startsWith("cluster") ? text : `cluster a ${text}`;
  const { host, build } = isYaml
    ? { host: createMemoryHost({ files: { "old.yaml": before } }), build: undefined }
    : await built(whole(before), target);
  const words = isYaml ? ["old.yaml", "c.yaml"] : ["old.mvs", "c.mvs", "--target", target];
  host.writeFile(words[1] as string, whole(after));
  const { differences } = await diffOn(host, ...words);
  const changes = differences.flatMap((one) => [...(one.unchecked ?? []), ...one.changes]);
  const { output } = await milvuscOn(host, ["diff", ...words]);
  const errors = (await build?.())?.errors.replace(/^(?:wrote|unchanged|removed) .*\n/gm, "") ?? "";
  const text = `- ${before}\n+ ${after}\n\n${output}\n${errors}\n`;
  return { changes, text: text.replace(/^\(set -e.*?^\)$/gms, "(commands)") };
}

function sectionsOf(rank: string): ReadonlyMap<string, string> {
  const file = join(folder, `${rank}.txt`);
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  const parts = text.split(/^──── (\S+) ────\n\n/m).slice(1);
  return new Map(
    parts.flatMap((part, index) => (index % 2 === 0 ? [[part, parts[index + 1] ?? ""]] : [])),
  );
}

describe.each([...new Set(changeKinds.map(({ rank }) => rank))])("%s", (rank) => {
  const own = changeKinds.filter((kind) => kind.rank === rank);
  const golden = new Map(isUpdate ? [] : sectionsOf(rank));

  test.each(own)("$code", async (kind) => {
    const { changes, text } = await compared(kind);
    if (isUpdate) golden.set(kind.code, text);
    expect(changes.map(({ code }) => code)).toContain(kind.code);
    expect(changes[0].rank).toBe(rankInDiff(kind));
    expect(text).toBe(golden.get(kind.code));
    for (const text of [kind.why, kind.help ?? "."]) expect(text).toMatch(/\.$/);
  });

  test("has no examples of removed kinds", () => {
    expect([...golden.keys()]).toEqual(own.map(({ code }) => code));
  });

  afterAll(() => {
    if (!isUpdate) return;
    mkdirSync(folder, { recursive: true });
    const text = [...golden].map(([code, section]) => `──── ${code} ────\n\n${section}`).join("");
    writeFileSync(join(folder, `${rank}.txt`), text);
  });
});
