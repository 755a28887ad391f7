/** Each part of a format that downloads images uses `pull-secret`. */
import { expect, test } from "vitest";
import type { Resolved } from "../../src/ir/origins.ts";
import { targets } from "../../targets/all.ts";
import { compileProgram, emitted } from "../generator/compiled.ts";

const program = `cluster a distributed < milvus 2.5.27
  storage pulsar(3), minio(4), etcd(3)
  target k8s { pull-secret "login" }
>`;

test.each([
  ["k8s", /^imagePullSecrets:\n {2}- name: login$/gm, 10],
  ["helm", /^ +(?:imageP|p)ullSecrets:\n +- login$/gm, 3],
  ["operator", /^ +imagePullSecrets:\n +- (?:name: )?login$/gm, 4],
  ["compose", /docker login/g, 1],
] as const)("%s", (name, pattern, count) => {
  const target = targets.find((one) => one.name === name);
  const [resolved] = compileProgram(program).resolved;
  if (target === undefined) throw new Error("unknown target");
  const texts = emitted(resolved as Resolved, target).map(({ text }) => text);
  expect(texts.join("\n").match(pattern)).toHaveLength(count);
});
