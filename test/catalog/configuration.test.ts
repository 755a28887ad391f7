/**
 * The compact table of configuration keys has the same content as the tables for each minor version of Milvus. Keys are
 * found as Milvus finds them.
 */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { keyTableFile, printKeyTable, readKeyTable } from "../../scripts/key-table.mjs";
import {
  environmentName,
  findKey,
  isReadBy,
  keyNames,
  keysOf,
  managedKeysOf,
  normalizeKey,
  variableFor,
  variableName,
} from "../../src/catalog/configuration.ts";
import { lines } from "../../src/catalog/version.ts";
import { readScalar } from "../../src/compiler/resolve/config/config-values.ts";
import { settingOf } from "../support/setting.ts";

const linesWithKey = (key: string) => lines.filter(({ name }) => findKey(name, key) !== undefined);

describe("the stored table", () => {
  it("has only the differences between the series", () => {
    expect(printKeyTable(readKeyTable())).toBe(readFileSync(keyTableFile, "utf8"));
  });

  it("keeps the later series when an earlier one changes", () => {
    const table = readKeyTable();
    table["2.4"].keys["log.level"] = { type: "int" };
    table["2.4"].keys["new.key"] = { type: "bool" };
    delete table["2.5"].keys["etcd.rootPath"];
    expect(readKeyTable(printKeyTable(table))).toEqual(table);
  });
});

describe("the compact table", () => {
  it.each(lines.map(({ name }) => name))("has all keys of %s and no others", (line) => {
    const wanted = Object.entries(readKeyTable()[line].keys).map(([name, key]) => ({
      name,
      ...key,
    }));
    expect([...(keysOf(line)?.values() ?? [])]).toEqual(wanted);
  });
});

describe("looking keys up", () => {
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

  it.each([
    ["2.6.0", "autoIndex.params.build", "index_type", "HNSW"],
    ["2.6.9", "autoIndex.params.build", "index_type", "HNSW"],
    ["2.6.10", "autoIndex.params.build", "index_type", "HNSW_SQ"],
    ["2.5.4", "scalarAutoIndex.params.build", "int", "INVERTED"],
    ["2.5.5", "scalarAutoIndex.params.build", "int", "HYBRID"],
    ["2.6.15", "scalarAutoIndex.params.build", "float", "INVERTED"],
    ["2.6.17", "scalarAutoIndex.params.build", "float", "HYBRID"],
  ])("has the JSON default of %s for %s", (version, key, field, index) => {
    expect(JSON.parse(findKey(version, key).key.default)[field]).toBe(index);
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

it("finds each key of each line by its name", () => {
  for (const { name: line } of lines) {
    const missing = [...keysOf(line).values()].filter(
      ({ name }) => findKey(line, name)?.key.name !== name,
    );
    expect(missing).toEqual([]);
  }
});
