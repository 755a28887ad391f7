/** Codes of earlier releases in `allow` and `explain`. */
import { expect, test } from "vitest";
import { check, fix } from "../../src/index.ts";
import { milvusc } from "../support/command-line.ts";

const program = (body) => `cluster a standalone <\n  milvus 2.6.27\n${body}>\n`;
const sources = (body) => [{ name: "a.mvs", text: program(body) }];
const even = '  storage etcd(2)\n  allow odd-quorums for etcd "two machines"\n';

test("a former code suppresses its warning, and passes --strict", async () => {
  const ran = await milvusc(["check", "--strict", "a.mvs"], { files: { "a.mvs": program(even) } });
  expect(ran.exit).toBe(0);
  expect(ran.errors).toMatch(/note\[former-code\].*"odd-quorums".*"even-quorum"/);
});

test("the fix writes the current name", async () => {
  const fixed = await fix(sources(even));
  expect(fixed.sources[0].text).toBe(program(even.replace("odd-quorums", "even-quorum")));
  expect(fixed.diagnostics).toEqual([]);
});

test("the fix does not write a statement twice", async () => {
  const both = sources(`${even}  allow even-quorum for etcd "two machines"\n`);
  const fixed = await fix(both);
  expect(fixed.sources).toEqual(both);
  expect(fixed.diagnostics.map(({ code }) => code)).toEqual(["former-code"]);
});

test("a removed code is a note, and the fix deletes the statement", async () => {
  const old = sources('  allow rotated-logs "short runs"\n');
  expect(await check(old)).toMatchObject([
    {
      severity: "note",
      code: "former-code",
      message: expect.stringContaining('"rotated-logs"'),
    },
  ]);
  expect((await fix(old)).sources[0].text).toBe(program(""));
});

test("an inherited statement is reported once", async () => {
  const text = `${program(even)}cluster b extends a < expose client 127.0.0.1:19531 >`;
  expect((await check([{ name: "a.mvs", text }])).map(({ code }) => code)).toEqual(["former-code"]);
});

test("explain shows the current code", async () => {
  const current = await milvusc(["explain", "even-quorum"]);
  expect((await milvusc(["explain", "odd-quorums"])).output).toBe(
    `odd-quorums is now named even-quorum.\n\n${current.output}`,
  );
});

test("an allow for a limit that a target does not have passes", async () => {
  expect(
    await check(sources('  allow unsupported-by-helm "known"\n'), { targets: ["helm"] }),
  ).toEqual([]);
});
