/** What applying the files alone gets wrong: a count that goes to an autoscaler, and the patches of Helm's header. */
import { expect, test } from "vitest";
import { distributed, edited } from "./support.ts";

const changesOf = async (old, now, target) =>
  (await edited(distributed(old), distributed(now), target)).changes;
const sized = (count) => `querynode ${count} { cpu 4; memory 16Gi }`;

test.each([
  ["k8s", "x4", ["dropped-replicas"]],
  ["helm", "x4", ["dropped-replicas"]],
  ["helm", "x1", []],
])("%s: from %s to a range", async (target, count, codes) => {
  const changes = await changesOf(sized(count), sized(`${count}..8`), target);
  expect(
    changes
      .filter(({ message }) => !/will be (?:added|created)$/.test(message))
      .map(({ code }) => code),
  ).toEqual(codes);
});

test.each([
  ["5m", 300],
  ["30s", 30],
])("helm: stop-timeout %s changes only a patch", async (time, seconds) => {
  const changes = await changesOf("datanode", `datanode { stop-timeout ${time} }`, "helm");
  const help = expect.stringMatching(
    `patch deployment \\w+-milvus-datanode -p \\S+Seconds":${seconds}}`,
  );
  expect(changes).toMatchObject([{ code: "changed-patch", help }]);
});

test.each([
  ["x1", "outage"],
  ["x2", "restart"],
])("helm: a patch of mixcoord %s has the rank %s", async (count, rank) => {
  const changes = await changesOf(
    `mixcoord ${count}`,
    `mixcoord ${count} { stop-timeout 5m }`,
    "helm",
  );
  expect(changes).toMatchObject([{ code: "changed-patch", rank }]);
});
