/** The certificate that Milvus serves, and what servers log about the doctor's probes. */
import { expect, test } from "vitest";
import { createDigest } from "../../../src/operate/doctor/logs.ts";
import { examine, logOfMilvus, summary } from "./cluster.ts";
import { clock } from "./milvus.ts";

const env = ["COMMON_SECURITY_TLSMODE=1", "PROXY_HTTP_PORT=8080"];
const date = (days) => new Date((clock + days * 86_400) * 1000).toUTCString();
const serving = (output) =>
  examine({ env, answers: { "https://localhost:19530": { status: 56, output } } });

test.each([
  [-300, 31, "ready"],
  [-300, 29, "ready expired-certificate"],
  [-61, 29, "ready"],
  [-70, 20, "ready expired-certificate"],
  [-300, -1, "failing expired-certificate"],
  [1, 300, "failing expired-certificate"],
])("a certificate from day %i to day %i: %s", async (from, to, expected) => {
  const diagnosis = await serving(`*  start date: ${date(from)}\n*  expire date: ${date(to)}\n`);
  expect(summary(diagnosis)).toBe(expected);
});

test("the date is that of OpenSSL's curl, and the remedy restarts only Milvus", async () => {
  const { line, diagnostics } = await serving("*  expire date: Jan  1 00:00:00 2021 GMT\n");
  expect(line("certificate")).toMatchInlineSnapshot(
    `"failed: the TLS certificate of "standalone" expired on 2021-01-01 00:00 UTC"`,
  );
  expect(diagnostics[0].commands).toEqual(["docker restart work-standalone-1"]);
});

test("a certificate that cannot be read is named as not looked at", async () => {
  const { notLookedAt } = await serving("");
  expect(notLookedAt.map(({ code }) => code)).toContain("certificate");
});

test.each([
  "http: TLS handshake error from 172.18.0.1:40000: client sent an HTTP request to an HTTPS server",
  "http: TLS handshake error from 172.18.0.1:40000: tls: failed to verify certificate: x509: certificate has expired",
  "WARN [SocketServer nodeId=1] Unexpected error from /172.18.0.5 (channelId=1); closing connection",
  "WARN Got exception TooLongFrameException: Adjusted frame length exceeds 5253120: 1195725860 - discarded",
])("a line about a client is not kept: %s", (line) => {
  const digest = createDigest();
  digest.add(`2026-03-01T12:00:00Z ${line}`);
  expect(digest.result({}).log).toEqual([]);
});

test("the same words from the object store are still a finding", async () => {
  const answers = logOfMilvus("[WARN] Client sent an HTTP request to an HTTPS server", 1);
  expect(summary(await examine({ answers }))).toBe("failing wrong-store-address");
});
