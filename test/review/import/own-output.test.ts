/** Statements that import finds again in emitted files. round-trip.test.ts does so for random programs. */
import { expect, test } from "vitest";
import { build } from "../../../src/index.ts";
import { imported, installed } from "./support.ts";

async function importedAgain(mode, statements, target) {
  const text = `cluster shop ${mode} < milvus 2.6.27; ${statements} >`;
  const { files } = await build([{ name: "a.mvs", text }], { targets: [target] });
  const yaml = files.filter(({ path }) => path.endsWith(".yaml"));
  const texts = yaml.map(({ path, text }) => [path, text.replace(/^#.*\n/gm, "")]);
  const others = yaml.slice(1).map(({ path }) => path);
  return (await imported(Object.fromEntries(texts), ...others)).program;
}

test.each([
  ["distributed", "log-files { claim shared }"],
  ["standalone", "log-files { claim shared }"],
  ["distributed", "log-files { disk 30Gi; storage-class shared }"],
  ["standalone", "log-files { disk 30Gi; storage-class shared }"],
])("the operator's claim for logs is no disk of a role: %s, %s", async (mode, statement) => {
  const program = await importedAgain(
    mode,
    `${statement}; target operator { storage-class fast }`,
    "operator",
  );
  expect(program).toMatch(/log-files \{ claim shared|claimName: (?:shared|shop-milvus-log)/);
  expect(program).toContain("storage-class fast");
  expect(program).not.toMatch(/existing |disk 30Gi/);
});

test("a standalone's own claim stays its disk, although the logs are in it", async () => {
  const values = `image: { all: { tag: v2.6.27 } }
cluster: { enabled: false }
pulsarv3: { enabled: false }
standalone: { messageQueue: woodpecker }
extraConfigFiles:
  user.yaml: "log: { file: { rootPath: /var/lib/milvus/logs } }"
`;
  const { program } = await imported({ "values.yaml": values }, ...installed("5.0.19"));
  expect(program).toContain("disk 50Gi");
  expect(program).not.toContain("log-files");
});

test("a tool of `monitor` keeps a size of its own, and gets none that is the default", async () => {
  const statement = "grafana { memory 1Gi }";
  expect(await importedAgain("standalone", `monitor { ${statement} }`, "compose")).toContain(
    statement,
  );
  expect(await importedAgain("standalone", "monitor", "compose")).toMatch(/^ {2}monitor$/m);
});
