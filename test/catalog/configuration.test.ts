/**
 * The compact table of configuration keys has the same content as the tables for each minor version of Milvus. Keys are
 * found as Milvus finds them.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import {
  type ConfigurationKey,
  environmentName,
  findKey,
  isReadBy,
  keyNames,
  keysOf,
  keyTypes,
  managedKeysOf,
  normalizeKey,
  units,
  variableFor,
  variableName,
} from "../../src/catalog/configuration.ts";
import { lines } from "../../src/catalog/version.ts";
import { readScalar } from "../../src/deploy/config-values.ts";
import { settingOf } from "../support/setting.ts";

const linesWithKey = (key: string) => lines.filter(({ name }) => findKey(name, key) !== undefined);

type SourceKey = Omit<ConfigurationKey, "name">;

const folder = new URL("../../src/catalog/", import.meta.url);
const generated = new URL("generated/configuration-table.ts", folder);
/** Whether to overwrite the table. Other tests are then skipped, because they have already loaded the old one. */
const isUpdate = process.env.UPDATE === "1";

function sourceOf(line: string): Record<string, SourceKey> {
  const text = readFileSync(new URL(`config/${line}.json`, folder), "utf8");
  return (JSON.parse(text) as { keys: Record<string, SourceKey> }).keys;
}

/** The text of the generated file, from the tables for each minor version. */
function compactTable(): string {
  const table = new Map<string, { same: string; entry: unknown[] }[]>();
  for (const [index, { name: line }] of lines.entries())
    for (const [name, key] of Object.entries(sourceOf(line))) {
      const entries = table.get(name) ?? [];
      table.set(name, entries);
      const { type, default: value = null, replacedBy = null, unit, ...patches } = key;
      const same = JSON.stringify([type, value, replacedBy, unit]);
      let found = entries.find((each) => each.same === same);
      if (found === undefined) {
        const numbers = [keyTypes.indexOf(type), unit === undefined ? null : units.indexOf(unit)];
        found = { same, entry: [0, numbers[0], value, replacedBy, numbers[1], {}] };
        entries.push(found);
      }
      (found.entry[0] as number) |= 1 << index;
      if (Object.keys(patches).length > 0)
        (found.entry[5] as Record<string, unknown>)[line] = patches;
    }
  const names = [...table.keys()].sort();
  const rows = names.map(
    (name) =>
      `${name}\t${JSON.stringify((table.get(name) ?? []).map(({ entry }) => shorten(entry)))}`,
  );
  const literal = rows
    .join("\n")
    .replaceAll("\\", "\\\\")
    .replaceAll("'", "\\'")
    .replaceAll("\n", "\\n")
    .replaceAll("\t", "\\t");
  return `/** All tables of config/ in one text, made by its test with UPDATE=1. */
// biome-ignore format: one line, as it is generated
export const configurationTable = '${literal}';
`;
}

function shorten(entry: unknown[]): unknown[] {
  const empty = (value: unknown) => value === null || JSON.stringify(value) === "{}";
  let length = entry.length;
  while (empty(entry[length - 1])) length -= 1;
  return entry.slice(0, length);
}

describe("the compact table", () => {
  it("equals its sources", () => {
    const wanted = compactTable();
    if (isUpdate) writeFileSync(generated, wanted);
    const isCurrent = readFileSync(generated, "utf8") === wanted;
    expect(isCurrent, "run UPDATE=1 npx vitest run test/catalog/configuration.test.ts").toBe(true);
  });

  it.skipIf(isUpdate).each(lines.map(({ name }) => name))(
    "has all keys of %s and no others",
    (line) => {
      const wanted = Object.entries(sourceOf(line)).map(([name, key]) => ({ name, ...key }));
      expect([...(keysOf(line)?.values() ?? [])]).toEqual(wanted);
    },
  );
});

describe.skipIf(isUpdate)("looking keys up", () => {
  it("compares names as Milvus does, and returns the correct spelling", () => {
    for (const written of [
      "etcd.rootPath",
      "ETCD_ROOTPATH",
      "etcd.rootpath",
      "milvus.etcd/root.path",
    ])
      expect(findKey("2.4", written)?.key.name, written).toBe("etcd.rootPath");
    expect(normalizeKey("milvus.Common.storage_Type")).toBe("commonstoragetype");
    expect(findKey("2.4", "etcd.rootpth")).toBeUndefined();
    expect(findKey("2.1", "etcd.rootPath")).toBeUndefined();
  });

  it("finds keys below a map", () => {
    expect(findKey("2.5", "kafka.consumer.client.id")).toMatchObject({
      key: { name: "kafka.consumer" },
      isWithin: true,
    });
    expect(findKey("2.5", "etcd.endpoints.first")).toBeUndefined();
  });

  it("finds what changed between lines and patches", () => {
    expect(findKey("2.2", "mq.type")).toBeUndefined();
    expect(linesWithKey("mq.type")).toEqual(lines.slice(1));
    const password = findKey("2.4", "common.security.defaultRootPassword")?.key;
    expect(password).toMatchObject({ type: "string", default: "Milvus", since: "2.4.7" });
    expect(password && isReadBy("2.4.6", password)).toBe(false);
    expect(password && isReadBy("2.4.7", password)).toBe(true);
    expect(findKey("2.5", "common.chanNamePrefix.cluster")?.key.replacedBy).toBe(
      "msgChannel.chanNamePrefix.cluster",
    );
    expect(findKey("2.5", "rootCoord.port")?.key.default).toBe(53100);
    expect(findKey("3.0", "rootCoord.port")?.key.default).toBe(22125);
  });

  it("spells each key as the milvus.yaml of the line", () => {
    expect(keyNames("2.4")).toContain("proxy.http.port");
    expect(keyNames("2.4").length).toBe(787);
    expect(keyNames("9.9")).toEqual([]);
  });

  it("names variables so that Milvus finds the key", () => {
    expect(environmentName("etcd.endpoints")).toBe("ETCD_ENDPOINTS");
    expect(environmentName("kafka.brokerList")).toBe("KAFKA_BROKERLIST");
    for (const { name } of lines)
      for (const key of keyNames(name)) {
        expect(normalizeKey(environmentName(key))).toBe(normalizeKey(key));
        if (/^[A-Za-z0-9_./]+$/.test(key)) expect(environmentName(key)).toMatch(/^[A-Z0-9_]+$/);
      }
    const variables = [{ name: "MINIO_ACCESS_KEY_ID", value: "x" }];
    expect(variableFor("minio.accessKeyID", variables)?.value).toBe("x");
  });

  it("names variables for keys below maps like the keys", () => {
    expect(variableName("2.6.27", "log.level")).toBe("LOG_LEVEL");
    expect(variableName("2.6.27", "credential.mine.apikey")).toBe("credential.mine.apikey");
    expect(variableName("2.2.16", "kafka.consumer.Client.Id")).toBe("kafka.consumer.client.id");
    expect(variableName("2.6.27", "knowhere.DISKANN.build.max_degree")).toBe(
      "knowhere.DISKANN.build.max_degree",
    );
  });

  it.each(lines.map(({ name }) => name))("defaults of %s have the form of their key", (line) => {
    const wrong = [...(keysOf(line)?.values() ?? [])].filter(
      (key) => key.default !== undefined && readScalar(key, String(key.default)) === undefined,
    );
    expect(wrong).toEqual([]);
  });

  it("decides only keys that exist in a line", () => {
    const setting = settingOf("2.6.27", "distributed", "pulsar", {
      rootPassword: "x",
      tls: "server",
    });
    const stubs = ["etcd.address", "minio.address", "pulsar.address"];
    for (const { key } of managedKeysOf(setting).values())
      if (!stubs.includes(key)) expect(linesWithKey(key), key).not.toEqual([]);
  });
});

it("only the keys that a program needs are parsed", async () => {
  // Imports the module again, because other tests have already read the table.
  vi.resetModules();
  const { compileText } = await import("../support/compile.ts");
  const parse = vi.spyOn(JSON, "parse");
  const readings = () =>
    new Set(parse.mock.calls.map(([text]) => text).filter((text) => text.startsWith("[["))).size;
  for (const version of ["2.2.16", "2.5.27", "2.6.27"])
    compileText(`cluster a distributed < milvus ${version}; proxy x2; expose client 19530 >`);
  expect(readings()).toBe(0);
  compileText("cluster a standalone < milvus 2.6.27; config { log.level debug } >");
  expect(readings()).toBe(1);
  parse.mockRestore();
});
