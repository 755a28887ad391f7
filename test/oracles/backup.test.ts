/**
 * milvus-backup accepts the settings in the emitted jobs, for every object store and with TLS. `MILVUSC_MILVUS_BACKUP`
 * names the program, of release 0.6.0 or later.
 */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import type { Resolved } from "../../src/ir/origins.ts";
import { compose } from "../../targets/compose/target.ts";
import { emittedFor } from "../../targets/shared/emitted.ts";
import { compileText } from "../support/compile.ts";
import { type Availability, run, withOracle } from "./support.ts";

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
type Tree = any;

function find(): Availability<string> {
  const program = process.env.MILVUSC_MILVUS_BACKUP ?? "";
  if (!existsSync(program)) return { reason: "MILVUSC_MILVUS_BACKUP names no program" };
  return { oracle: program };
}

const login = 'credentials secret "s"';
const azure = 'azure "account.blob.core.windows.net:443"';

/** For each test: statements of a cluster, where its backups go, and settings that milvus-backup must read. */
const cases: readonly (readonly [string, string, Readonly<Record<string, string>>])[] = [
  [
    `storage minio { ${login} }`,
    `s3 "s3.example.com:443" { bucket dumps; ${login} }`,
    { "Milvus.Storage.Provider": "minio", "Backup.Storage.UseSSL": "true" },
  ],
  [
    'storage minio; authorization on; allow default-root-password "a test"; tls server { certificate secret "t" }',
    's3 "dumps:9000" { bucket dumps; credentials identity }',
    {
      "Milvus.User": "root",
      "Milvus.Grpc.TLSMode": "server",
      "Milvus.Rest.Endpoint": "https://standalone:8080",
      "Backup.Storage.Auth.Type": "iam",
      "Transfer.Mode": "streaming",
    },
  ],
  [
    'external s3 "s3.example.com:443" { bucket data; region eu; root-path "a, \\"b\\"" }',
    'gcs "storage.googleapis.com:443" { bucket dumps; credentials identity }',
    {
      "Milvus.Storage.Auth.Type": "iam",
      "Milvus.Storage.RootPath": 'a, "b"',
      "Milvus.Storage.Region": "eu",
      "Backup.Storage.Provider": "gcp",
    },
  ],
  [
    `external gcs "storage.googleapis.com:443" { bucket data; ${login} }`,
    `${azure} { bucket dumps; ${login} }`,
    { "Milvus.Storage.Provider": "gcp", "Backup.Storage.Auth.Type": "sharedKey" },
  ],
  [
    `external ${azure} { bucket data; ${login} }`,
    `s3 "s3.example.com:443" { bucket dumps; ${login} }`,
    { "Milvus.Storage.Provider": "azure", "Milvus.Storage.BucketName": "data" },
  ],
  [
    `external ${azure} { bucket data }`,
    `${azure} { bucket dumps; credentials identity }`,
    { "Milvus.Storage.Auth.Type": "default", "Backup.Storage.Auth.Type": "default" },
  ],
];

/** Calls milvus-backup like the emitted job, and expects that it accepts its settings. */
function show(program: string, statements: string, to: string): string {
  const text = `cluster a standalone < milvus 2.6.27; ${statements}; backup { to ${to} } >`;
  const { documents } = emittedFor(compileText(text).resolved[0] as Resolved, compose);
  const { entrypoint, environment = {} } = (documents[0] as Tree).services.backup;
  const script = entrypoint[2].replaceAll("$$", "$").replaceAll("/app/milvus-backup", program);
  const { status, stdout, stderr } = run("sh", ["-c", script, "backup", "config", "show"], {
    env: environment,
  });
  expect(stderr).not.toMatch(/ignoring|error/i);
  expect(status).toBe(0);
  return stdout;
}

withOracle("milvus-backup", find, (program) => {
  test.each(cases)("%s, to %s", (store, to, wanted) => {
    const stdout = show(program, store, to);
    const read = new Map(
      stdout.split("\n").map((line) => {
        const [, name = "", value = ""] =
          /^(\S+)\s+(.*?)\s{2,}(?:default|override|env)\b/.exec(line) ?? [];
        return [name, value] as const;
      }),
    );
    for (const [name, value] of Object.entries(wanted))
      expect([name, read.get(name)]).toEqual([name, value]);
  });

  test("every store, with and without a login, and with TLS", ({ task }) => {
    const external = ['s3 "s3.example.com:443"', 'gcs "storage.googleapis.com:443"', azure].flatMap(
      (one) => [`${one} { bucket b }`, `${one} { bucket b; ${login} }`],
    );
    const own = ["minio", "silo", "rustfs", "seaweedfs"].map((name) => `storage ${name}`);
    const stores = [...own, ...external.map((one) => `external ${one}`)];
    const tls = ["tls off", 'tls server { certificate secret "t" }'];
    for (const store of stores)
      for (const mode of tls) for (const to of external) show(program, `${store}; ${mode}`, to);
    task.meta.cases = stores.length * tls.length * external.length;
  }, 120_000);
});
