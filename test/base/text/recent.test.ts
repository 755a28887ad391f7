import { expect, test } from "vitest";
import { RecentTexts } from "../../../src/base/text/recent.ts";

test("a text is only asked again after the cache has run full, or if it's too long to keep", () => {
  const cache = new RecentTexts(5);
  const asked = [];
  for (const text of ["ab", "cd", "ab", "toolong", "toolong", "cd", "ef", "ab", "ef"])
    cache.answer(text, () => void asked.push(text));
  expect(asked).toEqual(["ab", "cd", "toolong", "toolong", "ef", "ab"]);
});
