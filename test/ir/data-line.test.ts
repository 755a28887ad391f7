/** The `Data:` line: what changes it, and what does not. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { dataLine, dataSentence } from "../../src/ir/data-line.ts";
import { commentLine } from "../../targets/shared/yaml.ts";
import { patience, runs } from "../generator/runs.ts";
import { compileText } from "../support/compile.ts";

function lineOf(mode: string, statements: string): string {
  const { resolved, diagnostics } = compileText(`cluster a ${mode} < ${statements} >`);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.map(({ message }) => message)).toEqual([]);
  return dataLine((resolved[0] as (typeof resolved)[number]).deployment);
}

test.each([
  ["standalone", "milvus 2.5.27", "etcd(1)/by-dev minio(1)/a-bucket/files rocksmq"],
  [
    "distributed",
    "milvus 2.5.27; storage kafka(3), minio(4), etcd(3)",
    "etcd(3)/by-dev minio(4)/a-bucket/files kafka(3)",
  ],
  [
    "standalone",
    "milvus 2.5.27; storage embedded-etcd, local, rocksmq",
    "embedded-etcd/by-dev local rocksmq",
  ],
  [
    "distributed",
    'milvus 2.5.27; external etcd "e-0:2379", "e-1:2379" { root-path "team" }; ' +
      'external s3 "s3.example.com:443" { bucket "all"; root-path "x y" }; ' +
      'external pulsar "p:6650" { tenant "t" }',
    "etcd@e-0:2379/team s3@s3.example.com:443/all/x%20y pulsar@p/team/t",
  ],
  [
    "standalone",
    "milvus 2.5.27; standalone { disk off }; storage etcd { disk off }, minio { disk off }, rocksmq",
    "etcd(1,disk-off)/by-dev minio(1,disk-off)/a-bucket/files rocksmq(disk-off)",
  ],
])("%s, %s", (mode, statements, line) => {
  expect(lineOf(mode, statements)).toBe(line);
});

test("the header says what each store holds", () => {
  const { resolved } = compileText(
    "cluster a distributed < milvus 2.5.27; storage kafka, minio(4), etcd(3) >",
  );
  expect(dataSentence(resolved[0].deployment)).toMatchSnapshot();
});

describe("does not change with", () => {
  const before = lineOf("distributed", "milvus 2.5.16; storage kafka, minio, etcd");
  test.each([
    "milvus 2.5.27; storage kafka, minio, etcd",
    "milvus 2.6.27; storage kafka, minio, etcd",
    "milvus 2.5.16; storage kafka, minio, etcd; querynode x4 { memory 8Gi }; proxy x2",
    "milvus 2.5.16; storage kafka { memory 4Gi }, minio { disk 500Gi }, etcd { disk 20Gi }",
    'milvus 2.5.16; storage kafka, minio { image "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z" }, etcd',
    "milvus 2.5.16; storage kafka, minio, etcd; config { etcd.metaSubPath meta; minio.rootPath files }",
  ])("%s", (statements) => {
    expect(lineOf("distributed", statements)).toBe(before);
  });
});

test("changes with names inside of the stores", () => {
  const line = lineOf(
    "standalone",
    "milvus 2.6.27; storage woodpecker; config { etcd.metaSubPath m; minio.bucketName b; " +
      "woodpecker.meta.prefix w; msgChannel.chanNamePrefix.cluster c }",
  );
  expect(line).toBe("etcd(1)/by-dev/m minio(1)/b/files woodpecker/c/w");
});

test("is read back from the header of a file, with any names", patience, async () => {
  const [one] = compileText("cluster a standalone < milvus 2.5.27; storage rocksmq >").resolved;
  const { deployment } = one as NonNullable<typeof one>;
  await fc.assert(
    fc.property(fc.string({ unit: "binary", minLength: 1 }), (metadataPrefix) => {
      const dataNames = { ...deployment.dataNames, metadataPrefix, channelPrefix: metadataPrefix };
      const line = dataLine({ ...deployment, dataNames });
      expect(commentLine(line)).toBe(` ${line}`);
      expect(line.split(" ")).toHaveLength(3);
    }),
    runs(100),
  );
});
