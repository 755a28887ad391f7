/** Compose's way to write a variable is plain text in a program. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

test.each([
  [`"\${PASSWORD}"`, true],
  [`"\${PASSWORD:-long-enough}"`, true],
  ['"$PASSWORD"', false],
  ["env PASSWORD", false],
])("`secret-key %s` gets a warning: %s", async (value, warns) => {
  const program = `cluster a standalone < storage minio { credentials { access-key env U; secret-key ${value} } } >`;
  const { exit, errors } = await milvusc(["check"], { files: { "cluster.mvs": program } });
  expect([exit, errors.includes("`secret-key env PASSWORD`")], errors).toEqual([0, warns]);
});
