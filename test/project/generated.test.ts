/** The files that scripts/generate.mjs writes are current. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as docs from "../../scripts/generate/docs.ts";
import * as grammar from "../../scripts/generate/grammar.ts";
import * as manual from "../../scripts/generate/manual.ts";
import * as tables from "../../scripts/generate/tables.ts";

const files = {
  ...tables.generate(),
  ...manual.generate(),
  ...grammar.generate(),
  ...(await docs.generate()),
};

test.each(Object.keys(files))("%s is current", (path) => {
  expect(readFileSync(path, "utf8") === files[path], "run `npm run generate`").toBe(true);
});
