/** `explain` names the cause in the errors of clients, and the most specific one in a traceback. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { clientErrors } from "../../src/catalog/clients/errors.ts";
import { explainLogLine } from "../../src/cli/explain/log-line.ts";
import { milvusc } from "../support/command-line.ts";

const folder = new URL("../../fixtures/applications/", import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), "utf8");
const firstLine = (text: string) => explainLogLine(text)?.match(/^".*/m)?.[0];

test("each text leads to its own row", () => {
  for (const { ownTexts = [], commonTexts = [], fact } of Object.values(clientErrors))
    for (const text of [...ownTexts, ...commonTexts])
      expect.soft(explainLogLine(`Error: ${text.replace("…", "x")}`), text).toContain(fact);
});

test("each page that a help names exists", async () => {
  const helps = Object.values(clientErrors).map(({ help }) => help);
  for (const [, name] of helps.join(" ").matchAll(/`milvusc explain ([^`]+)`/g))
    expect.soft((await milvusc(["explain", name], {})).exit, name).toBe(0);
});

test("the lines of eight clients lead to their causes", () => {
  const rows = read("lines.txt").match(/^[a-z].*/gm) ?? [];
  expect(rows.length).toBeGreaterThan(50);
  for (const row of rows) {
    const [kind, line] = row.split(/ +(.*)/);
    expect.soft(firstLine(line), line).toContain(clientErrors[kind].fact);
  }
});

test.each([
  ["python-no-login.log", "no-login"],
  ["python-untrusted.log", "untrusted-certificate"],
  ["node-cert-name.log", "certificate-name"],
  ["java-wrong-name.log", "unknown-host"],
])("the traceback %s has one answer: %s", (name, kind) => {
  expect(explainLogLine(read(name)).match(/^".*/gm)).toEqual([
    expect.stringContaining(clientErrors[kind].fact),
  ]);
});

test("a line with many causes gets a test for each, and the place of the cause", () => {
  expect(explainLogLine("Fail connecting to server on milvus:19530")).toMatch(
    /1\. .*getent.*healthz.*--token-env.*TLS.*no_proxy.*SDK.*`details =`/s,
  );
});

test("the same words in Milvus' own log are about its stores", () => {
  for (const line of [
    '[WARN] [a.go:12] ["failed"] [error="dial tcp 10.0.0.7:2379: connect: connection refused"]',
    'Get "http://minio:9000/a-bucket": dial tcp: lookup minio on 127.0.0.11:53: no such host',
  ])
    expect.soft(explainLogLine(line)).toMatch(/^[^\n]*:\n\nunreachable-store/);

  expect(explainLogLine("x509: certificate signed by unknown authority")).toMatch(
    /server_pem_path.*wrong-store-address/s,
  );
});

test("an old checkpoint is a stuck flush, and a failed reservation may be the disk's", () => {
  expect(explainLogLine("channel checkpoint exceed max lag[channel=a]")).toContain("lagging-flush");
  expect(
    firstLine("failed to reserve loading resource from caching layer: [resourceType=memory/disk]"),
  ).toMatch(/^"resourceType=memory\/disk"/);
});

test("a traceback in a file is explained like the same text in an argument", async () => {
  const text = "Traceback (most recent call last):\nerrors resolving milvus:19530\n";
  const files = { "error.log": text, "other.log": "all is well\n" };
  expect(await milvusc(["explain", "error.log"], { files })).toMatchObject({
    exit: 0,
    output: explainLogLine(text),
  });
  expect((await milvusc(["explain", "other.log"], { files })).exit).toBe(2);
});
