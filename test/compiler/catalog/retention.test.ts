/** How long the queues keep messages, and whether the disks of the stores hold a workload. */
import { describe, expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { check } from "../../../src/index.ts";
import { program, targets, World } from "../../operate/apply/world.ts";
import { milvusc } from "../../support/command-line.ts";

const gibibyte = 2 ** 30;
const cluster = (statements, mode = "distributed") =>
  `cluster shop ${mode} < milvus 2.6.27; ${statements} >\n`;
const run = (words, text) => milvusc([...words, "a.mvs"], { files: { "a.mvs": text } });

/** The emitted age, and the size of a topic in Gi. */
async function retention(target, statements) {
  const { output, errors, exit } = await run(["build", "--target", target], cluster(statements));
  expect(exit, errors).toBe(0);

  const numberAfter = (key) => new RegExp(`(?:${key})[^\\d-]{1,30}(-?\\d+)`, "i").exec(output)?.[1];
  const size =
    numberAfter("Retention_?Bytes") / gibibyte || numberAfter("RetentionSizeInMB") / 1024;
  return [numberAfter("Retention_?Hours|RetentionTimeInMinutes"), size || undefined];
}

const unset = [undefined, undefined];

describe("the retention", () => {
  test.each(targets)("is by size on %s", async (target) => {
    expect(await retention(target, "storage kafka(3)")).toEqual(["-1", 12]);
    expect(await retention(target, "storage pulsar")).toEqual(["-1", 4]);
    expect(await retention(target, "storage pulsar(3)")).toEqual(["-1", 10]);
  });

  test.each([
    ["kafka { disk 96Gi }", ["-1", 4]],
    ["kafka { disk 95Gi }", unset],
    ["kafka { disk off }", unset],
    ["pulsar { disk 95Gi }", ["10080", 8]],
    ["kafka; config { rootCoord.dmlChannelNum 32 }", ["-1", 6]],
    ['kafka { variables { KAFKA_LOG_RETENTION_MS "60000" } }', unset],
    [`kafka { variables { KAFKA_LOG_RETENTION_BYTES "${50 * gibibyte}" } }`, [undefined, 50]],
    ['pulsar { variables { PULSAR_PREFIX_defaultRetentionTimeInMinutes "60" } }', ["60", 8]],
  ])("of storage %s", async (store, expected) => {
    expect(await retention("compose", `storage ${store}`)).toEqual(expected);
  });

  test.each([
    ["kafka", "defaults chart", unset],
    ["pulsar", "defaults chart", unset],
    ["kafka", 'set kafka.logRetentionHours "24"', ["24", undefined]],
    ["kafka", "claims { existing kafka old }", unset],
    ["pulsar(3)", "claims { ledgers 20Gi }", ["10080", 8]],
    ["pulsar(3)", "claims { ledgers 200Gi }", ["-1", 10]],
  ])("of %s with `%s`", async (store, setting, expected) => {
    expect(await retention("helm", `storage ${store}; target helm { ${setting} }`)).toEqual(
      expected,
    );
  });

  test("is imported with its age and its size", async () => {
    const built = await run(
      ["build", "--target", "compose"],
      cluster("storage pulsar { disk 200Gi }"),
    );
    const files = { "compose.yaml": built.output.replace(/^#.*\n/gm, "") };
    const { output, errors } = await milvusc(["import", "compose.yaml"], { files });
    expect(output, errors).toMatch(/RetentionTimeInMinutes "?-1/);
    expect(output).toMatch(/RetentionSizeInMB "?8192/);
  });

  test.each([
    ["storage kafka", false],
    ["storage kafka { disk 20Gi }", true],
    ['external kafka "kafka.example.com:9092"', true],
  ])("makes destroy warn of `%s`: %s", async (statements, warns) => {
    const world = new World(program("k8s", statements));
    await world.apply();
    const { said } = await world.destroy(["--yes"]);
    expect(said.includes("flush each collection"), said).toBe(warns);
  });
});

describe("the disks of a workload", () => {
  const workload = "workload { vectors 10M; dim 768 }";

  test.each([
    [cluster(workload, "standalone"), "storage minio { disk 124Gi }"],
    [cluster(`${workload}; storage seaweedfs`), "seaweedfs { disk 177Gi }"],
    [cluster(`${workload}; storage local`, "standalone"), "standalone { disk 124Gi }"],
    [cluster(`${workload}; storage kafka(3), minio(4)`), "kafka(3) { disk 96Gi }, minio(4) >"],
    [cluster(`${workload}; storage kafka { disk 5Gi }, minio(4)`), "kafka { disk 96Gi }"],
    [cluster(`${workload}; storage pulsar, minio(4)`), "pulsar { disk 96Gi }"],
    [
      cluster(
        "workload { vectors 50M; dim 768 }; storage kafka, minio(4); target helm { defaults chart }",
      ),
      "kafka { disk 287Gi }",
    ],
    [
      cluster("workload { vectors 50M; dim 768; index diskann }; storage kafka, minio"),
      "kafka, minio { disk 481Gi }",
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

  test("keep their derived size, which is no limit on Compose", async () => {
    const text = cluster(workload, "standalone");
    expect((await run(["build", "--target", "k8s"], text)).output).toContain("storage: 67Gi");
    expect((await run(["check", "--target", "compose"], text)).errors).not.toContain(
      "workload-exceeds-disk",
    );
  });
});
