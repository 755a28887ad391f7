/** `npm test` does not run the examples, but it notices a missing one. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { refusalKinds } from "../../../../src/operate/apply/codes/index.ts";
import { examples, rendered } from "./all.ts";

test("each refusal has an example", () => {
  expect(refusalKinds.map(({ code }) => code).filter((code) => !examples.has(code))).toEqual([]);
});

test("the goldens are those of the examples", () => {
  const names = [...examples.keys()].map((code) => `${code}.txt`);
  expect(readdirSync(rendered).sort()).toEqual(names.sort());
});
