/** An upgrade gives the statements and own values of an obsolete role to its successor, or names them. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

async function planned(statements, own, settings = "", target = "helm") {
  const files = {
    "a.mvs": `cluster p distributed <
  milvus 2.5.27
  storage pulsar(3)
  mixcoord
  ${statements}
  target ${target} {
    defaults chart
    values "own.yaml"
    ${settings}
  }
>
`,
    "own.yaml": own,
  };
  const { exit, output, errors } = await milvusc(
    ["upgrade", "a.mvs", "--to", "2.6.27", "--format", "json"],
    { files },
  );
  expect(exit, errors).toBe(0);
  const step = JSON.parse(output).steps.find(({ edits }) => edits?.length > 0);
  const lines = step.edits[0].difference.split("\n");
  const marked = (sign) =>
    lines.filter((line) => line.startsWith(`${sign} `)).map((line) => line.slice(1).trim());
  return { added: marked("+"), removed: marked("-"), notes: step.notes.join("\n") };
}

test("the data node gets the larger count and sizes", async () => {
  const { added, notes } = await planned(
    "datanode x2 { cpu ..16; memory ..4Gi; variables { GOGC 2000 } }\n  indexnode x4 { cpu ..8; memory ..16Gi; variables { B b } }",
    "",
  );
  expect(added).toContain("datanode x4 { cpu ..16; memory ..16Gi; variables { GOGC 2000 } }");
  expect(linesWith(/^(?=.*datanode)(?=.*indexnode)/, notes)).toMatchSnapshot();
});

test("an unknown variable in an edited line is hidden, and a note says to keep its value", async () => {
  const notesWith = async (name) => {
    const { added, notes } = await planned(
      `datanode x2 { variables { ${name} abc } }\n  indexnode x4`,
      "",
    );
    return { added, count: notes.split("\n").length };
  };
  const [unknown, known] = [await notesWith("LICENSE"), await notesWith("TZ")];

  expect(unknown.added).toContain("datanode x4 { variables { LICENSE *** } }");
  expect(unknown.count).toBe(known.count + 1);
});

const toleration = (key) => `{key: ${key}, operator: Exists, tolerationSeconds: 5}`;

test("the tolerations follow the pool, beside those for all roles", async () => {
  const { added, notes } = await planned(
    "indexnode",
    `tolerations: [${toleration("all")}]\nindexNode: { tolerations: [${toleration("pool")}], profiling: { enabled: true } }`,
    'place indexnode { node-label "pool" "builders" }',
  );
  expect(added).toContain('place datanode { node-label "pool" "builders" }');
  expect(added).toContain(
    `set dataNode.tolerations "[${toleration("all")}, ${toleration("pool")}]"`,
  );
  expect(linesWith("indexNode.profiling", notes)).toMatchSnapshot();
});

test("the operator's data node gets them too", async () => {
  const own = "spec: { components: { indexNode: { nodeSelector: { pool: builders } } } }";
  const { added } = await planned("indexnode", own, "", "operator");
  expect(added).toContain('set spec.components.dataNode.nodeSelector "{pool: builders}"');
});

test("a selector of the data node stays", async () => {
  const own = "indexNode: { nodeSelector: { pool: a } }\ndataNode: { nodeSelector: { pool: b } }";
  const { added, notes } = await planned("indexnode", own);
  expect(added.join()).not.toContain("nodeSelector");
  expect(linesWith("indexNode.nodeSelector", notes)).toMatchSnapshot();
});

test("an `omit` goes with what it held back", async () => {
  const omit = "omit indexNode.replicas 1";
  const { removed } = await planned("indexnode", "indexNode: { replicas: 0 }", omit);
  expect(removed).toContain(omit);
});

test("a key of user.yaml that the new version does not read is named", async () => {
  const own = "extraConfigFiles:\n  user.yaml: |\n    indexNode.enableDisk: true\n";
  expect((await planned("", own)).notes).toMatch(/own\.yaml.*indexNode\.enableDisk/);
});
