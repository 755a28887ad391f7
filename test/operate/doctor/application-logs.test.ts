/** Of an application's log, the doctor keeps only the known phrases of errors about Milvus, and Milvus' address. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createApplicationLog } from "../../../src/operate/doctor/applications/log.ts";

function digest(lines: readonly string[]) {
  const reader = createApplicationLog([{ host: "vectors", port: 19530 }]);
  for (const line of lines) reader.add(line);
  const { log, library } = reader.result();
  return { texts: log.map(({ text }) => text), library };
}

const textsOf = (text: string): readonly string[] =>
  digest(text.split("\n").map((line) => `2027-01-04T10:00:00.0Z ${line}`)).texts;

const fixture = (name: string): readonly string[] =>
  readFileSync(new URL(`../../../fixtures/applications/${name}`, import.meta.url), "utf8").split(
    "\n",
  );

test.each([
  ["python-untrusted.log", "python", "unable to get local issuer certificate"],
  ["node-cert-name.log", "node", "ERR_TLS_CERT_ALTNAME_INVALID"],
  ["java-wrong-name.log", "java", "waiting_for_connection"],
])("%s shows its library and its cause, and no frame is kept", (name, library, cause) => {
  const result = digest(fixture(name));
  expect(result.library).toBe(library);
  expect(result.texts.join("\n")).toContain(cause);
  expect(result.texts.join("\n")).not.toMatch(/\.(?:py|js|java)\b/);
});

test.each([
  'psycopg2.OperationalError: connection to server at "milvus-db" (10.0.0.3), port 5432 failed: Connection refused',
  "redis.exceptions.ConnectionError: Error 111 connecting to redis:6379. Connection refused.",
  "Milvus search failed: [Errno 111] Connection refused",
  "Searching vectors for: my VPN says connection refused",
  "INFO question: what does auth check failure mean?",
  "Milvus is ready, but Redis is not: Connection refused",
  "Error: connect ECONNREFUSED 172.18.0.5:5432",
  "HTTPConnectionPool(host='milvus-minio', port=9000): Connection refused",
  'details = "failed to connect to all addresses; last error: UNKNOWN: ipv4:10.0.0.9:6334: Connection refused"',
  'FATAL: database not found\n  File "/app/milvus_rag/db.py", line 3',
  "Connected to Milvus with pymilvus.MilvusClient\nError: 14 UNAVAILABLE: No connection established",
  "ssl.SSLCertVerificationError: certificate verify failed: self-signed certificate",
  'Traceback (most recent call last):\n  File "/lib/pymilvus/model/dense.py", line 3\nConnectError: Connection refused',
])("an error about another server is dropped: %s", (text) => {
  expect(textsOf(text)).toEqual([]);
});

test("a traceback of another database beside one of Milvus is dropped", () => {
  const other = [
    "Traceback (most recent call last):",
    '  File "/lib/qdrant_client/grpc.py", line 3, in search',
    "grpc._channel._InactiveRpcError: <_InactiveRpcError of RPC that terminated with:",
    '\tdetails = "grpc: received message larger than max (9 vs. 4)"',
  ].map((line) => `2027-01-04T15:52:00.0Z ${line}`);
  const own = fixture("python-no-login.log");
  expect(digest([...own, ...other]).texts).toEqual(digest(own).texts);
});

test("what the application has written around an error is dropped", () => {
  expect(
    textsOf(
      '{"user":"ada@example.com","error":"<MilvusException: (code=800, message=database not found[database=shop])>","query":"my illness"}\n' +
        "level=error user=ada milvus: dial tcp 10.0.0.2:19530: connect: connection refused query=illness",
    ),
  ).toEqual(["database not found[", "Connection refused"]);
});
