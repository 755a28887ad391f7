/** All formats use the same names for data, although the chart and the operator have other defaults than Milvus. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import type { Resolved } from "../../../src/ir/origins.ts";
import { helm } from "../../../targets/helm/target.ts";
import { operator } from "../../../targets/operator/target.ts";
import { compileProgram, emitted, errorsOf } from "../../generator/compiled.ts";

/** Metadata prefix, bucket, object prefix and channel prefix. `undefined` means the default of Milvus. */
type Names = readonly (string | undefined)[];

const programs: readonly (readonly [title: string, statements: string, names: Names])[] = [
  ["nothing written", "storage woodpecker", ["by-dev", "a-bucket", "files", "by-dev"]],
  [
    "names of a release of the Helm chart",
    "storage woodpecker; config { minio.bucketName milvus-bucket; minio.rootPath file }",
    ["by-dev", "milvus-bucket", "file", "by-dev"],
  ],
  [
    "names of a resource of the operator",
    "storage woodpecker; config { etcd.rootPath old; minio.bucketName old; " +
      "msgChannel.chanNamePrefix.cluster old }",
    ["old", "old", "files", "old"],
  ],
];

function only(statements: string): Resolved {
  const checked = compileProgram(`cluster a distributed < milvus 2.6.27; ${statements} >`);
  expect(errorsOf(checked)).toBe("");
  return checked.resolved[0] as Resolved;
}

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
function namesIn(config: any): Names {
  return [
    config?.etcd?.rootPath,
    config?.minio?.bucketName,
    config?.minio?.rootPath,
    config?.msgChannel?.chanNamePrefix?.cluster,
  ];
}

describe.each(programs)("%s", (_title, statements, names) => {
  test("replaces the operator's names", () => {
    const { spec } = parse(emitted(only(statements), operator)[0]?.text ?? "");
    expect(namesIn(spec.config)).toEqual(names);
  });

  test("replaces the chart's names", () => {
    const values = parse(
      emitted(only(statements), helm).find(({ path }) => path === "values.yaml")?.text ?? "",
    );
    expect([values.minio.bucketName, values.minio.rootPath]).toEqual(names.slice(1, 3));
  });
});
