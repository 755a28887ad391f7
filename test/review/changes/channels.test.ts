/** Changes of the number of channels, which the starters set. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { entriesWith } from "../lines.ts";

async function compare(version, ...counts) {
  const [before, after] = counts.map(
    (count) =>
      `cluster c standalone < milvus ${version}; ${count && `config { rootCoord.dmlChannelNum ${count} }`} >`,
  );
  const files = { "old.mvs": before, "new.mvs": after };
  const { output } = await milvusc(["diff", "old.mvs", "new.mvs"], { files });
  return output;
}

test.each([
  ["2", ""],
  ["", "2"],
])("from %j to %j is explained", async (from, to) => {
  expect(entriesWith("dmlChannelNum", await compare("2.6.27", from, to))).toMatchSnapshot();
});

test.each([
  ["2.6.27", "", "16"],
  ["2.6.27", "2", "env CHANNELS"],
  ["2.5.27", "2", "4"],
])("with Milvus %s, from %j to %j only restarts it", async (version, from, to) => {
  const output = await compare(version, from, to);
  expect(output).toContain('"standalone"');
  expect(output).not.toMatch(/from \d+ to \d/);
});
