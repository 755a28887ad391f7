/** How long the queues keep messages, and whether the disks of the stores hold a workload. */
import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { kafkaWithDisk, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { applyEdits } from "../../src/base/diagnostics/fix.ts";
import { printReserve } from "../../src/catalog/stores/reserve.ts";
import { check } from "../../src/index.ts";
import { program, targets, World } from "../operate/apply/world.ts";
import { milvusc } from "../support/command-line.ts";

const cluster = (statements, mode = "distributed") =>
  `cluster shop ${mode} < milvus 2.6.27; ${statements} >\n`;
const run = (words, text) => milvusc([...words, "a.mvs"], { files: { "a.mvs": text } });

async function emitted(target, statements) {
  const { output, errors, exit } = await run(["build", "--target", target], cluster(statements));
  expect(exit, errors).toBe(0);
  return output;
}

/** All emitted ages, and all emitted sizes. */
async function retention(target, statements) {
  const settings = (await emitted(target, statements)).replace(/^ *extend .*/gm, "");
  return ["Retention_?Hours|RetentionTimeInMinutes", "Retention_?Bytes|RetentionSizeInMB"].map(
    (key) => {
      const matches = settings.matchAll(new RegExp(`(?:${key})[^\\d-]{1,30}(-?\\d+)`, "gi"));
      return [...new Set([...matches].map((match) => match[1]))].join();
    },
  );
}

describe("the retention", () => {
  test.each(targets)("is a week, without a size, on %s", async (target) => {
    expect(await retention(target, "storage kafka(3)")).toEqual(["168", "-1"]);
    expect(await retention(target, "storage pulsar { disk 20Gi }")).toEqual(["10080", "-1"]);
    expect(await retention(target, "storage pulsar(3)")).toEqual(["10080", "-1"]);
  });

  test.each([
    ["compose", 'kafka { variables { KAFKA_LOG_RETENTION_BYTES "5" } }', ["168", "5"]],
    ["compose", 'pulsar { variables { defaultRetentionSizeInMB "5" } }', ["10080", "5"]],
    [
      "k8s",
      'pulsar(3) { variables { PULSAR_PREFIX_defaultRetentionTimeInMinutes "60" } }',
      ["60", "-1"],
    ],
    ["helm", 'kafka { variables { KAFKA_CFG_LOG_RETENTION_HOURS "24" } }', ["24", "-1"]],
    ["helm", 'kafka; target helm { set kafka.logRetentionHours "24" }', ["24", "-1"]],
    ["helm", "kafka; target helm { defaults chart }", ["", ""]],
    ["helm", "pulsar; target helm { defaults chart }", ["", ""]],
  ])("on %s follows `storage %s`", async (target, store, expected) => {
    expect(await retention(target, `storage ${store}`)).toEqual(expected);
  });

  test("begins 15 minutes after the start of a Kafka that knows the setting", async () => {
    expect(await emitted("compose", "storage kafka")).toContain('INITIAL_TASK_DELAY_MS: "900000"');
    expect(await emitted("helm", "storage kafka")).not.toContain("INITIAL_TASK_DELAY");
  });

  test.each([
    ["k8s", "storage kafka", false, false],
    ["k8s", 'storage kafka { image "apache/kafka:3.7.1" }', true, true],
    [
      "k8s",
      'storage kafka { image "apache/kafka:3.7.1"; variables { KAFKA_CFG_LOG_RETENTION_MS "-1" } }',
      true,
      true,
    ],
    ["helm", "storage kafka", false, false],
    ["compose", "storage pulsar", false, false],
    ["compose", 'storage pulsar { variables { EXTEND_RETENTION "off" } }', true, true],
    ["k8s", 'storage pulsar { variables { defaultRetentionTimeInMinutes "-1" } }', false, false],
    [
      "compose",
      'storage pulsar { variables { defaultRetentionTimeInMinutes env AGE "-1"; EXTEND_RETENTION "off" } }',
      true,
      true,
    ],
    ["k8s", 'external kafka "kafka.example.com:9092"', true, false],
  ])(
    "on %s with `%s`: destroy warns %s, the next apply %s",
    async (target, statements, before, after) => {
      const world = new World(program(target, statements));
      const keepsMessages = /`variables \{ \w+ "-1" \}`/;
      expect((await world.apply()).said).not.toMatch(keepsMessages);

      const name = target === "helm" ? "data-shop-etcd-0" : "data-etcd-0";
      world.kubernetes.put({ kind: "PersistentVolumeClaim", metadata: { name }, spec: {} });

      const destroyed = await world.destroy(["--yes"]);
      expect(destroyed.said.includes("milvusc explain stopping"), destroyed.said).toBe(before);
      // The mock of Helm keeps its history.
      world.helm.history = [];
      const started = await world.apply();
      expect(keepsMessages.test(started.said), started.said).toBe(after);
    },
  );
});

test.each([
  [512, "-l 256M /absent/milvusc-reserve\n"],
  [256, ""],
])("with %sMi free, the reserve's script allocates %j", (mebibytes, expected) => {
  const tools = `stat() { echo "${mebibytes * 256} * 4096"; }; fallocate() { echo "$@"; }`;
  const script = `${tools}\n${printReserve("/absent")}`;
  expect(execFileSync("bash", ["-c", script], { encoding: "utf8" })).toBe(expected);
});

test.each([
  ["k8s", "kafka", false],
  ["helm", "kafka", false],
  ["helm", "kafka; target helm { defaults chart }", true],
  ["helm", 'kafka; target helm { set kafka.command "[/own.sh]" }', true],
  ["compose", "pulsar", false],
  ["operator", "pulsar(3)", false],
  ["helm", 'pulsar { image "apachepulsar/pulsar:2.9.5" }', true],
])("in production on %s, %s gets a note about long stops: %s", async (target, queue, hasNote) => {
  const words = ["check", "--as", "production", "--target", target];
  const { errors } = await run(words, cluster(`storage ${queue}`));
  expect(errors.includes("note[expiring-queue]")).toBe(hasNote);
});

test.each([
  ["MS", "3600000"],
  ["MINUTES", "60"],
  ["HOURS", "1"],
])("KAFKA_LOG_RETENTION_%s of %s is an hour", async (unit, value) => {
  const text = cluster(`storage kafka { variables { KAFKA_LOG_RETENTION_${unit} "${value}" } }`);
  expect((await run(["check"], text)).errors).toMatch(/note\[expiring-queue\]: kafka .* 1h,/);
});

test.each(targets)(
  "on %s, Bitnami's name of a limit takes effect or is reported",
  async (target) => {
    const statements = 'storage kafka { variables { KAFKA_CFG_LOG_RETENTION_HOURS "720" } }';
    const { errors } = await run(["check", "--target", target], cluster(statements));
    expect(errors.includes("warning[unknown-variable]")).toBe(["compose", "k8s"].includes(target));
    expect(await emitted(target, statements)).not.toMatch(/KAFKA_LOG_RETENTION_HOURS\W+720/);
  },
);

describe("a limit of size", () => {
  const values = "cluster: { enabled: true }\nimage: { all: { tag: v2.6.15 } }\n";
  const withKafka = (line) =>
    yamlOf({
      standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      kafka: [...kafkaWithDisk, line],
    });

  test.each([
    ["a.mvs", cluster('storage pulsar(3) { variables { defaultRetentionSizeInMB "SIZE" } }')],
    ["a.mvs", cluster('storage kafka { variables { KAFKA_LOG_RETENTION_BYTES env MOST "SIZE" } }')],
    ["a.mvs", cluster('storage kafka; target helm { set kafka.logRetentionBytes "_SIZE" }')],
    [
      "values.yaml",
      `${values}pulsarv3: { broker: { configData: { defaultRetentionSizeInMB: "SIZE" } } }`,
    ],
    [
      "values.yaml",
      `${values}pulsarv3: { enabled: false }\nkafka: { enabled: true, logRetentionBytes: _SIZE }`,
    ],
    [
      "values.yaml",
      `${values}pulsarv3: { enabled: false }\nkafka: { enabled: true, extraEnvVars: [{ name: KAFKA_CFG_LOG_RETENTION_BYTES, value: "SIZE" }] }`,
    ],
    ["compose.yaml", withKafka("command: start --override log.retention.bytes=SIZE")],
  ])("gets one warning in %s, row %#", async (name, text) => {
    const warningsFor = async (size) => {
      const files = { [name]: text.replace("SIZE", size) };
      const { errors, output } = await milvusc(["check", name], { files });
      return (errors + output).match(/warning\[queue-size-limit/g) ?? [];
    };
    expect(await warningsFor("8192")).toHaveLength(1);
    expect(await warningsFor("-1")).toHaveLength(0);
  });
});

describe("the disks of a workload", () => {
  const workload = "workload { vectors 10M; dim 768 }";

  // These disks hold the data at rest, but not during the first load.
  test.each([
    [cluster(`${workload}; storage minio { disk 67Gi }`, "standalone"), "minio { disk 124Gi }"],
    [cluster(`${workload}; storage seaweedfs { disk 96Gi }`), "seaweedfs { disk 177Gi }"],
    [
      cluster(`${workload}; storage local; standalone { disk 50Gi }`, "standalone"),
      "standalone { disk 124Gi }",
    ],
    [
      cluster(`${workload}; storage kafka(3) { disk 29Gi }, minio(4)`),
      "kafka(3) { disk 58Gi }, minio(4) >",
    ],
    [cluster(`${workload}; storage pulsar { disk 30Gi }, minio(4)`), "pulsar { disk 60Gi }"],
    [
      cluster(
        "workload { vectors 50M; dim 768 }; storage kafka { disk 144Gi }, minio(4); target helm { defaults chart }",
      ),
      "kafka { disk 287Gi }",
    ],
  ])("%s gets a warning, also in production, and then %s", async (text, expected) => {
    const { errors } = await run(["check", "--as", "production"], text);
    expect(errors.match(/\w+\[workload-exceeds-disk/g)).toEqual(["warning[workload-exceeds-disk"]);

    const findingIn = async (text) =>
      (await check([{ name: "a.mvs", text }])).find(({ code }) => code === "workload-exceeds-disk");
    const fixed = applyEdits(text, (await findingIn(text)).fixes[0].edits);
    expect(fixed).toContain(expected);
    expect(await findingIn(fixed)).toBeUndefined();
  });

  test("get the size that the warning would ask for, which is no limit on Compose", async () => {
    const text = cluster(workload, "standalone");
    expect((await run(["build", "--target", "k8s"], text)).output).toContain("storage: 124Gi");
    expect((await run(["check", "--target", "compose"], text)).errors).not.toContain(
      "workload-exceeds-disk",
    );
  });
});
