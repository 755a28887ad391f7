/** `explain` knows the errors of loads, searches and index builds, as clients and logs word them. */
import { expect, test } from "vitest";
import { findKey } from "../../src/catalog/configuration.ts";
import errors from "../../src/catalog/request-errors.json" with { type: "json" };
import { explainLogLine } from "../../src/cli/explain/log-line.ts";
import { milvusc } from "../support/command-line.ts";

const rows = Object.values(errors).flat();

test("each text leads to its own row, also inside of an exception", () => {
  for (const { texts, meaning } of rows)
    for (const text of texts)
      expect
        .soft(explainLogLine(`<MilvusException: (code=1, message=${text})>`), text)
        .toContain(meaning);
});

test("each page and key that a help names exists", async () => {
  const helps = rows.map(({ help }) => help).join(" ");
  for (const [, name] of helps.matchAll(/`milvusc explain ([^`]+)`/g))
    expect.soft((await milvusc(["explain", name], {})).exit, name).toBe(0);
  for (const [, key] of helps.matchAll(/`((?!vm\.)[a-zA-Z]+(?:\.\w+)+)`/g))
    expect.soft(findKey("2.5.27", key), key).toBeDefined();
});

test.each([
  // pymilvus, Java, Go, Node and REST.
  [
    "RPC error: [load_collection], <MilvusException: (code=605, message=show collection failed: segment request resource failed[resourceType=Memory])>, <Time:{}>",
    '"resourceType=Memory"',
  ],
  [
    "io.milvus.v2.exception.MilvusClientException: failed to search: segment lacks[segment=4]: channel not available[channel=dml_0]\n\tat io.milvus.v2.utils.RpcUtils.handleResponse(RpcUtils.java:77)",
    '"channel not available"',
  ],
  [
    "rpc error: code = Unknown desc = collection on recovering: context deadline exceeded",
    '"collection on recovering"',
  ],
  [
    "io.grpc.StatusRuntimeException: DEADLINE_EXCEEDED: deadline exceeded after 9.9s",
    "stopped waiting",
  ],
  [
    "{ status: { error_code: 'UnexpectedError', reason: 'index not found[collection=docs]', code: 700 } }",
    "Create the index",
  ],
  [
    '{"code":65535,"message":"fail to search on QueryNode 3: worker(3) query failed: vector dimension\n mismatch, expected vector size(byte) 512, actual 3072."}',
    "embedding model",
  ],
  // A cause wins over the general error behind it, and over the step before it.
  [
    "fail to search: metric type not match: invalid parameter[expected=L2][actual=IP]",
    "describe_index",
  ],
  ["collection not loaded[collection=4]: disk limit exceeded[predict=9][limit=8]", undefined],
  ["failed to load segment: std::bad_alloc: out_of_memory: RMM failure", "gpu.maxMemSize"],
  ["mmap failed: segcore error[segcoreCode=2034]", "vm.max_map_count"],
  ["no available shard delegator found: service unavailable", undefined],
  // Of two states, the inner one wins.
  ["channel not available[channel=dml_0]: node offline[node=7]", undefined],
  ["node offline[node=7]: channel not available[channel=dml_0]", undefined],
  // The doctor's signs.
  ["show collection failed: load segment failed, OOM if load, memUsage = 9 MB", "exhausted-memory"],
  ["failed to load segment: IO failed[key=a]: The specified key does not exist", "missing-objects"],
  ["Failed to write to file: a, error: No space left on device", "full-disk"],
  ["quota exceeded[reason=memory quota exceeded, please allocate more", "exhausted-memory"],
  ["load segment failed, GPU OOM if loaded", "gpu.maxMemSize"],
  [
    "failed to search/query delegator 5: dial tcp 10.0.0.7:21123: connect: connection refused",
    '"21123: connect"',
  ],
  ["failed to search: dial tcp 10.0.0.7:9000: connect: connection refused", "unreachable-store"],
])("%s has one answer", (line, words) => {
  const answer = explainLogLine(line);
  if (words) expect(answer).toContain(words);
  else expect(answer).toMatchSnapshot();
  expect(answer.match(/^"/gm)).toHaveLength(1);
});

test("a collection that is not loaded may be the application's matter, or stuck", () => {
  expect(explainLogLine("failed to search: collection not loaded[collection=4]")).toMatch(
    /^"collection not loaded".*unloaded-collection/s,
  );
});
