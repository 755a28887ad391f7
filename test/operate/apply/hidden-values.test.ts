/** The plan on Compose names what changes, and shows no value from a file of the user. */
import { expect, test } from "vitest";
import { describeDifferences } from "../../../src/operate/apply/compose/differences.ts";
import { printField } from "../../../src/operate/apply/fields.ts";
import { overridden, read } from "../../view/support.ts";

async function readService(fields, files) {
  const { value } = await read(overridden(`blobs: { ${fields} }`, files));
  return value.workloads.find(({ name }) => name === "blobs");
}

async function printPlan(fields, file, texts) {
  const [before, after] = await Promise.all(
    texts.map((text) => readService(fields, { [file]: text })),
  );
  return describeDifferences(before, after, {}).map(printField).join("\n");
}

test.each([
  ["env_file: store.env", "store.env", "environment.TREE"],
  ["label_file: store.env", "store.env", "labels.TREE"],
  ["hostname: $TREE", ".env", "hostname"],
])("%s", async (fields, file, path) => {
  for (const later of ["TREE=hazel", "BUSH=hazel"]) {
    const plan = await printPlan(fields, file, ["TREE=walnut", later]);
    expect(plan).toContain(path);
    expect(plan).not.toMatch(/walnut|hazel/);
  }
});
