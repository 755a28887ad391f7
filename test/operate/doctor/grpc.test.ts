/** The doctor's calls over gRPC, in this machine's shell, and against the bytes of a real Milvus. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createCaller } from "../../../src/operate/cluster/inside/grpc.ts";

const calls = [
  { method: "GetReplicas", fields: { 4: "c", 5: "default" } },
  { method: "GetQuerySegmentInfo", fields: { 2: "default", 3: "c" } },
];

test("curl gets the request and the login in no argument, and a timeout ends the calls", async ({
  onTestFinished,
}) => {
  const cwd = mkdtempSync(join(tmpdir(), "milvusc-grpc-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const curl = '#!/bin/sh\necho "$@" >>words; cat >body; cat <&3 >login; exit 28\n';
  writeFileSync(join(cwd, "curl"), curl, { mode: 0o755 });
  const exec = async (_, [program, ...words], { input }) => {
    const env = { PATH: `${cwd}:${process.env.PATH}` };
    const { status, stdout } = spawnSync(program, words, { cwd, env, input, encoding: "utf8" });
    return { status, output: stdout, errors: "" };
  };

  const token = "root:it's $(true)";
  const answers = await createCaller({ exec, token }, {}, "http://localhost:19530")(calls, 8);
  expect(answers).toMatchObject([{ isLate: true }, { isLate: true }]);

  const read = (name) => readFileSync(join(cwd, name), "latin1");
  expect(read("body")).toBe("\0\0\0\0\x0c\x22\x01c\x2a\x07default");
  expect(read("login")).toBe(`authorization: ${btoa(token)}\n`);
  expect(read("words")).toMatch(/^[^\n]*MilvusService\/GetReplicas\n$/);
  expect(read("words")).not.toContain(btoa(token));
});

test("the answers of Milvus 2.6.11 show two copies that each have twelve segments", async () => {
  const output = readFileSync(new URL("copies.base64", import.meta.url), "utf8");
  const exec = async () => ({ status: 0, output, errors: "" });
  const [replicas, segments] = await createCaller({ exec }, {}, "")(calls, 8);

  const counts = replicas.message.messages(2).map((copy) => {
    const isOwn = (node) => copy.numbers(5).includes(node);
    const held = segments.message.messages(2).filter((segment) => segment.numbers(10).some(isOwn));
    return { leaders: copy.messages(4).length, segments: held.length };
  });
  expect(counts).toEqual([
    { leaders: 1, segments: 12 },
    { leaders: 1, segments: 12 },
  ]);
});
