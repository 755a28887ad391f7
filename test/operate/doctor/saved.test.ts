/** What the live tests saw, analysed again. `UPDATE=1` writes the reports to rendered/. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { signatures } from "../../../src/catalog/signatures.ts";
import { doctor } from "../../../src/index.ts";
import { parseObservations } from "../../../src/operate/doctor/parse.ts";
import { milvusc } from "../../support/command-line.ts";
import { savedNames, savedText } from "./support.ts";

const from = (name, ...more) =>
  milvusc(["doctor", "--from", "seen.json", ...more], { files: { "seen.json": savedText(name) } });

/** In these, `check` names the line that is wrong. */
const ofCheck = {
  "0.4/rejected-setting": "unsupported-queue",
  "0.4/unknown-failure": "invalid-command",
};

test.each(savedNames)("%s is the first finding, and the only error", async (name) => {
  const { status, diagnostics } = await doctor(savedText(name));
  const [named] = name.replace("0.4/", "").split(".");
  const errors = diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
  // Release 0.4 did not collect the evidence for "ready".
  const expected = named === "ready" && name.startsWith("0.4/") ? "running" : named;
  const codes = [ofCheck[name] ?? [], expected].flat();
  if (["ready", "running", "stopped", "absent"].includes(expected))
    expect([status, errors]).toEqual([expected, []]);
  else expect(diagnostics[0]?.code).toBe(codes[0]);
  // That test lowers the limit by hand, so the next `up` would replace a container without a volume.
  if (name === "out-of-memory.unkept") codes.push("drifted-data");
  expect(errors.filter((code) => !codes.includes(code))).toEqual([]);
  expect(savedText(name)).not.toMatch(/test-password|shop-user|"\/(?:tmp|home|root)\/milvusc/);
});

test("the reports", async () => {
  const parts = [];
  for (const name of savedNames) {
    const { exit, output } = await from(name);
    parts.push(`=== ${name} (exit code ${exit})\n${output}`);
  }
  const path = join(import.meta.dirname, "rendered/reports.txt");
  if (process.env.UPDATE === "1") {
    mkdirSync(join(path, ".."), { recursive: true });
    writeFileSync(path, parts.join("\n"));
  }
  expect(parts.join("\n")).toBe(readFileSync(path, "utf8"));
});

test("each signature that the manual calls seen is in saved observations", () => {
  const all = savedNames.map(savedText).join("").toLowerCase();
  const unseen = signatures.filter(
    ({ wasSeen, text }) => wasSeen && !all.includes(text.toLowerCase()),
  );
  expect(unseen).toEqual([]);
});

test("JSON has the evidence, the line and the commands", async () => {
  const { exit, output } = await from("0.4/etcd-quota-exceeded", "--format", "json");
  const { version, status, diagnostics } = JSON.parse(output);
  expect([exit, version, status]).toEqual([1, 1, "failing"]);
  expect(diagnostics[0]).toMatchObject({
    file: "docker-compose.yml",
    range: { start: { line: 7 } },
  });
  expect(diagnostics[0].seen).toContainEqual(expect.stringContaining("NOSPACE"));
  expect(diagnostics[0].commands.join("\n")).toMatch(/compact.*defrag.*alarm disarm.*restart/s);
});

test("JSON has the cause first, also if a warning is on an earlier line", async () => {
  const { diagnostics } = JSON.parse((await from("0.4/full-disk", "--format", "json")).output);
  expect(diagnostics.map(({ code }) => code)).toEqual(["full-disk", "unkept-data"]);
});

test.each([
  ["nonsense"],
  ["null"],
  ['{"observationsVersion": 3}'],
  ['{"observationsVersion": 1, "at": 1, "platform": {"tool": "rm"}}'],
])("--from refuses %s", async (text) => {
  const { exit, errors } = await milvusc(["doctor", "--from", "a.json"], {
    files: { "a.json": text },
  });
  expect([exit, errors]).toMatchSnapshot();
  await expect(doctor(text)).rejects.toThrow(errors.trim().split("a.json: ")[1]);
});

test("--save replaces only observations", async () => {
  const files = { "seen.json": savedText("0.4/absent"), "compose.yaml": "services: {}\n" };
  const refused = await milvusc(["doctor", "--from", "seen.json", "--save", "compose.yaml"], {
    files,
  });
  expect([refused.exit, refused.files]).toEqual([2, files]);
  const copied = await milvusc(["doctor", "--from", "seen.json", "--save", "copy.json"], { files });
  expect(JSON.parse(copied.files["copy.json"])).toEqual(parseObservations(files["seen.json"]));
});

test("no field that a saved file lacks makes a rule throw", async () => {
  for (const name of [
    "out-of-memory",
    "full-disk",
    "etcd-quota-exceeded",
    "evicted-pod.kubernetes",
  ]) {
    const seen = JSON.parse(savedText(`0.4/${name}`));
    const changes = [
      { files: undefined },
      { containers: [] },
      { containers: undefined },
      { machine: undefined },
    ];
    for (const change of [...changes, ...seen.containers.map((one) => ({ containers: [one] }))])
      expect((await doctor(JSON.stringify({ ...seen, ...change }))).subject).toContain("doctor-");
  }
});

test("after a power cut, the report names the lost file and the store that did not sync", async () => {
  const { output } = await from("missing-objects.power-cut");
  expect(output).toMatch(/ file files\/stats_log(?:\/\d+){5}\n/);
  expect(output).toMatch(/minio syncs .*power/);
});

test("with TLS, the report has the scheme that clients need, and JSON keeps `host:port`", async () => {
  const { address, hasTls } = await doctor(savedText("ready.tls"));
  expect([address, hasTls]).toEqual([expect.stringMatching(/^127\.0\.0\.1:\d+$/), true]);
  expect((await from("ready.tls")).output).toContain(` https://${address}.`);
});
