/** What `config` keys need and demand. */
import { describe, expect, test } from "vitest";
import { findKey } from "../../src/catalog/configuration.ts";
import { choices, fileKeys, ranges, relations } from "../../src/catalog/keys/checks.ts";
import { distributed, gib, standalone } from "./clusters.ts";

test.each([
  ['otlp; trace.otlp.endpoint "otel.obs:4317"', ["otel.obs:4317"]],
  ['otlp; trace.otlp.endpoint env OTEL "10.0.0.1:4318"', ["10.0.0.1:4318"]],
  ["otlp; trace.otlp.endpoint env OTEL", ["*:4317", "*:4318"]],
  ['otlp; trace.otlp.endpoint "localhost:4317"', []],
  ['jaeger; trace.jaeger.url "http://jaeger/api/traces"', ["jaeger:80"]],
])("traces with %s go to %j", (keys, expected) => {
  const { externals, connections, reported } = standalone(
    `config { trace.sampleFraction 0.01; trace.exporter ${keys} }`,
  );
  const used = externals.filter(({ name }) => connections.some(({ to }) => to === name));
  expect(
    used.flatMap(({ addresses }) => addresses.map(({ host, port }) => `${host}:${port}`)),
  ).toEqual(expected);
  expect(reported).toBe("");
});

test.each([
  ["proxy.accessLog.minioEnable true", true],
  ["proxy.accessLog.minioEnable false", false],
  ["common.fileResource.mode.proxy sync", true],
])("with %s, the proxy reaches the object store: %s", (key, expected) => {
  const { connections } = distributed(`config { ${key} }`, "3.0.6");
  expect(connections.some(({ from, to }) => from === "proxy" && to === "minio")).toBe(expected);
});

test.each([
  ['log.file.rootPath "/milvus/logs/"', "datanode", { "/milvus/logs": 7 }],
  ['log.file.rootPath "./logs"; log.file.maxBackups 1', "proxy", { "/milvus/logs": 1 }],
  ['log.file.rootPath "/tmp"', "proxy", { "/tmp": 8 }],
  ['log.file.rootPath "/milvus"', "proxy", {}],
  ['proxy.accessLog.enable true; proxy.accessLog.localPath "/a"', "proxy", { "/a": 1 }],
  ['proxy.accessLog.enable true; proxy.accessLog.localPath "/a"', "datanode", {}],
])("with %s, %s may write to %j", (keys, role, folders) => {
  const { writable } = distributed(`config { ${keys} }`).component(role).confinement;
  expect(
    Object.fromEntries(writable.map(({ path, sizeBytes }) => [path, sizeBytes / gib])),
  ).toEqual({ "/tmp": 1, "/var/lib/milvus": 20, ...folders });
});

test("the client port has the request limit of the proxy", () => {
  const limit = (body) => distributed(body).component("proxy").endpoints[0].maxRequestBytes;
  expect([limit(""), limit("config { proxy.grpc.serverMaxRecvSize 536870912 }")]).toEqual([
    2 ** 26,
    2 ** 29,
  ]);
});

test("`file secret` mounts a file and sets the key to its path", () => {
  const body =
    'external kafka "k:9093" { tls on { ca secret ca } }; config { kafka.ssl.tlsKey file secret k "tls.key" }';
  const { configuration, mounted, reported } = standalone(body);
  expect(reported).toBe("");
  expect(mounted("standalone", configuration.settings[0].value)).toBe("k/tls.key");
  expect(standalone(body.replace("tls.key", "../x")).codes).toEqual(["error invalid-value"]);
});

describe("mapped data", () => {
  const mapped =
    "workload { vectors 100M; dim 768; index hnsw }; config { queryNode.mmap.vectorIndex true }";

  // The HNSW index has 308.5Gi, the vectors 286.1Gi, and a disk may be filled to 80 %.
  test.each([
    [mapped, 12, 33],
    [`${mapped}; querynode x4`, 4, 97],
    [`${mapped}; querynode x20`, 20, 33],
    ["workload { vectors 100M; dim 768; index ivf_sq8 }", 6, 60],
    ["workload { vectors 100M; dim 768; index ivf_rabitq }", 2, 358],
    // AUTOINDEX maps its index and the raw vectors, 479.8Gi.
    [mapped.replace("; index hnsw", ""), 12, 50],
  ])("of %s is on %i disks of %iGi", (body, count, size) => {
    const { component, variables, reported } = distributed(`${body}; storage minio { disk 2Ti }`);
    expect(component("querynode")).toMatchObject({ count, volumes: [{ sizeBytes: size * gib }] });
    expect(variables("querynode").LOCAL_STORAGE_SIZE).toBe(String(size));
    expect(reported).toBe("");
  });

  test.each([
    ["memory 48Gi; disk 200Gi", []],
    ["memory 8Gi", ["warning workload-exceeds-memory"]],
    ["memory 48Gi; disk 50Gi", ["warning workload-exceeds-disk"]],
  ])("on four nodes with %s is no error in production", (sizes, expected) => {
    const { codes } = distributed(
      `environment production; ${mapped}; querynode x4 { ${sizes} }; storage minio { disk 2Ti }`,
    );
    expect(codes.filter((code) => code.includes("workload"))).toEqual(expected);
  });

  test("leaves the claim of a standalone as it is, and asks for a larger one", () => {
    const { component, reported } = standalone(mapped);
    expect(component("standalone").volumes[0].sizeBytes).toBe(50 * gib);
    expect(reported).toContain("memory-mapped");
  });
});

describe("Milvus' own checks", () => {
  test("name keys as the table of keys spells them", () => {
    const keys = [...fileKeys, ...[...ranges, ...choices, ...relations].flatMap((one) => one.keys)];
    expect(
      keys.filter((key) =>
        ["2.5", "2.6", "3.0"].every((line) => findKey(line, key)?.key.name !== key),
      ),
    ).toEqual([]);
  });

  const tiered = "queryNode.segcore.tieredStorage";
  const conflict = "error conflicting-config-keys";
  test.each([
    ["3.0.6", "queryNode.maxDiskUsagePercentage 50", conflict],
    ["2.5.27", "queryNode.maxDiskUsagePercentage 50", ""],
    ["2.6.27", "queryNode.maxDiskUsagePercentage 80", ""],
    ["2.6.27", "queryNode.maxDiskUsagePercentage 100", conflict],
    ["2.6.27", "queryNode.maxDiskUsagePercentage env LIMIT", ""],
    ["2.6.27", `${tiered}.memoryHighWatermarkRatio 0.95`, conflict],
    [
      "2.6.27",
      `${tiered}.memoryHighWatermarkRatio 0.95; queryCoord.overloadedMemoryThresholdPercentage 95`,
      "",
    ],
    ["2.6.27", `${tiered}.diskHighWatermarkRatio 0.7`, conflict],
    ["2.6.27", `${tiered}.diskHighWatermarkRatio 70`, "warning config-value-out-of-range"],
    ["2.6.27", `${tiered}.warmup.vectorIndex off`, "error invalid-config-value"],
    ["2.5.27", "dataCoord.gc.interval 0", "error config-value-out-of-range"],
    ["2.5.27", 'autoIndex.params.build "{}"', conflict],
    ["2.6.27", "common.session.ttl 0", "error config-value-out-of-range"],
    ["2.6.27", "common.session.retryTimes 0", "warning config-value-out-of-range"],
    ["2.6.27", "quotaAndLimits.limits.topK 3000000000", ""],
    ["2.6.27", "common.clusterID 8", "error config-value-out-of-range"],
    ["2.6.27", "proxy.maxShardNum 32", "warning conflicting-config-keys"],
    ["2.5.27", "common.ttMsgEnabled false", "warning conflicting-config-keys"],
    ["2.5.27", "common.ttMsgEnabled true", ""],
    ["2.6.27", "rootCoord.dmlChannelNum 4", ""],
    ["2.6.27", "msgChannel.chanNamePrefix.cluster my-partition", conflict],
    ["2.6.27", 'trace.otlp.endpoint "otel:4317"', "warning conflicting-config-keys"],
    ["2.6.27", "queryCoord.clusterLevelLoadReplicaNumber 2", "error unloadable-replicas"],
    ["2.5.27", "queryCoord.clusterLevelLoadReplicaNumber 2", ""],
    ["2.5.27", "queryCoord.clusterLevelLoadReplicaNumber 5", "error unloadable-replicas"],
    [
      "2.5.27",
      "queryCoord.clusterLevelLoadReplicaNumber 3; queryCoord.clusterLevelLoadResourceGroups a, b",
      conflict,
    ],
  ])("of %s with %s: %s", (version, keys, code) => {
    expect(distributed(`querynode x4; config { ${keys} }`, version).codes.join()).toBe(code);
  });
});

test("keys of a queue are checked if the cluster has that queue", () => {
  const conflicts = (queue) =>
    standalone(
      `storage ${queue}; config { rocksmq.compressionTypes 0, 4; kafka.saslPassword hidden }`,
    ).reported.match(/(?<=conflicting-config-keys] ).*?:/g);
  expect(conflicts("rocksmq")).toEqual([expect.stringContaining("RocksMQ")]);
  expect(conflicts("kafka")).toEqual([expect.stringContaining("Kafka")]);
  expect(conflicts("woodpecker")).toBeNull();
});

test.each([
  ['storage kafka { variables { KAFKA_LOG_DIRS "/x" } }', "error misplaced-data"],
  ['storage kafka { variables { KAFKA_LOG_DIRS "/var/lib/kafka/data/logs" } }', ""],
  ['storage pulsar(3) { variables { journalDirectories "data/../j" } }', "error misplaced-data"],
  ['storage rocksmq; standalone { variables { ROCKSMQ_PATH "/q" } }', "warning misplaced-data"],
])("data folders: %s", (body, code) => {
  expect([...new Set(standalone(body).codes)].join()).toBe(code);
});
