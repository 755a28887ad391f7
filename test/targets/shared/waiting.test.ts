/** The `Wait` steps of a first build. test/oracles/charts/workload-names.test.ts finds their names in the chart. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

test.each([
  ["pulsar", ["statefulset/a-pulsarv3-broker", "statefulset/a-pulsarv3-proxy"]],
  ["kafka", ["statefulset/a-kafka"]],
  ["woodpecker", []],
])("with Helm and %s, a user waits for the queue and then for the proxy", async (queue, names) => {
  const program = `cluster a distributed < milvus 2.6.27; storage ${queue}; target helm { out "." } >`;
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
  const waited = [
    ...files["install-milvus.txt"].matchAll(/^ *Wait: .* rollout status (\S+)/gm),
  ].map(([, name]) => name);
  expect(waited).toEqual([...names, "deployment/a-milvus-proxy"]);
});
