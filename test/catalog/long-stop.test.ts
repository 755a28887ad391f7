/** The start scripts that add the length of a stop to a queue's retention. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  chartKafkaScript,
  printStandalonePulsarExtension,
  pulsarBrokerExtension,
} from "../../src/catalog/stores/long-stop.ts";

const now = 1_800_000_000;
const day = 86_400;
const minutes = "PULSAR_PREFIX_defaultRetentionTimeInMinutes";

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-stop-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Runs a script at the time `now`, lets its heartbeat run `beats` times, and returns a variable's value. */
function start(script: string, folder: string, variables: Record<string, string>, beats = 0) {
  const stage = `date() { echo ${now}; }; beats=${beats}; sleep() { [ $((beats -= 1)) -ge 0 ]; }`;
  const [name] = Object.keys(variables);
  const { stdout, status } = spawnSync(
    "sh",
    ["-c", `${stage}\n${script}\nwait; printenv ${name}`],
    {
      cwd: folder,
      env: { PATH: process.env.PATH, ...variables },
      encoding: "utf8",
      timeout: 20_000,
    },
  );
  expect(status).toBe(0);
  return stdout.trim().split("\n").at(-1);
}

describe("a queue with a disk", () => {
  const pulsar = printStandalonePulsarExtension(".");
  const kafka = chartKafkaScript.replaceAll("/bitnami/kafka", ".").replace(/exec .*$/, "");

  function stoppedFor(seconds: number): string {
    const folder = createFolder();
    writeFileSync(join(folder, "milvusc-heartbeat"), `${now - seconds}\n`);
    return folder;
  }

  test.each([
    [pulsar, minutes, "10080", "24480"],
    [pulsar, "defaultRetentionTimeInMinutes", "3", "14403"],
    [pulsar, minutes, "-1", "-1"],
    [pulsar, minutes, "0", "0"],
    [pulsar, minutes, "2147483647", "2147483647"],
    [kafka, "KAFKA_CFG_LOG_RETENTION_HOURS", "168", "408"],
    [kafka, "KAFKA_CFG_LOG_RETENTION_MINUTES", "60", "14460"],
    [kafka, "KAFKA_CFG_LOG_RETENTION_MS", "1000", "864001000"],
    [kafka, "KAFKA_CFG_LOG_RETENTION_MS", "9223372036854775807", "9223372036854775807"],
  ])("after ten days, row %#", (script, name, age, extended) => {
    expect(start(script, stoppedFor(10 * day), { [name]: age })).toBe(extended);
  });

  test("counts the stop again until it has run long enough for a heartbeat", () => {
    const folder = stoppedFor(day);
    const starts = [0, 1, 0].map((beats) => start(pulsar, folder, { [minutes]: "10" }, beats));
    expect(starts).toEqual(["1450", "1450", "10"]);
  });

  test("keeps its retention if the clock went back, or the extension is off", () => {
    expect(start(pulsar, stoppedFor(-day), { [minutes]: "10" })).toBe("10");
    expect(start(pulsar, stoppedFor(day), { [minutes]: "2", EXTEND_RETENTION: "off" })).toBe("2");
  });

  test("uses the newest file of a disk without a heartbeat", () => {
    const folder = createFolder();
    for (const [name, age] of Object.entries({ older: 3 * day, newer: day })) {
      writeFileSync(join(folder, name), "");
      utimesSync(join(folder, name), now - age, now - age);
    }

    expect(start(pulsar, folder, { [minutes]: "10" })).toBe("1450");
    expect(start(pulsar, folder, { [minutes]: "10" })).toBe("1450");
  });

  test("writes a heartbeat at its very first start", () => {
    const folder = createFolder();
    expect(start(pulsar, folder, { [minutes]: "10" })).toBe("10");
    expect(readFileSync(join(folder, "milvusc-heartbeat"), "utf8")).toBe(`${now}\n`);
  });
});

describe("a Pulsar broker", () => {
  /** A ZooKeeper that keeps its node in a file, and fails its first calls. */
  function withZookeeper(heartbeat: number | undefined, failures = 0): string {
    const folder = createFolder();
    const shell = `#!/bin/sh
echo >>calls; [ "$(wc -l <calls)" -gt ${failures} ] && [ "$3" = zk-0:2181 ] || exit 1
echo "Connecting to $3"
case $4 in get) cat node ;; set) echo "$6" >node ;; create) [ ! -e node ] && echo "$6" >node ;; esac
`;
    mkdirSync(join(folder, "bin"));
    writeFileSync(join(folder, "bin/pulsar"), shell, { mode: 0o755 });
    if (heartbeat !== undefined) writeFileSync(join(folder, "node"), `${heartbeat}\n`);
    return folder;
  }

  const variables = { defaultRetentionTimeInMinutes: "10", metadataStoreUrl: "zk:zk-0:2181" };

  test.each([
    ["a new cluster", undefined, 0, "10"],
    ["a stop of a day", now - day, 0, "1450"],
    ["a ZooKeeper that answers late", now - day, 3, "1450"],
  ])("%s", (_, heartbeat, failures, expected) => {
    expect(start(pulsarBrokerExtension, withZookeeper(heartbeat, failures), variables)).toBe(
      expected,
    );
  });

  test("renews the heartbeat", () => {
    const folder = withZookeeper(now - day);
    start(pulsarBrokerExtension, folder, variables, 1);
    expect(start(pulsarBrokerExtension, folder, variables)).toBe("10");
  });
});
