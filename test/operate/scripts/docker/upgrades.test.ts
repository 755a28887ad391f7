/** The plan of an upgrade on Compose, pasted into a shell. */

import { expect, test } from "vitest";
import { linesWith } from "../../../support/printed.ts";
import { program, up } from "../machine.ts";
import { inFolder, moveOf, plain, upgradeOf, whileCopying } from "./jobs.ts";
import { damagingCopy, faults, machine } from "./machine.ts";

const plan = await upgradeOf();
const { copy, cancel, upgrade, back, clean } = plan;
const copiedRows = "volumes/a-2.5.27/complete/etcd/rows";

function after(...blocks) {
  const one = machine(plan);
  for (const block of blocks) one.succeed(block);
  return one;
}

test("an upgrade, its rollback and the last step leave the old cluster, and nothing else", () => {
  const one = after(copy, upgrade);
  expect(one.read("volumes/a_etcd/rows")).toBe("56\n");
  for (const block of [back, back, clean]) one.succeed(block);
  expect(one.read("volumes/a_etcd/rows")).toBe("555\n");
  expect(one.succeed('diff -r -x a.mvs . "$OTHER"; ls "$MARKERS"')).toBe("");
  expect(one.list("volumes")).not.toContain("a-2.5.27");
});

test("an upgrade and its rollback keep the record of `apply` true", () => {
  const labels = `--label milvusc.record=a --label 'milvusc.content={"milvus":"2.5.27"}'`;
  const one = after(`docker volume create ${labels} a-milvusc-record-9`, copy, upgrade);
  const readRecords = () => one.succeed('grep -h content "$VOLUMES"/a-milvusc-record-*/labels');
  expect(readRecords()).toBe('milvusc.content={"milvus":"2.6.27"}\n');
  one.succeed(back);
  expect(readRecords()).toBe('milvusc.content={"milvus":"2.5.27"}\n');
});

/** Returns the reason why a script has failed, which is its first line apart from the progress. */
function errorOf({ status, output }): string {
  expect(status, output).toBe(1);
  return output.split("\n").find((line) => !/^\[\d+:\d\d\]/.test(line));
}

test.each([
  ["a rehearsal", "REHEARSE=1", /downtime: \d/],
  ["a missing image", "MISSING_IMAGE='*2.6.27'", /image \S+2\.6\.27/],
  ["a full disk", "IN_HELPER='df() { echo 0 0 0; }'", / 0 MiB/],
])("%s stops nothing, and leaves no volume", (_, variable, said) => {
  const one = after();
  expect(one.run(`export ${variable}; ${copy}`).output).toMatch(said);
  expect([one.isRunning(), one.list("markers")]).toEqual([true, []]);
  expect(one.list("volumes")).not.toContain("a-2.5.27");
});

test.each([
  [
    "`docker update`",
    `sed -i 's/ 0$/ 1048576/' "$SERVICES/a.minio"`,
    /^ {2}minio: memory .*\b1 MiB/m,
  ],
  ["an edit of compose.yaml", "echo '# by hand' >>compose.yaml", /^ *compose\.yaml: /m],
])("%s keeps the upgrade from beginning, until it is given up", (_, hotfix, said) => {
  const one = after(hotfix);
  expect(one.run(copy)).toEqual({ status: 1, output: expect.stringMatching(said) });
  expect([one.isRunning(), one.list("markers")]).toEqual([true, []]);

  one.run(`export OVERWRITE=1; ${copy}`, { ON: whileCopying, FAULT: faults.kill });
  for (const block of [copy, upgrade]) one.succeed(block);
});

test("a volume with other files is not taken for a copy", () => {
  const one = after('mkdir "$VOLUMES/a-2.5.27"; echo mine >"$VOLUMES/a-2.5.27/notes"');
  expect(errorOf(one.run(clean))).toMatchSnapshot();
  expect(one.read("volumes/a-2.5.27/notes")).toBe("mine\n");
});

test.each([
  ["after the upgrade", [upgrade]],
  [
    "from the old files after the upgrade",
    [upgrade, 'docker compose down; cp "$OTHER"/compose.yaml .'],
  ],
  ["after an upgrade by hand", [`milvusc build; ${up}`]],
  ["in a fresh checkout", [cancel, "rm -r .milvus-2.5.27"]],
])("the copy is not replaced %s", (_, between) => {
  const one = after(copy, ...between);
  expect(errorOf(one.run(copy))).toMatchSnapshot();
  expect(one.read(copiedRows)).toBe("5\n");
});

test.each([
  ["before the copy", ":"],
  ["after a copy that differs", `${damagingCopy("echo 9 >rows")}; ${copy}`],
  ["if the copy lacks rows", `${copy}; ${up}`],
  ["if the program is not edited", `${copy}; cp compose.yaml "$BUILT"`],
])("nothing is upgraded %s", (_, before) => {
  const one = after();
  one.run(before);
  expect(errorOf(one.run(upgrade))).toMatchSnapshot();
  expect(one.read("volumes/a_etcd/rows")).not.toContain("6");
});

test("nothing is upgraded if the build fails", () => {
  const one = after(copy, 'rm -r "$BUILT"');
  expect(errorOf(one.run(upgrade))).toContain("/built");
  expect(one.read("volumes/a_etcd/rows")).not.toContain("6");
});

test.each([
  ["a rollback without the copy", 'rm -r "$VOLUMES/a-2.5.27"', back],
  ["a rollback with a short copy", `: >../${copiedRows}`, back],
  ["the start of the old version", "docker compose down", cancel],
  ["the last step while Milvus is down", "docker compose stop", clean],
])("%s is refused after the upgrade", (_, setup, block) => {
  const one = after(copy, upgrade, setup);
  expect(errorOf(one.run(block))).toMatchSnapshot();
  expect(one.read("volumes/a_etcd/rows")).toBe("56\n");
});

test("a checkout with only the new files finishes a rollback that was killed", () => {
  const one = after(copy, upgrade);
  one.run(back, { ON: whileCopying, FAULT: faults.kill });
  expect(one.run(up).status).toBe(1);
  expect(errorOf(one.run(clean))).toMatchSnapshot();
  const { output } = one.run(`cd "$OTHER"; milvusc build; ${copy}`);
  one.succeed(/To finish it(?:, run)?: (.*)/.exec(output)[1]);
  expect(one.read("volumes/a_etcd/rows")).toBe("55\n");
});

test("an upgrade and a move keep each other out", async () => {
  const move = await moveOf(plain, inFolder);
  const one = machine({ ...move, old: { ...move.old, "upgrade.sh": plan.old["upgrade.sh"] } });
  one.succeed(copy);
  expect(errorOf(one.run("sh move.sh"))).toMatchSnapshot();
  one.succeed(cancel);
  one.run("sh move.sh", { ON: whileCopying, FAULT: faults.kill });
  const refused = one.run(back);
  expect(errorOf(refused)).toMatchSnapshot();
  one.succeed(/To finish it(?:, run)?: (.*)/.exec(refused.output)[1]);
  one.succeed('echo changed >"$VOLUMES/a-2.5.27/state"');
  expect(errorOf(one.run(back))).toMatchSnapshot();
});

test("the copy and the rollback wait for the user's copy of an external store", async () => {
  const external = await upgradeOf(program('external etcd "etcd.infra:2379"'));
  const one = machine(external);
  expect(one.run(`${external.copy} </dev/null`).status).toBe(1);
  for (const block of [external.copy, external.back])
    expect(linesWith(one.succeed(`echo | ${block}`), "etcd.infra")).toMatchSnapshot();
});

test("an upgrade that 0.7 began keeps its copy, and is rolled back", () => {
  const one = after(
    copy,
    upgrade,
    'echo changed >.milvus-2.5.27/state; cd "$VOLUMES/a-2.5.27"; rm state listings fingerprint files.tar',
  );
  expect(errorOf(one.run(copy))).toMatchSnapshot();
  one.succeed(back);
  expect(one.read("volumes/a_etcd/rows")).toBe("55\n");
});
