/** Late patches of Milvus keep the kind of their queue in etcd, and can switch it while they run. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { entriesWith } from "../lines.ts";
import { distributed, standalone } from "./support.ts";

async function compared(before, after, target = "compose") {
  const files = { "a.mvs": before, "b.mvs": after };
  const ran = await milvusc(["diff", "a.mvs", "b.mvs", "--target", target], { files });
  expect(ran.output, ran.errors).toContain("data at risk");
  return ran.output;
}

const change = (cluster, version, from, to) =>
  [from, to].map((storage) => cluster(`milvus ${version}; storage ${storage}`));

test.each([
  [distributed, "2.6.13", "pulsar", "woodpecker", false, false],
  [distributed, "2.6.14", "pulsar", "woodpecker", true, false],
  [distributed, "2.6.27", "pulsar", "woodpecker", true, true],
  [distributed, "3.0.6", "kafka", "woodpecker", true, true],
  [standalone, "3.0.6", "woodpecker", "rocksmq", true, true],
  [distributed, "3.0.6", "kafka", "pulsar", true, false],
  [distributed, "3.0.6", "pulsar", "woodpecker(3)", true, false],
  [distributed, "3.0.6", "pulsar", "pulsar(3)", false, false],
  [distributed, "3.0.6", "pulsar", "woodpecker, minio(4) { sync on; heal on }", true, false],
  [standalone, "3.0.6", "rocksmq, embedded-etcd", "woodpecker, embedded-etcd", true, false],
])("reason and way of change %#", async (cluster, version, from, to, isStored, canSwitch) => {
  const output = await compared(...change(cluster, version, from, to));
  const [, why] = entriesWith(/^ {2}\S.*\b(?:queue|Woodpecker)\b/, output).split("\n");
  expect(why.includes("etcd"), why).toBe(isStored);
  expect(output.includes(`"target_wal_name": "${to}"`)).toBe(canSwitch);
  expect(output.includes("/management/wal/alter")).toBe(canSwitch);
});

test.each([
  ["compose", "docker compose run --rm data-check 'rm -f /data/is'"],
  ["k8s", "delete configmap data-check"],
  ["helm", "5. "],
])("the steps for %s end with `%s`", async (target, step) => {
  const output = await compared(...change(distributed, "3.0.6", "pulsar(3)", "woodpecker"), target);
  expect(output).toContain("allow data-left-behind");
  expect(output).toContain(step);
});

test.each([
  ["2.6.27", "managementMetricsOnly", "Add `management open`"],
  ["3.0.6", "adminAuthEnabled", "curl -u root -H 'X-Milvus-Admin-Request: true' -X POST"],
])("on Milvus %s, the steps allow for %s", async (version, key, step) => {
  const steps = (value) => {
    const config = `; config { common.security.${key} ${value} }`;
    return compared(...change(distributed, version, `pulsar${config}`, `woodpecker${config}`));
  };
  expect(await steps(true)).toContain(step);
  expect(await steps(false)).not.toContain(step);
});
