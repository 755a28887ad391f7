/** The switch after an import, as a script and pasted. Compose only prints what it is asked. */

import { expect, test } from "vitest";
import { linesWith, messagesOf } from "../../../support/printed.ts";
import { importWith, switches } from "../scripts.ts";
import { machine } from "./machine.ts";

const [given] = Object.values(switches);
const { files } = await importWith(given, ["--out", "cluster.mvs", "--script", "switch.sh"]);
const [pasted] = /^ {2}\(set -e\n.*?^ {2}\)$/ms.exec(
  (await importWith(given, ["--verbose"])).errors,
);
const docker = '#!/bin/sh\n. "$STAND_INS/markers.sh"; [ "$1" != compose ] || echo "$*"\n';

const prepared = () =>
  machine(
    { old: { "switch.sh": files["switch.sh"] }, now: { built: "" }, scripts: { docker } },
    'chmod +x "$SCRIPTS/docker"; ln -sf "$SCRIPTS/docker" "$BIN"; touch "$BUILT/compose.yaml"',
  );

test.each([
  ["`check`", "sh switch.sh check", 0],
  ["a program that leaves data behind", "DATA_AT_RISK=1 sh switch.sh", 1],
  ["a missing image", "MISSING_IMAGE='*' sh switch.sh", 1],
  ["an unknown argument", "sh switch.sh --dry-run", 2],
])("%s removes no container, and writes no file", (_, command, status) => {
  const one = prepared();
  expect(one.run(command)).toEqual({ status, output: expect.not.stringContaining("rm --stop") });
  expect([one.list("work"), one.list("markers")]).toEqual([["switch.sh"], []]);
});

test("a switch that has failed keeps others out, until `back` goes back", () => {
  const one = prepared();
  const { output } = one.run("sh switch.sh", { ON: "*up -d*", FAULT: "exit 1" });
  expect(output).toMatch(/sh switch.sh back\n$/);
  expect(messagesOf(output).split("\n").slice(-3)).toMatchSnapshot();
  expect(one.run(pasted).output).toMatchSnapshot();
  expect(one.succeed("sh switch.sh back")).toContain(
    "-f docker-compose.yml up -d etcd minio milvus",
  );
  expect(one.list("markers")).toEqual([]);
});

test("the pasted commands hold the lock until they end", () => {
  const one = prepared();
  const { status, output } = one.run(pasted, { ON: "*up -d*", FAULT: "sh switch.sh" });
  expect(status).toBe(0);
  expect(linesWith(messagesOf(output), /\bswitch\b/)).toMatchSnapshot();
  expect(one.list("markers")).toEqual([]);
});
