/** `explain` knows what any command prints, and `check` and `diff` read the same `allow` comments. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { topicText } from "../../../src/cli/explain/topic.ts";
import { check, diff } from "../../../src/index.ts";
import { compose } from "../../view/support.ts";
import { linesWith } from "../lines.ts";

test("explain knows every code in the source", () => {
  const texts = ["src", "targets"].flatMap((folder) =>
    readdirSync(folder, { recursive: true })
      .filter((name) => name.endsWith(".ts"))
      .map((name) => readFileSync(`${folder}/${name}`, "utf8")),
  );
  const pattern = /\bcode: "([a-z]+(?:-[a-z]+)+)"|^ {2}"([a-z-]+)": \{\n {4}severity:/gm;
  const codes = new Set(
    [...texts.join("\n").matchAll(pattern)].map((match) => match[1] ?? match[2]),
  );
  expect([...codes]).toEqual(
    expect.arrayContaining(["moved-metadata", "invalid-yaml", "even-quorum"]),
  );
  expect([...codes].filter((code) => topicText([code]) === undefined)).toEqual([]);
});

test("explain shows a rule's YAML, or why it has none", () => {
  expect(topicText(["credential-mismatch"])).toMatch(/YAML[\s\S]*MINIO_ROOT_PASSWORD/);
  expect(linesWith("YAML", topicText(["unused-qps"]))).toMatchSnapshot();
});

const moved = compose.replace("./volumes/etcd:", "./elsewhere:");
const allow = (rest) => `# milvusc: allow data-left-behind ${rest}\n`;

test.each([
  [true, allow('"a new start"') + moved],
  [true, allow('for meta "a new start"') + moved],
  [true, allow('for etcd "a new start"') + moved],
  [false, allow('for blobs "a new start"') + moved],
  [false, allow('" "') + moved],
  [false, `x-note: |\n  ${allow('"a new start"')}${moved}`],
  [false, `x-note: 'see ${allow('"a new start"').trim()}'\n${moved}`],
])("diff of files without a YAML name accepts the move: %s (%#)", async (isAccepted, text) => {
  const { differences } = await diff([{ name: "old", text: compose }], [{ name: "new", text }]);
  const [change] = differences[0].changes;
  expect([change.rank, typeof change.allowed === "string"]).toEqual(["data", isAccepted]);
});

test("an allow in an included file counts for diff", async () => {
  const main = [{ name: "compose.yaml", text: "include: [milvus.yaml]\n" }];
  const files = { "milvus.yaml": allow('"a new start"') + moved };
  const { differences } = await diff(main, main, { oldFiles: { "milvus.yaml": compose }, files });
  expect(differences[0].changes[0].allowed).toBe("a new start");
});

test.each(["MINIO_BUCKET", "ETCD_QUOTA_BACKEND_BYTES"])(
  "%s has no effect in a program either",
  async (name) => {
    const text = `cluster a standalone < milvus 2.6.27; standalone { variables { ${name} "1" } } >`;
    expect((await check([{ name: "a.mvs", text }])).map(({ code }) => code)).toEqual([
      "unknown-variable",
    ]);
  },
);
