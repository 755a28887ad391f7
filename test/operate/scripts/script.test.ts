/** `--script`, and what a terminal shows in place of the commands. */

import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf, linesWith } from "../../support/printed.ts";
import { build, program, run } from "./machine.ts";
import { buildWords, importWith, moves, scripted, switches } from "./scripts.ts";

const [before, after] = [program(""), program('target compose { data etcd "./new" }')];

async function edited() {
  return { ...(await build(before)).files, "a.mvs": after };
}

test("a refused build writes only the script", async () => {
  const { exit, errors } = await scripted(before, after);
  expect(exit).toBe(1);
  expect(lastLineOf(errors)).toBe("created move.sh");
  expect(errors.split("\n\n").at(-1)).toMatchSnapshot();
  expect(errors).not.toContain("docker");
});

test("one script moves all clusters of a build", async () => {
  const { files } = await scripted(...moves["two clusters"]);
  expect(files["move.sh"].match(/(?<="cluster":")\w+/g)).toEqual(["a", "x"]);
});

test("a plain build has one script for all its folders", async () => {
  const text = (more) =>
    ["a", "b"]
      .map((name, at) =>
        program(
          `${more}; expose client 127.0.0.1:${19530 + at}; target compose { out "${name}" }`,
          name,
        ),
      )
      .join("");
  const first = await milvusc(["build"], { files: { "cluster.mvs": text("storage etcd") } });
  const files = { ...first.files, "cluster.mvs": text("storage etcd(3)") };
  const script = (await milvusc(["build", "--script", "move.sh"], { files })).files["move.sh"];
  expect(script.match(/milvusc apply .*/g)).toEqual(
    ["a", "b"].map(
      (name) => `milvusc apply cluster.mvs --target compose --cluster ${name} --out ${name}`,
    ),
  );
});

test("names stay text, the script runs from any folder, and it takes the user's files to a new folder", async () => {
  const [out, file] = ['my "out" $z', "it's/$x/move.sh"];
  const { files } = await scripted(...moves["files in another folder"], { out, file });
  const standIn = `#!/bin/sh\nprintf '%s\\n' "$MILVUSC_STEP" "$@"; cat my*/b/.env\n`;
  const old = { [file]: files[file], [`${out}/a/.env`]: "A=1\n", "bin/milvusc": standIn };
  const { output } = run({ old, now: {} }, [
    `chmod +x bin/milvusc; PATH=$PWD/bin:$PATH; cd "it's"; sh '$x'/move.sh check`,
  ]);
  expect(output).toBe(`check\napply\na.mvs\n--target\ncompose\n--out\n${out}\nA=1\n`);
});

test("a line break in a name does not end a comment", async () => {
  const { files } = await scripted(before, after, { file: "a\necho run.sh" });
  const [header] = files["a\necho run.sh"].split("\nset -eu\n");
  expect(
    header
      .trim()
      .split("\n")
      .filter((line) => line !== "" && !line.startsWith("#")),
  ).toEqual([]);
});

test("only a script that nobody has edited is replaced", async () => {
  const { files } = await scripted(before, after);
  const again = (text) =>
    milvusc([...buildWords, "--script", "move.sh", "--force"], {
      files: { ...files, "a.mvs": program("storage etcd(3)"), "move.sh": text },
    });
  expect((await again(files["move.sh"])).errors).toContain("updated move.sh");
  for (const text of ["echo mine\n", `${files["move.sh"]}echo mine\n`]) {
    const ran = await again(text);
    expect([ran.exit, ran.files["move.sh"]]).toEqual([1, text]);
    expect(linesWith(ran.errors, "move.sh")).toMatchSnapshot();
  }
});

test("a link is not replaced, and no script takes the name of an emitted file", async () => {
  const options = { files: await edited(), links: { "move.sh": "elsewhere" } };
  const { errors } = await milvusc([...buildWords, "--script", "move.sh"], options);
  expect(linesWith(errors, "move.sh")).toMatchSnapshot();
  for (const name of ["-", "backup.sh", "compose.next.yaml"])
    expect((await milvusc([...buildWords, "--script", name], options)).exit).toBe(2);
});

test("a later build leaves the script alone", async () => {
  const { old, now } = await scripted(before, after);
  const ran = await milvusc(buildWords, { files: { ...now, "move.sh": old["move.sh"] } });
  expect([ran.exit, ran.files["move.sh"]]).toEqual([0, old["move.sh"]]);
});

test.each([
  [program("standalone { memory 8Gi }"), 0],
  [program("storage minio(4)", "b"), 1],
])("without commands there is no script: %s", async (text, exit) => {
  const ran = await scripted(before, text);
  expect([ran.exit, ran.files["move.sh"]]).toEqual([exit, undefined]);
  expect(/^.*move\.sh.*/m.exec(ran.errors)[0]).toMatchSnapshot();
});

test.each([[buildWords], [["diff", ".", "a.mvs"]]])(
  "%s: a terminal and a pipe get sentences, and the command of apply",
  async (words) => {
    const files = await edited();
    for (const isTerminal of [true, false]) {
      const { output, errors } = await milvusc(words, { files, isTerminal });
      const text = output + errors;
      expect(text).toContain("  etcd: from a_etcd to ./new\n");
      expect(text).toContain("milvusc apply a.mvs --cluster a --target compose --out . --move\n");
      expect(text).not.toMatch(/docker|move\.sh/);
    }
  },
);

test("the summary of a move names the subfolder of a cluster once", async () => {
  const { errors } = await scripted(after, after + program("expose client 127.0.0.1:19531", "b"));
  expect(errors).toContain("  etcd: from ./new to ./a/new\n");
});

test("diff writes the script of build, and its JSON is the same with and without it", async () => {
  const [files, words] = [await edited(), ["diff", ".", "a.mvs", "--format", "json"]];
  const ran = await milvusc([...words, "--script", "move.sh"], { files, isTerminal: true });
  expect(ran.files["move.sh"]).toBe((await scripted(before, after)).files["move.sh"]);
  expect(ran.output).toBe((await milvusc(words, { files })).output);
  expect(Object.keys(JSON.parse(ran.output).differences[0].procedure)).toEqual([
    "title",
    "commands",
  ]);
});

// Beside an application, only the script has the commands.
test.each(Object.entries(switches).filter(([name]) => !name.includes("application")))(
  "%s: the script has each command of the report",
  async (name, given) => {
    const { errors } = await importWith(given, ["--verbose"]);
    const printed = [...errors.matchAll(/^ {2}\(set -e\n(.*?)^ {2}\)$/gms)].map(
      ([, lines]) => lines,
    );
    const ran = await importWith(given, ["--script", "switch.sh"]);
    const bodies = [
      ...ran.files["switch.sh"].matchAll(/^(?:switch|compare|go_back)\(\) .\n(.*?)^[)}]$/gms),
    ];
    // An import of Helm or the operator changes nothing, and only its script has the comparison.
    const hasWayBack = name.startsWith("Compose");
    expect(printed).toHaveLength(hasWayBack ? 2 : 0);
    for (const [index, block] of printed.entries()) {
      // The script has a lock of its own.
      const commands = block
        .replace(/^ {2}lock=.*? HUP INT TERM\n/ms, "")
        .split("\n")
        .filter(Boolean);
      expect(bodies[index][1].split("\n").filter((line) => commands.includes(line))).toEqual(
        commands,
      );
    }
    expect(ran.errors).toMatch(
      hasWayBack
        ? /: sh switch.sh\n.*: sh switch.sh back\n.*created switch.sh\n$/s
        : /created switch.sh\n\nNext, .*\n {2}sh switch.sh\n$/,
    );
  },
);

const [compose] = Object.values(switches);
const out = ["--out", "cluster.mvs"];

test("after an import on a terminal, the same command with --script works", async () => {
  const first = await importWith(compose, [...out, "--verbose"], { isTerminal: true });
  expect(first.errors).toContain("--script switch.sh");
  expect(first.errors).not.toContain("(set -e");
  const again = (files) => importWith(compose, [...out, "--script", "switch.sh"], { files });
  expect((await again(first.files)).errors).toMatch(
    /\nunchanged cluster.mvs\ncreated switch.sh\n$/,
  );

  const own = `${first.files["cluster.mvs"]}// mine\n`;
  const kept = await again({ ...first.files, "cluster.mvs": own });
  expect(kept.files["cluster.mvs"]).toBe(own);
  expect(linesWith(kept.errors, /^warning: cluster\.mvs /)).toMatchSnapshot();
});

test("an import writes nothing if a file is in the way of its script", async () => {
  const files = { ...compose[0], "switch.sh": "echo mine\n" };
  const ran = await importWith(compose, [...out, "--script", "switch.sh"], { files });
  expect([ran.exit, ran.files]).toEqual([1, files]);
});
