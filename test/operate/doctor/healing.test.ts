/** The comparison of MinIO's disks, which are real folders here, and the findings about healing. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { compareDisks } from "../../../src/operate/doctor/collect/inside/object-parts.ts";
import { savedText } from "./support.ts";

const all = [0, 1, 2, 3];

/** `objects` names the disks that have each object. `change` may alter an answer, or write before the next one. */
async function compare(objects, { change = () => ({}), drives = "http://m-{0...3}/data" } = {}) {
  const root = mkdtempSync(join(tmpdir(), "disks-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const put = (object, disks) => {
    for (const disk of disks) {
      mkdirSync(`${root}/${disk}/data/${object}/folder-of-parts`, { recursive: true });
      writeFileSync(`${root}/${disk}/data/${object}/xl.meta`, "part");
    }
  };
  put(".minio.sys/config", all);
  for (const [object, disks] of Object.entries(objects)) put(object, disks);

  const command = ["minio", "server", drives];
  const running = all.map((name) => ({
    name,
    service: "minio",
    image: "minio/minio",
    command,
    variables: {},
  }));
  const exec = async ({ name }, [program, ...words]) => {
    const paths = words.map((word) => word.replace(/^\/data/, `${root}/${name}/data`));
    const { status, stdout, stderr } = spawnSync(program, paths, { encoding: "utf8" });
    const output = stdout.replaceAll(`${root}/${name}`, "");
    return { status, output, errors: stderr, ...change({ name, program, output, put }) };
  };
  const gaps = [];
  await compareDisks({ running, exec, session: { gaps, secondsLeft: () => 600 } });
  return { lacking: running.map(({ parts }) => parts?.lacking), gap: gaps[0]?.why };
}

describe.skipIf(process.platform !== "linux")("the disks", () => {
  test("a missed write counts, and a missed deletion does not", async () => {
    const objects = { "b/whole": all, "b/a b": [0, 1, 2], "b/1/2": [0, 1], "b/deleted": [0] };
    expect(await compare(objects)).toEqual({ lacking: [0, 0, 1, 2] });
  });

  test("an empty disk lacks everything, also beyond the second look", async () => {
    const objects = Array.from({ length: 120 }, (_, index) => [`b/${index}`, [1, 2, 3]]);
    expect(await compare(Object.fromEntries(objects))).toEqual({ lacking: [120, 0, 0, 0] });
  });

  test("an object that is written between two listings is no finding", async () => {
    const change = ({ put }) => put("b/new", all);
    expect(await compare({ "b/old": all }, { change })).toEqual({ lacking: [0, 0, 0, 0] });
  });

  test("a listing that is cut off is compared as far as it goes", async () => {
    const change = ({ name, output }) => name === 0 && { output: output.split("./b/1:")[0] };
    expect(await compare({ "b/1": all, "b/2": all, "b/3": [0, 1, 2] }, { change })).toEqual({
      lacking: [0, 0, 0, 1],
      gap: expect.stringMatching(/limit .* 2 objects/),
    });
  });

  test.each([
    ["sh", "3 of 4"],
    ["ls", "1 of 1"],
  ])("a late %s accuses no member", async (late, why) => {
    const change = ({ name, program }) =>
      name === 0 && program === late && { status: "late", output: "", errors: "" };
    const { lacking, gap } = await compare({ "b/1": [1, 2, 3] }, { change });
    expect([lacking.filter(Boolean), gap]).toEqual([[], expect.stringContaining(why)]);
  });

  test.each([
    "http://m-{0...17}/data",
    "http://m-{0...3}/data{1...2}",
    "http://m-{0...3}/data http://m-{4...7}/data",
  ])("%s is not compared", async (drives) => {
    const { lacking, gap } = await compare({ "b/1": [1, 2, 3] }, { drives });
    expect([lacking.filter(Boolean), gap]).toEqual([[], expect.any(String)]);
    expect(gap).toMatchSnapshot();
  });
});

const parts = { compared: 9, lacking: 2 };
const lacks = expect.stringContaining("2 of 9 objects");

test.each([
  [{ parts: { ...parts, lacking: 0 }, healStatus: "done: all" }, []],
  [{ parts }, [["incomplete-objects", [lacks]]]],
  [{ parts, healStatus: "done: all" }, [["incomplete-objects", [lacks]]]],
  [
    { parts, healStatus: "failed: 2" },
    [["incomplete-objects", [expect.stringContaining("failed: 2"), lacks]]],
  ],
  [
    { parts, healStatus: "healing: 1" },
    [["healing-member", [expect.stringContaining("healing: 1"), lacks]]],
  ],
  [
    { healStatus: "waiting: a peer" },
    [["healing-member", [expect.stringContaining("waiting: a peer")]]],
  ],
])("the findings for %j", async (facts, expected) => {
  const saved = JSON.parse(savedText("0.4/ready.hand-written"));
  Object.assign(
    saved.containers.find(({ service }) => service === "minio"),
    facts,
  );

  const { diagnostics } = await analyse(saved);
  expect(diagnostics.map(({ code, seen }) => [code, seen])).toEqual(expected);
});

test.each([[{}], [{ MINIO_FS_OSYNC: "on" }]])(
  "a waiting member with %j is not to be restarted",
  async (variables) => {
    const saved = JSON.parse(savedText("0.4/ready.hand-written"));
    const member = saved.containers.find(({ service }) => service === "minio");
    saved.containers.push(...[1, 2, 3].map((index) => ({ ...member, name: `peer-${index}` })));
    member.variables = { ...member.variables, ...variables };
    Object.assign(member, { health: "starting", healStatus: "waiting: a peer" });

    const { diagnostics } = await analyse(saved);
    for (const code of ["unready-member", "healing-member"])
      expect(diagnostics.find((finding) => finding.code === code).help).toMatchSnapshot();
  },
);
