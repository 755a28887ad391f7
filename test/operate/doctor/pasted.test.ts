/** The statements that the doctor prints can be pasted into the program, and it names that program from here. */
import { expect, test } from "vitest";
import { groupVariable } from "../../../src/ir/groups.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { writeSetting } from "../../../src/operate/doctor/remedies.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";
import { statementsOf } from "../../support/paste.ts";
import { read } from "../../view/support.ts";
import { docker, observeWith, savedText } from "./support.ts";

const withStatements = (program, statements) =>
  program.replace(/>\s*$/, `\n${statements.join("\n")}\n>`);

test("the advice of one run compiles in the starter, whose files are in a subfolder", async () => {
  const starter = (await milvusc(["init"])).files["cluster.mvs"].replace('out "."', 'out "milvus"');
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": starter } });
  const seen = JSON.parse(savedText("0.4/ready.hand-written"));
  seen.files = {
    ...(await observeWith(docker([]), ["milvus"], { files })).seen.files,
    folder: seen.files.folder,
  };
  for (const container of seen.containers) {
    Object.assign(container, {
      wasOutOfMemory: true,
      memoryLimit: 2 ** 31,
      restarts: 1,
      startedAt: seen.at - 5,
      endedAt: seen.at - 6,
    });
    if (container.etcd) Object.assign(container.etcd, { size: 0.9 * 2 ** 32, quota: 2 ** 32 });
  }

  const helps = (await analyse(seen)).diagnostics
    .map(({ help }) => help)
    .filter((help) => statementsOf(help).length > 0);
  const statements = helps.flatMap((help) => statementsOf(help));
  expect(statements.join()).toContain("ETCD_QUOTA_BACKEND_BYTES");
  expect(statements).toContain("storage etcd { memory 4Gi }");
  for (const help of helps) expect(help).toMatch(/\(replacing any existing \w+\) in cluster\.mvs,/);
  expect(described(compileText(withStatements(starter, statements)))).not.toMatch(/^error/m);
});

test.each([
  ["proxy", { component: "proxy", role: "milvus" }],
  [
    "querynode-hot",
    { component: "querynode", role: "milvus", variables: { [groupVariable]: "hot" } },
  ],
  ["pulsar-broker", { component: "pulsar-broker", product: "pulsar", role: "queue" }],
  ["pulsar-bookie", { component: "pulsar-bookie", product: "pulsar", role: "queue" }],
  ["grafana", { component: "grafana", role: "other" }],
])("a setting for %s reaches that component", async (name, member) => {
  const parent =
    "cluster base < proxy x2; group hot { querynode x2 }; storage pulsar(3); monitor >";
  const program = `${parent}\ncluster a distributed extends base < target compose { out "." } >`;
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
  const system = { file: (await read(files["compose.yaml"])).value };

  const statements = statementsOf(writeSetting(system, { variables: {}, ...member }, "memory 7Gi"));
  const { components } = compileText(withStatements(program, statements)).resolved[0].deployment;
  expect(components.find((component) => component.name === name).requirements.memory.limit).toBe(
    7 * 2 ** 30,
  );
});
