import { expect, test } from "vitest";
import { advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import { withReplacements } from "../../../src/compiler/bind/replacements.ts";

test("a help carries its statements, also those of advice inside it", () => {
  const inner = advising`or ${toWrite("external s3")}`;

  expect(advising`Use ${toWrite("proxy x2")} on ${3}
    nodes, ${inner}.`).toEqual({
    help: "Use `proxy x2` on 3 nodes, or `external s3`.",
    advises: ["proxy x2", "external s3"],
  });
});

test.each([
  ["any wording", advising`Zzz ${toWrite("proxy x3")} zzz`, true],
  ["a statement that the file lacks", advising`Use ${toWrite("datanode x3")}.`, false],
  ["a statement that is only mentioned", { help: "Use `proxy x3`." }, false],
])("whether the replaced statement is named for %s", (_, advice, isNamed) => {
  const source = { name: "a.mvs", text: "cluster a distributed < proxy x2 >" };
  const primary = { source, start: 8, end: 9 };
  const [{ help }] = withReplacements([{ code: "a", primary, labels: [], fixes: [], ...advice }]);

  expect(help.includes("`proxy x2`")).toBe(isNamed);
});
