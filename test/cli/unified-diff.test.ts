/** Differences between texts are minimal, readable and correct. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { unifiedDifference } from "../../src/base/text/unified-diff.ts";
import { runs } from "../generator/runs.ts";

const difference = (before: string, after: string) => unifiedDifference(before, after, "a", "b");

test("three lines around each change", () => {
  const lines = Array.from({ length: 20 }, (_, index) => `line ${index + 1}`);
  const changed = lines.map((line, index) => (index === 1 || index === 15 ? `${line}!` : line));
  expect(difference(lines.join("\n"), changed.join("\n"))).toBe(`--- a
+++ b
@@ -1,5 +1,5 @@
 line 1
-line 2
+line 2!
 line 3
 line 4
 line 5
@@ -13,7 +13,7 @@
 line 13
 line 14
 line 15
-line 16
+line 16!
 line 17
 line 18
 line 19
`);
  expect(difference("a\n", "a\n")).toBe("");
});

test("a changed line end is visible", () => {
  expect(difference("a\r\n", "a\n")).toContain("-a\\r\n+a\n");
});

test("a new or removed file, and a last line without line end", () => {
  expect(difference("", "a\nb\n")).toBe("--- a\n+++ b\n@@ -0,0 +1,2 @@\n+a\n+b\n");
  expect(difference("a\n", "")).toBe("--- a\n+++ b\n@@ -1,1 +0,0 @@\n-a\n");
  expect(difference("a", "a\n")).toBe(
    "--- a\n+++ b\n@@ -1,1 +1,1 @@\n-a\n\\ No newline at end of file\n+a\n",
  );
});

/** Applies a difference like `patch`. */
function applied(before: string, patch: string): string {
  const old = before === "" ? [] : before.split(/(?<=\n)/);
  const result: string[] = [];
  let at = 0;
  for (const line of patch.split(/(?<=\n)/).slice(2)) {
    const head = /^@@ -(\d+)(?:,(\d+))? /.exec(line);
    if (head !== null) {
      const start = Number(head[1]) - (head[2] === "0" ? 0 : 1);
      while (at < start) result.push(old[at++] as string);
    } else if (line.startsWith("\\")) result.push((result.pop() ?? "").replace(/\n$/, ""));
    else if (line.startsWith("+")) result.push(line.slice(1));
    else {
      if (line.startsWith(" ")) result.push(old[at] as string);
      at += 1;
    }
  }
  return [...result, ...old.slice(at)].join("");
}

test("turns one text into the other", async () => {
  const text = fc.array(fc.constantFrom("a", "b", "c", ""), { maxLength: 30 });
  await fc.assert(
    fc.property(text, text, (one, other) => {
      const [before, after] = [one, other].map((lines) =>
        lines.map((line) => `${line}\n`).join(""),
      );
      const patch = difference(before as string, after as string);
      expect(applied(before as string, patch)).toBe(after);
    }),
    runs(200),
  );
});

test("very different texts are replaced as a whole, which is fast", () => {
  const before = Array.from({ length: 5000 }, (_, index) => `a${index}`).join("\n");
  const after = Array.from({ length: 5000 }, (_, index) => `b${index}`).join("\n");
  const lines = difference(before, after).split("\n");
  expect(lines.filter((line) => line.startsWith("-a"))).toHaveLength(5000);
  expect(lines.filter((line) => line.startsWith("+b"))).toHaveLength(5000);
  expect(applied(before, difference(before, after))).toBe(after);
  expect(applied("", difference("", after))).toBe(after);
  expect(applied(before, difference(before, ""))).toBe("");
});
