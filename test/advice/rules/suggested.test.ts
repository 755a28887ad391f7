/** Fixes are suggested where they help, and are only safe if nothing is lost. */
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { lineOf } from "../../../src/catalog/version.ts";
import { compileSources, compileText } from "../../support/compile.ts";

function fixesOf(code: string, text: string) {
  const own = rules.filter((rule) => rule.code === code);
  return compileText(text, { rules: own }).diagnostics.flatMap(({ fixes }) => fixes);
}

const production = 'environment production; authorization on { root secret "r" }';

/** The rule, the program, and the titles of the suggested fixes. */
const offers: readonly (readonly [code: string, program: string, titles: readonly string[]])[] = [
  [
    "single-member",
    `cluster a distributed < milvus 2.6.27; ${production}; storage kafka(3), minio(4), etcd(1) >`,
    ["use `etcd(3)`"],
  ],
  [
    "single-member",
    `cluster a distributed < milvus 2.6.27; ${production}; storage kafka(3), minio(4), etcd(1);
     expose etcd 127.0.0.1:2379 >`,
    [],
  ],
  [
    "single-replica",
    `cluster a distributed < milvus 2.6.27; ${production}; proxy x2; querynode x1;
     mixcoord x2; streamingnode x2; expose querynode.metrics 127.0.0.1:9091 >`,
    [],
  ],
  [
    "single-replica",
    `cluster a distributed < milvus 2.6.27; ${production}; proxy x2;
     expose querynode.metrics 127.0.0.1:9091 >`,
    [],
  ],
  [
    "workload-exceeds-memory",
    `cluster a distributed < milvus 2.6.27; workload { vectors 10M; dim 768 };
     querynode x2 { memory 8Gi } >`,
    ["use `memory 19Gi`", "use `querynode x6`"],
  ],
  [
    "workload-exceeds-memory",
    `cluster a distributed < milvus 2.6.27; workload { vectors 10M; dim 768 };
     querynode x1 { memory 8Gi }; expose querynode.metrics 127.0.0.1:9091 >`,
    ["use `memory 38Gi`"],
  ],
  [
    "workload-exceeds-memory",
    `cluster a distributed < milvus 2.6.27; workload { vectors 10M; dim 768 };
     querynode x2 { memory 1Gi } >`,
    ["use `memory 19Gi`"],
  ],
  [
    "bucket-in-endpoint",
    `cluster a standalone < milvus 2.5.27; external s3 "data.one.example.com:443",
     "two.example.com:443" { bucket "data" } >`,
    [],
  ],
  [
    "unsupported-role",
    "cluster a distributed < milvus 2.6.27; indexnode x2; datanode >",
    ["remove `indexnode`"],
  ],
  [
    "unsupported-role",
    `cluster a distributed < milvus 2.6.27; indexnode x2; expose datanode.metrics 127.0.0.1:9091 >`,
    ["remove `indexnode`"],
  ],
  [
    "mixed-coordinators",
    "cluster a distributed < milvus 2.4.24; rootcoord; datacoord; mixcoord >",
    ["remove `mixcoord`"],
  ],
  [
    "short-start-period",
    "cluster a distributed < milvus 2.6.27; healthcheck { interval 5s; start 10s; retries 3 } >",
    ["use `start 90s`"],
  ],
  [
    "workload-exceeds-memory",
    `cluster a distributed < milvus 2.6.27; workload { vectors 10M; dim 768 };
     querynode x1 { memory 11Gi } >`,
    ["use `memory 38Gi`", "use `querynode x4`"],
  ],
  [
    "workload-exceeds-memory",
    `cluster a standalone < milvus 2.6.27; workload { vectors 5M; dim 768 };
     standalone x1 { memory 8Gi } >`,
    ["use `memory 21Gi`"],
  ],
];

test.each(offers)("%s: %s", (code, text, titles) => {
  expect(fixesOf(code, text).map(({ title }) => title)).toEqual(titles);
});

/** The rule, the program, and the text after each of the suggested fixes. */
const outcomes: readonly (readonly [code: string, before: string, after: readonly string[]])[] = [
  [
    "even-quorum",
    "cluster a distributed < milvus 2.6.27; storage etcd(4) >",
    [
      "cluster a distributed < milvus 2.6.27; storage etcd(5) >",
      "cluster a distributed < milvus 2.6.27; storage etcd(3) >",
    ],
  ],
  [
    "unsupported-queue",
    "cluster a distributed < milvus 2.5.27; storage rocksmq >",
    [
      "cluster a distributed < milvus 2.5.27; storage pulsar >",
      "cluster a distributed < milvus 2.5.27; storage kafka >",
    ],
  ],
  [
    "unsupported-role",
    "cluster a distributed < milvus 2.6.27; rootcoord; datacoord; proxy; querycoord x2 >",
    [
      "cluster a distributed < milvus 2.6.27; mixcoord; proxy >",
      "cluster a distributed < milvus 2.6.27; proxy >",
    ],
  ],
  [
    "unsupported-role",
    "cluster a distributed < milvus 2.6.27; proxy; rootcoord; datacoord { memory 1Gi }; querycoord >",
    [
      "cluster a distributed < milvus 2.6.27; proxy; mixcoord >",
      "cluster a distributed < milvus 2.6.27; proxy >",
    ],
  ],
  [
    "unsupported-role",
    "cluster a distributed extends base < rootcoord > cluster base < milvus 2.6.27; querycoord x2 >",
    [
      "cluster a distributed extends base < > cluster base < milvus 2.6.27; mixcoord x2 >",
      "cluster a distributed extends base < > cluster base < milvus 2.6.27 >",
    ],
  ],
];

test.each(outcomes)("the fixes of %s change %s", (code, text, after) => {
  expect(fixesOf(code, text).map(({ edits }) => applyEdits(text, edits))).toEqual(after);
});

test("the same position in two files is not the same place", () => {
  const files = ["a", "b"].map((name) => ({
    name: `${name}.mvs`,
    text: `cluster ${name} standalone < milvus 2.6.27; target k8s { namespace team } >`,
  }));
  const own = rules.filter(({ code }) => code === "conflicting-objects");
  const [first] = compileSources(files, { rules: own }).diagnostics;
  expect(first?.fixes.map(({ title }) => title)).toEqual(["use `namespace b`"]);
});

test("there is no fix that would have to change two files", () => {
  const base = { "base.mvs": "cluster base < milvus 2.6.27; rootcoord >" };
  const text = 'import "base.mvs"\ncluster a distributed extends base < datacoord >';
  const own = rules.filter(({ code }) => code === "unsupported-role");
  const { diagnostics } = compileText(text, { files: base, rules: own });
  expect(diagnostics.map(({ fixes }) => fixes)).toEqual([[]]);
});

test("a newer version also replaces the old one in images", () => {
  const text = `cluster a distributed < milvus 2.5.26; proxy { image "here/milvus:v2.5.26" } >`;
  const [fix] = fixesOf("known-vulnerability", text);
  expect(applyEdits(text, fix?.edits ?? [])).toBe(
    text.replaceAll("2.5.26", lineOf("2.5.26").newest),
  );

  // A tag of its own would go on running under the new number.
  const withOwnTag = text.replace("proxy", `querynode { image "here/milvus:ours" }; proxy`);
  expect(fixesOf("known-vulnerability", withOwnTag)).toEqual([]);
});

test("a fix that removes a comment is not safe", () => {
  const program = (comment: string) =>
    `cluster a distributed < milvus 2.6.27; proxy { disk ${comment} 1Gi } >`;
  expect(fixesOf("unused-disk", program("")).map(({ safe }) => safe)).toEqual([true]);
  expect(fixesOf("unused-disk", program("/* later */")).map(({ safe }) => safe)).toEqual([false]);
});
