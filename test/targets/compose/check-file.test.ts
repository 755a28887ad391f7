/** `data-check-script file`. test/live/scripts.test.ts starts such files. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { runningView } from "../../../src/operate/cluster/docker/running-view.ts";
import { reader } from "../../../src/view/readers/compose/reader.ts";
import { loadYaml } from "../../../src/view/yaml.ts";
import { frozenText } from "../../compat/releases.ts";
import { milvusc } from "../../support/command-line.ts";

const setting = "data-check-script file";
const program = (block: string, body = "standalone < milvus 2.6.27") =>
  `cluster a ${body}; expose client 127.0.0.1:19530; target compose { project a; ${block} } >`;
const toOutput = ["build", "a.mvs", "--target", "compose"];
const build = (text: string, files = {}) =>
  milvusc([...toOutput, "--out", "."], { files: { ...files, "a.mvs": text } });
const servicesOf = ({ files }) => parse(files["compose.yaml"], { merge: true }).services;

const shapes = [
  ["standalone < milvus 2.6.27", ""],
  ["standalone < milvus 3.0.6; config { log.level warn }", 'data all "./v"; selinux private'],
  ["distributed < milvus 2.5.27; querynode x2", ""],
];

test.each(shapes)(
  "the file has the inline script, and all who run it mount it: %s",
  async (body, more) => {
    const [inline, own] = [
      await build(program(`data-check-script inline; ${more}`, body)),
      await build(program(`${setting}; ${more}`, body)),
    ];
    const [script] = servicesOf(inline)["data-check"].command;
    expect(own.files["data-check.sh"].endsWith(script.replaceAll("$$", "$"))).toBe(true);
    expect(inline.files["data-check.sh"]).toBeUndefined();
    for (const [name, service] of Object.entries(servicesOf(own))) {
      const old = servicesOf(inline)[name];
      if (!old.command?.includes(script)) {
        expect(service).toEqual(old);
        continue;
      }
      expect(service.command.join(" ")).toMatch(/^bash \/data-check\.sh/);
      expect(service.command.slice(2)).toEqual(old.command.slice(4));
      expect(service.volumes).toContainEqual({
        type: "bind",
        source: "./data-check.sh",
        target: "/data-check.sh",
        read_only: true,
        bind: { create_host_path: false, selinux: "z" },
      });
      // Docker Compose drops the label of the mount above.
      expect(service.volumes.includes("./data-check.sh:/data-check-label:ro,z")).toBe(more !== "");
    }
  },
);

test.each(shapes)("switching replaces only Milvus, in both directions: %s", async (body, more) => {
  const [inline, own] = [program(more, body), program(`${setting}; ${more}`, body)];
  for (const [before, after] of [
    [inline, own],
    [own, inline],
  ]) {
    const { files } = await build(before);
    const words = ["diff", ".", "a.mvs", "--format", "json"];
    const { output } = await milvusc(words, { files: { ...files, "a.mvs": after } });
    const [{ rank, changes, warnings }] = JSON.parse(output).differences;
    expect([rank, warnings]).toEqual(["outage", []]);
    for (const { object } of changes)
      expect(object).toMatch(/^(?:standalone|proxy|\w+(?:coord|node))$/);
    const rebuilt = await build(after, files);
    expect([rebuilt.exit, "data-check.sh" in rebuilt.files]).toEqual([0, after === own]);
  }
});

test("standard output is one file all the same", async () => {
  const printed = async (block) => await milvusc(toOutput, { files: { "a.mvs": program(block) } });
  expect(await printed(setting)).toMatchObject({
    output: (await printed("")).output,
    errors: expect.stringMatching(/^Access: .*\nFiles: .*--out .*\n$/),
  });
});

test("another script gives Milvus another definition, so that `up` replaces its container", async () => {
  const hashOf = async (version) => {
    const built = await build(program(setting, `standalone < milvus ${version}; storage rocksmq`));
    return servicesOf(built).standalone.environment.DATA_CHECK_SCRIPT_HASH;
  };
  // The script for 2.4 signs its requests itself.
  expect(await hashOf("2.4.24")).not.toBe(await hashOf("2.6.27"));
  expect(await hashOf("2.6.26")).toBe(await hashOf("2.6.27"));
});

test("`check` and `import` take the file for the data check", async () => {
  const { files } = await build(program(`${setting}; selinux shared`));
  expect(await milvusc(["check", "compose.yaml", "--strict"], { files })).toMatchObject({
    exit: 0,
  });
  const { exit, output, errors } = await milvusc(["import", "compose.yaml"], { files });
  expect([exit, output]).toEqual([0, expect.stringContaining(setting)]);
  expect(errors).not.toMatch(/\bcommand of\b|mount/);
});

test("the doctor does not take the mounts of the check for an unapplied change", async () => {
  const text = (await build(program(setting))).files["compose.yaml"];
  const file = reader.read([loadYaml({ name: "compose.yaml", text }).value], {}).value;
  const mounts = [
    { kind: "volume", source: "a_standalone", path: "/var/lib/milvus" },
    { kind: "volume", source: "a_data-check", path: "/data-check" },
    { kind: "folder", source: "/srv/a/data-check.sh", path: "/data-check.sh" },
  ];
  const rest = {
    image: "milvusdb/milvus:v2.6.27",
    command: [],
    variables: {},
    ports: [],
    networks: [],
  };
  const seen = {
    containers: [{ service: "standalone", mounts, ...rest }],
    files: { folder: "/srv/a", loaded: {} },
  };
  const volumesOf = ({ workloads, neighbours }) =>
    [...workloads, ...neighbours].find(({ name }) => name === "standalone").definition.volumes;
  expect(volumesOf(runningView(seen, file, {}))).toEqual(volumesOf(file));
});

test("a script of the user, or an edited one, is not overwritten", async () => {
  const { files } = await build(program(setting));
  for (const text of ["echo mine\n", `${files["data-check.sh"]}# mine\n`]) {
    const built = await build(program(setting), { ...files, "data-check.sh": text });
    expect([built.exit, built.files["data-check.sh"]]).toEqual([1, text]);
  }
});

test("with `data-check off`, there is no file, and the setting is reported", async () => {
  const { files } = await build(program(setting, "standalone < milvus 2.6.27; data-check off"));
  expect(files["data-check.sh"]).toBeUndefined();

  const { errors } = await milvusc(["check", "a.mvs", "--verbose"], { files });
  expect(errors).toContain("note[unsupported-by-compose]: `data-check-script file`");
});

test("the file also runs with the line ends of Windows", async () => {
  const text = (await build(program(setting))).files["data-check.sh"];
  const [start] = /^.*?^if grep [^\n]*\n/ms.exec(text);
  const folder = mkdtempSync(join(tmpdir(), "milvusc-crlf-"));
  const file = join(folder, "data-check.sh");
  writeFileSync(file, `${start}say() { echo "$@"; }\nsay ran "$@"\n`.replaceAll("\n", "\r\n"));
  expect(spawnSync("bash", [file, "a", "b"], { encoding: "utf8" }).stdout).toBe("ran a b\n");
  rmSync(folder, { recursive: true });
});

test("an update from 0.3 names the command that removes the old containers of the check", async () => {
  const frozen = (name) => frozenText("da18459a", `standalone/${name}`);
  const files = {
    "main.mvs": frozen("main.mvs"),
    "compose/compose.yaml": frozen("compose/compose.yaml"),
  };
  const line = "`docker compose -p dev rm -sf data-check data-check-watch`";
  const { output } = await milvusc(["diff", "compose", "main.mvs", "--target", "compose"], {
    files,
  });
  expect(output).toContain(line);
  expect(output).not.toContain("add `--remove-orphans`");
  const built = await milvusc(
    ["build", "main.mvs", "--target", "compose", "--out", "compose", "--fix"],
    {
      files,
    },
  );
  expect(built.errors).toContain(line);
});
